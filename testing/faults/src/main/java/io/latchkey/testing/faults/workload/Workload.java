package io.latchkey.testing.faults.workload;

import io.latchkey.testing.faults.cluster.ProcessCluster;
import io.latchkey.testing.faults.history.History;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All clients of a run. Each server has a writer and a reader that use only that server, so that a partitioned server
 * is still tested. The other ZooKeeper clients run on one server's host, fail over, and are subject to its partitions.
 */
public final class Workload implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Workload.class);

    private static final int WATCHERS = 2;
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(1);

    /** The successful operations that each client must complete before the cluster counts as recovered. */
    private static final int SUCCESSES = 3;

    private final History history;
    private final Random seeds;
    private final List<Thread> threads = new ArrayList<>();
    private final LockWorkload locks;
    private final Map<String, AtomicInteger> successes = new TreeMap<>();
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    private volatile boolean stopped;

    public Workload(History history, long seed) {
        this.history = history;
        seeds = new Random(seed);
        locks = new LockWorkload(history, seeds);
    }

    /** Starts the clients. The registers must exist. */
    public void start(ProcessCluster cluster, Duration connectTimeout) {
        // Connecting is much faster while the servers are idle.
        List<LockWorkload.Contender> contenders = locks.connect(cluster, connectTimeout);
        AtomicLong values = new AtomicLong();
        for (int server : cluster.ids()) {
            startRegisterClient("writer-" + server, cluster.localAddress(server), true, values);
            startRegisterClient("reader-" + server, cluster.localAddress(server), false, values);
        }
        startRegisterClient("failover-writer", cluster.connectStringFrom(1), true, values);
        startRegisterClient("failover-reader", cluster.connectStringFrom(2), false, values);
        for (int host = 1; host <= WATCHERS; host++) {
            String name = "watcher-" + host;
            startWorker(name, new WatchClient(name, cluster.connectStringFrom(host), history), true);
        }
        contenders.forEach(one -> startWorker(one.name(), one.worker(), one.awaited()));
    }

    private Random random() {
        return new Random(seeds.nextLong());
    }

    private void startRegisterClient(String name, String connectString, boolean writes, AtomicLong values) {
        StockSession session = new StockSession(name, connectString);
        startWorker(name, new RegisterClient(session, writes, history, values, random()), true);
    }

    /** @param awaited whether recovery waits for this worker's progress */
    private void startWorker(String name, Worker worker, boolean awaited) {
        AtomicInteger count = new AtomicInteger();
        if (awaited) {
            successes.put(name, count);
        }
        Thread thread = new Thread(() -> run(name, worker, count), name);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void run(String name, Worker worker, AtomicInteger count) {
        try {
            try {
                while (!stopped) {
                    count.addAndGet(worker.step() ? 1 : 0);
                }
            } finally {
                worker.close();
            }
        } catch (InterruptedException _) {
            log.debug("{} stopped", name);
        } catch (IOException | RuntimeException | Error e) {
            log.error("{} failed", name, e);
            failure.compareAndSet(null, "client " + name + " failed: " + e);
        }
    }

    /** Starts a new count for {@link #stalledClients}. */
    public void resetProgress() {
        successes.values().forEach(count -> count.set(0));
    }

    /** Returns the clients that have not made progress since {@link #resetProgress}. */
    public List<String> stalledClients() {
        return successes.entrySet().stream()
                .filter(entry -> entry.getValue().get() < SUCCESSES)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the first exception that terminated a client, after which the history is incomplete. */
    public Optional<String> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Stops the clients and waits until they have recorded their last operations. */
    @Override
    public void close() {
        stopped = true;
        threads.forEach(Thread::interrupt);
        long deadline = System.nanoTime() + STOP_TIMEOUT.toNanos();
        try {
            for (Thread thread : threads) {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
                if (thread.isAlive()) {
                    failure.compareAndSet(null, "client " + thread.getName() + " did not stop");
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        locks.close();
    }
}
