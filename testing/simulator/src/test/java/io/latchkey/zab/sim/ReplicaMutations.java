package io.latchkey.zab.sim;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.List;

/** Bugs that make one server apply a committed transaction incorrectly. */
final class ReplicaMutations {
    private ReplicaMutations() {}

    private abstract static class AppliesDifferently extends Mutation {
        abstract Txn replace(Txn txn);

        @Override
        Proposal onDeliver(SimNode node, Proposal committed) {
            if (node.index() != 0) {
                return committed;
            }
            TxnRecord was = TxnFormat.decode(committed.txn());
            TxnRecord now = new TxnRecord(
                    was.originServer(),
                    was.originNumber(),
                    was.sessionId(),
                    was.timeMs(),
                    was.digest(),
                    replace(was.txn()));
            return new Proposal(committed.zxid(), TxnFormat.encode(now), committed.config());
        }
    }

    static final class HalfAMulti extends AppliesDifferently {
        @Override
        Txn replace(Txn txn) {
            return txn instanceof Txn.Multi multi ? new Txn.Multi(multi.ops().subList(0, 1)) : txn;
        }
    }

    static final class CloseLeavesEphemerals extends AppliesDifferently {
        @Override
        Txn replace(Txn txn) {
            return txn instanceof Txn.CloseSession close
                    ? new Txn.CloseSession(close.id(), List.of(), close.expired())
                    : txn;
        }
    }
}
