package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * ZooKeeper's known bugs of disks, as far as one can see them without real ones; what those have to do is in the
 * storage package's tests.
 *
 * <ul>
 *   <li>22, ZOOKEEPER-4882: rejoins after a failed fsync. Here: the first failure is the last
 *   <li>23, ZOOKEEPER-1621, 2332, 4813: empty or headless last log. Here: legal at the tail, damage in the middle
 *   <li>24, power cut soon after the first start. Here: starts unaided
 *   <li>25, ZOOKEEPER-2325, 3056: snapshots missing. Here: refuse only a proven gap, repair
 *   <li>26, bit flip in the middle of a log. Here: never truncate acked transactions
 *   <li>27, an empty node votes. Here: joins without a vote
 *   <li>28, ZOOKEEPER-2247: a leader that can't write keeps leading. Here: give up at once
 * </ul>
 */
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

    private static void damage(Scenario scenario) {
        for (int i = 0; i < 4; i++) {
            SimNode node = scenario.followers().get(i % 2);
            boolean damaged = scenario.sim().atlas().mayLose(node)
                    && node.disk().damage(SimRandom.of(scenario.sim().setup().seed(), SimRandom.Of.FAULT, i));
            if (damaged) {
                scenario.away(node, 100);
            }
            scenario.run(1_200);
        }
    }

    @Test
    void w22_the_first_failed_sync_is_the_last() {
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
    void w23_a_torn_tail_is_left_out() {
        holds(ZooKeeperDiskBugsTest::powerCuts, Mutations.CHECKSUMS_IGNORED, "Integrity");
    }

    @Test
    void w24_an_ensemble_starts_unaided_after_a_power_cut_right_after_its_first_start() {
        holds(ZooKeeperDiskBugsTest::powerCuts, Mutations.TAIL_DROPPED, "AckedIsDurable", "HistoryBeforeEpoch");
    }

    @Test
    void w25_a_server_without_a_usable_snapshot_gets_one_from_the_others() {
        holds(
                scenario -> {
                    for (int i = 0; i < 4; i++) {
                        SimNode node = scenario.followers().get(i % 2);
                        node.snapshots().take();
                        scenario.run(150);
                        damage(scenario);
                    }
                },
                Mutations.DAMAGE_TAKEN_FOR_TORN,
                "AckedIsDurable");
    }

    @Test
    void w26_damage_in_the_middle_is_no_torn_tail() {
        holds(ZooKeeperDiskBugsTest::damage, Mutations.DAMAGE_TAKEN_FOR_TORN, "AckedIsDurable");
    }

    @Test
    void w27_an_empty_disk_does_not_vote() {
        holds(
                scenario -> {
                    SimNode a = scenario.leader();
                    SimNode b = scenario.followers().get(0);
                    SimNode c = scenario.followers().get(1);
                    c.crashIfUp();
                    scenario.run(500); // a and b go on
                    b.crashIfUp();
                    b.replaceDisk();
                    a.crashIfUp();
                    b.start();
                    c.start();
                    scenario.run(2_000);
                    if (b.isLeading() || c.isLeading()) {
                        throw new SimFailure("PrimaryIntegrity", "led without what was committed");
                    }
                    a.start();
                },
                Mutations.EMPTY_DISK_VOTES,
                "PrimaryIntegrity");
    }

    @Test
    void w28_a_leader_that_cannot_write_leads_no_more() {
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
    void w28_nor_does_one_whose_disk_is_full() {
        holds(
                scenario -> {
                    SimNode leader = scenario.leader();
                    leader.disk().queue().setFull(true);
                    scenario.run(1_500);
                    if (leader.isUp()) {
                        throw new AssertionError("it goes on without a disk");
                    }
                    scenario.leader();
                    scenario.powerCut(List.copyOf(scenario.followers()));
                    scenario.run(1_000);
                },
                Mutations.ACK_BEFORE_SYNC,
                "AckedIsDurable");
    }
}
