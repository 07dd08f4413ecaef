package io.latchkey.server.common;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a person should look at, for as long as it lasts. The log tells of it once, and whoever asks the server later
 * finds it here. Any thread.
 */
public final class ActiveAlerts {
    /** A trouble that comes again and again lasts so long after the last time. */
    private static final long LATELY_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** The audit file can't be written. */
    public static final String AUDIT_FILE = "audit";

    /** It is not sure to go on where it ended, once the audit file was moved away. */
    public static final String AUDIT_POSITION = "audit position";

    /** The collector that gets the audit trail by syslog can't be reached. */
    public static final String AUDIT_SYSLOG = "audit syslog";

    /** Damaged data was set aside. */
    public static final String DAMAGED = "damaged";

    private final LongSupplier nanoClock;
    private final Map<String, Trouble> troubles = new ConcurrentSkipListMap<>();

    private final List<Supplier<List<String>>> sources = new CopyOnWriteArrayList<>();

    private record Trouble(String what, @Nullable Long lastNanos) {}

    public ActiveAlerts() {
        this(System::nanoTime);
    }

    /** @param nanoClock as {@link System#nanoTime} */
    ActiveAlerts(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Something is wrong until {@link #over}.
     *
     * @param kind one of few, never anything that a client chooses
     * @param what a sentence for people, without a full stop
     * @return whether that is news
     */
    public boolean lasts(String kind, String what) {
        Trouble before = troubles.put(kind, new Trouble(what, null));
        return before == null || !before.what().equals(what);
    }

    /** Something has gone wrong, and may go wrong again. */
    public void happens(String kind, String what) {
        troubles.put(kind, new Trouble(what, nanoClock.getAsLong()));
    }

    /** @return whether something was wrong */
    public boolean over(String kind) {
        return troubles.remove(kind) != null;
    }

    /** Asks somebody else too, who knows by itself what is wrong now. On the thread that asks for all. */
    public void from(Supplier<List<String>> source) {
        sources.add(source);
    }

    /** Whether something of that kind is wrong now. */
    public boolean has(String kind) {
        return troubles.containsKey(kind);
    }

    /** All that is wrong now. */
    public List<String> now() {
        long nanos = nanoClock.getAsLong();
        troubles.values()
                .removeIf(trouble -> trouble.lastNanos() != null && nanos - trouble.lastNanos() > LATELY_NANOS);
        return Stream.concat(
                        troubles.values().stream().map(Trouble::what),
                        sources.stream().flatMap(source -> source.get().stream()))
                .distinct()
                .toList();
    }
}
