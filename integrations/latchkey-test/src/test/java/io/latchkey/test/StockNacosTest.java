package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.nacos.api.NacosFactory;
import com.alibaba.nacos.api.config.ConfigService;
import com.alibaba.nacos.api.config.listener.AbstractListener;
import com.alibaba.nacos.api.exception.NacosException;
import io.latchkey.client.ConfigClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * An application with the Java client of Nacos, which knows nothing of Latchkey. The build runs it with clients 1.4,
 * 2.5 and 3.0, each in a process of its own.
 */
@Tag("e2e")
class StockNacosTest {
    static final String GROUP = "DEFAULT_GROUP";
    private static final String PASSWORD = "correct horse";
    static final long PATIENCE_MS = 60_000;

    /** Clients keep copies of what they read; they look for the folder once. */
    @BeforeAll
    static void keepCopiesApart() {
        try {
            System.setProperty(
                    "JM.SNAPSHOT.PATH", Files.createTempDirectory("nacos").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ConfigService client(String addresses, Properties more) throws NacosException {
        Properties settings = new Properties();
        settings.put("serverAddr", addresses.replace("http://", ""));
        settings.put("namespace", "shop");
        settings.put("configRequestTimeout", String.valueOf(PATIENCE_MS)); // usually 3 s, also on a busy machine
        settings.putAll(more);
        return NacosFactory.createConfigService(settings);
    }

    private static ConfigService signedIn(LatchkeyServer server, String password) throws NacosException {
        Properties who = new Properties();
        who.put("username", "billing");
        who.put("password", password);
        return client(server.httpUrl(), who);
    }

    /** The values that the application's listener gets; a removed one as {@code none}. */
    static BlockingQueue<String> follow(ConfigService nacos, String dataId) throws NacosException {
        BlockingQueue<String> told = new LinkedBlockingQueue<>();
        nacos.addListener(dataId, GROUP, new AbstractListener() {
            @Override
            public void receiveConfigInfo(String value) {
                told.add(value == null ? "none" : value);
            }
        });
        return told;
    }

    static void awaitLast(BlockingQueue<String> told, String value) throws InterruptedException {
        String next;
        do {
            // by itself, a client compares what it has only after three minutes
            next = told.poll(PATIENCE_MS, TimeUnit.MILLISECONDS);
            assertThat(next).as("before %s", value).isNotNull();
        } while (!value.equals(next));
    }

    @Test
    void an_application_reads_follows_and_publishes() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            server.addUser("ann", PASSWORD, "admin");
            server.addUser("billing", PASSWORD, "editor");
            ConfigClient admin = server.configClient("ann", options -> options.credentials("ann", PASSWORD));
            admin.publish("shop/app.yaml", "greeting: 你好").toCompletableFuture().join();
            ConfigService nacos = signedIn(server, PASSWORD);
            try {
                assertThat(nacos.getConfig("app.yaml", GROUP, PATIENCE_MS)).isEqualTo("greeting: 你好");
                BlockingQueue<String> told = follow(nacos, "app.yaml");
                BlockingQueue<String> later = follow(nacos, "later");
                admin.publish("shop/app.yaml", "greeting: 早上好")
                        .toCompletableFuture()
                        .join();
                awaitLast(told, "greeting: 早上好");
                admin.publish("shop/later", "1").toCompletableFuture().join();
                awaitLast(later, "1");
                admin.remove("shop/later").toCompletableFuture().join();
                awaitLast(later, "none");
                assertThat(nacos.publishConfig("limits", "ORDERS", "max=3")).isTrue();
                assertThat(nacos.getConfig("limits", "ORDERS", PATIENCE_MS)).isEqualTo("max=3");
                assertThat(nacos.removeConfig("limits", "ORDERS")).isTrue();
                assertThat(nacos.getConfig("limits", "ORDERS", PATIENCE_MS)).isNull();
            } finally {
                nacos.shutDown();
            }
            ConfigService stranger = signedIn(server, "wrong");
            try {
                assertThatThrownBy(() -> stranger.getConfig("app.yaml", GROUP, PATIENCE_MS))
                        .isInstanceOf(NacosException.class);
            } finally {
                stranger.shutDown();
            }
        }
    }

    @Test
    void it_follows_while_each_server_restarts_and_starts_without_any() throws Exception {
        try (ThreeHttpServers servers = new ThreeHttpServers()) {
            String addresses = servers.address(0) + "," + servers.address(1) + "," + servers.address(2);
            servers.publish(0, "shop", "a", "0");
            ConfigService nacos = client(addresses, new Properties());
            try {
                assertThat(nacos.getConfig("a", GROUP, PATIENCE_MS)).isEqualTo("0");
                BlockingQueue<String> a = follow(nacos, "a");
                BlockingQueue<String> b = follow(nacos, "b");
                for (int server = 0; server < 3; server++) {
                    servers.stop(server);
                    servers.publish((server + 1) % 3, "shop", "a", "without " + server);
                    servers.start();
                    servers.publish(server, "shop", "b", "with " + server);
                }
                awaitLast(a, "without 2");
                awaitLast(b, "with 2");
                assertThat(nacos.getConfig("a", GROUP, PATIENCE_MS)).isEqualTo("without 2");
            } finally {
                nacos.shutDown();
            }
            for (int server = 0; server < 3; server++) {
                servers.stop(server);
            }
            ConfigService restarted = client(addresses, new Properties());
            try {
                assertThat(restarted.getConfig("a", GROUP, PATIENCE_MS)).isEqualTo("without 2");
            } finally {
                restarted.shutDown();
            }
        }
    }
}
