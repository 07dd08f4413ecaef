package io.latchkey.server.monitoring;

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
    private static final long EXPIRY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int WINDOWS_MAX = 10_000;

    private final RemotePresenceTable remoteEditors = new RemotePresenceTable();
    private final Map<Long, LocalEditor> own = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    private record LocalEditor(PresenceEntry present, long reportedNanos) {}

    /** @param nanos a clock like {@link System#nanoTime} */
    public EditPresenceTracker(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns the editors on other servers. */
    public RemotePresenceTable remoteEditors() {
        return remoteEditors;
    }

    /**
     * Records that a window is editing this key instead of any other. Beyond {@link #WINDOWS_MAX}, the window is not
     * listed but still sees the others.
     */
    public void open(long window, String key, String person) {
        if (own.containsKey(window) || localEditors().size() < WINDOWS_MAX) {
            own.put(window, new LocalEditor(new PresenceEntry(keyId(key), person), nanos.getAsLong()));
        }
    }

    /** The window may already have opened another key. */
    public void close(long window, String key) {
        LocalEditor last = own.get(window);
        if (last != null && last.present().where().equals(keyId(key))) {
            own.remove(window, last);
        }
    }

    /** Returns the people editing the key in other windows. An unauthenticated editor has an empty name. */
    public List<String> otherEditors(long window, String key) {
        String place = keyId(key);
        Map<Long, PresenceEntry> all = new TreeMap<>();
        remoteEditors.forEach(all::put);
        all.putAll(localEditors());
        all.remove(window);
        return all.values().stream()
                .filter(present -> present.where().equals(place))
                .map(PresenceEntry::editor)
                .distinct()
                .toList();
    }

    /** Returns the editors registered with this server, by window. */
    public Map<Long, PresenceEntry> localEditors() {
        long now = nanos.getAsLong();
        own.values().removeIf(one -> now - one.reportedNanos() > EXPIRY_NANOS);
        Map<Long, PresenceEntry> here = new TreeMap<>();
        own.forEach((window, one) -> here.put(window, one.present()));
        return here;
    }

    /** Returns a short identifier for the key, regardless of its length. */
    private static String keyId(String key) {
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
