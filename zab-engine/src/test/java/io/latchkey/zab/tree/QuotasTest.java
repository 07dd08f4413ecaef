package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotasTest {
    private final Leader leader = new Leader();

    private void limit(String path) {
        String at = "/zookeeper/quota";
        for (String name : path.substring(1).split("/")) {
            at += "/" + name;
            if (leader.tree().node(at) == null) {
                leader.create(at);
            }
        }
        leader.create(at + "/zookeeper_limits");
        leader.create(at + "/zookeeper_stats");
    }

    private void put(String path, int bytes) {
        leader.submit(new Request.Create(path, new byte[bytes], Acl.OPEN, CreateMode.PERSISTENT));
    }

    private String usage(String path) {
        return Quotas.statistics(leader.tree(), "/zookeeper/quota" + path + "/zookeeper_stats");
    }

    @Test
    void quota_usage_includes_existing_znodes_and_tracks_changes() {
        put("/a", 1);
        put("/a/b", 10);
        put("/ab", 1_000);
        limit("/a");
        assertThat(usage("/a")).isEqualTo("count=2,bytes=11");
        put("/a/b/c", 100);
        assertThat(usage("/a")).isEqualTo("count=3,bytes=111");
        leader.submit(new Request.SetData("/a/b", new byte[5], -1));
        assertThat(usage("/a")).isEqualTo("count=3,bytes=106");
        leader.delete("/a/b/c");
        assertThat(usage("/a")).isEqualTo("count=2,bytes=6");
        assertThat(leader.tree().quotaFor("/ab")).isNull();
    }

    @Test
    void nested_quotas_charge_only_the_innermost() {
        put("/a", 1);
        limit("/a");
        put("/a/b", 10);
        limit("/a/b");
        put("/a/b/c", 100);
        assertThat(usage("/a")).isEqualTo("count=2,bytes=11");
        assertThat(usage("/a/b")).isEqualTo("count=2,bytes=110");
        leader.delete("/zookeeper/quota/a/b/zookeeper_limits");
        assertThat(leader.tree().quotaFor("/a/b/c")).isEqualTo("/a");
    }

    @Test
    void write_rule_that_rejects_an_op_fails_the_whole_multi() {
        Leader strict = new Leader(new WriteRule() {
            @Override
            public List<Txn> additionalTxns(DataTree before, Txn op, Context context) {
                return List.of();
            }

            @Override
            public ErrorCode validateOp(DataTree before, Txn op, Context context) {
                return op instanceof Txn.Create c && c.path().equals("/no") ? ErrorCode.QUOTA_EXCEEDED : null;
            }
        });
        Request yes = new Request.Create("/yes", null, Acl.OPEN, CreateMode.PERSISTENT);
        Request no = new Request.Create("/no", null, Acl.OPEN, CreateMode.PERSISTENT);
        assertThat(strict.submit(no)).isEqualTo(new Result.Failed(ErrorCode.QUOTA_EXCEEDED));
        strict.submit(new Request.Multi(List.of(yes, no)));
        assertThat(strict.tree().node("/yes")).isNull();
        strict.submit(yes);
        assertThat(strict.tree().node("/yes")).isNotNull();
    }
}
