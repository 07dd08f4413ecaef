package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Apache ZooKeeper has no authors or key history, but a multi-key release is still atomic on it. */
class ReleaseTest {
    @Test
    void multi_key_release_is_atomic_on_zookeeper(@TempDir Path dir) throws Exception {
        StockServer server = new StockServer(dir, 2_000);
        try (server;
                ConfigClient client = ConfigClient.connect(server.address());
                ConfigView view = client.view("orders").ready(Waiting.BOUND)) {
            long zxid = get(client.release()
                    .put("orders/db/url", "a")
                    .put("orders/db", "folder")
                    .put("orders/x", "1")
                    .comment("together")
                    .publish());
            assertThat(zxid).isPositive();
            assertThatThrownBy(() -> get(client.release()
                            .put("orders/x", "2", 5)
                            .put("orders/y", "2")
                            .publish()))
                    .hasCauseInstanceOf(ConfigConflictException.class);
            get(client.release().remove("orders/db").put("orders/x", "2", 0).publish());
            Waiting.until("the release is delivered", () -> view.snapshot().equals(Map.of("db/url", "a", "x", "2")));
        }
    }
}
