package io.latchkey.server.audit;

import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads the audit log, which the tree stores as numbered znodes. The newest records are contiguous and are preceded by
 * those retained longer; see {@link AuditRetentionClass}. Thread-safe.
 */
public final class AuditTrail {
    /** The number of most recent records retained regardless of class.  */
    public static final int NEWEST_RETAINED = 10_000;

    static final String PATH = AccessStore.ROOT + "/audit";
    static final String BELOW = PATH + "/";
    /** Holds one queue per class, listing its retained older records, oldest first. */
    static final String OLDER = AccessStore.ROOT + "/audit-older";

    /** The size of a typical record on the heap. */
    private static final int PARSED_BYTES = 2_000;

    private AuditTrail() {}

    static String path(long number) {
        return BELOW + number;
    }

    /** Returns null until a user exists. */
    static @Nullable ZNode node(DataTree tree) {
        return tree.node(PATH);
    }

    /** Returns matching records, newest first. */
    public static List<AuditRecord> newest(DataTree tree, Predicate<AuditRecord> wanted, int limit) {
        List<AuditRecord> found = new ArrayList<>();
        ZNode trail = node(tree);
        if (trail == null) {
            return found;
        }
        long oldest = oldestOfNewest(trail);
        for (long number = trail.createCount() - 1; number >= oldest && found.size() < limit; number--) {
            add(found, trail, number, wanted);
        }
        if (found.size() < limit) {
            List<Long> older = older(trail);
            Collections.reverse(older);
            for (int i = 0; i < older.size() && found.size() < limit; i++) {
                add(found, trail, older.get(i), wanted);
            }
        }
        return found;
    }

    private static void add(List<AuditRecord> found, ZNode trail, long number, Predicate<AuditRecord> wanted) {
        AuditRecord record = record(trail, number);
        if (record != null && wanted.test(record)) {
            ExpansionBudget.chargeCopy(PARSED_BYTES);
            found.add(record);
        }
    }

    private static @Nullable AuditRecord record(ZNode trail, long number) {
        ZNode node = trail.child(Long.toString(number));
        JsonObject notified = node == null ? null : AuditRecord.parseFields(node.data());
        return node == null || notified == null ? null : new AuditRecord(node.ctime(), node.czxid(), number, notified);
    }

    private static long oldestOfNewest(ZNode trail) {
        return Math.max(0, trail.createCount() - NEWEST_RETAINED);
    }

    /** Returns the numbers of the retained older records, in ascending order. */
    private static List<Long> older(ZNode trail) {
        long end = oldestOfNewest(trail);
        List<Long> older = new ArrayList<>();
        if (end > 0) {
            for (String name : trail.childNames()) {
                long number = Long.parseLong(name);
                if (number < end) {
                    older.add(number);
                }
            }
        }
        Collections.sort(older);
        return older;
    }

    /** Returns the position after the last record. */
    static AuditPosition end(DataTree tree) {
        ZNode trail = node(tree);
        AuditRecord newest = trail == null ? null : record(trail, trail.createCount() - 1);
        return newest == null ? AuditPosition.START : AuditPosition.of(newest);
    }

    /**
     * Returns the records after the position, oldest first. Evicted records are replaced by a record that reports the
     * gap.
     */
    static List<AuditRecord> after(DataTree tree, AuditPosition position, int limit) {
        ZNode trail = node(tree);
        if (trail == null) {
            return List.of();
        }
        // A file may predate an audit log that was re-created.
        AuditPosition last = position.timeMs() < trail.ctime() ? AuditPosition.START : position;
        List<AuditRecord> found = new ArrayList<>();
        for (long number : numbersAfter(trail, last)) {
            AuditRecord next = record(trail, number);
            if (found.size() >= limit) {
                break;
            } else if (next != null) {
                AuditRecord missing = last.gapRecordBefore(next);
                if (missing != null) {
                    found.add(missing);
                }
                found.add(next);
                last = AuditPosition.of(next);
            }
        }
        return found;
    }

    private static List<Long> numbersAfter(ZNode trail, AuditPosition position) {
        List<Long> numbers = new ArrayList<>();
        long oldest = oldestOfNewest(trail);
        for (long number = trail.createCount() - 1; number >= oldest; number--) {
            ZNode node = trail.child(Long.toString(number));
            if (node != null && !position.isBefore(node.czxid(), number)) {
                return numbers.reversed(); // The common case, reached after a few records.
            }
            numbers.add(number);
        }
        for (long number : older(trail)) {
            ZNode node = trail.child(Long.toString(number));
            if (node != null && position.isBefore(node.czxid(), number)) {
                numbers.add(number);
            }
        }
        Collections.sort(numbers);
        return numbers;
    }
}
