package io.latchkey.server.delivery;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Retains the lost clients that the {@link DeliveryTable} evicts until their application returns, so that a crash
 * stays visible while the application is down. Thread-safe.
 */
final class UnreplacedSubscribers {
    /** Covers a weekend. */
    static final long RETAINED_MS = TimeUnit.DAYS.toMillis(3);

    /** The earliest are dropped first. */
    static final int RETAINED_MAX = 1_000;

    private final AtomicReference<List<SubscriberEntry>> entries = new AtomicReference<>(List.of());

    Stream<SubscriberEntry> stream() {
        return Objects.requireNonNull(entries.get()).stream();
    }

    /** @param listed supplies all entries of the table */
    void update(List<SubscriberEntry> evicted, Supplier<Stream<SubscriberEntry>> listed, long nowMs) {
        if (evicted.isEmpty() && stream().findAny().isEmpty()) {
            return;
        }
        Set<List<String>> returned = listed.get()
                .filter(each -> each.receipt().presence() != SubscriberPresence.LOST)
                .map(UnreplacedSubscribers::application)
                .collect(Collectors.toSet());
        entries.updateAndGet(retained -> Stream.concat(retained.stream(), evicted.stream())
                .filter(each -> nowMs - each.receipt().sinceMs() < RETAINED_MS && !returned.contains(application(each)))
                .sorted(Comparator.comparingLong(each -> -each.receipt().sinceMs()))
                .limit(RETAINED_MAX)
                .toList());
    }

    private static List<String> application(SubscriberEntry entry) {
        return List.of(entry.subscriber().namespace(), entry.subscriber().group());
    }
}
