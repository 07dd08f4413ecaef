package io.latchkey.server.lock;

import java.util.List;

/**
 * The holders and waiters of a lock.
 *
 * @param path the parent znode of the queue, which identifies the lock
 * @param name the display name: the path without the root for its kind
 * @param kind the purpose of the queue
 * @param holders the holders in grant order, up to the requested limit
 * @param held the number of holders, which exceeds one only for readers
 * @param queue the waiters in grant order, up to the requested limit
 * @param waiting the number of waiters
 */
public record LockQueue(
        String path, String name, QueueType kind, List<Entry> holders, int held, List<Entry> queue, int waiting) {
    /** The purpose of a queue. */
    public enum QueueType {
        LOCK,
        ELECTION,
        /** A queue elsewhere in the tree, such as that of a Curator recipe under an application's path. */
        OTHER
    }

    /** Whether other clients may hold the lock at the same time. */
    public enum Mode {
        MUTEX,
        READER,
        WRITER,
        /** The tombstone of a lost holder, which blocks the lock for the lock-delay. */
        DELAY
    }

    /**
     * A queue entry.
     *
     * @param name the znode name
     * @param session the owning session, or 0 for none
     * @param token the zxid that created the entry, which is the fencing token once it is granted
     * @param sinceMs the creation time on the leader's clock, in epoch milliseconds
     * @param owner the client's self-description, possibly empty
     */
    public record Entry(String name, Mode mode, long session, long token, long sinceMs, String owner) {}
}
