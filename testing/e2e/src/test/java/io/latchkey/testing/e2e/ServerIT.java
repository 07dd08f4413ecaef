package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code latchkey server} with YAML and zoo.cfg configuration files. */
@Tag("e2e")
class ServerIT {
    @TempDir
    Path dir;

    @Test
    void server_stops_cleanly_on_sigterm_and_recovers_its_data() throws Exception {
        try (Cluster cluster = Cluster.started(dir, 1)) {
            create(cluster.server(1), "/kept", "value");
            SortedMap<String, String> before = StockClients.tree(cluster.server(1));
            cluster.program(1).terminate();
            assertThat(cluster.program(1).awaitExit()).isIn(0, 143);
            cluster.startAll();
            assertThat(StockClients.tree(cluster.server(1))).isEqualTo(before);
        }
    }

    /** The class archive must cover a failover and a restart, after which the epoch is at least 3. */
    @Test
    void rehearsal_runs_and_restarts_a_three_server_cluster_before_serving() throws Exception {
        Path data = dir.resolve("data");
        List<String> arguments = List.of(
                "server",
                "--data-dir",
                data.toString(),
                "--client-port",
                "0",
                "--http-port",
                "0",
                "--rehearse",
                "--end-with",
                String.valueOf(Integer.MAX_VALUE));
        try (Program server = Program.latchkey(dir.resolve("rehearsal.log"), arguments)) {
            assertThat(server.awaitExit()).isZero();
            assertThat(server.output()).contains("server 1 of [1] is accepting");
            for (int serverId = 1; serverId <= 3; serverId++) {
                assertThat(server.output())
                        .containsPattern("server " + serverId + " [^,]+ in epoch [3-9] and is serving clients");
                assertThat(data.resolve("rehearsal/node-" + serverId + "/snapshots"))
                        .isNotEmptyDirectory();
            }
        }
    }

    @Test
    void unknown_setting_fails_with_a_suggestion() throws Exception {
        Path config = dir.resolve("wrong.yaml");
        Cluster.write(config, "client:\n  prot: 2181\n");
        try (Program server =
                Program.latchkey(dir.resolve("wrong.log"), List.of("server", "--config", config.toString()))) {
            assertThat(server.awaitExit()).isNotZero();
            assertThat(server.output())
                    .contains("client.prot")
                    .contains("client.port")
                    .contains("line 2");
        }
    }

    @Test
    void cluster_starts_from_unmodified_zoo_cfg_and_myid_files() throws Exception {
        try (Cluster cluster = new Cluster(dir, 3)) {
            int[] electionPorts = {Ports.free(), Ports.free(), Ports.free()};
            for (int serverId = 1; serverId <= 3; serverId++) {
                Path config = dir.resolve("zoo-" + serverId + ".cfg");
                Cluster.write(config, zooCfg(cluster, serverId, electionPorts));
                Files.createDirectories(cluster.dataDir(serverId));
                Cluster.write(cluster.dataDir(serverId).resolve("myid"), serverId + "\n");
                cluster.start(serverId, config);
            }
            cluster.awaitServing();
            assertThat(cluster.leader()).isBetween(1, 3);
            create(cluster.server(1), "/everywhere", "value");
            SortedMap<String, String> tree = StockClients.tree(cluster.server(1));
            assertThat(tree).containsKey("/everywhere");
            assertThat(StockClients.tree(cluster.server(2))).isEqualTo(tree);
            assertThat(StockClients.tree(cluster.server(3))).isEqualTo(tree);
            assertThat(cluster.program(1).output()).contains("autopurge.purgeInterval");
            try (ZooKeeper client = StockClients.connect(cluster.server(2))) {
                assertThat(new String(client.getConfig(false, null), StandardCharsets.UTF_8).lines())
                        .as("Curator reads its server list from this znode")
                        .contains(line(cluster, 1, electionPorts), line(cluster, 3, electionPorts));
            }
        }
    }

    private static String zooCfg(Cluster cluster, int serverId, int[] electionPorts) {
        StringBuilder text = new StringBuilder("""
                tickTime=500
                initLimit=20
                syncLimit=5
                dataDir=%s
                maxClientCnxns=0
                znode.container.checkIntervalMs=1
                4lw.commands.whitelist=*
                admin.serverPort=%d
                autopurge.purgeInterval=1
                """.formatted(cluster.dataDir(serverId), cluster.httpPort(serverId)));
        for (int i = 1; i <= 3; i++) {
            text.append(line(cluster, i, electionPorts)).append('\n');
        }
        return text.toString();
    }

    /** Returns the zoo.cfg line of one of several servers on one host, including its client address. */
    private static String line(Cluster cluster, int serverId, int... electionPorts) {
        return "server.%d=127.0.0.1:%d:%d:participant;127.0.0.1:%d"
                .formatted(
                        serverId,
                        cluster.peerPort(serverId),
                        electionPorts[serverId - 1],
                        cluster.clientPort(serverId));
    }

    private static void create(String server, String path, String value) throws Exception {
        try (ZooKeeper client = StockClients.connect(server)) {
            client.create(path, value.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }
}
