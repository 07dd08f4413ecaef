package io.latchkey.zab.sim;

import io.latchkey.zab.runtime.leader.LockDelays;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.List;

/** What a leader deletes by itself: tombstones of locks whose delay is over, and containers that are empty. */
final class SimCleanup {
    private static final int CONTAINERS_EVERY_TICKS = 40;
    private static final int CONTAINERS_AT_ONCE = 10;

    private final LockDelays delays = new LockDelays(SimNode.TICK_MS);

    /** A new leader: each delay begins anew. */
    void reset(DataTree tree, long ticks) {
        delays.reset(tree.tombstones(), ticks);
    }

    void onChange(Change change, long ticks) {
        if (change instanceof Change.Created c && c.node().kind() == NodeKind.TOMBSTONE) {
            delays.add(c.path(), ticks);
        } else if (change instanceof Change.Deleted c && c.was().kind() == NodeKind.TOMBSTONE) {
            delays.remove(c.path());
        }
    }

    /** What to ask for now. */
    List<Request> onTick(DataTree ahead, long ticks) {
        List<Request> due = new ArrayList<>(0);
        for (String path : delays.due(ticks)) {
            if (ahead.node(path) != null) {
                due.add(new Request.Delete(path, Request.ANY_VERSION));
            }
        }
        if (ticks % CONTAINERS_EVERY_TICKS == 0) {
            ahead.reapableContainers(CONTAINERS_AT_ONCE).forEach(path -> due.add(new Request.ReapContainer(path)));
        }
        return due;
    }
}
