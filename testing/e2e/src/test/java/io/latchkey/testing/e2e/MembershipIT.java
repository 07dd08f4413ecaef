package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.IntStream;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reconfigures a cluster under load until none of its original servers is left. */
@Tag("e2e")
class MembershipIT {
    @TempDir
    Path dir;

    /** Writes between one change and the next. */
    int writesPerStep() {
        return 50;
    }

    @Test
    void cluster_grows_to_five_and_shrinks_to_three_under_load_without_data_loss() throws Exception {
        try (Cluster cluster = Cluster.started(dir, 3);
                WriteLoad load = new WriteLoad(cluster, "load")) {
            load.awaitMore(writesPerStep());
            Members members = new Members(cluster);
            int four = members.join();
            String mistyped = "127.0.0.1:" + Ports.free();
            CommandResult rejected = CommandResult.inProcess(
                    List.of("members", "add", four + "=" + mistyped, "--api", cluster.api(cluster.leader())));
            assertThat(rejected.output()).contains("nothing was changed", "cannot be reached at " + mistyped);
            assertThat(members.latchkey(cluster.leader(), "members")).doesNotContain(mistyped);
            members.latchkey(cluster.leader(), "members", "add", four + "=127.0.0.1:" + cluster.peerPort(four));
            load.awaitMore(writesPerStep());
            int five = members.add();
            load.awaitMore(writesPerStep());

            int leader = cluster.leader();
            int other = 1 + leader % 3;
            members.latchkey(five, "members", "remove", Integer.toString(leader));
            load.awaitMore(writesPerStep());
            members.latchkey(five, "members", "remove", Integer.toString(other));
            load.awaitMore(writesPerStep());
            Map<String, String> acknowledged = load.stop();
            System.out.printf(
                    "grew from 3 to 5 and shrank to 3 under load, leader removed: %d writes acknowledged, %d not answered,"
                            + " longest gap %d ms%n",
                    acknowledged.size(), load.unanswered(), load.longestGapMillis());

            cluster.kill(IntStream.of(leader, other));
            int third = 6 - leader - other;
            SortedMap<String, String> first = StockClients.tree(cluster.server(third));
            WriteLoad.assertAllPresent(acknowledged, first);
            assertThat(StockClients.tree(cluster.server(four))).isEqualTo(first);
            assertThat(StockClients.tree(cluster.server(five))).isEqualTo(first);
            // two of the three remaining members form a quorum, without any original server
            cluster.kill(IntStream.of(third));
            try (ZooKeeper client = StockClients.connect(cluster.server(five))) {
                assertThat(client.exists("/load", false)).isNotNull();
                client.setData("/load", "after".getBytes(StandardCharsets.UTF_8), -1);
            }
        }
    }
}
