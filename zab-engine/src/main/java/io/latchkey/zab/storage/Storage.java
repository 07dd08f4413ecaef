package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import java.util.List;

/** A server's journal and snapshots, on disk or in memory. */
public interface Storage extends AutoCloseable {
    /**
     * Reads the stored state, truncates a torn tail and opens the journal for appending. Must be called first, and
     * again after {@link #quarantine} or {@link #repair}.
     *
     * @throws MissingProposalsException if all corruption can be repaired from peers; nothing has been modified
     * @throws IOException if data before the tail is corrupt or missing, and no peer is known to have it
     */
    DurableState recover() throws IOException;

    /**
     * Durably restores the proposals that {@link #recover} reported missing. After a crash, the journal is either
     * complete or still lacks some of them.
     *
     * @param found all {@link MissingProposalsException#zxids}, from any server
     */
    void repair(List<Proposal> found) throws IOException;

    /**
     * Permanently quarantines all data, so that the next {@link #recover} starts empty. Data on disk is kept for
     * inspection. The journal and snapshots must no longer be in use, and their writer threads must have exited. After
     * a crash, the next start completes the operation.
     *
     * @param reason a human-readable reason
     */
    void quarantine(String reason) throws IOException;

    /**
     * Returns the free space. Thread-safe, and may block on the disk.
     *
     * @throws IOException if it cannot be determined
     */
    DiskSpace space() throws IOException;

    Journal journal();

    SnapshotStore snapshots();

    /** Returns the store of the current data, which {@link #quarantine} replaces. */
    IdentityStore identities();

    @Override
    void close() throws IOException;
}
