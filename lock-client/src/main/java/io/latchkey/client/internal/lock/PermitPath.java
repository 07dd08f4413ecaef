package io.latchkey.client.internal.lock;

import io.latchkey.protocol.EntryName;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The znodes of a semaphore: Curator's layout, plus a node for the limit.
 *
 * @param name the semaphore's name
 * @param queue the queue of waiters; its head takes permits once enough are available, and then leaves
 * @param leases the parent of the held permits, with one child each
 */
record PermitPath(String name, QueuePath queue, QueuePath leases) {
    /** Slightly less than the limit for lock names. */
    private static final int NAME_CHARACTERS_MAX = 500;

    static PermitPath of(String root, String name) {
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a semaphore name must have 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        return new PermitPath(name, new QueuePath(root, name + "/locks"), new QueuePath(root, name + "/leases"));
    }

    /** Returns the path of the limit, which is compatible with Curator's SharedCount. */
    String max() {
        return queue.root() + "/" + name + "/max";
    }

    /** Counts the children that are held permits. */
    static int count(List<String> children) {
        return (int) children.stream().filter(EntryName::isPermit).count();
    }

    static byte[] encode(int max) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(max).array();
    }

    /** Returns null if the data is not a number. */
    static @Nullable Integer decode(byte @Nullable [] data) {
        return data == null || data.length != Integer.BYTES
                ? null
                : ByteBuffer.wrap(data).getInt();
    }
}
