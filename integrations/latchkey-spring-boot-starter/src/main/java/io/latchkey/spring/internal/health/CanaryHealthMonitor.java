package io.latchkey.spring.internal.health;

import io.latchkey.client.ConfigView;
import io.latchkey.spring.internal.connection.LogRedaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;

/**
 * Reports the instance as unhealthy if a health indicator or an availability state is worse than before it applied its
 * gray values, which rolls back their rollout. An instance that was already out of service is reported as not ready,
 * because it cannot get worse. No indicator is evaluated without gray values. Thread-safe.
 */
public final class CanaryHealthMonitor implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CanaryHealthMonitor.class);
    private static final long INTERVAL_MS = 2_000;
    private static final String LIVENESS = "the liveness state";
    private static final String READINESS = "the readiness state";

    /** The longest that the baseline delays a change: the probe's timeout, and time to find the indicators. */
    private static final long BASELINE_MS = HealthProbe.TIMEOUT_MS + INTERVAL_MS;

    private final @Nullable ApplicationAvailability availability;
    private final Map<ConfigView, Watch> watches = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().name("latchkey-health").daemon().factory(), new ThreadPoolExecutor.DiscardPolicy());
    private final ExecutorService indicatorThreads = Executors.newThreadPerTaskExecutor(
            Thread.ofVirtual().name("latchkey-health").factory());
    private final HealthProbe probe;
    private final LogRedaction redaction;

    /**
     * The statuses that a ready instance has. An indicator is added once gray values have made it worse, so that one
     * that is always down does not block rollouts. Confined to the monitor's thread.
     */
    private final Map<String, String> whenReady = new HashMap<>(
            Map.of(LIVENESS, LivenessState.CORRECT.name(), READINESS, ReadinessState.ACCEPTING_TRAFFIC.name()));

    /** @param availability null if the application does not track its availability */
    public CanaryHealthMonitor(
            List<HealthSource> sources, @Nullable ApplicationAvailability availability, LogRedaction redaction) {
        this.redaction = redaction;
        this.availability = availability;
        this.probe = new HealthProbe(sources, indicatorThreads, redaction);
    }

    /**
     * Starts or stops watching a view, depending on whether it has gray changes. Call on one thread, before the changes
     * are applied: it blocks while it records the baseline.
     *
     * @param startedGray whether the application has used the changes since its start, so that there is no baseline
     */
    public void update(ConfigView view, boolean startedGray) {
        if (current(view) == null && view.hasGrayChanges()) {
            Watch watch = new Watch(view, startedGray);
            if (!startedGray) {
                // Statuses that arrive too late could already reflect the gray values.
                watch.baseline.record(CompletableFuture.supplyAsync(this::statuses, thread)
                        .completeOnTimeout(Map.of(), BASELINE_MS, TimeUnit.MILLISECONDS)
                        .join());
            }
            view.reportReady(); // The first check precedes the acknowledgment.
            watches.put(view, watch);
            watch.schedule();
        }
    }

    /** Returns the view's watch, after ending it if the gray changes are gone. */
    private @Nullable Watch current(ConfigView view) {
        return watches.computeIfPresent(view, (same, watch) -> view.hasGrayChanges() ? watch : null);
    }

    /** Completes after a check that starts after this call, once any regression has been reported. */
    public CompletionStage<?> check(ConfigView view) {
        Watch watch = watches.get(view);
        if (watch == null) {
            return CompletableFuture.completedStage(null);
        }
        CompletableFuture<Void> fresh = new CompletableFuture<>();
        CompletableFuture<Void> shared = watch.requested.compareAndExchange(null, fresh);
        if (shared != null) {
            return shared;
        }
        thread.execute(watch::check);
        return fresh;
    }

    private Map<String, String> statuses() {
        Map<String, String> statuses = new TreeMap<>();
        try {
            statuses.putAll(probe.statuses());
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("Cannot evaluate the health indicators", redaction.apply(e));
            statuses.put("the health check", "DOWN");
        }
        if (availability != null) {
            Optional.ofNullable(availability.getState(LivenessState.class))
                    .ifPresent(state -> statuses.put(LIVENESS, state.name()));
            Optional.ofNullable(availability.getState(ReadinessState.class))
                    .ifPresent(state -> statuses.put(READINESS, state.name()));
        }
        return statuses;
    }

    private boolean isStarting() {
        return availability != null && availability.getState(ReadinessState.class) == null;
    }

    /** A graceful shutdown refuses traffic before the context reports that it is closing. */
    private boolean isStopping() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return thread.isShutdown();
        } catch (IllegalStateException shutdownInProgress) {
            return true;
        }
    }

    /** The checks of one view, for as long as it has gray changes. They run on the monitor's thread. */
    private final class Watch {
        private final ConfigView view;
        private final boolean startedGray;
        private final HealthBaseline baseline = new HealthBaseline();

        /** Completed by the next check that starts. */
        private final AtomicReference<@Nullable CompletableFuture<Void>> requested = new AtomicReference<>();

        private String logged = "";

        Watch(ConfigView view, boolean startedGray) {
            this.view = view;
            this.startedGray = startedGray;
        }

        void schedule() {
            var unused = thread.schedule(
                    () -> {
                        if (equals(current(view))) {
                            check();
                            schedule();
                        }
                    },
                    INTERVAL_MS,
                    TimeUnit.MILLISECONDS);
        }

        /** Without a baseline, an application that is still starting is neither healthy nor unhealthy. */
        void check() {
            if (isStopping() || (startedGray && isStarting())) {
                return;
            }
            CompletableFuture<Void> waiting = requested.getAndSet(null);
            Map<String, String> statuses = statuses();
            Optional<String> regression = baseline.regression(statuses);
            if (isStopping()) {
                return;
            }
            if (equals(watches.get(view))) {
                regression.ifPresent(this::report);
                reportReadiness(statuses);
            }
            if (waiting != null) {
                waiting.complete(null);
            }
        }

        private void reportReadiness(Map<String, String> statuses) {
            baseline.lost(statuses).forEach(whenReady::putIfAbsent);
            statuses.entrySet().stream()
                    .filter(each -> HealthBaseline.isWorse(
                            each.getValue(), whenReady.getOrDefault(each.getKey(), each.getValue())))
                    .findFirst()
                    .map(each -> each.getKey() + " is " + each.getValue())
                    .ifPresentOrElse(view::reportNotReady, view::reportReady);
        }

        private void report(String reason) {
            if (!reason.equals(logged)) {
                logged = reason;
                LOG.warn("Unhealthy with gray values in {}: {}", view.prefix(), reason);
            }
            view.reportUnhealthy(reason);
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
        indicatorThreads.shutdownNow();
    }
}
