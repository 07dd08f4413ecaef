package io.latchkey.server.monitoring;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tracks when and from where each lease was last renewed on any server, for display only. Thread-safe. */
public final class LeaseRenewals {
    /** Further leases are not tracked. */
    static final int LEASES_MAX = 10_000;

    private static final long SWEEP_INTERVAL_MS = 1_000;

    private final RemotePresenceTable remote = new RemotePresenceTable();
    private final Map<Long, LocalRenewal> own = new ConcurrentHashMap<>();
    private final LongSupplier nowMs;
    private volatile long sweptMs;

    /** @param timeMs the receiving server's clock, in epoch milliseconds */
    public record Renewal(String address, long timeMs) {}

    private record LocalRenewal(PresenceEntry entry, long expiryMs) {}

    /** @param nowMs the wall clock, in epoch milliseconds */
    public LeaseRenewals(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Records that a lease was created or renewed on this server. */
    public void renewed(long session, String address, int ttlMs) {
        long now = nowMs.getAsLong();
        sweep(now);
        if (own.size() < LEASES_MAX || own.containsKey(session)) {
            own.put(session, new LocalRenewal(new PresenceEntry(address, Long.toString(now)), now + ttlMs));
        }
    }

    /** Returns null if no server reports a renewal. */
    public @Nullable Renewal latest(long session) {
        return Stream.concat(Stream.ofNullable(own.get(session)).map(LocalRenewal::entry), remote.findAll(session))
                .map(entry -> new Renewal(entry.where(), Long.parseLong(entry.editor())))
                .max(Comparator.comparingLong(Renewal::timeMs))
                .orElse(null);
    }

    /** Returns the renewals that other servers have reported. */
    public RemotePresenceTable remote() {
        return remote;
    }

    /** Returns this server's renewals, by session. */
    public Map<Long, PresenceEntry> local() {
        sweep(nowMs.getAsLong());
        Map<Long, PresenceEntry> entries = new HashMap<>();
        own.forEach((session, renewal) -> entries.put(session, renewal.entry()));
        return entries;
    }

    private void sweep(long now) {
        if (Math.abs(now - sweptMs) >= SWEEP_INTERVAL_MS) {
            sweptMs = now;
            own.values().removeIf(renewal -> renewal.expiryMs() < now);
        }
    }
}
