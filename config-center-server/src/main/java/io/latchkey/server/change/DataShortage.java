package io.latchkey.server.change;

import io.latchkey.protocol.LockDelay;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NamespaceUse;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.PrefixUse;
import io.latchkey.zab.tree.ZNode;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Decides which namespaces and {@linkplain DataTree#prefixOf prefixes} have filled the cluster, so that the reserve above
 * the data limit remains for the others. Small prefixes are judged together, because generated names can spread over many.
 *
 * @param tree the tree before the request
 */
record DataShortage(DataTree tree, long bytesMax) {
    /** A namespace or prefix with at most this share of the limit is not a cause, except for its minimum holds. */
    private static final int SHARE_PERCENT = 8;

    /** Lower, because minimum holds outlast the application that created them. */
    private static final int TOMBSTONE_PERCENT = 2;

    /** Higher, because the small prefixes belong to many applications. */
    private static final int SMALL_PREFIXES_PERCENT = 25;

    /** Returns whether the changes add locks or sessions to a prefix that has too many. Its persistent data is irrelevant. */
    boolean addsToLockFlood(List<Change> changes) {
        List<Change.Created> created = changes.stream()
                .filter(Change.Created.class::isInstance)
                .map(Change.Created.class::cast)
                .toList();
        // The container of a scope is charged to the unscoped locks, so a request is judged by its entries if it has
        // any.
        List<Change.Created> entries = created.stream()
                .filter(each -> each.node().kind() == NodeKind.EPHEMERAL)
                .toList();
        return (entries.isEmpty() ? created : entries).stream().anyMatch(this::isFlooded);
    }

    private boolean isFlooded(Change.Created created) {
        String prefix = DataTree.prefixOf(created.path(), created.node());
        if (prefix == null || created.node().kind() == NodeKind.PERSISTENT) {
            return false;
        }
        PrefixUse use = useOf(prefix);
        boolean large = tree.largePrefixes().containsKey(prefix);
        // Each tombstone also retains a few containers, which must not block the ordinary locks under the same prefix.
        long ofSmallScopes = prefix.equals("/locks") ? tree.smallPrefixes().tombstoneBytes() : 0;
        long liveBytes = use.sessionScopedBytes() - 4 * use.tombstoneBytes() - ofSmallScopes;
        if (liveBytes > percent(large ? SHARE_PERCENT : SMALL_PREFIXES_PERCENT)) {
            return large || prefix.startsWith("/"); // A credential with few sessions must still connect.
        }
        return LockDelay.ms(created.path()) > 0
                && use.tombstoneBytes() > percent(TOMBSTONE_PERCENT)
                && isCloseTo(use.tombstoneBytes(), largestPrefix(PrefixUse::tombstoneBytes));
    }

    /** Returns whether the shortage has a cause, and the changes add only to other namespaces and prefixes. */
    boolean isBystander(List<Change> changes) {
        long own = 0;
        boolean onlyNamespaces = true;
        for (Change change : changes) {
            if (change instanceof Change.OfNode written && !(change instanceof Change.Deleted)) {
                String namespace = DataTree.namespaceOf(written.path());
                ZNode node = change instanceof Change.Created created ? created.node() : tree.node(written.path());
                String prefix = node == null ? null : DataTree.prefixOf(written.path(), node);
                if (namespace != null) {
                    own = Math.max(own, tree.namespaceUse(namespace).memoryBytes());
                } else if (prefix != null) {
                    own = Math.max(own, useOf(prefix).bytes());
                    onlyNamespaces = false;
                }
            }
        }
        if (onlyNamespaces && largestPrefix(PrefixUse::sessionScopedBytes) > percent(SHARE_PERCENT)) {
            return true; // A flood of locks must not block even a larger namespace, which has its own limit.
        }
        long largest = largestPrefix(PrefixUse::bytes);
        for (NamespaceUse use : tree.namespaceUses().values()) {
            largest = Math.max(largest, use.memoryBytes());
        }
        return largest > percent(SHARE_PERCENT) && !isCloseTo(own, largest);
    }

    private PrefixUse useOf(String prefix) {
        return tree.largePrefixes().getOrDefault(prefix, tree.smallPrefixes());
    }

    private long largestPrefix(ToLongFunction<PrefixUse> bytes) {
        return tree.largePrefixes().values().stream()
                .mapToLong(bytes)
                .reduce(bytes.applyAsLong(tree.smallPrefixes()), Math::max);
    }

    /** One application can fill several namespaces or prefixes at the same rate. */
    private static boolean isCloseTo(long bytes, long largest) {
        return bytes >= largest - largest / 4;
    }

    private long percent(int share) {
        return bytesMax / 100 * share;
    }
}
