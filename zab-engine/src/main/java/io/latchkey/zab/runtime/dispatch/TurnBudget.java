package io.latchkey.zab.runtime.dispatch;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;

/**
 * How much of a turn its thread may do. The engine's thread does all of it. A {@code TurnRunner} has clients to serve:
 * it does as much as they can wait for, and leaves the rest to the engine's thread. Engine's turn.
 */
public final class TurnBudget {
    /** Changes to the tree; each takes some microseconds, so all of them about one millisecond. */
    static final int LENT_MAX = 256;

    /** What takes about as long to copy and to sum up as a change takes otherwise. */
    private static final int BYTES_PER_CHANGE = 4 << 10;

    private long left = Long.MAX_VALUE;
    private boolean whole = true;
    private boolean spent;

    public void unlimited() {
        whole = true;
        left = Long.MAX_VALUE;
        spent = false;
    }

    public void limited() {
        whole = false;
        left = LENT_MAX;
        spent = false;
    }

    /** False if to apply this is more than what is left: it is not to be done now, and nothing behind it is. */
    public boolean take(Proposal committed) {
        return whole || take(TxnFormat.changes(committed.bytes(), committed.from()), committed.txnBytes());
    }

    /**
     * As the other one, for what a leader makes of a request.
     *
     * @param tree from which the end of a session takes all its ephemerals
     */
    public boolean take(Submission submission, long bytes, DataTree tree) {
        int changes = 1;
        if (submission.request() instanceof Request.CloseSession r) {
            changes += tree.ephemeralCount(r.id());
        } else if (submission.request() instanceof Request.Multi r) {
            changes += r.ops().size();
        }
        return take(changes, bytes);
    }

    private boolean take(long changes, long bytes) {
        long cost = changes + bytes / BYTES_PER_CHANGE;
        spent |= cost > left;
        left -= spent ? 0 : cost;
        return !spent;
    }

    /**
     * Takes all that is left, for work of unknown length. Returns false if the thread is a {@code TurnRunner}: then the
     * engine's thread is to do it.
     */
    public boolean takeAll() {
        spent |= !whole;
        return !spent;
    }

    /** Something was left undone. */
    public boolean isSpent() {
        return spent;
    }
}
