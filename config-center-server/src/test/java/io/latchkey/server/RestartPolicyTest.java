package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.StateDivergenceException;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import org.junit.jupiter.api.Test;

class RestartPolicyTest {
    private static StateDivergenceException at(long zxid) {
        Txn create = new Txn.Create("/a", null, Acl.OPEN, NodeKind.PERSISTENT, 0);
        return StateDivergenceException.at(
                zxid,
                new TxnRecord(1, 0, 0, 0, 1, create),
                DataTree.empty(),
                new InconsistentStateException("differs"));
    }

    @Test
    void first_the_disk_then_the_peers_then_no_more() {
        RestartPolicy restarts = new RestartPolicy(false);
        assertThat(restarts.decide(at(Zxid.of(1, 5)))).isEqualTo(RestartPolicy.RestartAction.FROM_DISK);
        assertThat(restarts.decide(at(Zxid.of(1, 5)))).isEqualTo(RestartPolicy.RestartAction.FROM_PEERS);
        assertThat(restarts.decide(at(Zxid.of(1, 5)))).isEqualTo(RestartPolicy.RestartAction.END);
    }

    @Test
    void another_difference_begins_with_the_disk_again_but_not_for_ever() {
        RestartPolicy restarts = new RestartPolicy(false);
        for (int i = 1; i <= 10; i++) {
            assertThat(restarts.decide(at(Zxid.of(1, i)))).isEqualTo(RestartPolicy.RestartAction.FROM_DISK);
        }
        assertThat(restarts.decide(at(Zxid.of(1, 11)))).isEqualTo(RestartPolicy.RestartAction.END);
    }

    @Test
    void a_single_server_ends_and_so_does_one_with_another_problem() {
        assertThat(new RestartPolicy(true).decide(at(Zxid.of(1, 5)))).isEqualTo(RestartPolicy.RestartAction.END);
        assertThat(new RestartPolicy(false).decide(new IllegalStateException("the disk failed")))
                .isEqualTo(RestartPolicy.RestartAction.END);
    }
}
