package io.latchkey.server.monitoring;

import io.latchkey.server.monitoring.RemotePresenceTable.Present;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tracks who is editing each key on any server, so that concurrent editors see each other. A browser window renews its
 * entry periodically, and an entry expires after a minute. Thread-safe.
 */
public final class EditPresenceTracker {
    private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int WINDOWS_MAX = 10_000;

    private final RemotePresenceTable elsewhere = new RemotePresenceTable();
    private final Map<Long, Own> own = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    private record Own(Present present, long saidNanos) {}

    /** @param nanos a clock like {@link System#nanoTime} */
    public EditPresenceTracker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the editors on other servers. */
    public RemotePresenceTable elsewhere() {
        return elsewhere;
    }

    /**
     * Records that a window is editing this key instead of any other. Beyond {@link #WINDOWS_MAX}, the window is not
     * listed but still sees the others.
     */
    public void open(long window, String key, String person) {
        if (own.containsKey(window) || here().size() < WINDOWS_MAX) {
            own.put(window, new Own(new Present(place(key), person), nanos.getAsLong()));
        }
    }

    /** The window may already have opened another key. */
    public void close(long window, String key) {
        Own last = own.get(window);
        if (last != null && last.present().where().equals(place(key))) {
            own.remove(window, last);
        }
    }

    /** Returns the people editing the key in other windows. An unauthenticated editor has an empty name. */
    public List<String> besides(long window, String key) {
        String place = place(key);
        Map<Long, Present> all = new TreeMap<>();
        elsewhere.forEach(all::put);
        all.putAll(here());
        all.remove(window);
        return all.values().stream()
                .filter(present -> present.where().equals(place))
                .map(Present::who)
                .distinct()
                .toList();
    }

    /** Returns the editors registered with this server, by window. */
    public Map<Long, Present> here() {
        long now = nanos.getAsLong();
        own.values().removeIf(one -> now - one.saidNanos() > SILENT_NANOS);
        Map<Long, Present> here = new TreeMap<>();
        own.forEach((window, one) -> here.put(window, one.present()));
        return here;
    }

    /** Returns a short identifier for the key, regardless of its length. */
    private static String place(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
