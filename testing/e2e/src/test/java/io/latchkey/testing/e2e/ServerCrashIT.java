package io.latchkey.testing.e2e;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kills servers while ZooKeeper clients write through all of them. No acknowledged write may be lost. */
@ThreeServerTestBase
@Tag("e2e")
class ServerCrashIT {
    private Cluster cluster;

    /** The number of writes between two faults. */
    int writesPerStep() {
        return 50;
    }

    @BeforeEach
    void useSharedCluster(Cluster shared) {
        cluster = shared;
    }

    @Test
    void leader_crash_under_load_loses_no_acknowledged_write() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "leader-killed")) {
            load.awaitMore(writesPerStep());
            int leader = cluster.leader();
            long killed = System.nanoTime();
            cluster.kill(IntStream.of(leader));
            load.awaitMore(writesPerStep());
            cluster.start(leader);
            cluster.awaitServing(leader);
            load.awaitMore(writesPerStep());
            Map<String, String> acknowledged = load.stop();
            System.out.printf(
                    "leader %d of 3 killed under load: a write sent afterwards was answered after %d ms;"
                            + " longest gap %d ms; %d writes acknowledged%n",
                    leader, load.millisUntilServedAgain(killed), load.longestGapMillis(), acknowledged.size());
            assertAllPresent(acknowledged);
        }
    }

    @Test
    void crash_of_all_servers_under_load_loses_no_acknowledged_write() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "all-killed")) {
            load.awaitMore(writesPerStep());
            cluster.kill(cluster.serverIds());
            int before = load.count();
            long restarted = System.nanoTime();
            cluster.startAll();
            load.awaitMore(writesPerStep());
            Map<String, String> acknowledged = load.stop();
            System.out.printf(
                    "all 3 killed under load: %d writes acknowledged before, served again %d ms after the restart began,"
                            + " %d acknowledged in all%n",
                    before, load.millisUntilServedAgain(restarted), acknowledged.size());
            assertAllPresent(acknowledged);
        }
    }

    /**
     * Restarts as in a rolling upgrade: from the last server to the first, each after the previous one serves again.
     */
    @Test
    void rolling_restart_under_load_loses_no_acknowledged_write() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "rolled-out")) {
            for (int serverId = cluster.size(); serverId >= 1; serverId--) {
                load.awaitMore(writesPerStep());
                cluster.program(serverId).terminate();
                cluster.program(serverId).awaitExit();
                cluster.start(serverId);
                cluster.awaitServing(serverId);
            }
            load.awaitMore(writesPerStep());
            assertAllPresent(load.stop());
        }
    }

    @Test
    void restarted_follower_catches_up_with_the_leader() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "follower-away")) {
            load.awaitMore(writesPerStep());
            int follower = 1 + cluster.leader() % 3;
            cluster.kill(IntStream.of(follower));
            load.awaitMore(2 * writesPerStep());
            cluster.start(follower);
            cluster.awaitServing(follower);
            load.awaitMore(writesPerStep());
            assertAllPresent(load.stop());
        }
    }

    @Test
    void server_with_a_wiped_disk_resynchronizes_and_is_readmitted_to_the_quorum() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "disk-wiped")) {
            load.awaitMore(writesPerStep());
            int wiped = 1 + cluster.leader() % 3;
            cluster.kill(IntStream.of(wiped));
            load.awaitMore(writesPerStep());
            delete(cluster.dataDir(wiped));
            cluster.start(wiped);
            cluster.awaitServing(wiped);
            load.awaitMore(writesPerStep());
            assertAllPresent(load.stop());
            // readmitted: with another server down, its vote is required
            int third = 6 - wiped - cluster.leader();
            cluster.kill(IntStream.of(third));
            try (ZooKeeper client = StockClients.connect(cluster.server(wiped))) {
                client.setData("/disk-wiped", "after".getBytes(StandardCharsets.UTF_8), -1);
            }
        }
    }

    private static void delete(Path dir) throws IOException {
        try (Stream<Path> files = Files.walk(dir)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toArray(Path[]::new)) {
                Files.delete(file);
            }
        }
    }

    private void assertAllPresent(Map<String, String> acknowledged) throws Exception {
        WriteLoad.assertAllPresent(acknowledged, StockClients.tree(cluster.server(1)));
        for (int serverId = 2; serverId <= cluster.size(); serverId++) {
            String server = cluster.server(serverId);
            // znodes left by other tests may be deleted between the two reads
            Waiting.until(
                    "server " + serverId + " has the same tree as server 1",
                    () -> StockClients.tree(server).equals(StockClients.tree(cluster.server(1))));
        }
    }
}
