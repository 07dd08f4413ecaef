package io.latchkey.server.common;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The alerts that currently need an operator. Each is logged once and stays available here for as long as it lasts.
 * Thread-safe.
 */
public final class ActiveAlerts {
    /** How long a recurring alert stays active after its last occurrence. */
    private static final long TRANSIENT_TTL_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The audit file is not writable. */
    public static final String AUDIT_FILE = "audit";

    /** The audit position may be lost once the audit file is rotated. */
    public static final String AUDIT_POSITION = "audit position";

    /** The syslog collector is unreachable. */
    public static final String AUDIT_SYSLOG = "audit syslog";

    /** Corrupt data was quarantined. */
    public static final String DAMAGED = "damaged";
    /** A rollout was paused, rolled back or cancelled automatically. */
    public static final String ROLLOUT = "rollout";

    private final LongSupplier nanoClock;
    private final Map<String, Alert> alerts = new ConcurrentSkipListMap<>();

    private final List<Source> sources = new CopyOnWriteArrayList<>();

    private record Source(String kind, Supplier<List<String>> alerts) {}

    private record Alert(String what, @Nullable Long lastNanos) {}

    public ActiveAlerts() {
        this(System::nanoTime);
    }

    /** @param nanoClock a clock like {@link System#nanoTime} */
    ActiveAlerts(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Raises an alert that stays active until {@link #clear}.
     *
     * @param kind one of a few constants, never client-controlled
     * @param what a human-readable sentence without a final period
     * @return whether the alert is new
     */
    public boolean raise(String kind, String what) {
        Alert before = alerts.put(kind, new Alert(what, null));
        return before == null || !before.what().equals(what);
    }

    /** Raises a transient alert for an error that may recur. */
    public void raiseTransient(String kind, String what) {
        alerts.put(kind, new Alert(what, nanoClock.getAsLong()));
    }

    /** @return whether the alert was active */
    public boolean clear(String kind) {
        return alerts.remove(kind) != null;
    }

    /** Adds a source of alerts, which is queried on the thread that lists them. */
    public void addSource(String kind, Supplier<List<String>> source) {
        sources.add(new Source(kind, source));
    }

    /** Returns whether an alert of this kind is active. */
    public boolean isActive(String kind) {
        return alerts.containsKey(kind);
    }

    /** Returns all active alerts. */
    public List<String> active() {
        return List.copyOf(kindsByMessage().keySet());
    }

    /** Returns all active alerts with their kinds. */
    public Map<String, String> kindsByMessage() {
        long nanos = nanoClock.getAsLong();
        alerts.values().removeIf(error -> error.lastNanos() != null && nanos - error.lastNanos() > TRANSIENT_TTL_NANOS);
        Map<String, String> kinds = new LinkedHashMap<>();
        alerts.forEach((kind, alert) -> kinds.put(alert.what(), kind));
        sources.forEach(source -> source.alerts().get().forEach(message -> kinds.put(message, source.kind())));
        return kinds;
    }
}
