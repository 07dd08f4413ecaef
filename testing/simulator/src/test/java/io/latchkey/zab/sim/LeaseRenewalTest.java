package io.latchkey.zab.sim;

import static io.latchkey.zab.sim.Scenario.holds;

import io.latchkey.zab.core.Phase;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A response extends a client's lease only if the leader has counted the request, in order with its expiries. */
@Tag("e2e") // compiles the planted bugs
class LeaseRenewalTest {
    private static ScriptedSession open(Scenario scenario, SimNode server, int timeoutMs) {
        scenario.network().setDelays(3, 3);
        ScriptedSession session = new ScriptedSession(scenario.sim(), timeoutMs);
        session.connect(server);
        scenario.until(session::isSettled);
        return session;
    }

    private static void delayFsyncs(SimNode server, int ms) {
        server.disk().queue().setSpeed(ms, 1);
    }

    static final class FollowerRejoins implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            SimNode leader = scenario.leader();
            SimNode follower = scenario.followers().get(0);
            ScriptedSession session = open(scenario, follower, 3_000);
            scenario.run(1_000);
            scenario.network().stall(follower.index(), leader.index());
            session.ping();
            scenario.run(150);
            scenario.network().reset(follower.index(), leader.index());
            scenario.network().flow(follower.index(), leader.index());
            scenario.until(session::isSettled);
        }
    }

    static final class PingsDuringExpiry implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            for (SimNode server :
                    List.of(scenario.leader(), scenario.followers().get(0))) {
                ScriptedSession session = open(scenario, server, 500);
                scenario.run(450);
                scenario.nodes().forEach(node -> delayFsyncs(node, 200));
                scenario.until(() -> scenario.sim().leases().isExpiryProposed(session.id()));
                session.ping();
                scenario.until(session::isSettled);
                scenario.nodes().forEach(node -> node.disk().queue().heal());
            }
        }
    }

    /** The follower commits the resume with the leader's fsync and its own, but the leader receives no ack. */
    static final class ResumeCommittedByFollower implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            SimNode leader = scenario.leader();
            SimNode follower = scenario.followers().get(0);
            ScriptedSession session = open(scenario, follower, 3_000);
            scenario.run(1_500);
            delayFsyncs(follower, 50);
            delayFsyncs(scenario.followers().get(1), 1_000);
            session.connect(follower);
            scenario.run(40);
            scenario.network().stall(follower.index(), leader.index());
            scenario.until(session::isSettled);
        }
    }

    /** Such a leader serves for longer than others, because a follower that loads a snapshot may be silent. */
    static final class PartitionedWhileSynchronizing implements Consumer<Scenario> {
        @Override
        public void accept(Scenario scenario) {
            SimNode leader = scenario.leader();
            SimNode follower = scenario.followers().get(0);
            ScriptedSession session = open(scenario, leader, 3_000);
            scenario.network().reset(follower.index(), leader.index());
            scenario.until(() -> follower.zab().phase() == Phase.SYNCHRONIZATION);
            for (SimNode other : scenario.followers()) {
                scenario.network().stall(other.index(), leader.index());
                scenario.network().stall(leader.index(), other.index());
            }
            session.ping();
            scenario.until(() -> scenario.sim().rareStates().times(RareState.PARTITIONED_WHILE_SYNCHRONIZING) > 0);
            new Verdict(scenario.sim().clock())
                    .that(!session.isSettled(), LeaseDeadlines.CHECKER, "a partitioned leader responded to a ping");
        }
    }

    @Test
    void leader_that_is_partitioned_while_it_synchronizes_a_follower_renews_nothing() {
        holds(PartitionedWhileSynchronizing.class, ServerMutations.SYNC_UNCONFIRMED, LeaseDeadlines.CHECKER);
    }

    @Test
    void ping_that_is_lost_with_a_peer_link_is_repeated_with_its_heartbeat() {
        holds(FollowerRejoins.class, ServerMutations.RENEWAL_LOST_ON_REJOIN, LeaseDeadlines.CHECKER);
    }

    @Test
    void ping_gets_no_response_once_the_expiry_is_proposed() {
        holds(PingsDuringExpiry.class, ServerMutations.RENEWAL_OVERTAKES_EXPIRY, LeaseDeadlines.CHECKER);
    }

    @Test
    void leader_renews_a_resumed_session_before_a_follower_can_confirm_it() {
        holds(ResumeCommittedByFollower.class, ServerMutations.RESUME_RENEWED_AT_COMMIT, LeaseDeadlines.CHECKER);
    }
}
