package io.latchkey.zab.sim;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;

/** The snapshots that one server writes concurrently with its traffic, and the purging that follows. */
final class SimSnapshots {
    private static final int WRITE_MS_MAX = 100;

    private final Simulation sim;
    private final SimNode node;
    private final SimRandom random;
    private boolean writing;
    private long covering; // a durable snapshot's zxid, until the proposals that it covers are purged

    SimSnapshots(Simulation sim, SimNode node, SimRandom random) {
        this.sim = sim;
        this.node = node;
        this.random = random;
    }

    /** Starts writing a snapshot of the current tree. */
    void take() {
        DataTree tree = node.tree();
        boolean isAhead = tree.zxid() > node.disk().last(); // of its own journal
        if (!node.isUp() || writing || isAhead || tree.zxid() <= node.disk().snapshotZxid()) {
            return;
        }
        writing = true;
        node.after(random.between(1, WRITE_MS_MAX), () -> {
            if (node.disk().queue().isFull()) {
                writing = false;
                return; // the server continues without the snapshot
            }
            long label = sim.mutation().labelsSnapshot(node, tree.zxid());
            node.disk().nameSnapshot(label, tree, () -> onDurable(tree.zxid()));
        });
    }

    private void onDurable(long zxid) {
        writing = false;
        node.step(() -> {
            covering = zxid;
            purge();
        });
    }

    /** Purges only while serving. Before that, peers may need the proposals to repair their journals. */
    void purge() {
        if (covering != Zxid.NONE && node.isServing()) {
            node.zab().onSnapshotTaken(covering);
            node.disk().purge(node.zab().history().floor());
            covering = Zxid.NONE;
        }
    }

    void onCrash() {
        writing = false;
        covering = Zxid.NONE;
    }
}
