package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class HiddenDefaultNodesTest {
    private static final Caller CLIENT = new Caller(List.of(new Id("ip", "127.0.0.1")), false);

    private final Leader leader = new Leader().as(CLIENT);

    private Iterable<String> shown() {
        return HiddenDefaultNodes.childNames("/", leader.tree().root);
    }

    @Test
    void a_new_tree_shows_what_zookeepers_does() {
        assertThat(shown()).containsExactly("zookeeper");
        assertThat(leader.tree().nodeCount() - HiddenDefaultNodes.count(leader.tree()))
                .isEqualTo(4);
        assertThat(HiddenDefaultNodes.stat("/", leader.tree().root).numChildren())
                .isEqualTo(1);
    }

    @Test
    void a_node_shows_up_with_the_first_child_and_stays() {
        int before = HiddenDefaultNodes.stat("/", leader.tree().root).cversion();
        leader.create("/config/orders");
        assertThat(shown()).containsExactlyInAnyOrder("zookeeper", "config");
        assertThat(HiddenDefaultNodes.stat("/", leader.tree().root).cversion()).isGreaterThan(before);
        leader.delete("/config/orders");
        assertThat(shown()).containsExactlyInAnyOrder("zookeeper", "config");
    }

    @Test
    void clients_can_make_it_as_if_it_were_not_there_but_only_once() {
        Request create = new Request.Create("/locks", Leader.bytes("mine"), Acl.OPEN, CreateMode.CONTAINER);
        assertThat(leader.submit(create))
                .as("by a server of before")
                .isEqualTo(new Result.Failed(ErrorCode.NODE_EXISTS));
        leader.as(HiddenDefaultNodes.withMultipartResult(CLIENT, create));
        assertThat(leader.submit(create)).isInstanceOf(Result.Multi.class);
        ZNode made = leader.tree().node("/locks");
        assertThat(made.kind()).isEqualTo(NodeKind.CONTAINER);
        assertThat(made.czxid()).isEqualTo(leader.tree().zxid());
        assertThat(shown()).contains("locks");
        assertThat(leader.submit(create)).isEqualTo(new Result.Failed(ErrorCode.NODE_EXISTS));
    }

    @Test
    void the_servers_own_node_can_not_be_made() {
        Request create = new Request.Create("/latchkey", null, Acl.OPEN, CreateMode.PERSISTENT);
        leader.as(HiddenDefaultNodes.withMultipartResult(CLIENT, create));
        assertThat(leader.submit(create)).isEqualTo(new Result.Failed(ErrorCode.NODE_EXISTS));
    }
}
