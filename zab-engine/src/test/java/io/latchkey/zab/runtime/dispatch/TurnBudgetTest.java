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
    private final TurnBudget budget = new TurnBudget();

    private static Proposal encode(Txn txn) {
        return new Proposal(1, TxnFormat.encode(new TxnRecord(1, 1, 5, 1, 1, txn)));
    }

    private static Proposal closeSession(int ephemerals) {
        return encode(new Txn.CloseSession(5, Collections.nCopies(ephemerals, "/e"), true));
    }

    @Test
    void borrowed_turn_is_limited_to_its_transaction_budget() {
        budget.limited();
        for (int i = 0; i < TurnBudget.BORROWED_TURN_BUDGET; i++) {
            assertThat(budget.tryCharge(encode(new Txn.Delete("/a")))).isTrue();
        }
        assertThat(budget.isSpent()).isFalse();
        assertThat(budget.tryCharge(encode(new Txn.Noop()))).isFalse();
        assertThat(budget.isSpent()).isTrue();
    }

    @Test
    void unbounded_work_is_rejected_in_a_borrowed_turn() {
        budget.limited();
        assertThat(budget.tryChargeUnbounded()).isFalse();
        assertThat(budget.isSpent()).isTrue();
        budget.unlimited();
        assertThat(budget.tryChargeUnbounded()).isTrue();
    }

    @Test
    void transaction_is_charged_by_its_changes_and_data_size() {
        budget.limited();
        assertThat(budget.tryCharge(closeSession(TurnBudget.BORROWED_TURN_BUDGET - 2)))
                .isTrue();
        assertThat(budget.tryCharge(closeSession(1))).isFalse();
        assertThat(budget.tryCharge(encode(new Txn.Noop())))
                .as("after a deferred transaction")
                .isFalse();
        budget.limited();
        assertThat(budget.tryCharge(encode(new Txn.SetData("/a", new byte[2 << 20], 1))))
                .as("large data")
                .isFalse();
    }

    @Test
    void request_is_charged_by_its_number_of_operations() {
        budget.limited();
        Request.Multi multi =
                new Request.Multi(Collections.nCopies(TurnBudget.BORROWED_TURN_BUDGET, new Request.Sync()));
        assertThat(budget.tryCharge(Submission.ofServer(new Request.Sync()), 64, DataTree.empty()))
                .isTrue();
        assertThat(budget.tryCharge(Submission.ofServer(multi), 64, DataTree.empty()))
                .isFalse();
    }

    @Test
    void engine_thread_has_an_unlimited_budget() {
        budget.limited();
        assertThat(budget.tryCharge(closeSession(1_000_000))).isFalse();
        budget.unlimited();
        for (int i = 0; i < 3; i++) {
            assertThat(budget.tryCharge(closeSession(1_000_000))).isTrue();
        }
    }
}
