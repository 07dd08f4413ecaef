package io.latchkey.zab.runtime;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Txn;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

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

    /**
     * Like {@link #replay()}, but updates only some znodes, so that it needs almost no memory.
     *
     * @param paths must select only persistent znodes, and also their parents unless those always exist
     */
    public DataTree replay(Predicate<String> paths) {
        DataTree tree = committed;
        for (Proposal proposal : tail) {
            Txn.TxnRecord record = TxnFormat.decode(proposal.txn());
            List<Txn> writes = writes(record.txn(), paths).toList();
            if (!writes.isEmpty()) {
                tree = tree.applyPartially(proposal.zxid(), record.timeMs(), writes);
            }
        }
        return tree;
    }

    private static Stream<Txn> writes(Txn txn, Predicate<String> paths) {
        if (txn instanceof Txn.Multi multi) {
            return multi.ops().stream().flatMap(op -> writes(op, paths));
        } else if (txn instanceof Txn.Extended extended) {
            return Stream.concat(Stream.of(extended.main()), extended.also().stream())
                    .flatMap(op -> writes(op, paths));
        }
        boolean selected = (txn instanceof Txn.Create create && paths.test(create.path()))
                || (txn instanceof Txn.SetData update && paths.test(update.path()))
                || (txn instanceof Txn.Delete delete && paths.test(delete.path()));
        return selected ? Stream.of(txn) : Stream.empty();
    }
}
