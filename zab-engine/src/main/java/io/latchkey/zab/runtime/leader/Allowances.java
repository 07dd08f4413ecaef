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
    /** Generated names would otherwise get any number of allowances. With two, one flood leaves room for the others. */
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
     * @param isNew whether the owner was created after the cluster became full
     */
    private record Consumer(Use use, String owner, boolean isNew) {
        static Consumer allNew(Use use) {
            return new Consumer(use, "", false);
        }
    }

    /** The effect of one transaction. */
    static final class Growth {
        private final Map<Consumer, Long> bytes = new HashMap<>();
        private final Map<String, Consumer> createdContainers = new HashMap<>();
        private final Set<String> deleted = new HashSet<>();

        private void add(@Nullable Consumer consumer, long more) {
            if (consumer != null) {
                bytes.merge(consumer, more, Long::sum);
                if (consumer.isNew()) {
                    bytes.merge(Consumer.allNew(consumer.use()), more, Long::sum);
                }
            }
        }
    }

    private final long fullSinceZxid;
    private final Map<Consumer, Long> added = new HashMap<>();

    /** A container counts for the lock entry that it was created with, which its own path does not reveal. */
    private final Map<String, Consumer> containers = new HashMap<>();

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
    }

    Growth growthOf(DataTree before, DataTree.Applied applied, boolean correction) {
        Growth growth = new Growth();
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
                growth.add(consumerOf(before, path, was, correction), -memoryBytes(path, was));
            }
            if (now == null) {
                growth.deleted.add(path);
                continue;
            }
            Consumer consumer = consumerOf(applied.tree(), path, now, correction);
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
    private @Nullable Consumer consumerOf(DataTree tree, String path, ZNode node, boolean correction) {
        String namespace = DataTree.namespaceOf(path);
        if (containers.containsKey(path)) {
            return containers.get(path);
        } else if (namespace != null) {
            return consumer(tree, correction ? Use.CORRECTIONS : Use.DATA, "/config/" + namespace);
        } else if (path.startsWith("/latchkey/")) {
            // The sessions of one credential store identical bindings.
            return node.kind() == NodeKind.EPHEMERAL
                    ? new Consumer(Use.LOCKS, Long.toHexString(node.contentHash()), false)
                    : null;
        }
        Use use =
                node.kind() == NodeKind.PERSISTENT ? Use.DATA : LockDelay.ms(path) > 0 ? Use.MINIMUM_HOLDS : Use.LOCKS;
        return consumer(tree, use, ownerOf(path, node));
    }

    private Consumer consumer(DataTree tree, Use use, String owner) {
        ZNode node = tree.node(owner);
        return new Consumer(use, owner, node == null || node.czxid() > fullSinceZxid);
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
