package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Known ZooKeeper bugs in sessions, ephemerals and snapshots.
 *
 * <ul>
 *   <li>29, ZOOKEEPER-3144: session table and tree of different zxids. Here: one value
 *   <li>30, ZOOKEEPER-3145: replay of closeSession differs. Here: the transaction lists what it deletes
 *   <li>31, ZOOKEEPER-3127: half a multi in a snapshot. Here: atomic
 *   <li>32, ZOOKEEPER-2355, 4837: ephemerals that stay. Here: trees are never ahead of the history
 *   <li>33, sessions at a leader change. Here: full timeout, leader only, in ticks
 *   <li>34, ephemeral created after closeSession. Here: fails
 *   <li>35, sequence past 2^31 - 1. Here: 64 bits inside (PreparerStatTest, with 2147483647 and higher)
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
                scenario.restartAfter(scenario.leader(), 300);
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
    void w29_snapshot_has_tree_and_sessions_at_one_zxid() {
        holds(ZooKeeperSessionBugsTest::recoverFromSnapshots, Mutations.SNAPSHOT_MISLABELLED, "PrefixConsistency");
    }

    @Test
    void w30_close_session_deletes_its_listed_ephemerals_on_every_replica() {
        holds(scenario -> scenario.run(8_000), Mutations.CLOSE_LEAVES_EPHEMERALS, "still has ephemerals", "digest");
    }

    @Test
    void w31_multi_is_applied_atomically() {
        holds(ZooKeeperSessionBugsTest::recoverFromSnapshots, Mutations.HALF_A_MULTI, "digest");
    }

    @Test
    void w32_tree_is_never_ahead_of_the_commit_point() {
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
    @Tag("e2e") // compiles the planted bug
    void w33_new_leader_gives_every_session_a_full_timeout() {
        holds(NewLeaders.class, ServerMutations.OLD_SESSION_DEADLINES, "SessionExpiry", LeaseDeadlines.CHECKER);
    }

    @Test
    @Tag("e2e") // compiles the planted bug
    void w33_wall_clock_jumps_do_not_expire_sessions() {
        holds(ClockJumps.class, ServerMutations.EXPIRY_BY_WALL_CLOCK, "SessionExpiry", LeaseDeadlines.CHECKER);
    }

    @Test
    @Tag("e2e") // compiles the planted bug
    void w34_create_after_session_close_is_rejected() {
        holds(
                NoFaults.class,
                ServerMutations.CREATE_AFTER_CLOSE,
                "digest",
                "not found",
                "Linearizability",
                "AckedIsDurable");
    }
}
