package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Known ZooKeeper disk bugs, as far as they can be reproduced without real disks. The storage package tests the rest.
 *
 * <ul>
 *   <li>22, ZOOKEEPER-4882: rejoins after a failed fsync. Here: the first failure is fatal
 *   <li>23, ZOOKEEPER-1621, 2332, 4813: empty or headerless last log. Here: legal at the tail, corrupt in the middle
 *   <li>24, power loss soon after the first start. Here: starts without manual repair
 *   <li>25, ZOOKEEPER-2325, 3056: snapshots missing. Here: reject only a proven gap, and repair
 *   <li>26, bit flip in the middle of a log. Here: never truncate acked transactions
 *   <li>27, an empty server votes. Here: joins without a vote
 *   <li>28, ZOOKEEPER-2247: a leader that cannot write keeps leading. Here: it stops immediately
 * </ul>
 */
@Tag("e2e")
class ZooKeeperDiskBugsTest {
    private static void powerCuts(Scenario scenario) {
        for (int i = 0; i < 12; i++) {
            scenario.run(97);
            scenario.powerCut(scenario.nodes());
            scenario.until(() -> scenario.nodes().stream().allMatch(SimNode::isServing));
        }
    }

    private static void failedSync(Scenario scenario, SimNode node) {
        node.disk().queue().failNextSync();
        scenario.run(300);
        scenario.powerCut(scenario.nodes());
        scenario.run(900);
    }

    private static void corruptFollowers(Scenario scenario) {
        for (int i = 0; i < 4; i++) {
            SimNode node = scenario.followers().get(i % 2);
            boolean corrupted = scenario.sim().atlas().mayLose(node)
                    && node.disk().corrupt(SimRandom.of(scenario.sim().setup().seed(), SimRandom.Of.FAULT, i));
            if (corrupted) {
                scenario.restartAfter(node, 100);
            }
            scenario.run(1_200);
        }
    }

    @Test
    void w22_failed_fsync_is_fatal() {
        holds(
                scenario -> {
                    for (int i = 0; i < 4; i++) {
                        failedSync(scenario, scenario.followers().get(i % 2));
                    }
                },
                Mutations.FAILED_SYNC_IGNORED,
                "AckedIsDurable",
                "CommittedIsNeverLost",
                "a history has no gap");
    }

    @Test
    void w23_torn_tail_is_discarded() {
        holds(ZooKeeperDiskBugsTest::powerCuts, Mutations.CHECKSUMS_IGNORED, "Integrity");
    }

    @Test
    void w24_cluster_recovers_from_power_loss_soon_after_its_first_start() {
        holds(ZooKeeperDiskBugsTest::powerCuts, Mutations.TAIL_DROPPED, "AckedIsDurable", "HistoryBeforeEpoch");
    }

    @Test
    void w25_server_without_a_usable_snapshot_resyncs_from_its_peers() {
        holds(
                scenario -> {
                    for (int i = 0; i < 4; i++) {
                        SimNode node = scenario.followers().get(i % 2);
                        node.snapshots().take();
                        scenario.run(150);
                        corruptFollowers(scenario);
                    }
                },
                Mutations.DAMAGE_TAKEN_FOR_TORN,
                "AckedIsDurable");
    }

    @Test
    void w26_corruption_in_the_middle_of_the_log_is_not_treated_as_a_torn_tail() {
        holds(ZooKeeperDiskBugsTest::corruptFollowers, Mutations.DAMAGE_TAKEN_FOR_TORN, "AckedIsDurable");
    }

    @Test
    void w27_server_with_an_empty_disk_does_not_vote() {
        holds(
                scenario -> {
                    SimNode a = scenario.leader();
                    SimNode b = scenario.followers().get(0);
                    SimNode c = scenario.followers().get(1);
                    c.crashIfUp();
                    scenario.run(500); // a and b keep committing
                    b.crashIfUp();
                    b.replaceDisk();
                    a.crashIfUp();
                    b.start();
                    c.start();
                    scenario.run(2_000);
                    if (b.isLeading() || c.isLeading()) {
                        throw new SimFailure("PrimaryIntegrity", "a leader lacks committed transactions");
                    }
                    a.start();
                },
                Mutations.EMPTY_DISK_VOTES,
                "PrimaryIntegrity");
    }

    @Test
    void w28_leader_stops_after_a_failed_fsync() {
        holds(
                scenario -> {
                    for (int i = 0; i < 4; i++) {
                        SimNode leader = scenario.leader();
                        failedSync(scenario, leader);
                    }
                },
                Mutations.FAILED_SYNC_IGNORED,
                "AckedIsDurable",
                "CommittedIsNeverLost",
                "a history has no gap");
    }

    @Test
    void w28_leader_stops_when_its_disk_is_full() {
        holds(
                scenario -> {
                    SimNode leader = scenario.leader();
                    leader.disk().queue().setFull(true);
                    scenario.run(1_500);
                    if (leader.isUp()) {
                        throw new AssertionError("the server continues after a disk failure");
                    }
                    scenario.leader();
                    scenario.powerCut(List.copyOf(scenario.followers()));
                    scenario.run(1_000);
                },
                Mutations.ACK_BEFORE_SYNC,
                "AckedIsDurable");
    }
}
