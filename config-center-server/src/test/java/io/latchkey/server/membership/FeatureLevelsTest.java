package io.latchkey.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureLevelsTest {
    private static final QuorumConfig THREE = QuorumConfig.majorityOf(1, 2, 3);
    private static final int NEXT = FeatureLevels.SUPPORTED + 1;

    private static ClusterStatus server(int id, FeatureLevels features) {
        ServerState state = new ServerState(id, Role.FOLLOWING, Phase.BROADCAST, 7, 2);
        EngineStatus own = EngineStatus.unmeasured(state, 0, List.of(), DiskStatus.UNKNOWN, PastDivergences.NONE, null);
        return new ClusterStatus(() -> own, new ClusterCapacity(MemoryBudget.ofProcess()), features);
    }

    private static byte[] status(int id, int level) {
        return server(id, new FeatureLevels(id, level)).localStatus();
    }

    /** Released servers disable users, rollouts and other features while a member reports less. */
    @Test
    void a_server_reports_level_6() {
        JsonObject status =
                new JsonObject(Buffer.buffer(server(1, new FeatureLevels(1)).localStatus()));

        assertThat(status.getInteger("featureLevel")).isEqualTo(6);
    }

    @Test
    void the_next_level_applies_only_while_every_member_has_reported_it() {
        FeatureLevels features = new FeatureLevels(1, NEXT);
        ClusterStatus upgraded = server(1, features);

        upgraded.onStatus(2, status(2, NEXT + 1));
        assertThat(features.level(THREE)).as("server 3 is unknown").isEqualTo(6);
        assertThat(features.level(QuorumConfig.majorityOf(1, 2))).isEqualTo(NEXT);

        upgraded.onStatus(3, status(3, NEXT));
        upgraded.onLinkDown(3);
        assertThat(features.level(THREE)).isEqualTo(NEXT);

        upgraded.onStatus(3, status(3, FeatureLevels.SUPPORTED));
        assertThat(features.level(THREE)).as("server 3 was rolled back").isEqualTo(FeatureLevels.SUPPORTED);
    }

    @Test
    void a_member_that_is_down_keeps_its_level_across_a_restart(@TempDir Path dir) {
        FeatureLevels features = new FeatureLevels(1, NEXT);
        MemberReportedValuesFile.attach(dir.resolve("levels"), features.reported(), Runnable::run);
        features.reported().put(2, NEXT);
        features.reported().put(3, NEXT);

        FeatureLevels restarted = new FeatureLevels(1, NEXT);
        MemberReportedValuesFile.attach(dir.resolve("levels"), restarted.reported(), Runnable::run);

        assertThat(restarted.level(THREE)).isEqualTo(NEXT);
    }
}
