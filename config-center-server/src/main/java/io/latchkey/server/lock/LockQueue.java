package io.latchkey.server.lock;

import java.util.List;
import java.util.stream.Stream;

/**
 * The holders and waiters of a lock.
 *
 * @param path the parent znode of the queue, or the znode of a semaphore
 * @param name the display name: the path without the root for its kind
 * @param kind the purpose of the queue
 * @param holders the holders in grant order, up to the requested limit
 * @param held the number of holders, which exceeds one only for readers and permits
 * @param queue the waiters in grant order, up to the requested limit
 * @param waiting the number of waiters
 */
public record LockQueue(
        String path,
        String name,
        QueueType kind,
        List<LockQueueEntry> holders,
        int held,
        List<LockQueueEntry> queue,
        int waiting) {
    /** Returns the listed holders, and then the listed waiters. */
    Stream<LockQueueEntry> entries() {
        return Stream.concat(holders.stream(), queue.stream());
    }
}
