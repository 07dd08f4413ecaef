package io.latchkey.zab.tree;

import io.latchkey.protocol.ZPath;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import org.jspecify.annotations.Nullable;

/**
 * The memory usage outside the namespaces, by {@linkplain DataTree#prefixOf prefix}. It is derived from the znodes, so
 * snapshots and the digest exclude it.
 *
 * @param large separate from {@code small}, so that finding the largest prefix does not scan one entry per lock
 */
record PrefixIndex(
        PersistentMap<String, PrefixUse> large, PersistentMap<String, PrefixUse> small, PrefixUse smallTotal) {
    static final PrefixIndex EMPTY =
            new PrefixIndex(ExtensionsKt.persistentHashMapOf(), ExtensionsKt.persistentHashMapOf(), PrefixUse.NONE);

    private static final int LARGE_BYTES = 64 << 10;
    private static final String SYSTEM = SystemNodes.RESERVED + "/";

    static @Nullable String prefixOf(String path, NodeView node) {
        if (path.startsWith("/config/")) {
            return null;
        } else if (path.startsWith("/locks/")) {
            return scopeOf("/locks", path, node);
        } else if (path.startsWith("/elections/")) {
            return scopeOf("/elections", path, node);
        } else if (path.startsWith(SYSTEM)) {
            // The sessions of one credential store identical bindings.
            return node.kind() == NodeKind.EPHEMERAL ? "sessions " + node.contentHash() : null;
        }
        int end = path.indexOf('/', 1);
        return end < 0 ? "/" : path.substring(0, end);
    }

    /** Returns the prefix of all descendants of a znode other than the root, or null if they do not share one. */
    static @Nullable String prefixOfAllUnder(String path, NodeView node) {
        String below = path + "/";
        boolean inRecipes = below.startsWith("/locks/") || below.startsWith("/elections/");
        return below.startsWith(SYSTEM) || (inRecipes && ZPath.depth(path) < 3) ? null : prefixOf(below, node);
    }

    /** A lock whose name has one segment is in no scope. */
    private static String scopeOf(String root, String path, NodeView node) {
        int end = path.indexOf('/', root.length() + 1);
        boolean scoped = end > 0 && (node.kind().allowsChildren() || path.indexOf('/', end + 1) > 0);
        return scoped ? path.substring(0, end) : root;
    }

    /** Accounts for a znode that is added, or removed if {@code bytes} is negative. */
    PrefixIndex plus(String path, NodeView node, long bytes) {
        String prefix = bytes == 0 ? null : prefixOf(path, node);
        return prefix == null ? this : plus(prefix, PrefixUse.of(node.kind(), bytes));
    }

    /** Accounts for a znode that has grown by {@code bytes}. A change of a session binding moves it to another prefix. */
    PrefixIndex changed(String path, ZNode was, ZNode now, long bytes) {
        if (now.kind() != NodeKind.EPHEMERAL || !path.startsWith(SYSTEM)) {
            return plus(path, now, bytes);
        }
        long before = DataTree.memoryBytes(path.length(), ZPath.name(path), was);
        return plus(path, was, -before).plus(path, now, before + bytes);
    }

    PrefixIndex plus(String prefix, PrefixUse more) {
        PrefixUse wasLarge = large.get(prefix);
        PrefixUse wasSmall = small.getOrDefault(prefix, PrefixUse.NONE);
        PrefixUse now = (wasLarge == null ? wasSmall : wasLarge).plus(more);
        PrefixUse others = smallTotal.minus(wasSmall);
        if (now.bytes() >= LARGE_BYTES) {
            return new PrefixIndex(large.putting(prefix, now), small.removing(prefix), others);
        }
        return new PrefixIndex(
                large.removing(prefix),
                now.bytes() == 0 ? small.removing(prefix) : small.putting(prefix, now),
                others.plus(now));
    }
}
