package io.latchkey.zab.runtime;

import io.latchkey.zab.tree.DataTree;
import java.io.IOException;

/** The backup that a new cluster starts from. The methods may block. An exception's message is shown to operators. */
public interface InitialBackup {
    /** Returns a human-readable identifier that changes whenever the backup is replaced. */
    String version() throws IOException;

    /** Reads and verifies the backup. */
    DataTree read() throws IOException;

    /** Returns an epoch above those of all earlier clusters, including clusters that started from this backup. */
    long nextEpoch(DataTree backup) throws IOException;

    /** Returns the initial tree of the cluster, as a pure function of the arguments. */
    DataTree restore(DataTree backup, long epoch);
}
