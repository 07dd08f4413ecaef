package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * ZooKeeper's known bugs of sessions, ephemerals and snapshots.
 *
 * <ul>
 *   <li>29, ZOOKEEPER-3144: session table and tree of different zxids. Here: one value
 *   <li>30, ZOOKEEPER-3145: replay of closeSession differs. Here: the transaction lists what it deletes
 *   <li>31, ZOOKEEPER-3127: half a multi in a snapshot. Here: atomic
 *   <li>32, ZOOKEEPER-2355, 4837: ephemerals that stay. Here: trees are never ahead of the history
 *   <li>33, sessions at a change of leaders. Here: full timeout, leader only, in ticks
 *   <li>34, ephemeral created behind closeSession. Here: fails
 *   <li>35, sequence past 2^31 - 1. Here: 64 bits inside (PreparerStatTest, with 2147483647 and on)
 *   <li>36, ZOOKEEPER-3496: transaction too large to read back. Here: limit before proposing (ChronicleJournalTest,
 *       ThreeServersTest)
 * </ul>
 */
class ZooKeeperSessionBugsTest {
    private static void recoverFromSnapshots(Scenario scenario) {
        for (int i = 0; i < 6; i++) {
            scenario.run(300);
            scenario.nodes().forEach(node -> node.snapshots().take());
            scenario.run(150);
            scenario.powerCut(scenario.nodes());
            scenario.run(800);
        }
    }

    static final class NewLeaders implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            for (int i = 0; i < 6; i++) {
                scenario.run(900);
                scenario.away(scenario.leader(), 300);
            }
        }
    }

    static final class ClockJumps implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            for (int i = 0; i < 4; i++) {
                scenario.leader().wallClock().step(3_600_000);
                scenario.run(700);
            }
        }
    }

    static final class NoFaults implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            scenario.run(12_000);
        }
    }

    @Test
    void w29_a_snapshot_is_of_one_zxid_sessions_included() {
        holds(ZooKeeperSessionBugsTest::recoverFromSnapshots, Mutations.SNAPSHOT_MISLABELLED, "PrefixConsistency");
    }

    @Test
    void w30_a_close_deletes_what_it_says_wherever_it_is_applied() {
        holds(scenario -> scenario.run(8_000), Mutations.CLOSE_LEAVES_EPHEMERALS, "still has ephemerals", "digest");
    }

    @Test
    void w31_a_multi_is_applied_whole() {
        holds(ZooKeeperSessionBugsTest::recoverFromSnapshots, Mutations.HALF_A_MULTI, "digest");
    }

    @Test
    void w32_no_tree_is_ahead_of_what_is_committed() {
        holds(
                scenario -> {
                    for (int i = 0; i < 3; i++) {
                        SimNode old = scenario.leaderWithTail();
                        old.snapshots().take();
                        scenario.run(120);
                        scenario.heal(old);
                        scenario.until(old::isServing);
                    }
                },
                Mutations.UNCOMMITTED_APPLIED,
                "CommittedIsNeverLost");
    }

    @Test
    void w33_a_new_leader_gives_every_session_its_full_timeout() {
        holds(NewLeaders.class, ServerMutations.OLD_SESSION_DEADLINES, "SessionExpiry");
    }

    @Test
    void w33_sessions_do_not_expire_by_the_time_of_day() {
        holds(ClockJumps.class, ServerMutations.EXPIRY_BY_WALL_CLOCK, "SessionExpiry");
    }

    @Test
    void w34_nothing_is_created_behind_the_close_of_its_session() {
        holds(
                NoFaults.class,
                ServerMutations.CREATE_AFTER_CLOSE,
                "digest",
                "not found",
                "Linearizability",
                "AckedIsDurable");
    }
}
