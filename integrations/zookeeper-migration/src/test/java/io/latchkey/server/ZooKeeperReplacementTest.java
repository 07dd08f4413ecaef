package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.StockServer;
import io.latchkey.migration.zookeeper.OfflineExport;
import io.latchkey.migration.zookeeper.OfflineImport;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces a ZooKeeper server with Latchkey, using the same data and port. */
class ZooKeeperReplacementTest {
    private static final int LONG_TICK_MS = 6_000;

    @TempDir
    Path dir;

    @Test
    void session_and_ephemerals_survive_the_import_and_data_can_be_exported_back() throws Exception {
        StockServer old = new StockServer(dir.resolve("zk"), LONG_TICK_MS);
        int port = old.port();
        ZooKeeper client = EmbeddedNodes.connected(port);
        long session = client.getSessionId();
        EmbeddedNodes.create(client, "/app");
        client.create("/app/me", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        client.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
        Stat before = client.exists("/app", false);
        old.stop();
        Path data = dir.resolve("data");
        new OfflineImport(line -> {}).run(dir.resolve("zk"), dir.resolve("zk"), data, data);
        try (EmbeddedNodes latchkey = EmbeddedNodes.standalone()) {
            latchkey.start(1, data, Map.of(Settings.CLIENT_PORT, Integer.toString(port)));
            EmbeddedNodes.until("the same client is served", () -> isServed(client));
            assertThat(client.getSessionId()).isEqualTo(session);
            assertThat(client.exists("/app/me", false).getEphemeralOwner()).isEqualTo(session);
            assertThat(client.exists("/app", false)).isEqualTo(before);
            assertThat(client.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                    .isEqualTo("/app/job-0000000002");
            assertThat(client.exists("/app", false).getPzxid()).isGreaterThan(before.getPzxid());
            assertThat(client.getChildren("/", false)).isEqualTo(List.of("app", "zookeeper"));
            client.close();
        }
        new OfflineExport(line -> {}).run(data, null, dir.resolve("back"));
        try (StockServer restored = new StockServer(dir.resolve("back"), LONG_TICK_MS)) {
            ZooKeeper restoredClient = EmbeddedNodes.connected(restored.port());
            assertThat(restoredClient.exists("/app", false).getCzxid()).isEqualTo(before.getCzxid());
            assertThat(restoredClient.create("/app/job-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL))
                    .isEqualTo("/app/job-0000000003");
            restoredClient.close();
        }
    }

    private static boolean isServed(ZooKeeper client) throws Exception {
        try {
            return client.exists("/app", false) != null;
        } catch (KeeperException.ConnectionLossException e) {
            return false;
        }
    }
}
