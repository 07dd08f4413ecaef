package io.latchkey.server;

import static io.latchkey.server.EmbeddedNodes.create;
import static io.latchkey.server.EmbeddedNodes.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A required amount of free space that no disk has stands in for a nearly full disk. */
@Tag("e2e")
class FullDiskFailoverTest {
    private static final String KEY = "/api/v1/namespaces/shop/keys/limit";

    @TempDir
    Path dir;

    @Test
    void full_server_accepts_writes_only_while_another_voter_has_space() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id = 1; id <= 3; id++) {
                nodes.start(
                        id,
                        dir.resolve("data-" + id),
                        Map.of(Settings.FREE_BYTES_MIN, Long.toString(id == 3 ? 0 : 1L << 50)));
            }
            nodes.awaitAll();
            until("server 1 is full", () -> nodes.cluster(1).getBoolean("readOnly"));
            until("server 1 accepts writes", () -> nodes.http(1, "PUT", KEY).statusCode() < 300);
            ClientOptions options = ClientOptions.builder("127.0.0.1:" + nodes.clientPort(1))
                    .sessionTimeout(Duration.ofSeconds(40))
                    .connectTimeout(Waiting.BOUND)
                    .build();
            try (LockClient client = LockClient.connect(options);
                    ZooKeeper stock = nodes.connect(1)) {
                create(stock, "/stock");
                LockLease held = client.lock("report").acquire();

                nodes.stop(3);
                until(
                        "server 1 is read-only",
                        () -> nodes.http(1, "PUT", KEY).body().contains("read-only"));
                assertThatThrownBy(() -> client.lock("other").acquire()).hasMessageContaining("READ_ONLY");
                assertThat(Waiting.get(held.releaseAsync())).isTrue();
                until("server 1 is ready", () -> nodes.http(1, "GET", "/readyz").statusCode() == 200);
            }
        }
    }
}
