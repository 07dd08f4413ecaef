package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.nacos.api.config.ConfigService;
import io.latchkey.client.ConfigClient;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Tests gray releases by label with the Nacos Java client. Version 1.4 has no labels. */
@Tag("e2e")
class StockNacosLabelsTest {
    private static boolean hasLabels() {
        try {
            Class.forName("com.alibaba.nacos.common.labels.LabelsCollector");
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }

    private static ConfigService client(LatchkeyServer server, String labels) throws Exception {
        Properties settings = new Properties();
        settings.put("nacos.app.conn.labels", labels);
        return StockNacosTest.client(server.httpUrl(), settings);
    }

    private static void startGrayRelease(LatchkeyServer server, String body) throws Exception {
        HttpResponse<String> started = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/api/v1/namespaces/shop/gray"))
                                .header("Content-Type", "application/json")
                                .POST(BodyPublishers.ofString(body))
                                .build(),
                        BodyHandlers.ofString());
        assertThat(started.statusCode()).as(started.body()).isEqualTo(201);
    }

    @Test
    @EnabledIf("hasLabels")
    void a_gray_release_reaches_only_applications_with_its_label() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            ConfigClient admin = server.configClient("admin");
            admin.publish("shop/limit", "1").toCompletableFuture().join();
            ConfigService inA = client(server, "zone=a,rack=2");
            ConfigService inB = client(server, "zone=b");
            try {
                BlockingQueue<String> receivedA = StockNacosTest.listen(inA, "limit");
                BlockingQueue<String> receivedB = StockNacosTest.listen(inB, "limit");
                startGrayRelease(server, """
                        {"labels": {"zone": "a"}, "changes": [{"key": "limit", "value": "gray"}]}""");
                StockNacosTest.awaitLast(receivedA, "gray");
                assertThat(inB.getConfig("limit", StockNacosTest.GROUP, StockNacosTest.TIMEOUT_MS))
                        .isEqualTo("1");
                admin.publish("shop/limit", "2").toCompletableFuture().join();
                StockNacosTest.awaitLast(receivedB, "2");
                assertThat(inA.getConfig("limit", StockNacosTest.GROUP, StockNacosTest.TIMEOUT_MS))
                        .isEqualTo("gray");
            } finally {
                inA.shutDown();
                inB.shutDown();
            }
        }
    }
}
