package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Known ZooKeeper synchronization bugs. Each script passes, and fails if the rule that it covers is broken.
 *
 * <ul>
 *   <li>01, ZOOKEEPER-3911: NEWLEADER acked before the DIFF is on disk. Here: log and sync, then ack
 *   <li>02, ZOOKEEPER-4646: the same, by logging asynchronously. Here: same
 *   <li>03, ZOOKEEPER-4643: currentEpoch on disk before the history. Here: history, then epoch
 *   <li>04, ZOOKEEPER-4685: ack of a proposal overtakes that of NEWLEADER. Here: acks leave in order, and are
 *       cumulative
 *   <li>05, ZOOKEEPER-3023: NEWLEADER's ack counted before the diff is committed. Here: synchronize, then ack
 *   <li>06, ZOOKEEPER-4394: COMMIT between NEWLEADER's ack and UPTODATE. Here: proposals are kept until committed
 *   <li>07, ZOOKEEPER-4785: epoch and ack race in DIFF. Here: as 3
 *   <li>08, ZOOKEEPER-4925: hole in the committed window. Here: a history rejects a gap
 *   <li>09, ZOOKEEPER-2845: uncommitted proposal in memory. Here: trees hold committed transactions only
 *   <li>10, ZOOKEEPER-3642: SNAP in memory only. Here: durable before anything on top
 *   <li>11, ZOOKEEPER-5094: the same for TRUNC. Here: same; a gap is rejected
 *   <li>12, TRUNC not synced before the ack. Here: synced in every mode
 *   <li>13, ZOOKEEPER-3104: proposals between SNAP and NEWLEADER missing. Here: the stream has no gap
 *   <li>14, TLA+ issues 2 and 3: duplicate proposals, stale UPTODATE. Here: duplicates are ignored; UPTODATE has the
 *       last committed
 *   <li>15, ZOOKEEPER-3526, 4352: wrong bounds of the window. Here: the plan is a pure function of both histories
 *   <li>16, TRUNC to a zxid that is not there. Here: planned from what the follower has, otherwise SNAP
 * </ul>
 */
@Tag("e2e")
class ZooKeeperSyncBugsTest {
    /** A follower rejoins, and all servers lose power as soon as it has synchronized. */
    private static void powerCutAfterSync(Scenario scenario) {
        for (int i = 0; i < 5; i++) {
            SimNode absent = scenario.followers().get(i % 2);
            scenario.restartAfter(absent, 200);
            scenario.until(absent::isServing);
            scenario.powerCut(scenario.nodes());
            scenario.run(800);
        }
    }

    private static void rejoinAndCrash(Scenario scenario) {
        for (int i = 0; i < 5; i++) {
            SimNode absent = scenario.followers().get(i % 2);
            absent.disk().queue().setSpeed(3, 10);
            scenario.restartAfter(absent, 300);
            scenario.until(FaultWindow.EPOCH_UNDER_WAY, absent);
            scenario.restartAfter(absent, 20);
            scenario.until(absent::isServing);
        }
    }

    private static void oldLeaderRejoinsWithTail(Scenario scenario) {
        for (int i = 0; i < 4; i++) {
            SimNode old = scenario.leaderWithTail();
            scenario.heal(old);
            scenario.until(old::isServing);
            scenario.powerCut(scenario.nodes());
            scenario.run(1_000);
        }
    }

    /** The rejoining follower needs a snapshot. */
    private static void rejoinBySnapshot(Scenario scenario) {
        for (int i = 0; i < 5; i++) {
            SimNode absent = scenario.followers().get(i % 2);
            absent.crashIfUp();
            scenario.run(300);
            scenario.nodes().forEach(node -> node.snapshots().take());
            scenario.run(200);
            absent.start();
            scenario.until(absent::isServing);
            scenario.powerCut(scenario.nodes());
            scenario.run(800);
        }
    }

    @Test
    void w01_newleader_is_acked_only_after_the_history_is_durable() {
        holds(ZooKeeperSyncBugsTest::powerCutAfterSync, Mutations.NEWLEADER_ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w02_newleader_is_not_acked_while_a_slow_disk_is_writing() {
        holds(ZooKeeperSyncBugsTest::rejoinAndCrash, Mutations.NEWLEADER_ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w03_epoch_becomes_durable_after_the_history() {
        holds(ZooKeeperSyncBugsTest::rejoinAndCrash, Mutations.EPOCH_BEFORE_LOG, "HistoryBeforeEpoch");
    }

    @Test
    void w04_proposal_acks_do_not_overtake_the_newleader_ack() {
        holds(ZooKeeperSyncBugsTest::rejoinAndCrash, Mutations.ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w05_follower_serves_only_with_the_initial_history_of_its_epoch() {
        holds(ZooKeeperSyncBugsTest::powerCutAfterSync, Mutations.COMMITS_BEFORE_UPTODATE_LOST, "ProcessConsistency");
    }

    @Test
    void w06_proposals_between_newleader_and_uptodate_are_kept() {
        holds(
                ZooKeeperSyncBugsTest::rejoinAndCrash,
                Mutations.PROPOSALS_BEFORE_UPTODATE_DROPPED,
                "a committed proposal is in the local history",
                "a history has no gap");
    }

    @Test
    void w07_follower_interrupted_during_a_diff_keeps_acked_proposals() {
        holds(
                scenario -> {
                    for (int i = 0; i < 5; i++) {
                        SimNode absent = scenario.followers().get(i % 2);
                        scenario.restartAfter(absent, 300);
                        scenario.until(FaultWindow.FOLLOWER_IN_SYNCHRONIZATION, absent);
                        scenario.network()
                                .reset(absent.index(), scenario.leader().index());
                        scenario.run(10);
                        scenario.powerCut(scenario.nodes());
                        scenario.run(800);
                    }
                },
                Mutations.EPOCH_BEFORE_LOG,
                "HistoryBeforeEpoch");
    }

    @Test
    void w08_diff_has_no_gap() {
        holds(ZooKeeperSyncBugsTest::powerCutAfterSync, Mutations.HOLE_IN_DIFF, "a history has no gap");
    }

    @Test
    void w09_tree_contains_no_uncommitted_transaction() {
        holds(ZooKeeperSyncBugsTest::oldLeaderRejoinsWithTail, Mutations.UNCOMMITTED_APPLIED, "CommittedIsNeverLost");
    }

    @Test
    void w10_snapshot_is_durable_before_later_writes() {
        holds(
                ZooKeeperSyncBugsTest::rejoinBySnapshot,
                Mutations.SNAP_NOT_ON_DISK,
                "HistoryBeforeEpoch",
                "a history has no gap");
    }

    @Test
    void w11_truncation_is_durable_before_later_writes() {
        holds(ZooKeeperSyncBugsTest::oldLeaderRejoinsWithTail, Mutations.TRUNC_NOT_ON_DISK, "Agreement");
    }

    @Test
    void w12_truncation_is_durable_before_it_is_acked() {
        holds(ZooKeeperSyncBugsTest::oldLeaderRejoinsWithTail, Mutations.NEWLEADER_ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w13_proposals_after_a_snapshot_are_sent() {
        holds(
                ZooKeeperSyncBugsTest::rejoinBySnapshot,
                Mutations.GAP_AFTER_SNAP,
                "a committed proposal is in the local history",
                "a history has no gap");
    }

    @Test
    void w14_uptodate_carries_the_current_commit_point() {
        holds(ZooKeeperSyncBugsTest::rejoinAndCrash, Mutations.COMMITS_BEFORE_UPTODATE_LOST, "ProcessConsistency");
    }

    @Test
    void w15_diff_is_not_sent_when_a_snapshot_is_required() {
        holds(ZooKeeperSyncBugsTest::rejoinBySnapshot, Mutations.DIFF_INSTEAD_OF_SNAP, "a history has no gap");
    }

    @Test
    void w16_trunc_refers_to_a_zxid_that_the_follower_has() {
        holds(
                ZooKeeperSyncBugsTest::oldLeaderRejoinsWithTail,
                Mutations.TRUNC_TO_UNKNOWN,
                "TRUNC refers to a zxid in this history");
    }
}
