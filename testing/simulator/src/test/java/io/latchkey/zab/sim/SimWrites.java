package io.latchkey.zab.sim;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.sim.Mutation.WriteKind;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.tree.DataTree;

/** Passes the writes of one server's core to its disk. */
final class SimWrites {
    private final Simulation sim;
    private final SimNode node;
    private long end; // last zxid of the history as written so far

    SimWrites(Simulation sim, SimNode node) {
        this.sim = sim;
        this.node = node;
    }

    void onStart() {
        end = node.disk().last();
    }

    void append(long ticket, Proposal proposal) {
        end = proposal.zxid();
        write(ticket, WriteKind.APPEND, new SimRecord.Append(proposal), new JournalRecord.Append(proposal));
    }

    void truncate(long ticket, long keepTo) {
        end = keepTo;
        SimRecord truncation = d -> {
            sim.checkers().onTruncate(node, keepTo);
            d.truncate(keepTo);
        };
        write(ticket, WriteKind.TRUNCATE, truncation, new JournalRecord.Truncate(keepTo));
    }

    void install(long ticket, long zxid, SnapshotHandle image) {
        DataTree snapshot = Snapshots.tree(image);
        end = zxid;
        SimRecord installation =
                new SimRecord.Install(zxid, snapshot, () -> sim.checkers().onTruncate(node, zxid));
        write(ticket, WriteKind.INSTALL, installation, new JournalRecord.Install(zxid));
    }

    void storeEpochs(long ticket, long acceptedEpoch, long currentEpoch, long label) {
        WriteKind kind = acceptedEpoch == currentEpoch ? WriteKind.ENTER_EPOCH : WriteKind.PROMISE;
        long historyEnd = end;
        SimRecord epochs = d -> {
            d.storeEpochs(acceptedEpoch, currentEpoch, label);
            sim.checkers().onEpochsDurable(node, historyEnd);
        };
        write(ticket, kind, epochs, new JournalRecord.Epochs(acceptedEpoch, currentEpoch, label));
    }

    private void write(long ticket, WriteKind kind, SimRecord record, JournalRecord entry) {
        Mutation mutation = sim.mutation();
        SimRecord written = mutation.writes(node, kind) ? record : d -> {};
        if (mutation.overtakes(node, kind)) {
            node.disk().queue().writeFirst(ticket, kind, written, entry, node);
        } else {
            node.disk().queue().write(ticket, kind, written, entry, node);
        }
        if (mutation.claimsDurable(node, kind)) {
            node.after(0, () -> node.onDurable(ticket));
        }
    }
}
