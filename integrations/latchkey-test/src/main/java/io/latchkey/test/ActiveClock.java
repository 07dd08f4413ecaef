package io.latchkey.test;

import io.latchkey.client.session.MonotonicClock;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The time that the servers and their clients share. It stops while the process cannot run, for example during garbage
 * collection, at a breakpoint or on an overloaded machine, so that only injected faults expire sessions. One stalled
 * thread can delay heartbeats, so it watches the event loops, the workers, the engines and the clients. Thread-safe.
 */
final class ActiveClock implements MonotonicClock {
    /** The size of the event loop pool. Each loop runs one probe. */
    static final int EVENT_LOOPS = 4;

    private static final long PROBE_MILLIS = 10;

    /**
     * The clock stops once a thread has not run its probe for this long. Every stall therefore counts this much, and a
     * request can meet a stall on each thread that it passes.
     */
    private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(2 * PROBE_MILLIS);

    /** A task that takes longer is considered hung, and must not suspend the timeouts that would reveal it. */
    private static final long TASK_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /**
     * @param probed the time since which every watched thread has run
     * @param stalled the total time that was skipped before then
     */
    private record Progress(long probed, long stalled) {}

    private final AtomicLongArray probes = new AtomicLongArray(EVENT_LOOPS);
    private final AtomicReference<Progress> progress;

    /** The start times of unfinished tasks and probes. */
    private final Map<Object, Long> tasks = new ConcurrentHashMap<>();

    private final Set<Predicate<Runnable>> watched = ConcurrentHashMap.newKeySet();

    ActiveClock() {
        long now = System.nanoTime();
        progress = new AtomicReference<>(new Progress(now, 0));
        for (int loop = 0; loop < EVENT_LOOPS; loop++) {
            probes.set(loop, now);
        }
    }

    /** Runs the clock until Vert.x is closed. Vert.x assigns consecutive deployments to different loops. */
    ActiveClock start(Vertx vertx) {
        for (int i = 0; i < EVENT_LOOPS; i++) {
            int loop = i;
            Deployable probe = context -> Future.succeededFuture(vertx.setPeriodic(PROBE_MILLIS, id -> probe(loop)));
            Await.await(
                    "starting the clock",
                    vertx.deployVerticle(probe).toCompletionStage().toCompletableFuture());
        }
        return this;
    }

    /**
     * Stops the clock whenever a thread does not run its probe.
     *
     * @param thread queues a probe without blocking, or returns false once the thread has ended
     */
    void watch(Predicate<Runnable> thread) {
        watched.add(thread);
    }

    /** Stops the clock if a task stalls. Returns the action that reports the task's end. */
    Runnable beginTask() {
        Object task = new Object();
        tasks.put(task, System.nanoTime());
        return () -> tasks.remove(task);
    }

    private void probeWatched(long now) {
        for (Predicate<Runnable> thread : List.copyOf(watched)) {
            if (tasks.putIfAbsent(thread, now) == null && !thread.test(() -> tasks.remove(thread))) {
                watched.remove(thread);
                tasks.remove(thread);
            }
        }
    }

    private void probe(int loop) {
        long now = System.nanoTime();
        if (loop == 0) {
            probeWatched(now);
        }
        probes.set(loop, now);
        long oldestAge = LongStream.concat(
                        IntStream.range(0, EVENT_LOOPS).mapToLong(each -> now - probes.get(each)),
                        tasks.values().stream().mapToLong(since -> now - since).filter(age -> age < TASK_NANOS_MAX))
                .max()
                .orElseThrow();
        progress.updateAndGet(last -> {
            long gap = now - oldestAge - last.probed();
            return gap <= 0 ? last : new Progress(now - oldestAge, last.stalled() + Math.max(0, gap - STALL_NANOS));
        });
    }

    @Override
    public long nanos() {
        Progress last = Objects.requireNonNull(progress.get());
        return last.probed() + Math.min(System.nanoTime() - last.probed(), STALL_NANOS) - last.stalled();
    }
}
