package io.latchkey.server.audit;

import static java.util.Objects.requireNonNull;

import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records events that change nothing in the tree, so that {@link AuditWriteRule} does not see them: a change of the leader,
 * backups, and refused sign-ins. Refused sign-ins are summed up, and written once a minute as long as there are
 * few. From then on a record stands for hours. Otherwise strangers who guess for days could push all other records out
 * of the trail. Any thread may count.
 */
public final class AuditEventRecorder {
    /** How often {@link #flush} is to be called, in ms. */
    public static final long FLUSH_MS = 60_000;

    private static final Logger log = LoggerFactory.getLogger(AuditEventRecorder.class);
    /** So many records in a row need not wait. */
    private static final int AT_ONCE = 5;
    /** After these, one may be written in this time. */
    private static final long PAUSE_NANOS = TimeUnit.HOURS.toNanos(6);

    private final LongSupplier nanos;
    private final ReadAuditor reads;
    private final AtomicReference<RefusedSignIns> refused = new AtomicReference<>(RefusedSignIns.NONE);
    /** When all records that were written would have been written, had each waited for its turn. */
    private final AtomicLong paidUntilNanos;

    /** @param nanos as {@link System#nanoTime} */
    public AuditEventRecorder(LongSupplier nanos) {
        this.nanos = nanos;
        this.reads = new ReadAuditor(nanos);
        this.paidUntilNanos = new AtomicLong(nanos.getAsLong());
    }

    public ReadAuditor reads() {
        return reads;
    }

    /**
     * Counts a refused sign-in.
     *
     * @param known whether there is a user of that name
     */
    public void refused(String name, boolean known, String address, String door) {
        refused.updateAndGet(counted -> counted.and(name, known, address, door));
    }

    /** Writes what has been counted, if it is time, and who has read what. On the view's loop. */
    public Future<?> flush(LocalTreeView view) {
        if (!view.state().serving()) {
            return Future.succeededFuture();
        }
        Future<?> told = reads.tell(view);
        RefusedSignIns due = due();
        return due.count() == 0
                ? told
                : add(view, due.sources(), "sign in", "session", "refused " + due.count() + " times")
                        .compose(done -> told);
    }

    /** What is to be written now; the counting begins anew then. */
    public RefusedSignIns due() {
        boolean some = requireNonNull(refused.get()).count() > 0;
        return some && mayWrite() ? requireNonNull(refused.getAndSet(RefusedSignIns.NONE)) : RefusedSignIns.NONE;
    }

    /** Takes one of the records that may be written now, if there is one. */
    private boolean mayWrite() {
        long now = nanos.getAsLong();
        long paid = paidUntilNanos.get();
        long from = paid - now > 0 ? paid : now;
        return from - now <= (AT_ONCE - 1) * PAUSE_NANOS && paidUntilNanos.compareAndSet(paid, from + PAUSE_NANOS);
    }

    /**
     * Records a change of the members, if the leader is of an earlier release: a newer one has put the record into the
     * transaction of the change. On the view's loop.
     */
    public static void changedMembers(LocalTreeView view, Caller by, DataTree changed) {
        if (by.ids().isEmpty() || AuditTrail.end(changed).zxid() == changed.zxid()) {
            return;
        }
        add(view, RequestAttribution.of(by), "change", "members", "done");
    }

    /** A record to be written together with the change that it is about; null if there are no users. */
    public static @Nullable Request request(
            DataTree tree, RequestAttribution by, String action, String target, String result) {
        if (AuditTrail.node(tree) == null) {
            return null;
        }
        byte[] record =
                AuditRecord.tell(by, action, target, result, "").toBuffer().getBytes();
        return new Request.SetData(AuditTrail.PATH, record, Request.ANY_VERSION);
    }

    /** Writes several, all or none. Fails if they could not be written. */
    static Future<?> add(LocalTreeView view, List<JsonObject> records) {
        if (AuditTrail.node(view.tree()) == null) {
            return Future.succeededFuture();
        }
        List<Request> ops = new ArrayList<>();
        records.forEach(record ->
                ops.add(new Request.SetData(AuditTrail.PATH, record.toBuffer().getBytes(), Request.ANY_VERSION)));
        return view.submit(Submission.ofServer(new Request.Multi(ops)));
    }

    /**
     * Writes a record. On the view's loop.
     *
     * @return succeeds when it is committed, and also if it could not be written, which the log tells
     */
    public static Future<?> add(
            LocalTreeView view, RequestAttribution by, String action, String target, String result) {
        Request record = request(view.tree(), by, action, target, result);
        if (record == null) {
            return Future.succeededFuture();
        }
        TraceLogContext trace = TraceLogContext.current();
        return view.submit(new Submission(0, 0, by.caller(), null, record))
                .onFailure(e -> trace.during(() -> log.warn(
                        "cannot write audit record: {} {}, {} by {}: {}", action, target, result, by, e.toString())))
                .transform(done -> Future.succeededFuture());
    }

    /**
     * Sign-ins that were refused, summed up: how many, against whom, from where, and by which ways. However many names
     * and addresses strangers use, only the most frequent are kept, and invented names never displace those of users.
     */
    public record RefusedSignIns(int count, Tally names, Tally addresses, Tally doors) {
        static final RefusedSignIns NONE = new RefusedSignIns(0, Tally.EMPTY, Tally.EMPTY, Tally.EMPTY);

        /** @param known whether there is a user of that name */
        RefusedSignIns and(String name, boolean known, String address, String door) {
            return new RefusedSignIns(
                    count == Integer.MAX_VALUE ? count : count + 1,
                    names.and(User.isName(name) ? name : "?", known),
                    addresses.and(address, false),
                    doors.and(door, false));
        }

        RequestAttribution sources() {
            return new RequestAttribution(names.toString(), addresses.toString(), doors.toString());
        }

        /**
         * The texts that came most often. Each further one makes a new tally, so they stand in a short array: to copy
         * and to search that takes a tenth of what a map takes.
         */
        static final class Tally {
            static final Tally EMPTY = new Tally(new Counted[0], false);
            static final int KEPT_MAX = 100;
            private static final int SHOWN_MAX = 3;

            private final Counted[] kept;
            /** Whether there were more than are kept. */
            private final boolean others;

            private Tally(Counted[] kept, boolean others) {
                this.kept = kept;
                this.others = others;
            }

            /** @param important whether the text stays before all that are not, however often these come */
            private record Counted(String text, int hash, boolean important, int count) {
                boolean isLessThan(Counted other) {
                    return important == other.important ? count < other.count : other.important;
                }
            }

            int size() {
                return kept.length;
            }

            Tally and(String text, boolean important) {
                int hash = text.hashCode();
                int least = 0;
                for (int i = 0; i < kept.length; i++) {
                    Counted one = kept[i];
                    if (one.hash == hash && one.text.equals(text)) {
                        return with(i, new Counted(text, hash, important, next(one.count)), others);
                    } else if (one.isLessThan(kept[least])) {
                        least = i;
                    }
                }
                if (kept.length < KEPT_MAX) {
                    return with(kept.length, new Counted(text, hash, important, 1), others);
                }
                Counted displaced = kept[least];
                if (displaced.important && !important) {
                    return others ? this : new Tally(kept, true);
                }
                // who comes later may come more often, so he begins where the one ends whose place he takes
                int before = displaced.important == important ? displaced.count : 0;
                return with(least, new Counted(text, hash, important, next(before)), true);
            }

            private static int next(int count) {
                return count == Integer.MAX_VALUE ? count : count + 1;
            }

            private Tally with(int place, Counted one, boolean more) {
                Counted[] next = Arrays.copyOf(kept, Math.max(kept.length, place + 1));
                next[place] = one;
                return new Tally(next, more);
            }

            /** The most frequent, for people. */
            @Override
            public String toString() {
                String shown = Arrays.stream(kept)
                        .sorted(Comparator.comparing(Counted::important)
                                .thenComparing(Counted::count)
                                .reversed()
                                .thenComparing(Counted::text))
                        .limit(SHOWN_MAX)
                        .map(Counted::text)
                        .collect(Collectors.joining(", "));
                return others || kept.length > SHOWN_MAX ? shown + " and others" : shown;
            }
        }
    }
}
