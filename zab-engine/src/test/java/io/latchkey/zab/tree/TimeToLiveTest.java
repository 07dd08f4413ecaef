package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeToLiveTest {
    private final Leader leader = new Leader();

    private Result create(List<Acl> acl) {
        return leader.submit(new Request.Create("/t", null, acl, CreateMode.PERSISTENT));
    }

    @Test
    void ttl_is_stored_in_the_acl_and_indexed_until_the_znode_is_deleted() {
        create(TimeToLive.with(Acl.OPEN, 5));
        ZNode node = leader.tree().node("/t");
        assertThat(TimeToLive.of(node.acl())).isEqualTo(5);
        assertThat(TimeToLive.without(node.acl())).isEqualTo(Acl.OPEN);
        assertThat(leader.tree().timeToLivePaths()).containsExactly("/t");

        leader.delete("/t");
        assertThat(leader.tree().timeToLivePaths()).isEmpty();
    }

    @Test
    void set_acl_preserves_the_ttl() {
        create(TimeToLive.with(Acl.OPEN, 5));
        List<Acl> readable = List.of(new Acl(Acl.READ, Id.ANYONE));
        leader.submit(new Request.SetAcl("/t", readable, Request.ANY_VERSION));
        List<Acl> acl = leader.tree().node("/t").acl();
        assertThat(TimeToLive.of(acl)).isEqualTo(5);
        assertThat(TimeToLive.without(acl)).isEqualTo(readable);
    }

    @Test
    void ttl_with_an_empty_acl_is_invalid() {
        assertThat(create(TimeToLive.with(List.of(), 5))).isEqualTo(new Result.Failed(ErrorCode.INVALID_ACL));
    }

    @Test
    void ttl_entry_grants_no_permission() {
        create(TimeToLive.with(List.of(new Acl(Acl.READ, Id.ANYONE)), 5));
        assertThat(leader.submit(new Request.SetData("/t", null, -1))).isEqualTo(new Result.Failed(ErrorCode.NO_AUTH));
    }
}
