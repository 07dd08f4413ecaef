package io.latchkey.server.audit;

import static java.util.Objects.requireNonNull;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.common.Timeouts;
import io.latchkey.server.common.TraceLogContext;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.runtime.ZabServer.Committed;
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
 * Records events that do not modify the tree and are therefore invisible to {@link AuditWriteRule}: leader changes,
 * backups, reads, denied writes and failed sign-ins.
 *
 * <p>Failed sign-ins are aggregated and written once a minute while they are rare. If they persist, one record covers
 * hours, so that days of password guessing cannot evict all other records. Counting is thread-safe.
 */
public final class AuditEventRecorder {
    /** The interval at which to call {@link #flush}, in milliseconds. */
    public static final long FLUSH_MS = 60_000;

    private static final Logger log = LoggerFactory.getLogger(AuditEventRecorder.class);
    /** The number of consecutive records that may be written without delay. */
    private static final int BURST_SIZE = 5;
    /** The interval between records once the burst is exhausted. */
    private static final long PAUSE_NANOS = TimeUnit.HOURS.toNanos(6);

    private static final long STOP_TIMEOUT_MS = 2_000;

    private final LongSupplier nanos;
    private final ReadAuditor reads;
    private final DeniedWriteAuditor deniedWrites;
    private final AtomicReference<FailedSignIns> refused = new AtomicReference<>(FailedSignIns.NONE);
    /** The time at which the last record would have been written if every record had waited for its interval. */
    private final AtomicLong paidUntilNanos;

    /** @param nanos a clock like {@link System#nanoTime} */
    public AuditEventRecorder(LongSupplier nanos) {
        this.nanos = nanos;
        this.reads = new ReadAuditor(nanos);
        this.deniedWrites = new DeniedWriteAuditor(nanos);
        this.paidUntilNanos = new AtomicLong(nanos.getAsLong());
    }

    public ReadAuditor reads() {
        return reads;
    }

    public DeniedWriteAuditor deniedWrites() {
        return deniedWrites;
    }

    private Future<?> writePending(LocalTreeView view) {
        return Future.join(reads.audit(view), deniedWrites.audit(view));
    }

    /**
     * Counts a failed sign-in.
     *
     * @param known whether a user with this name exists
     */
    public void recordFailedSignIn(String name, boolean known, String address, String entryPoint) {
        refused.updateAndGet(counted -> counted.plus(name, known, address, entryPoint));
    }

    /** Writes the aggregated failures if they are due, and the pending records. Call on the view's event loop. */
    public Future<?> flush(LocalTreeView view) {
        if (!view.state().serving()) {
            return Future.succeededFuture();
        }
        Future<?> notified = writePending(view)
                .onFailure(e -> log.warn("cannot write audit records; retrying at the next flush: {}", e.toString()));
        FailedSignIns due = drainDue();
        if (due.count() == 0) {
            return notified;
        }
        JsonObject refusals = AuditRecord.buildFields(
                        due.sources(), "sign in", "session", "refused " + due.count() + " times", "")
                .put("count", due.count());
        return add(view, due.sources(), refusals).compose(done -> notified);
    }

    /** Writes the pending records before the server stops. Never fails. Call on the view's event loop. */
    public Future<?> flushBeforeStop(LocalTreeView view) {
        if (!view.state().serving()) {
            return Future.succeededFuture();
        }
        // The second write includes the reads during the first.
        return Timeouts.within(view.vertx(), STOP_TIMEOUT_MS, writePending(view).compose(written -> writePending(view)))
                .onFailure(e -> log.warn("cannot write audit records before stopping: {}", e.toString()))
                .otherwiseEmpty();
    }

    /** Returns the failures that are due to be written, and resets the counts. */
    public FailedSignIns drainDue() {
        boolean some = requireNonNull(refused.get()).count() > 0;
        return some && tryAcquirePermit() ? requireNonNull(refused.getAndSet(FailedSignIns.NONE)) : FailedSignIns.NONE;
    }

    /** Acquires a permit to write one record, if one is available. */
    private boolean tryAcquirePermit() {
        long now = nanos.getAsLong();
        long paid = paidUntilNanos.get();
        long from = paid - now > 0 ? paid : now;
        return from - now <= (BURST_SIZE - 1) * PAUSE_NANOS && paidUntilNanos.compareAndSet(paid, from + PAUSE_NANOS);
    }

    /**
     * Returns a request that records the override of a control atomically with the change, or null if there are no
     * users.
     */
    public static @Nullable Request override(
            DataTree tree, RequestAttribution by, String action, String namespace, List<String> keys, String reason) {
        JsonObject fields = AuditRecord.buildFields(
                by, action, Resource.namespace(namespace).toString(), "done", reason);
        // The records of the change itself list all of its keys, and also name the identity.
        return request(
                tree,
                keys.isEmpty()
                        ? fields
                        : AuditRecord.withKeys(
                                fields, AuditRecord.partitionKeys(keys).getFirst()));
    }

    private static @Nullable Request request(DataTree tree, JsonObject fields) {
        if (AuditTrail.node(tree) == null) {
            return null;
        }
        byte[] record = fields.toBuffer().getBytes();
        return new Request.SetData(AuditTrail.PATH, record, Request.ANY_VERSION);
    }

    /** Like {@link #override}, for the cleanup of the locks under a path. */
    public static @Nullable Request lockCleanup(DataTree tree, RequestAttribution by, String path, String detail) {
        return request(
                tree,
                AuditRecord.buildFields(by, "delete", "lock", "done", detail).put(AuditRecord.PATH, path));
    }

    /** Records that an administrator exempts a request from ACLs. Fails if the record could not be written. */
    public static Future<?> aclOverride(LocalTreeView view, RequestAttribution by, String request) {
        return add(
                view,
                List.of(AuditRecord.buildFields(
                        by, "override ACL", "server", "done", AuditRecord.abbreviate(request))));
    }

    /** Writes several records atomically. Fails if they could not be written. */
    static Future<?> add(LocalTreeView view, List<JsonObject> records) {
        if (AuditTrail.node(view.tree()) == null) {
            return Future.succeededFuture();
        }
        List<Request> ops = new ArrayList<>();
        records.forEach(record ->
                ops.add(new Request.SetData(AuditTrail.PATH, record.toBuffer().getBytes(), Request.ANY_VERSION)));
        return view.submit(Submission.ofServer(new Request.Multi(ops))).compose(AuditEventRecorder::requireAccepted);
    }

    private static Future<Void> requireAccepted(Committed committed) {
        ErrorCode error = committed.result().error();
        return error == ErrorCode.OK
                ? Future.succeededFuture()
                : Future.failedFuture("the leader rejected the transaction with " + error);
    }

    /**
     * Writes a record. Call on the view's event loop.
     *
     * @return a future that succeeds once the record is committed, or once a failure has been logged
     */
    public static Future<?> add(
            LocalTreeView view, RequestAttribution by, String action, String target, String result) {
        return add(view, by, AuditRecord.buildFields(by, action, target, result, ""));
    }

    private static Future<?> add(LocalTreeView view, RequestAttribution by, JsonObject fields) {
        Request record = request(view.tree(), fields);
        if (record == null) {
            return Future.succeededFuture();
        }
        TraceLogContext trace = TraceLogContext.current();
        return view.submit(new Submission(0, 0, by.caller(), null, record))
                .compose(AuditEventRecorder::requireAccepted)
                .onFailure(e -> trace.runWith(
                        () -> log.warn("cannot write audit record {}: {}", fields.encode(), e.toString())))
                .transform(done -> Future.succeededFuture());
    }

    /**
     * Aggregated failed sign-ins: their count, user names, source addresses and channels. Only the most frequent values
     * are retained, however many an attacker uses, and invented names never displace those of real users.
     */
    public record FailedSignIns(int count, Tally names, Tally addresses, Tally channels) {
        static final FailedSignIns NONE = new FailedSignIns(0, Tally.EMPTY, Tally.EMPTY, Tally.EMPTY);

        /** @param known whether a user with this name exists */
        FailedSignIns plus(String name, boolean known, String address, String entryPoint) {
            return new FailedSignIns(
                    count == Integer.MAX_VALUE ? count : count + 1,
                    names.plus(User.isValidName(name) ? name : "?", known),
                    addresses.plus(address, false),
                    channels.plus(entryPoint, false));
        }

        RequestAttribution sources() {
            return new RequestAttribution(names.toString(), addresses.toString(), channels.toString());
        }

        /**
         * An immutable tally of the most frequent strings. Each addition creates a new tally, so the entries are held
         * in a short array, which is ten times faster to copy and search than a map.
         */
        static final class Tally {
            static final Tally EMPTY = new Tally(new TallyEntry[0], false);
            static final int KEPT_MAX = 100;
            private static final int SHOWN_MAX = 3;

            private final TallyEntry[] kept;
            /** Whether any values were dropped. */
            private final boolean truncated;

            private Tally(TallyEntry[] kept, boolean truncated) {
                this.kept = kept;
                this.truncated = truncated;
            }

            /** @param important whether the entry outranks all unimportant entries, regardless of their counts */
            private record TallyEntry(String text, int hash, boolean important, int count) {
                boolean isLessThan(TallyEntry other) {
                    return important == other.important ? count < other.count : other.important;
                }
            }

            int size() {
                return kept.length;
            }

            Tally plus(String text, boolean important) {
                int hash = text.hashCode();
                int least = 0;
                for (int i = 0; i < kept.length; i++) {
                    TallyEntry one = kept[i];
                    if (one.hash == hash && one.text.equals(text)) {
                        return with(i, new TallyEntry(text, hash, important, next(one.count)), truncated);
                    } else if (one.isLessThan(kept[least])) {
                        least = i;
                    }
                }
                if (kept.length < KEPT_MAX) {
                    return with(kept.length, new TallyEntry(text, hash, important, 1), truncated);
                }
                TallyEntry displaced = kept[least];
                if (displaced.important && !important) {
                    return truncated ? this : new Tally(kept, true);
                }
                // A late arrival may be more frequent, so it inherits the count of the entry that it displaces.
                int before = displaced.important == important ? displaced.count : 0;
                return with(least, new TallyEntry(text, hash, important, next(before)), true);
            }

            private static int next(int count) {
                return count == Integer.MAX_VALUE ? count : count + 1;
            }

            private Tally with(int place, TallyEntry one, boolean more) {
                TallyEntry[] next = Arrays.copyOf(kept, Math.max(kept.length, place + 1));
                next[place] = one;
                return new Tally(next, more);
            }

            /** Lists the most frequent values in human-readable form. */
            @Override
            public String toString() {
                String shown = Arrays.stream(kept)
                        .sorted(Comparator.comparing(TallyEntry::important)
                                .thenComparingInt(TallyEntry::count)
                                .reversed()
                                .thenComparing(TallyEntry::text))
                        .limit(SHOWN_MAX)
                        .map(TallyEntry::text)
                        .collect(Collectors.joining(", "));
                return truncated || kept.length > SHOWN_MAX ? shown + " and others" : shown;
            }
        }
    }
}
