package io.latchkey.server.audit;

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
 * The records of who did what, as a tree has them: numbered nodes. The newest stand without a gap, and before them
 * those that are kept for longer, see {@link AuditRetentionClass}. Any thread may read.
 */
public final class AuditTrail {
    /** How many of the newest are kept, whatever they are about. Earlier releases keep no others. */
    public static final int KEPT = 10_000;

    static final String PATH = AccessStore.ROOT + "/audit";
    static final String BELOW = PATH + "/";
    /** Has a queue for each kind: which records are kept beside the newest, the oldest first. */
    static final String OLDER = AccessStore.ROOT + "/audit-older";

    private AuditTrail() {}

    static String path(long number) {
        return BELOW + number;
    }

    /** Null until there are users. */
    static @Nullable ZNode node(DataTree tree) {
        return tree.node(PATH);
    }

    /** The newest first. */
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
            found.add(record);
        }
    }

    private static @Nullable AuditRecord record(ZNode trail, long number) {
        ZNode node = trail.child(Long.toString(number));
        JsonObject told = node == null ? null : AuditRecord.fields(node.data());
        return node == null || told == null ? null : new AuditRecord(node.ctime(), node.czxid(), number, told);
    }

    private static long oldestOfNewest(ZNode trail) {
        return Math.max(0, trail.createCount() - KEPT);
    }

    /** Numbers of the records before the newest, rising. */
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

    /** Where somebody stands who has all there is. */
    static AuditPosition end(DataTree tree) {
        ZNode trail = node(tree);
        AuditRecord newest = trail == null ? null : record(trail, trail.createCount() - 1);
        return newest == null ? AuditPosition.START : AuditPosition.of(newest);
    }

    /** The records after that position, the oldest first; instead of those that are gone, one that says so. */
    static List<AuditRecord> after(DataTree tree, AuditPosition position, int limit) {
        ZNode trail = node(tree);
        if (trail == null) {
            return List.of();
        }
        // a file may be older than a trail that was begun anew
        AuditPosition last = position.timeMs() < trail.ctime() ? AuditPosition.START : position;
        List<AuditRecord> found = new ArrayList<>();
        for (long number : numbersAfter(trail, last)) {
            AuditRecord next = record(trail, number);
            if (found.size() >= limit) {
                break;
            } else if (next != null) {
                AuditRecord missing = last.missingBefore(next);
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
                Collections.reverse(numbers);
                return numbers; // as nearly always, after a few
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
