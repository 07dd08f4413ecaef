package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.tree.DataTree;

/** A whole snapshot that came from the leader: the tree, and its file, which is durable but not yet in its place. */
public record ReceivedSnapshot(DataTree tree, SnapshotStore.Draft draft, SnapshotDownload download)
        implements SnapshotHandle {
    /** What is on disk is the caller's now. */
    public void keep() {
        download.keep();
    }
}
