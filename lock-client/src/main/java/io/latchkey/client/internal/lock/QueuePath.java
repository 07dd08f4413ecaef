package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.recipe.PathCreation;
import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import java.util.List;

/**
 * Where the queue of one lock lives.
 *
 * @param root the node under which all of them live
 * @param name the name of the lock; a / in it makes levels, as in {@code orders/42}
 */
record QueuePath(String root, String name) {
    private static final int NAME_CHARACTERS_MAX = 512;
    /**
     * How many nodes a server makes together with an entry, at most. Nodes above these are made by requests of their
     * own.
     */
    private static final int CONTAINERS_AT_ONCE_MAX = 32;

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
            if (EntryName.parse(part) != null) {
                throw new IllegalArgumentException(
                        "'" + part + "' must not be part of a lock name because it matches the name of a queue entry");
            }
        }
    }

    /** The node whose children are the queue. */
    String path() {
        return root + "/" + name;
    }

    /** The name of an entry whose whole path this is. */
    String nodeOf(String entryPath) {
        return entryPath.substring(path().length() + 1);
    }

    /** How many of {@link #containers} a server may make together with an entry. */
    int containersAtOnce() {
        return Math.min(CONTAINERS_AT_ONCE_MAX, containers().size());
    }

    String entry(String node) {
        return path() + "/" + node;
    }

    /** The nodes above the queue's own that outlive it. */
    List<String> fixedParents() {
        return PathCreation.levels("", root);
    }

    /** The nodes that the servers remove when they are empty: the queue's own and the levels of its name. */
    List<String> containers() {
        return PathCreation.levels(root, "/" + name);
    }
}
