package io.latchkey.zab.runtime;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;
import java.util.List;

/**
 * Everything that one server has accepted. After a restart, a server applies its journal only once it has a leader, so
 * the committed tree can lack many acknowledged writes.
 *
 * @param tail the proposals after the committed tree
 */
public record AcceptedState(DataTree committed, List<Proposal> tail) {
    /** Returns the last zxid, or 0 if the server has no data. */
    public long zxid() {
        return tail.isEmpty() ? committed.zxid() : tail.get(tail.size() - 1).zxid();
    }

    /** Returns the tree that this server would serve as the leader. May block on the journal. */
    public DataTree replay() {
        DataTree tree = committed;
        for (Proposal proposal : tail) {
            tree = tree.apply(proposal.zxid(), TxnFormat.decode(proposal.txn())).tree();
        }
        return tree;
    }
}
