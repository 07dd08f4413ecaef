package io.latchkey.server.discovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.http.CheckedHttpClient;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

class SequentialInstanceTest {
    @Test
    void a_sequential_curator_instance_is_listed_under_its_id() throws Exception {
        byte[] data = "{\"id\":\"a1\",\"serviceType\":\"DYNAMIC_SEQUENTIAL\"}".getBytes(UTF_8);
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, Map.of());
            try (ZooKeeper client = EmbeddedNodes.connected(nodes.node(1).clientPort())) {
                client.create("/orders", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                client.create("/orders/a1", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
                client.create("/orders/a12", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
                client.create("/orders/b1", data, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);

                URI uri = URI.create("http://127.0.0.1:" + nodes.node(1).httpPort() + "/api/v1/services?name=orders");
                String body = CheckedHttpClient.create()
                        .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
                        .body();
                assertThat(new JsonObject(body).getJsonArray("services")).hasSize(1);
                assertThat(body).containsOnlyOnce("\"id\":\"a1\"").contains("\"count\":1");
            }
        }
    }
}
