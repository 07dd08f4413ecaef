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
 * Who has a key open to change it, at any server, so that two who work on the same know of each other. A window says so
 * again and again; who has been silent for a minute has gone. Any thread.
 */
public final class EditPresenceTracker {
    private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int WINDOWS_MAX = 10_000;

    private final RemotePresenceTable elsewhere = new RemotePresenceTable();
    private final Map<Long, Own> own = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    private record Own(Present present, long saidNanos) {}

    /** @param nanos as {@link System#nanoTime} */
    public EditPresenceTracker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** At the other servers. */
    public RemotePresenceTable elsewhere() {
        return elsewhere;
    }

    /**
     * Somebody has a key open in this window, and no other one any more. Beyond {@link #WINDOWS_MAX} nobody is told of
     * him; he is still told of others.
     */
    public void open(long window, String key, String person) {
        if (own.containsKey(window) || here().size() < WINDOWS_MAX) {
            own.put(window, new Own(new Present(place(key), person), nanos.getAsLong()));
        }
    }

    /** The window may have another one open by then. */
    public void close(long window, String key) {
        Own last = own.get(window);
        if (last != null && last.present().where().equals(place(key))) {
            own.remove(window, last);
        }
    }

    /** The people who have the key open in other windows; an empty name if nobody has signed in there. */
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

    /** Those who have told this server, by their windows. */
    public Map<Long, Present> here() {
        long now = nanos.getAsLong();
        own.values().removeIf(one -> now - one.saidNanos() > SILENT_NANOS);
        Map<Long, Present> here = new TreeMap<>();
        own.forEach((window, one) -> here.put(window, one.present()));
        return here;
    }

    /** Short, however long the name of the key is. */
    private static String place(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
