package io.latchkey.server.backup;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.StorageFuzzTargets;
import io.latchkey.zab.testing.FuzzTarget;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.InconsistentStateException;
import java.io.ByteArrayInputStream;
import java.io.IOException;

/** Fuzz target for reading a backup from a stream and deriving the tree of the restored cluster. */
public final class BackupFuzzTarget {
    private BackupFuzzTarget() {}

    public static FuzzTarget create() throws IOException {
        return StorageFuzzTargets.snapshotFiles(input -> {
            DataTree tree;
            try {
                tree = Backup.read(new ByteArrayInputStream(input), "backup");
            } catch (IOException e) {
                return false;
            }
            long epoch = Zxid.epoch(tree.zxid()) + 1;
            if (epoch > RestoreEpoch.MAX) {
                return false;
            }
            try {
                BackupRestore.initialTree(tree, epoch, true);
                return true;
            } catch (InconsistentStateException e) {
                return false; // The tree lacks a system znode.
            }
        });
    }
}
