package io.latchkey.server.audit;

import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.RequestOrigin;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Audits writes that were denied for lack of permission. Any client can cause them, so a repeated denial is recorded
 * once per hour, and the records per hour are limited for each identity and for the server. Thread-safe.
 */
public final class DeniedWriteAuditor {
    static final int PER_IDENTITY_MAX = 20;
    static final int PER_SERVER_MAX = 200;

    private static final String ACTION = "change";
    private static final String RESULT = "refused";
    private static final int TARGET_CHARS_MAX = 300;
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    private final LongSupplier nanos;
    private final BlockingQueue<JsonObject> pending = new ArrayBlockingQueue<>(2 * PER_SERVER_MAX);

    /** Guards the fields below, which describe the current hour. */
    private final ReentrantLock lock = new ReentrantLock();

    private final Set<Denial> recorded = new HashSet<>();
    private final Map<String, Integer> countsByIdentity = new HashMap<>();
    private long sinceNanos;

    private record Denial(RequestAttribution by, String target, String detail) {
        static Denial limitReached(RequestAttribution by, String scope) {
            return new Denial(
                    by,
                    Resource.ENSEMBLE.toString(),
                    "further denied writes " + scope + " are not recorded for up to an hour");
        }

        JsonObject fields() {
            return AuditRecord.buildFields(by, ACTION, target.replaceAll("\\p{Cc}", "?"), RESULT, detail);
        }
    }

    /** @param nanos a clock like {@link System#nanoTime} */
    DeniedWriteAuditor(LongSupplier nanos) {
        this.nanos = nanos;
        this.sinceNanos = nanos.getAsLong();
    }

    static boolean isDenial(AuditRecord record) {
        return record.action().equals(ACTION)
                && RESULT.equals(record.storedFields().getValue("result"));
    }

    /** Returns the lock, election or znode that the record of a denied write names, or null for any other record. */
    public static @Nullable Resource deniedResource(AuditRecord record) {
        int colon = record.target().indexOf(':');
        if (colon < 0 || !isDenial(record)) {
            return null;
        }
        String name = record.target().substring(colon + 1);
        return switch (record.target().substring(0, colon)) {
            case "lock" -> Resource.lock(name);
            case "election" -> Resource.election(name);
            case "path" -> Resource.path(name);
            default -> null;
        };
    }

    /** @param operation the protocol's name for the request, without client-supplied text */
    public void record(RequestAttribution by, Resource target, String operation) {
        // Client-supplied details may differ on each request.
        RequestOrigin origin = new RequestOrigin(by.address(), by.origin().channel(), "");
        String name = target.toString();
        Denial denial = new Denial(
                new RequestAttribution(by.principal(), by.entryPoint(), origin),
                name.length() > TARGET_CHARS_MAX ? name.substring(0, TARGET_CHARS_MAX) + "..." : name,
                operation);
        lock.lock();
        try {
            add(denial);
        } finally {
            lock.unlock();
        }
    }

    private void add(Denial denial) {
        long now = nanos.getAsLong();
        if (now - sinceNanos >= HOUR_NANOS) {
            sinceNanos = now;
            recorded.clear();
            countsByIdentity.clear();
        }
        int count = countsByIdentity.getOrDefault(denial.by().principal(), 0);
        if (count > PER_IDENTITY_MAX || recorded.size() > PER_SERVER_MAX || recorded.contains(denial)) {
            return;
        }
        Denial reported = denial;
        if (recorded.size() == PER_SERVER_MAX) {
            reported = Denial.limitReached(RequestAttribution.SERVER, "on this server");
        } else if (count == PER_IDENTITY_MAX) {
            reported = Denial.limitReached(denial.by(), "of this identity");
        }
        if (pending.offer(reported.fields())) {
            recorded.add(denial);
            countsByIdentity.put(denial.by().principal(), count + 1);
        }
    }

    /** Removes and returns the records that have not been written. */
    List<JsonObject> drain() {
        List<JsonObject> records = new ArrayList<>();
        pending.drainTo(records);
        return records;
    }

    /** Writes the pending records, or retains them for the next call. Call on the view's event loop. */
    Future<?> audit(LocalTreeView view) {
        List<JsonObject> records = drain();
        return records.isEmpty()
                ? Future.succeededFuture()
                : AuditEventRecorder.add(view, records).onFailure(e -> records.forEach(pending::offer));
    }
}
