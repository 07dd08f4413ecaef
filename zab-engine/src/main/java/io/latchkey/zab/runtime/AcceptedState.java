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
        return tail.isEmpty() ? committed.zxid() : tail.getLast().zxid();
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
        return switch (txn) {
            case Txn.Multi(List<Txn> ops) -> ops.stream().flatMap(op -> writes(op, paths));
            case Txn.Extended(Txn main, List<Txn> also) ->
                Stream.concat(Stream.of(main), also.stream()).flatMap(op -> writes(op, paths));
            case Txn.Create create -> paths.test(create.path()) ? Stream.of(txn) : Stream.empty();
            case Txn.SetData update -> paths.test(update.path()) ? Stream.of(txn) : Stream.empty();
            case Txn.Delete delete -> paths.test(delete.path()) ? Stream.of(txn) : Stream.empty();
            case Txn.SetAcl _,
                    Txn.Noop _,
                    Txn.Failed _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseSession _,
                    Txn.CloseCrowdedSession _ -> Stream.empty();
        };
    }
}
