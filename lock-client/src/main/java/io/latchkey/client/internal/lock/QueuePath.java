package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.recipe.PathCreation;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import java.util.List;

/**
 * The location of a lock's queue.
 *
 * @param root the parent znode of all queues
 * @param name the lock's name, in which / separates levels, as in {@code orders/42}
 */
record QueuePath(String root, String name) {
    private static final int NAME_CHARACTERS_MAX = 512;
    /** The maximum number of ancestors that a server creates with an entry. Higher ones need separate requests. */
    private static final int INLINE_CONTAINERS_MAX = 32;

    QueuePath {
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a lock name must have 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        if (name.startsWith("_")) {
            throw new IllegalArgumentException(
                    "a lock name must not start with _, which is reserved for counters and other primitives");
        }
        ZPath.requireBelow(root, name);
        for (String part : name.split("/", -1)) {
            if (EntryName.isReserved(part)) {
                throw new IllegalArgumentException(
                        "'" + part
                                + "' must not be part of a lock name because it matches the name of a queue entry; add a suffix");
            }
        }
    }

    /** Returns the path of the queue's parent znode. */
    String path() {
        return root + "/" + name;
    }

    /** Returns the entry name from its full path. */
    String entryName(String entryPath) {
        return entryPath.substring(path().length() + 1);
    }

    /** Returns how many of {@link #containers} a server may create with an entry. */
    int inlineContainerCount() {
        return Math.min(INLINE_CONTAINERS_MAX, containers().size());
    }

    String entry(String node) {
        return path() + "/" + node;
    }

    /** Returns the persistent ancestors of the queue. */
    List<String> persistentParents() {
        return PathCreation.levels("", PathCreation.persistentPart(root));
    }

    /** Returns the nodes that the servers delete when empty: the queue's parent and the levels of its name. */
    List<String> containers() {
        String top = PathCreation.persistentPart(root);
        return PathCreation.levels(top, path().substring(top.length()));
    }
}
