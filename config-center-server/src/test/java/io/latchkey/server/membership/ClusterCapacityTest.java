package io.latchkey.server.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.monitoring.ClusterStatus;
import io.latchkey.server.monitoring.ServerStatus;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterCapacityTest {
    private static final int DATA_BYTES = 1_000_000;

    private static final QuorumConfig MEMBERS = QuorumConfig.majorityOf(1, 2, 3, 4);

    private final ClusterCapacity capacity = new ClusterCapacity(new MemoryBudget(10 * DATA_BYTES));

    private static DataTree tree(int bytes) {
        Request create = new Request.Create("/a", new byte[bytes], Acl.OPEN, CreateMode.PERSISTENT);
        return new Preparer(List.of())
                .prepare(DataTree.empty(), Zxid.of(1, 1), 1, 0, 1, Submission.ofServer(create))
                .applied()
                .tree();
    }

    @Test
    void smallest_member_heap_sets_the_data_limit_even_while_that_member_is_down() {
        long own = capacity.bytesMax(MEMBERS);
        ClusterStatus cluster = new ClusterStatus(
                () -> {
                    throw new AssertionError("unexpected status request");
                },
                capacity,
                new FeatureLevels(1));
        cluster.onStatus(2, status(own + 1));
        assertThat(capacity.bytesMax(MEMBERS)).isEqualTo(own);
        cluster.onStatus(3, status(own / 2));
        cluster.onStatus(5, status(1)); // not a member
        assertThat(capacity.bytesMax(MEMBERS)).isEqualTo(own / 2);
        cluster.onLinkDown(3);
        assertThat(capacity.bytesMax(MEMBERS)).isEqualTo(own / 2);
        assertThat(capacity.bytesMax(QuorumConfig.majorityOf(1, 2, 4)))
                .as("after its removal")
                .isEqualTo(own);
        cluster.onStatus(3, status(own));
        assertThat(capacity.bytesMax(MEMBERS))
                .as("after its restart with a larger heap")
                .isEqualTo(own);
    }

    @Test
    void data_limit_reported_by_a_member_is_persisted_across_restarts(@TempDir Path dir) {
        MemberReportedValuesFile.attach(dir.resolve("member-limits"), capacity.reported(), Runnable::run);
        capacity.recordLimit(3, 1_000);

        ClusterCapacity restarted = new ClusterCapacity(capacity.budget());
        MemberReportedValuesFile.attach(dir.resolve("member-limits"), restarted.reported(), Runnable::run);
        assertThat(restarted.bytesMax(MEMBERS)).isEqualTo(1_000);
        restarted.recordLimit(3, 2_000);
        restarted.recordFallbackLimits(Map.of(3, 1_000L));
        assertThat(restarted.bytesMax(MEMBERS))
                .as("the member's own report takes precedence")
                .isEqualTo(2_000);
    }

    private static byte[] status(long dataBytesMax) {
        return new ServerStatus(Role.FOLLOWING, true, 1, 1, 1, 2, false, 0, false, null, dataBytesMax, Map.of(), false)
                .encode();
    }

    @Test
    void alert_is_raised_before_the_data_limit_rejects_writes() {
        assertThat(capacity.alert(tree(DATA_BYTES / 10), MEMBERS)).isNull();
        assertThat(capacity.alert(tree((int) (capacity.bytesMax(MEMBERS) * 3 / 4) - 10_000), MEMBERS))
                .startsWith("data uses 7")
                .contains(
                        "percent of the limit derived from this server's heap",
                        "at 100 percent",
                        "jvm.options",
                        "latchkey memory");
        DataTree full = tree((int) capacity.bytesMax(MEMBERS));
        assertThat(capacity.isFull(full, MEMBERS)).isTrue();
        assertThat(capacity.alert(full, MEMBERS)).contains("writes that add data are rejected once");
        capacity.recordLimit(2, capacity.bytesMax(MEMBERS) / 2);
        assertThat(capacity.alert(full, MEMBERS)).contains("the smallest heap (server 2)");
    }
}
