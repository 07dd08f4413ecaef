package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests one lock with three kinds of clients on three servers: Latchkey's with and without its protocol extensions, and
 * Curator.
 */
@ThreeServerTestBase
@Tag("e2e")
class MixedLocksIT {
    private static final int CURATORS_SESSION_MS = (int) TolerantClients.SESSION.toMillis();

    private Cluster cluster;
    private final List<Runner> runners = new ArrayList<>();
    private final AtomicInteger inside = new AtomicInteger();
    private final AtomicInteger overlaps = new AtomicInteger();
    private final AtomicLong lastToken = new AtomicLong();
    private final AtomicInteger tokenRegressions = new AtomicInteger();

    /** The number of turns per client between two faults. */
    int turnsPerStep() {
        return 25;
    }

    @BeforeEach
    void useSharedCluster(Cluster shared) {
        cluster = shared;
    }

    @AfterEach
    void stop() throws Exception {
        for (Runner runner : runners) {
            runner.end();
        }
    }

    /** Acquires and releases the lock repeatedly. */
    private abstract class Runner extends Thread {
        final AtomicInteger turns = new AtomicInteger();
        final AtomicInteger failures = new AtomicInteger();
        volatile boolean stopping;

        abstract void turn() throws Exception;

        abstract void close();

        @Override
        public void run() {
            while (!stopping) {
                try {
                    turn();
                    turns.incrementAndGet();
                } catch (InterruptedException e) {
                    return;
                } catch (Exception e) {
                    failures.incrementAndGet(); // for example, no leader for too long; the turn is retried
                }
            }
        }

        void hold() {
            if (inside.incrementAndGet() != 1) {
                overlaps.incrementAndGet();
            }
            Thread.yield();
            inside.decrementAndGet();
        }

        void end() throws InterruptedException {
            stopping = true;
            interrupt();
            join();
            close();
        }
    }

    private final class LatchkeyRunner extends Runner {
        private final LockClient client;
        private final DLock lock;

        LatchkeyRunner(String servers, boolean stockProtocol) {
            client = LockClient.connect(TolerantClients.options(servers)
                    .stockProtocol(stockProtocol)
                    .build());
            lock = client.lock("shared");
        }

        @Override
        void turn() throws Exception {
            try (LockLease lease = lock.acquire()) {
                if (lastToken.getAndSet(lease.token().zxid()) >= lease.token().zxid()) {
                    tokenRegressions.incrementAndGet();
                }
                hold();
            }
        }

        @Override
        void close() {
            client.close();
        }
    }

    private final class CuratorRunner extends Runner {
        private final CuratorFramework curator;
        private final InterProcessMutex mutex;

        CuratorRunner(String servers) {
            curator = CuratorFrameworkFactory.newClient(
                    servers, CURATORS_SESSION_MS, CURATORS_SESSION_MS, new RetryForever(100));
            curator.start();
            mutex = new InterProcessMutex(curator, "/locks/shared");
        }

        @Override
        void turn() throws Exception {
            mutex.acquire();
            try {
                hold();
            } finally {
                mutex.release();
            }
        }

        @Override
        void close() {
            curator.close();
        }
    }

    private void awaitMore() {
        int[] targets =
                runners.stream().mapToInt(r -> r.turns.get() + turnsPerStep()).toArray();
        Waiting.until(
                "each client acquires the lock again",
                this::summary,
                () -> IntStream.range(0, targets.length)
                        .allMatch(i -> runners.get(i).turns.get() >= targets[i]));
    }

    private String summary() {
        return runners.stream()
                .map(r -> r.getClass().getSimpleName() + " " + r.turns + " turns, " + r.failures + " failures")
                .collect(Collectors.joining("\n"));
    }

    @Test
    void mixed_clients_keep_mutual_exclusion_and_progress_across_a_leader_restart() throws Exception {
        for (int server = 1; server <= 3; server++) {
            String servers = cluster.server(server) + "," + cluster.server(1 + server % 3) + ","
                    + cluster.server(1 + (server + 1) % 3);
            runners.add(new LatchkeyRunner(servers, false));
            runners.add(new LatchkeyRunner(servers, true));
            runners.add(new CuratorRunner(servers));
        }
        runners.forEach(Thread::start);
        awaitMore();
        int leader = cluster.leader();
        cluster.kill(IntStream.of(leader));
        awaitMore();
        cluster.start(leader);
        cluster.awaitServing(leader);
        awaitMore();
        assertThat(overlaps).as(summary()).hasValue(0);
        assertThat(tokenRegressions).as("fencing tokens that did not increase").hasValue(0);
        System.out.println("one lock, leader killed and restarted:\n" + summary());
    }

    @Test
    void mixed_queue_keeps_fifo_order_across_a_leader_crash() throws Exception {
        List<String> order = new ArrayList<>(); // guarded by the lock under test
        LatchkeyRunner first = new LatchkeyRunner(all(), false);
        LatchkeyRunner second = new LatchkeyRunner(all(), true);
        CuratorRunner third = new CuratorRunner(all());
        runners.addAll(List.of(first, second, third));
        LockLease holder = first.lock.acquire();
        List<Thread> threads = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            int turn = i;
            Thread thread =
                    new Thread(() -> enter(turn, List.of(first, second, third).get(turn % 3), order));
            thread.start();
            threads.add(thread);
            int queued = i + 2;
            Waiting.until(
                    "the next waiter is queued", () -> first.lock.inspect().size() == queued);
        }
        cluster.kill(IntStream.of(cluster.leader()));
        holder.close();
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(order).containsExactly("0", "1", "2", "3", "4", "5");
    }

    @Test
    void latchkey_clients_prefer_the_leader_and_fail_over_when_it_crashes() throws Exception {
        int leader = cluster.leader();
        for (int i = 0; i < 5; i++) {
            runners.add(new LatchkeyRunner(all(), false));
        }
        for (int server : cluster.serverIds().toArray()) {
            int expected = server == leader ? runners.size() : 0;
            // the previous test's sessions may take a moment to close
            Waiting.until(expected + " sessions on server " + server, () -> sessions(server) == expected);
        }
        runners.forEach(Thread::start);
        awaitMore();
        cluster.kill(IntStream.of(leader));
        awaitMore();
        assertThat(overlaps).as(summary()).hasValue(0);
    }

    private long sessions(int server) throws IOException {
        return cluster.fourLetterWord(server, "cons")
                .lines()
                .filter(line -> line.contains("sid=0x"))
                .count();
    }

    private String all() {
        return cluster.serverIds().mapToObj(cluster::server).collect(Collectors.joining(","));
    }

    private static void enter(int turn, Runner runner, List<String> order) {
        try {
            if (runner instanceof LatchkeyRunner latchkey) {
                try (LockLease lease = latchkey.lock
                        .acquireAsync(AcquireOptions.waitForever())
                        .toCompletableFuture()
                        .get()) {
                    order.add(Integer.toString(turn));
                }
            } else if (runner instanceof CuratorRunner curatorRunner) {
                InterProcessMutex mutex = new InterProcessMutex(curatorRunner.curator, "/locks/shared");
                mutex.acquire();
                order.add(Integer.toString(turn));
                mutex.release();
            }
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
