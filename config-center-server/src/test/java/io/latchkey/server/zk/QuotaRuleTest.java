package io.latchkey.server.zk;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.replica.QuotaRule;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class QuotaRuleTest {
    private static final Result EXCEEDED = new Result.Failed(ErrorCode.QUOTA_EXCEEDED);

    private static Result put(Leader leader, String path, int bytes) {
        return leader.submit(new Request.Create(path, new byte[bytes], Acl.OPEN, CreateMode.PERSISTENT));
    }

    private static Leader limited(boolean enforced, String limits) {
        Leader leader = new Leader(new QuotaRule(enforced));
        put(leader, "/a", 10);
        put(leader, "/zookeeper/quota/a", 0);
        leader.submit(new Request.Create(
                "/zookeeper/quota/a/zookeeper_limits",
                limits.getBytes(StandardCharsets.UTF_8),
                Acl.OPEN,
                CreateMode.PERSISTENT));
        return leader;
    }

    @Test
    void only_writes_that_exceed_a_hard_quota_are_rejected() {
        Leader leader = limited(true, "count=-1,bytes=-1=;byteHardLimit=100;countHardLimit=2");
        assertThat(put(leader, "/a/b", 90)).isInstanceOf(Result.Created.class);
        assertThat(put(leader, "/a/c", 0)).as("a third znode").isEqualTo(EXCEEDED);
        assertThat(leader.submit(new Request.SetData("/a", new byte[11], -1))).isEqualTo(EXCEEDED);
        assertThat(leader.submit(new Request.SetData("/a", new byte[10], -1))).isInstanceOf(Result.Updated.class);
        leader.delete("/a/b");
        assertThat(put(leader, "/a/c", 0)).isInstanceOf(Result.Created.class);
        assertThat(put(leader, "/elsewhere", 1_000)).isInstanceOf(Result.Created.class);
    }

    @Test
    void soft_and_unenforced_quotas_reject_no_writes() {
        assertThat(put(limited(true, "count=1,bytes=1"), "/a/b", 90)).isInstanceOf(Result.Created.class);
        assertThat(put(limited(false, "count=-1,bytes=-1=;countHardLimit=1"), "/a/b", 0))
                .isInstanceOf(Result.Created.class);
    }
}
