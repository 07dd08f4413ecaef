package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Adds servers to a cluster of three. */
@Tag("long")
class JoiningServersIT {
    private static final int WRITES = 50;

    private static Cluster cluster;
    private static Members members;

    @BeforeAll
    static void start(@TempDir Path dir) {
        cluster = Cluster.started(dir, 3, "", "syncLimitMs: 4000");
        members = new Members(cluster);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void observer_serves_reads_and_does_not_count_toward_the_quorum() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "load")) {
            int observer = members.add("--observer");
            load.awaitMore(WRITES);
            Map<String, String> acknowledged = load.stop();
            WriteLoad.assertAllPresent(acknowledged, StockClients.tree(cluster.server(observer)));
            assertThat(members.latchkey(cluster.leader(), "members"))
                    .containsPattern(observer + " +observer +0 +observer +up");

            int leader = cluster.leader();
            cluster.kill(cluster.serverIds().filter(server -> server != leader));
            Waiting.until(
                    "the remaining two of four servers stop serving",
                    () -> cluster.mode(observer).isEmpty());
            cluster.startMissing();
            cluster.awaitServing(observer);
        }
    }

    @Test
    void zookeeper_admin_client_adds_and_removes_a_server_with_reconfig() throws Exception {
        int joining = members.join();
        try (ZooKeeperAdmin admin = StockClients.admin(cluster.server(1))) {
            Stat stat = new Stat();
            String before = new String(admin.getConfig(false, stat), StandardCharsets.UTF_8);
            long version =
                    Long.parseLong(before.replaceFirst("(?s).*version=", "").strip(), 16);
            String address = "server." + joining + "=127.0.0.1:" + cluster.peerPort(joining);
            String joiningSpec = address + ":1;" + cluster.clientPort(joining);
            assertThatThrownBy(() -> admin.reconfigure(joiningSpec, null, null, version + 99, stat))
                    .isInstanceOf(KeeperException.BadVersionException.class);
            assertThatThrownBy(() -> admin.reconfigure("server.99=127.0.0.1:1:2;3", null, null, -1, stat))
                    .isInstanceOf(KeeperException.NewConfigNoQuorum.class);
            byte[] grown = admin.reconfigure(joiningSpec, null, null, version, stat);
            assertThat(new String(grown, StandardCharsets.UTF_8).lines())
                    .hasSize((int) before.lines().count() + 1)
                    .contains(address + ":1:participant");
            for (int server = 1; server <= joining; server++) {
                try (ZooKeeper client = StockClients.connect(cluster.server(server))) {
                    client.sync("/", (code, path, context) -> {}, null);
                    assertThat(client.getConfig(false, new Stat())).isEqualTo(grown);
                }
            }
            byte[] shrunk = admin.reconfigure(null, String.valueOf(joining), null, -1, stat);
            assertThat(new String(shrunk, StandardCharsets.UTF_8)).doesNotContain("server." + joining + "=");
        }
    }
}
