package io.latchkey.zab.runtime.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class TurnBudgetTest {
    private final TurnBudget share = new TurnBudget();

    private static Proposal encode(Txn txn) {
        return new Proposal(1, TxnFormat.encode(new TxnRecord(1, 1, 5, 1, 1, txn)));
    }

    private static Proposal endOf(int ephemerals) {
        return encode(new Txn.CloseSession(5, Collections.nCopies(ephemerals, "/e"), true));
    }

    @Test
    void a_stand_in_applies_so_many_transactions_and_no_more() {
        share.limited();
        for (int i = 0; i < TurnBudget.BORROWED_TURN_BUDGET; i++) {
            assertThat(share.tryCharge(encode(new Txn.Delete("/a")))).isTrue();
        }
        assertThat(share.isSpent()).isFalse();
        assertThat(share.tryCharge(encode(new Txn.Noop()))).isFalse();
        assertThat(share.isSpent()).isTrue();
    }

    @Test
    void what_may_take_long_is_not_for_a_stand_in() {
        share.limited();
        assertThat(share.tryChargeUnbounded()).isFalse();
        assertThat(share.isSpent()).isTrue();
        share.unlimited();
        assertThat(share.tryChargeUnbounded()).isTrue();
    }

    @Test
    void of_one_transaction_each_change_counts() {
        share.limited();
        assertThat(share.tryCharge(endOf(TurnBudget.BORROWED_TURN_BUDGET - 2))).isTrue();
        assertThat(share.tryCharge(endOf(1))).isFalse();
        assertThat(share.tryCharge(encode(new Txn.Noop())))
                .as("behind what is left")
                .isFalse();
        share.limited();
        assertThat(share.tryCharge(encode(new Txn.SetData("/a", new byte[2 << 20], 1))))
                .as("large data")
                .isFalse();
    }

    @Test
    void requests_count_by_what_becomes_of_them() {
        share.limited();
        Request.Multi multi =
                new Request.Multi(Collections.nCopies(TurnBudget.BORROWED_TURN_BUDGET, new Request.Sync()));
        assertThat(share.tryCharge(Submission.ofServer(new Request.Sync()), 64, DataTree.empty()))
                .isTrue();
        assertThat(share.tryCharge(Submission.ofServer(multi), 64, DataTree.empty()))
                .isFalse();
    }

    @Test
    void the_engines_thread_does_all() {
        share.limited();
        assertThat(share.tryCharge(endOf(1_000_000))).isFalse();
        share.unlimited();
        for (int i = 0; i < 3; i++) {
            assertThat(share.tryCharge(endOf(1_000_000))).isTrue();
        }
    }
}
