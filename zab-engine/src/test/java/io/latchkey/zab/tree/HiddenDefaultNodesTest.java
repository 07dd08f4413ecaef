package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenDefaultNodesTest {
    private static final Caller CLIENT = new Caller(List.of(new Id("ip", "127.0.0.1")), false);

    private final Leader leader = new Leader().as(CLIENT);

    private Iterable<String> visibleChildren() {
        return HiddenDefaultNodes.childNames("/", leader.tree().root);
    }

    @Test
    void new_tree_shows_only_the_znodes_that_zookeeper_has() {
        assertThat(visibleChildren()).containsExactly("zookeeper");
        assertThat(leader.tree().nodeCount() - HiddenDefaultNodes.count(leader.tree()))
                .isEqualTo(4);
        assertThat(HiddenDefaultNodes.stat("/", leader.tree().root).numChildren())
                .isEqualTo(1);
    }

    @Test
    void hidden_znode_becomes_permanently_visible_with_its_first_child() {
        int before = HiddenDefaultNodes.stat("/", leader.tree().root).cversion();
        leader.create("/config/orders");
        assertThat(visibleChildren()).containsExactlyInAnyOrder("zookeeper", "config");
        assertThat(HiddenDefaultNodes.stat("/", leader.tree().root).cversion()).isGreaterThan(before);
        leader.delete("/config/orders");
        assertThat(visibleChildren()).containsExactlyInAnyOrder("zookeeper", "config");
    }

    @Test
    void client_can_create_a_hidden_default_znode_once() {
        Request create = new Request.Create("/locks", Leader.bytes("mine"), Acl.OPEN, CreateMode.CONTAINER);
        assertThat(leader.submit(create))
                .as("without the declaration")
                .isEqualTo(new Result.Failed(ErrorCode.NODE_EXISTS));
        leader.as(HiddenDefaultNodes.withMultipartResult(CLIENT, create));
        assertThat(leader.submit(create)).isInstanceOf(Result.Multi.class);
        ZNode created = leader.tree().node("/locks");
        assertThat(created.kind()).isEqualTo(NodeKind.CONTAINER);
        assertThat(created.czxid()).isEqualTo(leader.tree().zxid());
        assertThat(visibleChildren()).contains("locks");
        assertThat(leader.submit(create)).isEqualTo(new Result.Failed(ErrorCode.NODE_EXISTS));
    }

    @Test
    void client_cannot_create_the_latchkey_system_znode() {
        Request create = new Request.Create("/latchkey", null, Acl.OPEN, CreateMode.PERSISTENT);
        leader.as(HiddenDefaultNodes.withMultipartResult(CLIENT, create));
        assertThat(leader.submit(create)).isEqualTo(new Result.Failed(ErrorCode.NODE_EXISTS));
    }
}
