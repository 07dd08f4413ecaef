package io.latchkey.zab.sim;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.tree.DataTree;

/** The snapshots that one node writes beside the running traffic, and what it lets go of afterwards. */
final class SimSnapshots {
    private static final int WRITE_MS_MAX = 100;

    private final Simulation sim;
    private final SimNode node;
    private final SimRandom dice;
    private boolean writing;
    private long covering; // a durable snapshot, as long as what it covers is still there

    SimSnapshots(Simulation sim, SimNode node, SimRandom dice) {
        this.sim = sim;
        this.node = node;
        this.dice = dice;
    }

    /** Starts to write one of the tree as it is now. */
    void take() {
        DataTree tree = node.tree();
        boolean isAhead = tree.zxid() > node.disk().last(); // of its own journal
        if (!node.isUp() || writing || isAhead || tree.zxid() <= node.disk().snapshotZxid()) {
            return;
        }
        writing = true;
        node.after(dice.between(1, WRITE_MS_MAX), () -> {
            if (node.disk().queue().isFull()) {
                writing = false;
                return; // the server goes on without
            }
            long label = sim.mistake().labelsSnapshot(node, tree.zxid());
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

    /** Only while it serves: before, others may need what it has to mend their journals. */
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
