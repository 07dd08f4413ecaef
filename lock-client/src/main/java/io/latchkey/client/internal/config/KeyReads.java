package io.latchkey.client.internal.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records which keys the application has read by name. Thread-safe; a repeated read takes no lock. */
final class KeyReads {
    /** Beyond this many keys, only the reads of keys that exist are remembered. */
    static final int KEYS_MAX = 10_000;

    private static final int UNREAD_MAX = 20;

    /** What a read shows about a deletion of the key. A later constant replaces an earlier one. */
    enum Kind {
        PLAIN,
        WITHOUT_FALLBACK,
        WHILE_ABSENT
    }

    private final Map<String, Kind> kinds = new ConcurrentHashMap<>();
    private final Runnable onChange;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean byName;
    private volatile boolean all;

    // The unread keys, numbered in the order of their last change. Guarded by the lock.
    private final Map<String, Long> numbers = new HashMap<>();
    private final NavigableMap<Long, String> unread = new TreeMap<>();
    private long changes;

    /** @param onChange called on the reading thread if a read changes what the view reports */
    KeyReads(Runnable onChange) {
        this.onChange = onChange;
    }

    /** @param value the key's current value, or null */
    void add(String key, @Nullable StoredValue value, Kind kind) {
        Kind known = value == null ? kinds.get(key) : value.readAs;
        if (known != null ? known.compareTo(kind) >= 0 : value == null && kinds.size() >= KEYS_MAX) {
            return;
        }
        boolean reported;
        lock.lock();
        try {
            kinds.merge(key, kind, (one, other) -> one.compareTo(other) > 0 ? one : other);
            reported = (removeUnread(key) && !all) || known == Kind.WITHOUT_FALLBACK;
        } finally {
            lock.unlock();
        }
        if (value != null) {
            value.readAs = kind;
        }
        if (reported) {
            onChange.run();
        }
        readsByName();
    }

    /** Enables the warnings. An application that only listens, or has not started to read, gets none. */
    void readsByName() {
        if (!byName) {
            byName = true;
            if (!unread(key -> false).isEmpty()) {
                onChange.run();
            }
        }
    }

    /** Disables the warnings, because the application has a copy of all values. */
    void readsAll() {
        if (!all) {
            all = true;
            if (byName) {
                onChange.run();
            }
        }
    }

    /** Handles a loaded, changed or deleted key. */
    void changed(String key, @Nullable StoredValue value) {
        lock.lock();
        try {
            removeUnread(key);
            if (value == null) {
                if (kinds.size() > KEYS_MAX) {
                    kinds.remove(key);
                }
            } else if (!key.isEmpty() && !kinds.containsKey(key)) {
                numbers.put(key, ++changes);
                unread.put(changes, key);
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean removeUnread(String key) {
        Long number = numbers.remove(key);
        return number != null && unread.remove(number) != null;
    }

    /** Returns the most recently changed keys that nothing has read. */
    List<String> unread(Predicate<String> except) {
        lock.lock();
        try {
            return all || !byName
                    ? List.of()
                    : unread.descendingMap().values().stream()
                            .filter(except.negate())
                            .limit(UNREAD_MAX)
                            .toList();
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether it is unknown if the application can start without the key. */
    boolean mayRequire(String key) {
        return kinds.get(key) == Kind.WITHOUT_FALLBACK;
    }
}
