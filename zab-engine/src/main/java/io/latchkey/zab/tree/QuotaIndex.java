package io.latchkey.zab.tree;

import io.latchkey.protocol.ZPath;
import java.util.ArrayDeque;
import java.util.Deque;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import org.jspecify.annotations.Nullable;

/**
 * The usage under each node with a quota. {@code /a} has a quota while {@code /zookeeper/quota/a/zookeeper_limits}
 * exists, and the innermost of nested quotas applies. Derived from the nodes, so snapshots and the digest exclude it.
 */
final class QuotaIndex {
    static final QuotaIndex EMPTY = new QuotaIndex(ExtensionsKt.persistentHashMapOf());

    private final PersistentMap<String, QuotaUse> byPath;

    private QuotaIndex(PersistentMap<String, QuotaUse> byPath) {
        this.byPath = byPath;
    }

    /** Builds the index for a loaded tree. */
    static QuotaIndex of(ZNode root) {
        QuotaIndex index = EMPTY;
        ZNode top = DataTree.find(root, Quotas.TOP);
        Deque<String> left = new ArrayDeque<>();
        if (top != null) {
            left.add(Quotas.TOP);
        }
        for (String path = left.poll(); path != null; path = left.poll()) {
            String limited = Quotas.limitedBy(path);
            if (limited != null) {
                index = index.with(limited, measure(DataTree.find(root, limited)));
            }
            ZNode node = DataTree.find(root, path);
            if (node != null) {
                for (String name : node.childNames()) {
                    left.add(ZPath.child(path, name));
                }
            }
        }
        return index;
    }

    private static QuotaUse measure(@Nullable ZNode top) {
        long nodes = 0;
        long bytes = 0;
        Deque<ZNode> left = new ArrayDeque<>();
        if (top != null) {
            left.add(top);
        }
        for (ZNode node = left.poll(); node != null; node = left.poll()) {
            nodes++;
            bytes += node.dataLength();
            ZNode once = node.passing();
            for (String name : once.childNames()) {
                ZNode child = once.child(name);
                if (child != null) {
                    left.push(child); // Depth first, so the stack is bounded by the widest nodes on one path.
                }
            }
        }
        return new QuotaUse(nodes, bytes);
    }

    /** Returns the node at or above {@code path} whose quota applies, or null if there is none. */
    @Nullable
    String nearest(String path) {
        if (byPath.isEmpty()) {
            return null;
        }
        for (String at = path; at.length() > 1; at = ZPath.parent(at)) {
            if (byPath.containsKey(at)) {
                return at;
            }
        }
        return null;
    }

    /** Returns null if the node has no quota. */
    @Nullable
    QuotaUse usage(String path) {
        return byPath.get(path);
    }

    /** @param root the root of a tree that already contains the node */
    QuotaIndex created(ZNode root, String path, int bytes) {
        String limited = Quotas.limitedBy(path);
        return limited == null ? changed(path, 1, bytes) : with(limited, measure(DataTree.find(root, limited)));
    }

    QuotaIndex deleted(String path, int bytes) {
        String limited = Quotas.limitedBy(path);
        return limited == null ? changed(path, -1, -bytes) : new QuotaIndex(byPath.removing(limited));
    }

    QuotaIndex changed(String path, int nodes, int bytes) {
        String quota = nearest(path);
        QuotaUse use = quota == null ? null : byPath.get(quota);
        return quota == null || use == null
                ? this
                : with(quota, new QuotaUse(use.nodes() + nodes, use.bytes() + bytes));
    }

    private QuotaIndex with(String path, QuotaUse use) {
        return new QuotaIndex(byPath.putting(path, use));
    }
}
