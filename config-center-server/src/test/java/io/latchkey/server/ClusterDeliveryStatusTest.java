package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.testing.Waiting;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterDeliveryStatusTest {
    private static final String SHOP = "/api/v1/namespaces/shop";

    /** Periodic gossip alone would have to arrive between each subscription and the request that follows it. */
    private static final int INSTANCES = 24;

    @Test
    void every_server_lists_an_instance_as_soon_as_its_subscription_is_acknowledged() throws Exception {
        List<ConfigClient> clients = new ArrayList<>();
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id = 1; id <= 3; id++) {
                nodes.start(id, Map.of());
            }
            nodes.awaitAll();
            for (int id = 1; id <= 3; id++) { // so that each server has the namespace
                assertThat(nodes.http(id, "PUT", SHOP + "/keys/key-" + id).statusCode())
                        .isEqualTo(201);
            }
            try {
                for (int i = 0; i < INSTANCES; i++) {
                    ConfigClient client =
                            ConfigClient.connect(ClientOptions.builder("127.0.0.1:" + nodes.clientPort(1 + i % 3))
                                    .connectTimeout(Waiting.BOUND)
                                    .sessionTimeout(Duration.ofSeconds(40))
                                    .owner("shop-" + i)
                                    .build());
                    clients.add(client);
                    client.view("shop").ready(Waiting.BOUND);

                    int otherServer = 1 + (i + 1 + i / 3 % 2) % 3;
                    String path = SHOP + (i < INSTANCES / 2 ? "/delivery" : "/clients");
                    HttpResponse<String> status = nodes.http(otherServer, "GET", path);

                    assertThat(status.statusCode()).as(status.body()).isEqualTo(200);
                    assertThat(new JsonObject(status.body()).getJsonArray("clients"))
                            .hasSize(i + 1);
                }
            } finally {
                clients.forEach(ConfigClient::close);
            }
        }
    }
}
