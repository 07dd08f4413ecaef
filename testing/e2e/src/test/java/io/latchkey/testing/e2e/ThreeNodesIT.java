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
import org.junit.jupiter.api.Test;

/** What nobody may lose: nodes are killed without warning while stock clients write on all of them. */
@ThreeServerTestBase
class ThreeNodesIT {
    private Cluster cluster;

    /** Writes between one blow and the next. */
    int some() {
        return 50;
    }

    @BeforeEach
    void start_what_a_test_has_killed(Cluster shared) {
        cluster = shared;
    }

    @Test
    void the_leader_is_killed_under_load_and_nothing_acknowledged_is_lost() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "leader-killed")) {
            load.awaitMore(some());
            int leader = cluster.leader();
            long killed = System.nanoTime();
            cluster.kill(IntStream.of(leader));
            load.awaitMore(some());
            cluster.start(leader);
            cluster.awaitServing(leader);
            load.awaitMore(some());
            Map<String, String> acknowledged = load.end();
            System.out.printf(
                    "leader %d of 3 killed under load: a write sent afterwards was answered after %d ms;"
                            + " longest gap %d ms; %d writes acknowledged%n",
                    leader, load.millisUntilServedAgain(killed), load.longestGapMillis(), acknowledged.size());
            assertAllThere(acknowledged);
        }
    }

    @Test
    void all_are_killed_at_once_under_load_and_nothing_acknowledged_is_lost() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "all-killed")) {
            load.awaitMore(some());
            cluster.kill(cluster.nodes());
            int before = load.count();
            long restarted = System.nanoTime();
            cluster.startAll();
            load.awaitMore(some());
            Map<String, String> acknowledged = load.end();
            System.out.printf(
                    "all 3 killed under load: %d writes acknowledged before, served again %d ms after the restart began,"
                            + " %d acknowledged in all%n",
                    before, load.millisUntilServedAgain(restarted), acknowledged.size());
            assertAllThere(acknowledged);
        }
    }

    /** As a new version is rolled out: from the last to the first, each when the one before serves again. */
    @Test
    void one_after_the_other_is_replaced_under_load_and_nothing_acknowledged_is_lost() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "rolled-out")) {
            for (int node = cluster.size(); node >= 1; node--) {
                load.awaitMore(some());
                cluster.program(node).terminate();
                cluster.program(node).awaitEnd();
                cluster.start(node);
                cluster.awaitServing(node);
            }
            load.awaitMore(some());
            assertAllThere(load.end());
        }
    }

    @Test
    void a_follower_that_was_away_is_like_the_others_again() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "follower-away")) {
            load.awaitMore(some());
            int follower = 1 + cluster.leader() % 3;
            cluster.kill(IntStream.of(follower));
            load.awaitMore(2 * some());
            cluster.start(follower);
            cluster.awaitServing(follower);
            load.awaitMore(some());
            assertAllThere(load.end());
        }
    }

    @Test
    void a_server_whose_disk_was_wiped_follows_without_a_vote_until_it_is_readmitted() throws Exception {
        try (WriteLoad load = new WriteLoad(cluster, "disk-wiped")) {
            load.awaitMore(some());
            int wiped = 1 + cluster.leader() % 3;
            cluster.kill(IntStream.of(wiped));
            load.awaitMore(some());
            delete(cluster.dataDir(wiped));
            cluster.start(wiped);
            cluster.awaitServing(wiped);
            load.awaitMore(some());
            assertAllThere(load.end());
            // readmitted: with one more away, its vote is needed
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

    private void assertAllThere(Map<String, String> acknowledged) throws Exception {
        WriteLoad.assertAllThere(acknowledged, StockClients.tree(cluster.server(1)));
        for (int node = 2; node <= cluster.size(); node++) {
            String server = cluster.server(node);
            // what other tests left behind may be removed between one reading and the next
            Waiting.until(
                    "node " + node + " has the tree of node 1",
                    () -> StockClients.tree(server).equals(StockClients.tree(cluster.server(1))));
        }
    }
}
