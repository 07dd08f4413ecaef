package io.latchkey.server.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Member;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.LearnerStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServerModeTest {
    private static final QuorumConfig MEMBERS = QuorumConfig.of(
            List.of(Member.voter(1, "a:1"), Member.voter(2, "b:1"), Member.voter(3, "c:1"), Member.observer(4, "d:1")));

    private static ServerMode of(int server, Role role, LearnerStatus... learners) {
        ServerState state = new ServerState(server, role, Phase.BROADCAST, 1, 1);
        EngineStatus engine =
                EngineStatus.unmeasured(state, 0, List.of(learners), DiskStatus.UNKNOWN, PastDivergences.NONE, null);
        return new ServerMode(state, engine, MEMBERS, false);
    }

    @Test
    void leader_counts_connected_learners_and_synced_ones_by_type() {
        ServerMode leader = of(
                1,
                Role.LEADING,
                new LearnerStatus(2, true, true, 5),
                new LearnerStatus(3, false, false, 0),
                new LearnerStatus(4, true, true, 5),
                new LearnerStatus(5, true, true, 5)); // not yet a member
        assertThat(leader.mode()).isEqualTo("leader");
        assertThat(leader.voters()).isEqualTo(3);
        assertThat(leader.learners()).isEqualTo(3);
        assertThat(leader.syncedFollowers()).isEqualTo(1);
        assertThat(leader.syncedObservers()).isEqualTo(1);
        assertThat(leader.syncedWithoutVote()).isEqualTo(1);
    }

    @Test
    void non_voting_member_reports_observer_mode() {
        assertThat(of(4, Role.FOLLOWING).mode()).isEqualTo("observer");
        assertThat(of(4, Role.FOLLOWING).peerState()).isEqualTo("observing - broadcast");
        assertThat(of(2, Role.FOLLOWING).mode()).isEqualTo("follower");
    }
}
