package io.latchkey.client.metrics;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockUsage;
import io.latchkey.client.LossReason;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Micrometer meters for the locks and semaphores of one client. Thread-safe.
 *
 * <pre>{@code
 * new LockClientMetrics(client).bindTo(registry);
 * }</pre>
 *
 * <ul> <li>{@code latchkey.client.locks.held}: number of locks held <li>{@code latchkey.client.locks.waiting}: number
 * of waiting requests <li>{@code latchkey.client.locks.wait}: wait time of granted requests <li>{@code
 * latchkey.client.locks.lost}: number of lost leases, by {@code reason} </ul>
 */
public final class LockClientMetrics implements MeterBinder {
    private final Supplier<LockUsage> usage;
    private final List<Tag> tags;

    /**
     * Creates the meters for a client; {@link #bindTo} registers them.
     *
     * @param tags distinguish several clients in one application
     */
    public LockClientMetrics(LockClient client, Tag... tags) {
        this(client::usage, tags);
    }

    /** Creates the meters for a client that may not exist yet. */
    public LockClientMetrics(Supplier<LockUsage> usage, Tag... tags) {
        this.usage = usage;
        this.tags = List.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("latchkey.client.locks.held", usage, f -> f.get().held())
                .description("Locks that the application holds")
                .tags(tags)
                .strongReference(true) // Keeps the other meters alive too.
                .register(registry);
        Gauge.builder("latchkey.client.locks.waiting", usage, f -> f.get().waiting())
                .description("Locks that the application is waiting for")
                .tags(tags)
                .register(registry);
        FunctionTimer.builder(
                        "latchkey.client.locks.wait",
                        usage,
                        f -> f.get().granted(),
                        f -> f.get().waited().toNanos(),
                        TimeUnit.NANOSECONDS)
                .description("Time from requesting a lock until it is granted")
                .tags(tags)
                .register(registry);
        for (LossReason reason : LossReason.values()) {
            FunctionCounter.builder(
                            "latchkey.client.locks.lost", usage, f -> f.get().lost(reason))
                    .description("Locks that were lost before they were released")
                    .tags(tags)
                    .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
    }
}
