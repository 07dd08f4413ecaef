package io.latchkey.zab.tree;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import org.jspecify.annotations.Nullable;

/** The resource usage of each namespace. It is derived from the znodes, so snapshots and the digest exclude it. */
final class NamespaceIndex {
    static final NamespaceIndex EMPTY = new NamespaceIndex(ExtensionsKt.persistentHashMapOf());

    private static final String VALUES = "/config/";
    private static final String SYSTEM = SystemNodes.RESERVED + "/";

    /** The directories in which the server stores data for a namespace, under the name of the namespace. */
    private static final List<String> DIRECTORIES = Stream.of(
                    "history",
                    "releases",
                    "deleted",
                    "descriptions",
                    "drafts",
                    "gray",
                    "gray-history",
                    "rollouts",
                    "namespaces",
                    "removed")
            .map(name -> SYSTEM + name + "/")
            .toList();

    /** The maximum length of a path for which {@link #isNamespaceParent} is true. */
    static final int TOP_LENGTH_MAX =
            DIRECTORIES.stream().mapToInt(String::length).max().orElseThrow() - 1;

    private final PersistentMap<String, NamespaceUse> byName;

    private NamespaceIndex(PersistentMap<String, NamespaceUse> byName) {
        this.byName = byName;
    }

    /** Returns whether the children of the znode at this path are named after namespaces. */
    static boolean isNamespaceParent(String path) {
        String top = path + "/";
        return top.equals(VALUES) || DIRECTORIES.contains(top);
    }

    NamespaceUse usage(String namespace) {
        return byName.getOrDefault(namespace, NamespaceUse.NONE);
    }

    Map<String, NamespaceUse> all() {
        return Collections.unmodifiableMap(byName);
    }

    /** Accounts for one created, changed or deleted znode. Allocates nothing if the znode is in no namespace. */
    NamespaceIndex changed(String path, @Nullable ZNode was, @Nullable ZNode now, long memoryBytes) {
        if (top(path) == null) {
            return this;
        }
        int before = was == null ? 0 : was.dataLength();
        int after = now == null ? 0 : now.dataLength();
        LongSupplier pathHash = () -> TreeDigest.path(path);
        int nodes = (now == null ? 0 : 1) - (was == null ? 0 : 1);
        return plus(
                path,
                new NamespaceUse(
                        nodes,
                        after - before,
                        memoryBytes,
                        NamespaceUse.retained(after) - NamespaceUse.retained(before),
                        NamespaceUse.restricted(now) - NamespaceUse.restricted(was),
                        NamespaceUse.hidden(now, pathHash) - NamespaceUse.hidden(was, pathHash)));
    }

    /** Adds the usage of znodes at or under {@code path}. */
    NamespaceIndex plus(String path, NamespaceUse more) {
        String name = namespaceOf(path);
        if (name == null) {
            return this;
        }
        NamespaceUse now = usage(name)
                .plus(
                        path.startsWith(VALUES)
                                ? new NamespaceUse(
                                        more.nodes(),
                                        more.bytes(),
                                        more.memoryBytes(),
                                        0,
                                        more.restrictedNodes(),
                                        more.hiddenDigest())
                                : new NamespaceUse(0, 0, more.memoryBytes(), more.retainedBytes(), 0, 0));
        return new NamespaceIndex(now.equals(NamespaceUse.NONE) ? byName.removing(name) : byName.putting(name, now));
    }

    static @Nullable String namespaceOf(String path) {
        String top = top(path);
        if (top == null) {
            return null;
        }
        int end = path.indexOf('/', top.length());
        return path.substring(top.length(), end < 0 ? path.length() : end);
    }

    private static @Nullable String top(String path) {
        if (path.startsWith(VALUES)) {
            return VALUES;
        }
        if (path.startsWith(SYSTEM)) {
            for (String directory : DIRECTORIES) {
                if (path.startsWith(directory)) {
                    return directory;
                }
            }
        }
        return null;
    }
}
