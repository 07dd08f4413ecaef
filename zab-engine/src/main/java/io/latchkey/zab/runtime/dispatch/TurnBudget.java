package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;

/**
 * Limits how much of a turn a thread may run. The engine thread is unlimited. A {@code TurnRunner} has clients to
 * serve, so it leaves the remainder to the engine thread. Confined to the engine's turn.
 */
public final class TurnBudget {
    /** The budget in tree changes. Each takes a few microseconds, about one millisecond in total. */
    static final int BORROWED_TURN_BUDGET = 256;

    /** The number of bytes that take about as long to copy and checksum as one change. */
    private static final int BYTES_PER_CHANGE = 4 << 10;

    private long remaining = Long.MAX_VALUE;
    private boolean whole = true;
    private boolean spent;

    public void unlimited() {
        whole = true;
        remaining = Long.MAX_VALUE;
        spent = false;
    }

    public void limited() {
        whole = false;
        remaining = BORROWED_TURN_BUDGET;
        spent = false;
    }

    /**
     * Charges the cost of applying a proposal. Returns false if it exceeds the budget, in which case it and everything
     * after it must be deferred.
     */
    public boolean tryCharge(Proposal committed) {
        return whole
                || tryCharge(TxnFormat.estimateChanges(committed.bytes(), committed.offset()), committed.txnBytes());
    }

    /**
     * Charges the cost of preparing a request on the leader.
     *
     * @param tree used to count the ephemerals that closing a session deletes
     */
    public boolean tryCharge(Submission submission, long bytes, DataTree tree) {
        int more = switch (submission.request()) {
            case Request.OfNode _ -> 0;
            case Request.Multi r -> r.ops().size();
            case Request.CloseSession r -> tree.ephemeralCount(r.id());
            case Request.ExpireSession r -> tree.ephemeralCount(r.id());
            case Request.Acquire _,
                    Request.TakePermits _,
                    Request.Sync _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> 0;
        };
        return tryCharge(1 + more, bytes);
    }

    private boolean tryCharge(long changes, long bytes) {
        long cost = changes + bytes / BYTES_PER_CHANGE;
        spent |= cost > remaining;
        remaining -= spent ? 0 : cost;
        return !spent;
    }

    /**
     * Charges for work of unknown length. Returns false on a {@code TurnRunner}, which must leave it to the engine
     * thread.
     */
    public boolean tryChargeUnbounded() {
        spent |= !whole;
        return !spent;
    }

    /** Returns whether any work was deferred. */
    public boolean isSpent() {
        return spent;
    }
}
