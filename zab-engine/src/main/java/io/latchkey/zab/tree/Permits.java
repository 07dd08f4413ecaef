package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The permits of a semaphore, in the layout of Curator's {@code InterProcessSemaphoreV2}: {@code locks} is the queue of
 * waiters, {@code leases} has a child per held permit, and {@code max} holds the limit.
 *
 * @param path the semaphore's path
 */
record Permits(String path) {
    /** Prevents a small request from producing a large transaction. */
    static final int COUNT_MAX = 128;

    private static final String QUEUE = "/locks";

    /** Returns the semaphore that owns the queue, or null if the path is not a semaphore queue. */
    static @Nullable Permits ofQueue(String queue) {
        return queue.endsWith(QUEUE) && queue.length() > QUEUE.length()
                ? new Permits(queue.substring(0, queue.length() - QUEUE.length()))
                : null;
    }

    static boolean isEntryPrefix(String prefix) {
        return EntryName.isPrefix(prefix) && prefix.endsWith(EntryKind.LOCK.mark());
    }

    String leases() {
        return path + "/leases";
    }

    String max() {
        return path + "/max";
    }

    /**
     * Returns whether {@code count} permits are available and no client is waiting.
     *
     * @param initialMax the limit if the tree does not store one
     */
    boolean isAvailable(DataTree tree, int count, int initialMax) {
        ZNode node = tree.node(max());
        long max = node == null ? initialMax : parseLimit(node.data());
        return LockPause.session(tree) == null
                && tree.queue(path + QUEUE).size() == 0
                && tree.leaseCount(leases()) + (long) count <= max;
    }

    /** Parses the limit. Returns -1, so that nothing is available, if the data is not a number. */
    private static long parseLimit(byte @Nullable [] data) {
        if (data == null || data.length != Integer.BYTES) {
            return -1;
        }
        int number = data[0] << 24 | (data[1] & 0xff) << 16 | (data[2] & 0xff) << 8 | (data[3] & 0xff);
        return number;
    }

    /** Returns the sorted paths of the permits that an attempt of the session holds. Scans all permits. */
    List<String> held(DataTree tree, String prefix, long sessionId) {
        ZNode parent = tree.node(leases());
        List<String> held = new ArrayList<>();
        if (parent != null) {
            for (String name : parent.childNames()) {
                ZNode node = name.startsWith(prefix) ? parent.child(name) : null;
                if (node != null && node.owner() == sessionId) {
                    held.add(ZPath.child(leases(), name));
                }
            }
            held.sort(null);
        }
        return held;
    }
}
