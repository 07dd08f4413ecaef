package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.SnapshotHandle;
import io.latchkey.zab.storage.SnapshotStore;
import io.latchkey.zab.tree.DataTree;

/** A complete snapshot from the leader: the tree, and its file, which is durable but not yet installed. */
public record ReceivedSnapshot(DataTree tree, SnapshotStore.Draft draft, SnapshotDownload download)
        implements SnapshotHandle {
    /** Transfers ownership of the file to the caller. */
    public void keep() {
        download.keep();
    }
}
