package io.latchkey.client;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.ReadWriteLock;

/**
 * A distributed lock that is held by any number of readers or by one writer. It is fair: a reader waits for earlier
 * writers, and a writer waits for all earlier requests. Compatible with Curator's {@code InterProcessReadWriteLock} on
 * the same path. Thread-safe.
 *
 * <p>A {@link LockClient#lock} with the same name uses the same queue and acts as a writer.
 */
public interface DReadWriteLock {

    /** Returns the name of the lock. */
    String name();

    /** Returns the shared lock. */
    DLock readLock();

    /** Returns the exclusive lock. */
    DLock writeLock();

    /**
     * Atomically converts a write lease to a read lease at the same queue position. Readers directly after it are
     * admitted; later writers keep waiting. The fencing token is unchanged, so it cannot order the writes of these
     * readers: write only under a write lease.
     *
     * @param writer a valid lease of this {@link #writeLock} that is not {@link LockLease#reenter shared}. It becomes
     *     invalid immediately, even if the downgrade fails.
     * @return a {@code CompletionStage} that completes with the read lease on the client's executor; cancelling or failing it releases
     *     the lease. It fails with {@link LeaseLostException} if the lock is lost concurrently, or with
     *     {@link ServiceUnavailableException} if the servers reject the request; nothing is held in either case.
     * @throws IllegalArgumentException if the lease is not a write lease of this lock
     * @throws IllegalStateException if the lease is shared with another open lease
     * @throws LeaseLostException if the lease is invalid
     */
    CompletionStage<LockLease> downgradeAsync(LockLease writer);

    /**
     * Blocking form of {@link #downgradeAsync}.
     *
     * @throws InterruptedException if the thread is interrupted; nothing is held
     */
    LockLease downgrade(LockLease writer) throws InterruptedException;

    /**
     * Returns a reentrant {@link ReadWriteLock} view made of the {@link DLock#asLock views} of both locks. To
     * downgrade, acquire the read lock while holding the write lock, then unlock the write lock. Upgrading is not
     * supported: requesting the write lock while holding only the read lock throws {@link IllegalStateException}.
     */
    ReadWriteLock asReadWriteLock();
}
