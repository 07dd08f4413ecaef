package io.latchkey.server.audit;

import io.latchkey.server.security.account.AccessChange;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Appends records to the audit log. A record that is no longer among the newest is deleted, unless its class is
 * retained longer. In that case it stays in place and its number is added to the queue of its class, which
 * determines the eviction order. Used for a single transaction.
 */
final class AuditAppender {
    private static final List<Acl> ACL = AccessChange.SERVER_ONLY;
    /** More than one record is evicted after a limit has been lowered. */
    private static final int EVICTION_BATCH_MAX = 10;

    private final DataTree tree;
    private final int newest;
    private final Map<AuditRetentionClass, Integer> limits;
    private final Map<AuditRetentionClass, RetentionQueue> queues = new EnumMap<>(AuditRetentionClass.class);
    private final List<Txn> txns = new ArrayList<>();

    /**
     * @param tree the tree before the records are added
     * @param newest the number of most recent records to retain, regardless of class
     * @param limits the number of additional records to retain per class
     */
    AuditAppender(DataTree tree, int newest, Map<AuditRetentionClass, Integer> limits) {
        this.tree = tree;
        this.newest = newest;
        this.limits = limits;
    }

    /** Returns the transactions that append the records, oldest first. */
    List<Txn> with(List<JsonObject> records) {
        ZNode trail = AuditTrail.node(tree);
        if (trail == null) {
            create(AuditTrail.PATH, null);
        }
        long number = trail == null ? 0 : trail.createCount();
        for (JsonObject record : records) {
            create(AuditTrail.path(number), record.toBuffer().getBytes());
            retire(trail, number - newest);
            number++;
        }
        return List.copyOf(txns);
    }

    private void retire(@Nullable ZNode trail, long number) {
        ZNode node = trail == null ? null : trail.child(Long.toString(number));
        if (node == null) {
            return;
        }
        JsonObject submittedRecord = AuditRecord.parseFields(node.data());
        AuditRetentionClass kind =
                new AuditRecord(0, 0, number, submittedRecord == null ? new JsonObject() : submittedRecord).kind();
        queues.computeIfAbsent(kind, RetentionQueue::new).add(number);
    }

    private void create(String path, byte @Nullable [] data) {
        txns.add(new Txn.Create(path, data, ACL, NodeKind.PERSISTENT, 0));
    }

    /** The numbers of the retained older records of one class. Its znodes are numbered without gaps. */
    private final class RetentionQueue {
        private final String path;
        private final int limit;
        private final @Nullable ZNode node;
        private long first;
        private long next;

        RetentionQueue(AuditRetentionClass kind) {
            path = AuditTrail.OLDER + "/" + kind.externalName();
            limit = limits.getOrDefault(kind, 0);
            node = tree.node(AuditTrail.OLDER) == null ? null : tree.node(path);
            next = node == null ? 0 : node.createCount();
            first = node == null ? 0 : next - node.childCount();
        }

        void add(long number) {
            if (limit == 0) {
                txns.add(new Txn.Delete(AuditTrail.path(number)));
            } else {
                createFolders();
                create(path + "/" + next++, Long.toString(number).getBytes(StandardCharsets.US_ASCII));
            }
            for (int i = 0; i < EVICTION_BATCH_MAX && next - first > limit; i++) {
                drop(first++);
            }
        }

        private void createFolders() {
            if (node == null && next == 0) {
                if (tree.node(AuditTrail.OLDER) == null
                        && queues.values().stream().allMatch(queue -> queue.next == 0)) {
                    create(AuditTrail.OLDER, null);
                }
                create(path, null);
            }
        }

        private void drop(long place) {
            ZNode entry = node == null ? null : node.child(Long.toString(place));
            byte[] number = entry == null ? null : entry.data();
            if (number == null) {
                return; // Just added; a later record evicts it.
            }
            String record = AuditTrail.BELOW + new String(number, StandardCharsets.US_ASCII);
            if (tree.node(record) != null) { // An earlier release may have deleted it.
                txns.add(new Txn.Delete(record));
            }
            txns.add(new Txn.Delete(path + "/" + place));
        }
    }
}
