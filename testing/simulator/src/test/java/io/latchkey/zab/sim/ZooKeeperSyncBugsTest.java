package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import org.junit.jupiter.api.Test;

/**
 * ZooKeeper's known bugs of synchronization: each story ends well, and does not if the rule that it protects is
 * broken.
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
 *   <li>08, ZOOKEEPER-4925: hole in the committed window. Here: a history refuses a gap
 *   <li>09, ZOOKEEPER-2845: uncommitted proposal in memory. Here: trees hold committed transactions only
 *   <li>10, ZOOKEEPER-3642: SNAP in memory only. Here: durable before anything on top
 *   <li>11, ZOOKEEPER-5094: the same for TRUNC. Here: same; a gap is refused
 *   <li>12, TRUNC not synced before the ack. Here: synced in every mode
 *   <li>13, ZOOKEEPER-3104: proposals between SNAP and NEWLEADER missing. Here: the stream has no gap
 *   <li>14, TLA+ issues 2 and 3: duplicate proposals, stale UPTODATE. Here: duplicates fall away; UPTODATE has the
 *       last committed
 *   <li>15, ZOOKEEPER-3526, 4352: wrong bounds of the window. Here: the plan is a pure function of both histories
 *   <li>16, TRUNC to a zxid that is not there. Here: planned from what the follower has, else SNAP
 * </ul>
 */
class ZooKeeperSyncBugsTest {
    /** A follower comes back, and the power goes as soon as it has been synchronized. */
    private static void powerCutAfterSync(Scenario scenario) {
        for (int i = 0; i < 5; i++) {
            SimNode away = scenario.followers().get(i % 2);
            scenario.away(away, 200);
            scenario.until(away::isServing);
            scenario.powerCut(scenario.nodes());
            scenario.run(800);
        }
    }

    private static void comeBackAndCrash(Scenario scenario) {
        for (int i = 0; i < 5; i++) {
            SimNode away = scenario.followers().get(i % 2);
            away.disk().queue().setSpeed(3, 10);
            scenario.away(away, 300);
            scenario.until(FaultWindow.EPOCH_UNDER_WAY, away);
            scenario.away(away, 20);
            scenario.until(away::isServing);
        }
    }

    private static void leaderComesBackWithTail(Scenario scenario) {
        for (int i = 0; i < 4; i++) {
            SimNode old = scenario.leaderWithTail();
            scenario.heal(old);
            scenario.until(old::isServing);
            scenario.powerCut(scenario.nodes());
            scenario.run(1_000);
        }
    }

    /** Who comes back needs a snapshot. */
    private static void snapshot(Scenario scenario) {
        for (int i = 0; i < 5; i++) {
            SimNode away = scenario.followers().get(i % 2);
            away.crashIfUp();
            scenario.run(300);
            scenario.nodes().forEach(node -> node.snapshots().take());
            scenario.run(200);
            away.start();
            scenario.until(away::isServing);
            scenario.powerCut(scenario.nodes());
            scenario.run(800);
        }
    }

    @Test
    void w01_newleader_is_acknowledged_when_the_history_is_on_disk() {
        holds(ZooKeeperSyncBugsTest::powerCutAfterSync, Mutations.NEWLEADER_ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w02_nor_is_it_acknowledged_while_a_slow_disk_writes() {
        holds(ZooKeeperSyncBugsTest::comeBackAndCrash, Mutations.NEWLEADER_ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w03_the_epoch_gets_to_disk_after_the_history() {
        holds(ZooKeeperSyncBugsTest::comeBackAndCrash, Mutations.EPOCH_BEFORE_LOG, "HistoryBeforeEpoch");
    }

    @Test
    void w04_acks_of_proposals_do_not_overtake_that_of_newleader() {
        holds(ZooKeeperSyncBugsTest::comeBackAndCrash, Mutations.ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w05_a_follower_serves_with_all_that_its_epoch_started_from() {
        holds(ZooKeeperSyncBugsTest::powerCutAfterSync, Mutations.COMMITS_BEFORE_UPTODATE_LOST, "ProcessConsistency");
    }

    @Test
    void w06_what_is_proposed_between_newleader_and_uptodate_is_kept() {
        holds(
                ZooKeeperSyncBugsTest::comeBackAndCrash,
                Mutations.PROPOSALS_BEFORE_UPTODATE_DROPPED,
                "a committed proposal is in the local history",
                "a history has no gap");
    }

    @Test
    void w07_a_follower_that_is_bounced_in_a_diff_keeps_what_it_acknowledged() {
        holds(
                scenario -> {
                    for (int i = 0; i < 5; i++) {
                        SimNode away = scenario.followers().get(i % 2);
                        scenario.away(away, 300);
                        scenario.until(FaultWindow.FOLLOWER_IN_SYNCHRONIZATION, away);
                        scenario.network().reset(away.index(), scenario.leader().index());
                        scenario.run(10);
                        scenario.powerCut(scenario.nodes());
                        scenario.run(800);
                    }
                },
                Mutations.EPOCH_BEFORE_LOG,
                "HistoryBeforeEpoch");
    }

    @Test
    void w08_a_diff_has_no_hole() {
        holds(ZooKeeperSyncBugsTest::powerCutAfterSync, Mutations.HOLE_IN_DIFF, "a history has no gap");
    }

    @Test
    void w09_the_tree_holds_nothing_that_is_not_committed() {
        holds(ZooKeeperSyncBugsTest::leaderComesBackWithTail, Mutations.UNCOMMITTED_APPLIED, "CommittedIsNeverLost");
    }

    @Test
    void w10_a_snapshot_is_on_disk_before_anything_on_top_of_it() {
        holds(
                ZooKeeperSyncBugsTest::snapshot,
                Mutations.SNAP_NOT_ON_DISK,
                "HistoryBeforeEpoch",
                "a history has no gap");
    }

    @Test
    void w11_a_truncation_is_on_disk_before_anything_on_top_of_it() {
        holds(ZooKeeperSyncBugsTest::leaderComesBackWithTail, Mutations.TRUNC_NOT_ON_DISK, "Agreement");
    }

    @Test
    void w12_a_truncation_is_on_disk_before_it_is_acknowledged() {
        holds(ZooKeeperSyncBugsTest::leaderComesBackWithTail, Mutations.NEWLEADER_ACK_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w13_proposals_behind_a_snapshot_are_sent() {
        holds(
                ZooKeeperSyncBugsTest::snapshot,
                Mutations.GAP_AFTER_SNAP,
                "a committed proposal is in the local history",
                "a history has no gap");
    }

    @Test
    void w14_uptodate_says_what_is_committed_now() {
        holds(ZooKeeperSyncBugsTest::comeBackAndCrash, Mutations.COMMITS_BEFORE_UPTODATE_LOST, "ProcessConsistency");
    }

    @Test
    void w15_a_diff_is_not_sent_where_a_snapshot_is_needed() {
        holds(ZooKeeperSyncBugsTest::snapshot, Mutations.DIFF_INSTEAD_OF_SNAP, "a history has no gap");
    }

    @Test
    void w16_a_truncation_names_what_the_follower_has() {
        holds(
                ZooKeeperSyncBugsTest::leaderComesBackWithTail,
                Mutations.TRUNC_TO_UNKNOWN,
                "TRUNC refers to a zxid in this history");
    }
}
