package io.latchkey.zab.runtime.leader;

import io.latchkey.protocol.LockDelay;
import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.ZNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What each consumer has added since the cluster became full, less what it has freed. Growth, unlike size, distinguishes
 * a small leak from a large application that behaves. The maps are bounded by the znodes of the tree. Not thread-safe.
 */
final class Allowances {
    /** Generated names would otherwise get any number of allowances. With two, one flood leaves room for anonymous neighbors. */
    private static final int ALLOWANCES_OF_ALL_NEW = 2;

    /** Counted separately, so that an application's data does not stop its locks or its rollbacks. */
    private enum Use {
        DATA,
        CORRECTIONS,
        LOCKS,
        /** Also lock-delays. They outlast the application that created them. */
        MINIMUM_HOLDS
    }

    /**
     * @param owner the path of a namespace, scope or top-level znode, or the hash of a credential
     * @param creator the credential that created the owner after the cluster became full, or null if it is older
     */
    private record Consumer(Use use, String owner, @Nullable String creator) {
        /** By creator, because an idle scope is deleted, and must be able to return during another team's flood. */
        Consumer allNew() {
            return new Consumer(use, "", creator);
        }
    }

    /** The effect of one transaction. */
    static final class Growth {
        private final Map<Consumer, Long> bytes = new HashMap<>();
        private final Map<String, Consumer> createdContainers = new HashMap<>();
        private final Set<String> createdOwners = new HashSet<>();
        private final Set<String> deleted = new HashSet<>();
        private final String credential;
        private final boolean correction;

        private Growth(String credential, boolean correction) {
            this.credential = credential;
            this.correction = correction;
        }

        private void add(@Nullable Consumer consumer, long more) {
            if (consumer != null) {
                bytes.merge(consumer, more, Long::sum);
                if (consumer.creator() != null) {
                    bytes.merge(consumer.allNew(), more, Long::sum);
                }
            }
        }
    }

    private final long fullSinceZxid;
    private final Map<Consumer, Long> added = new HashMap<>();

    /** A container counts for the lock entry that it was created with, which its own path does not reveal. */
    private final Map<String, Consumer> containers = new HashMap<>();

    /** By the path of an owner; see {@link Consumer#creator}. */
    private final Map<String, String> creators = new HashMap<>();

    Allowances(long fullSinceZxid) {
        this.fullSinceZxid = fullSinceZxid;
    }

    /** Returns whether each consumer that grows stays within its allowance. */
    boolean covers(Growth growth, long allowanceBytes) {
        return growth.bytes.entrySet().stream().allMatch(each -> {
            int allowances = each.getKey().owner().isEmpty() ? ALLOWANCES_OF_ALL_NEW : 1;
            long total = added.getOrDefault(each.getKey(), 0L) + each.getValue();
            return each.getValue() <= 0 || total <= allowances * allowanceBytes;
        });
    }

    void add(Growth growth) {
        growth.bytes.forEach((consumer, bytes) -> {
            added.merge(consumer, bytes, Long::sum);
            added.remove(consumer, 0L);
        });
        growth.deleted.forEach(containers::remove);
        containers.putAll(growth.createdContainers);
        growth.deleted.forEach(creators::remove);
        growth.createdOwners.forEach(owner -> creators.put(owner, growth.credential));
    }

    Growth growthOf(DataTree before, DataTree.Applied applied, String credential, boolean correction) {
        Growth growth = new Growth(credential, correction);
        Set<String> seen = new HashSet<>();
        Consumer entry = null;
        for (Change change : applied.changes().reversed()) { // An entry is created after its containers.
            if (!(change instanceof Change.OfNode changed) || !seen.add(changed.path())) {
                continue;
            }
            String path = changed.path();
            ZNode was = before.node(path);
            ZNode now = applied.tree().node(path);
            if (was != null) {
                growth.add(consumerOf(before, path, was, growth), -memoryBytes(path, was));
            }
            if (now == null) {
                growth.deleted.add(path);
                continue;
            } else if (was == null && ZPath.depth(path) <= 2) {
                growth.createdOwners.add(path);
            }
            Consumer consumer = consumerOf(applied.tree(), path, now, growth);
            if (now.kind() == NodeKind.EPHEMERAL) {
                entry = consumer;
            } else if (now.kind() == NodeKind.CONTAINER && was == null && entry != null) {
                consumer = entry;
                growth.createdContainers.put(path, entry);
            }
            growth.add(consumer, memoryBytes(path, now));
        }
        return growth;
    }

    private static long memoryBytes(String path, ZNode node) {
        return DataTree.memoryBytes(path.length(), ZPath.name(path), node);
    }

    /** Returns null for the server's own records, which their retention bounds. */
    private @Nullable Consumer consumerOf(DataTree tree, String path, ZNode node, Growth growth) {
        String namespace = DataTree.namespaceOf(path);
        if (containers.containsKey(path)) {
            return containers.get(path);
        } else if (namespace != null) {
            return consumer(tree, growth.correction ? Use.CORRECTIONS : Use.DATA, "/config/" + namespace, growth);
        } else if (path.startsWith("/latchkey/")) {
            // The sessions of one credential store identical bindings.
            return node.kind() == NodeKind.EPHEMERAL
                    ? new Consumer(Use.LOCKS, Long.toHexString(node.contentHash()), null)
                    : null;
        }
        Use use =
                node.kind() == NodeKind.PERSISTENT ? Use.DATA : LockDelay.ms(path) > 0 ? Use.MINIMUM_HOLDS : Use.LOCKS;
        return consumer(tree, use, ownerOf(path, node), growth);
    }

    private Consumer consumer(DataTree tree, Use use, String owner, Growth growth) {
        ZNode node = tree.node(owner);
        boolean isNew = node == null || node.czxid() > fullSinceZxid;
        return new Consumer(use, owner, isNew ? creators.getOrDefault(owner, growth.credential) : null);
    }

    /** Returns the scope, such as {@code /locks/prod}, or otherwise the top-level znode. */
    private static String ownerOf(String path, ZNode node) {
        int end = path.indexOf('/', 1);
        String top = end < 0 ? path : path.substring(0, end);
        if (end < 0 || !(top.equals("/locks") || top.equals("/elections"))) {
            return top;
        }
        // A lock whose name has one segment is in no scope.
        end = path.indexOf('/', end + 1);
        boolean scoped = end > 0 && (node.kind().allowsChildren() || path.indexOf('/', end + 1) > 0);
        return scoped ? path.substring(0, end) : top;
    }
}
