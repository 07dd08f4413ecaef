package io.latchkey.client.internal.lock;

import io.latchkey.protocol.EntryName;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a semaphore lives: as Curator lays it out, with the maximum beside.
 *
 * @param name   the name of the semaphore
 * @param queue  of those who ask; the first takes permits when enough are free, and then leaves the queue
 * @param leases the node whose children are the permits that are held, one each
 */
record PermitPath(String name, QueuePath queue, QueuePath leases) {
    /** Nearly as long as that of a lock. */
    private static final int NAME_CHARACTERS_MAX = 500;

    static PermitPath of(String root, String name) {
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a semaphore name must have 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        return new PermitPath(name, new QueuePath(root, name + "/locks"), new QueuePath(root, name + "/leases"));
    }

    /** The node with the maximum, which Curator's SharedCount understands. */
    String max() {
        return queue.root() + "/" + name + "/max";
    }

    /** How many of these children are permits that are held. Other children don't count. */
    static int count(List<String> children) {
        return (int) children.stream().filter(EntryName::isPermit).count();
    }

    static byte[] encode(int max) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(max).array();
    }

    /** Null if that is no number. */
    static @Nullable Integer decode(byte @Nullable [] data) {
        return data == null || data.length != Integer.BYTES
                ? null
                : ByteBuffer.wrap(data).getInt();
    }
}
