package io.latchkey.server.http.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.monitoring.ServerStatus;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerListTest {
    /** Returns what server 1 shows when server 2 last reported that it leads in epoch 6, and server 3 in epoch 7. */
    private static List<String> shownBy(ServerState state) {
        EngineStatus own = EngineStatus.unmeasured(state, 0, List.of(), DiskStatus.UNKNOWN, PastDivergences.NONE, null);
        ClusterStatus cluster = new ClusterStatus(() -> own);
        Map.of(2, 6, 3, 7)
                .forEach((peer, epoch) -> cluster.onStatus(
                        peer,
                        new ServerStatus(
                                        Role.LEADING,
                                        true,
                                        epoch,
                                        1,
                                        1,
                                        2,
                                        false,
                                        0,
                                        false,
                                        Map.of(),
                                        0,
                                        Map.of(),
                                        false)
                                .encode()));
        return ServerList.of(own, QuorumConfig.majorityOf(1, 2, 3), cluster).stream()
                .map(server -> server.role() + " " + server.state())
                .toList();
    }

    @Test
    void a_deposed_leader_is_shown_neither_as_the_leader_nor_as_up() {
        assertThat(shownBy(new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 7, 3)))
                .containsExactly("FOLLOWING up", "UNKNOWN synchronizing", "LEADING up");
        assertThat(shownBy(new ServerState(1, Role.LOOKING, Phase.ELECTION, 6, -1)))
                .containsExactly("LOOKING synchronizing", "UNKNOWN synchronizing", "LEADING up");
    }
}
