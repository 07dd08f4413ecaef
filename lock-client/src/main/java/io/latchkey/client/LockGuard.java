package io.latchkey.client;

/**
 * A precondition that lets a write to Latchkey succeed only while a lock is held. The server checks in the same
 * transaction that the holder's queue entry exists. The entry is deleted whenever the hold ends and its name is never
 * reused, so unlike with {@link LockLease#isValid}, the check and the write are atomic. For data stored elsewhere, use
 * {@link LockLease#token}.
 *
 * <p>{@link ConfigClient} accepts a guard with each write. With a ZooKeeper or Curator client:
 *
 * <pre>{@code
 * LockGuard guard = lease.guard();
 * zooKeeper.multi(List.of(
 *         Op.check(guard.path(), guard.version()),
 *         Op.setData("/orders/42", data, -1))); // NoNodeException of the check: the lock is gone, nothing was changed
 * }</pre>
 *
 * @param lock the name of the lock or election
 * @param path the path of the queue entry, relative to the chroot of the client that holds the lock
 */
public record LockGuard(String lock, String path) {
    private static final int ANY = -1;

    /** Returns the version to check, which is -1 (any) because the entry's data does not affect the hold. */
    public int version() {
        return ANY;
    }
}
