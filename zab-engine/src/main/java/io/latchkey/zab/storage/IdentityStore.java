package io.latchkey.zab.storage;

import java.io.IOException;

/**
 * The records that tie a server's data to one cluster and one history. They are quarantined with the data. Writes
 * require a recovered storage, and are confined to the thread that owns the journal.
 */
public interface IdentityStore {
    /** Available before recovery. */
    ServerIdentity identity();

    KnownCommits commits();

    /** Returns when the identity is durable. */
    void store(ServerIdentity identity) throws IOException;

    /** The journal must be durable up to the zxid. A power loss may revert or erase this record. */
    void store(KnownCommits commits) throws IOException;
}
