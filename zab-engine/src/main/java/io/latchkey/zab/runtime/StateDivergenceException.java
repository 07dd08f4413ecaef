package io.latchkey.zab.runtime;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import io.latchkey.zab.tree.Txn.TxnRecord;
import io.latchkey.zab.tree.TxnFormatter;

/**
 * A committed transaction led to another tree here than on the leader that decided it: what this server would answer
 * from now on may be wrong. The message says where the difference showed, and both digests.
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
     * @param why what was found when it was
     */
    public static StateDivergenceException at(
            long zxid, TxnRecord txn, DataTree before, InconsistentStateException why) {
        return new StateDivergenceException(
                "this server's tree differs from the leader's at transaction " + Zxid.toString(zxid) + " ("
                        + TxnFormatter.of(txn.txn()) + "): expected digest " + Long.toHexString(txn.digest()) + "; "
                        + why.getMessage() + "; own digest before it, at " + Zxid.toString(before.zxid()) + ": "
                        + Long.toHexString(before.digest()),
                zxid,
                why);
    }

    /** The transaction that could not be applied as its leader did. */
    public long zxid() {
        return zxid;
    }
}
