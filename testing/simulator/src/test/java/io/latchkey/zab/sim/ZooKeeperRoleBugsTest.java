package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Known ZooKeeper bugs in roles, epochs and elections.
 *
 * <ul>
 *   <li>17, ZOOKEEPER-4712, 4541: an old role keeps writing. Here: one journal order; an ended role's pending messages
 *       are dropped
 *   <li>18, ZOOKEEPER-2307, 4269, 2354: epoch files older than the log. Here: one journal; promise durable before
 *       ACKEPOCH
 *   <li>19, ZOOKEEPER-2959: observers counted. Here: only voters count
 *   <li>20, ZOOKEEPER-1419, 1818: elections that never settle. Here: a healed quorum elects
 *   <li>21, ZOOKEEPER-1277, 2789, 4883: counter rolls over. Here: a new epoch
 * </ul>
 */
class ZooKeeperRoleBugsTest {
    /** A follower disconnects and rejoins while its disk is still writing, and then loses power. */
    private static void leaveWhileWriting(Scenario scenario) {
        for (int i = 0; i < 8; i++) {
            SimNode follower = scenario.followers().get(i % 2);
            follower.disk().queue().setSpeed(10, 10);
            scenario.run(150);
            scenario.network().reset(follower.index(), scenario.leader().index());
            scenario.run(200);
            scenario.powerCut(scenario.nodes());
            scenario.run(900);
        }
    }

    private static void stalledLeader(Scenario scenario) {
        for (int i = 0; i < 6; i++) {
            SimNode leader = scenario.leader();
            SimNode follower = scenario.followers().get(i % 2);
            scenario.network().stall(leader.index(), follower.index());
            scenario.run(700);
            scenario.network().flow(leader.index(), follower.index());
            scenario.run(600);
        }
    }

    private static void newLeaders(Scenario scenario) {
        for (int i = 0; i < 4; i++) {
            scenario.restartAfter(scenario.leader(), 300);
            scenario.run(600);
            scenario.powerCut(scenario.nodes());
            scenario.run(600);
        }
    }

    @Test
    @Tag("e2e") // few seeds expose this bug
    void w17_writes_of_an_ended_role_do_not_land_after_those_of_the_next() {
        holds(
                ZooKeeperRoleBugsTest::leaveWhileWriting,
                Mutations.OLD_ROLE_KEEPS_WRITING,
                "HistoryBeforeEpoch",
                "AckedIsDurable");
    }

    @Test
    void w17_messages_of_an_old_follower_session_are_ignored() {
        holds(
                ZooKeeperRoleBugsTest::stalledLeader,
                Mutations.BOND_NUMBERS_IGNORED,
                "COMMIT follows UPTODATE",
                "proposals arrive only after the epoch is accepted");
    }

    @Test
    void w18_epoch_promise_is_durable_before_it_is_sent() {
        holds(ZooKeeperRoleBugsTest::newLeaders, Mutations.PROMISE_BEFORE_SYNC, "AckedIsDurable");
    }

    @Test
    void w19_observers_do_not_count_toward_a_quorum() {
        holds(
                new Setup(1, 5, 2, FaultProfile.MIXED),
                ZooKeeperRoleBugsTest::newLeaders,
                Mutations.OBSERVER_COUNTED,
                "ACKEPOCH arrives once per follower session");
    }

    @Test
    void w20_five_servers_elect_a_leader_with_two_of_them_down() {
        holds(
                new Setup(1, 5, FaultProfile.MIXED),
                scenario -> {
                    for (int i = 0; i < 4; i++) {
                        SimNode first = scenario.leader();
                        SimNode second = scenario.followers().get(i);
                        first.crashIfUp();
                        second.crashIfUp();
                        scenario.run(1_500);
                        scenario.leader();
                        first.start();
                        second.start();
                        scenario.run(500);
                    }
                },
                EpochMutations.VotesNotChanged::new,
                "Liveness");
    }

    @Test
    void w21_exhausted_zxid_counter_starts_a_new_epoch() {
        long seed = LongStream.range(1, 1_000)
                .filter(s -> new Simulation(new Setup(s, 3, FaultProfile.MIXED), Mutation.NONE, false)
                                .nodes()
                                .get(0)
                                .config()
                                .epochTxnsMax()
                        < 30)
                .findFirst()
                .orElseThrow();
        holds(
                new Setup(seed, 3, FaultProfile.MIXED),
                scenario -> {
                    scenario.run(5_000);
                    if (scenario.sim().rareStates().times(RareState.EPOCH_FULL) < 1
                            && scenario.leader().config().epochTxnsMax() < 30) {
                        throw new AssertionError("no epoch was exhausted");
                    }
                },
                Mutations.COUNTER_ROLLS_OVER,
                "AckedIsDurable");
    }
}
