package io.latchkey.zab.runtime;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import io.latchkey.zab.tree.Txn.TxnRecord;
import io.latchkey.zab.tree.TxnFormatter;

/**
 * Thrown when a committed transaction produces a different tree here than on the leader, so that this server's
 * responses can no longer be trusted. The message gives the location and both digests.
 */
public final class StateDivergenceException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final long zxid;

    private StateDivergenceException(String message, long zxid, InconsistentStateException cause) {
        super(message, cause);
        this.zxid = zxid;
    }

    /**
     * @param before the tree that the transaction was applied to
     * @param reason the inconsistency detected while applying it
     */
    public static StateDivergenceException at(
            long zxid, TxnRecord txn, DataTree before, InconsistentStateException reason) {
        return new StateDivergenceException(
                "this server's tree differs from the leader's at transaction " + Zxid.toString(zxid) + " ("
                        + TxnFormatter.of(txn.txn()) + "): expected digest " + Long.toHexString(txn.digest()) + "; "
                        + reason.getMessage() + "; own digest before it, at " + Zxid.toString(before.zxid()) + ": "
                        + Long.toHexString(before.digest()),
                zxid,
                reason);
    }

    /** Returns the zxid of the diverging transaction. */
    public long zxid() {
        return zxid;
    }
}
