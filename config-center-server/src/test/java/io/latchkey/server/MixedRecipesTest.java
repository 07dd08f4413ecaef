package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.LockClient;
import io.latchkey.protocol.EntryName;
import java.time.Duration;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;

class MixedRecipesTest {
    @Test
    void java_client_explains_why_it_cannot_join_the_queue_of_kazoo() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, Map.of());
            try (ZooKeeper kazoo = EmbeddedNodes.connected(nodes.clientPort(1));
                    LockClient client = LockClient.connect("127.0.0.1:" + nodes.clientPort(1))) {
                client.lock("other").acquire().close();
                kazoo.create("/locks/report", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                kazoo.create(
                        "/locks/report/" + "3".repeat(32) + "__lock__",
                        null,
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.EPHEMERAL_SEQUENTIAL);

                assertThatThrownBy(() -> client.lock("report").tryAcquire(Duration.ofSeconds(5)))
                        .hasMessageContaining(EntryName.MIXED_RECIPES);
                assertThatThrownBy(() -> client.all("other", "report").tryAcquire(Duration.ofSeconds(5)))
                        .hasMessageContaining(EntryName.MIXED_RECIPES);
            }
        }
    }
}
