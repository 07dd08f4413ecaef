package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DReadWriteLock;
import io.latchkey.client.DSemaphore;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.MultiLease;
import io.latchkey.client.MultiLock;
import io.latchkey.client.testing.HoldHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMultiLock;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests read-write locks, multi-locks and semaphores with three kinds of clients: Latchkey's with and without its
 * protocol extensions, and Curator. They use all three servers, some of which are killed.
 */
@ThreeServerTestBase
@Tag("long")
class MixedLockTypesIT {
    private static final int CURATORS_SESSION_MS = (int) TolerantClients.SESSION.toMillis();
    /**
     * After this wait a multi-lock attempt gives up, so that a client that holds one lock and waits for the other can
     * proceed.
     */
    private static final Duration MULTI_WAIT = Duration.ofMillis(250);

    private static final int READERS_MAX = 1000;
    private static final int PERMITS = 3;

    /** The number of successful holds per runner between two faults. */
    private static final int HOLDS_PER_STEP = 40;

    private Cluster cluster;
    private final List<LockClient> latchkeyClients = new ArrayList<>();
    private final List<CuratorFramework> curators = new ArrayList<>();
    private final List<Runner> runners = new ArrayList<>();
    private final HoldHistory pages = new HoldHistory(READERS_MAX);
    private final HoldHistory both = new HoldHistory(1);
    private final HoldHistory permits = new HoldHistory(PERMITS);

    @BeforeEach
    void start(Cluster shared) {
        cluster = shared;
    }

    @AfterEach
    void stop() {
        runners.forEach(runner -> runner.repeating.close());
        curators.forEach(CuratorFramework::close);
        latchkeyClients.forEach(LockClient::close);
    }

    /** Acquires one kind of lock repeatedly, and retries after failures such as a missing leader. */
    private static final class Runner {
        private final String name;
        private final AtomicInteger failures = new AtomicInteger();
        private final AtomicInteger held = new AtomicInteger();
        private final RepeatingTask repeating;

        /** @param turn returns whether the lock was certainly held until the end of the turn */
        Runner(String name, Turn turn) {
            this.name = name;
            repeating = new RepeatingTask(name, number -> {
                try {
                    if (turn.take(number)) {
                        held.incrementAndGet();
                    }
                } catch (InterruptedException e) {
                    throw e;
                } catch (Exception e) {
                    failures.incrementAndGet();
                }
            });
        }

        @Override
        public String toString() {
            return name + " " + held + " holds, " + failures + " failures";
        }
    }

    @FunctionalInterface
    private interface Turn {
        boolean take(int number) throws Exception;
    }

    private void run(String name, Turn turn) {
        runners.add(new Runner(name, turn));
    }

    // ---- Latchkey clients

    private void addLatchkeyClient(int server, boolean stockProtocol) {
        LockClient client = LockClient.connect(TolerantClients.options(serversFrom(server))
                .stockProtocol(stockProtocol)
                .build());
        latchkeyClients.add(client);
        String kind = (stockProtocol ? "ours in ZooKeeper's way " : "ours ") + server;
        DReadWriteLock lock = client.readWriteLock("pages");
        run(kind + " reads", number -> held(pages, 1, lock.readLock().acquire()));
        run(
                kind + " writes",
                number -> number % 2 == 0
                        ? held(pages, READERS_MAX, lock.writeLock().acquire())
                        : downgrade(lock));
        MultiLock multi = server == 1 ? client.all("ink", "paper") : client.all("paper", "ink");
        run(kind + " takes both", number -> acquireBoth(multi));
        DSemaphore semaphore = client.semaphore("pool", PERMITS);
        run(kind + " takes permits", number -> {
            int target = 1 + number % PERMITS;
            return held(permits, target, semaphore.acquire(target));
        });
    }

    /** A lease that is valid at the end was valid throughout. */
    private static boolean held(HoldHistory holds, int units, LockLease lease) {
        try (lease) {
            long from = System.nanoTime();
            Thread.yield();
            long to = System.nanoTime();
            boolean valid = lease.isValid();
            if (valid) {
                holds.add(from, to, units, units == holds.max() ? lease.token().zxid() : HoldHistory.NO_TOKEN);
            }
            return valid;
        }
    }

    private boolean downgrade(DReadWriteLock lock) throws InterruptedException {
        LockLease writer = lock.writeLock().acquire();
        long from = System.nanoTime();
        Thread.yield();
        long to = System.nanoTime();
        long token = writer.token().zxid();
        try (LockLease reader = lock.downgrade(writer)) {
            Thread.yield();
            long end = System.nanoTime();
            boolean valid = reader.isValid();
            if (valid) {
                addDowngraded(from, to, end, token);
            }
            return valid;
        }
    }

    /** Records one continuous hold from the write lock to the end of the read lock. */
    private void addDowngraded(long from, long to, long end, long token) {
        pages.add(from, to, READERS_MAX - 1, token);
        pages.add(from, end, 1, HoldHistory.NO_TOKEN);
    }

    private boolean acquireBoth(MultiLock multi) throws Exception {
        AcquireOptions options = AcquireOptions.within(MULTI_WAIT).withFailOnDeadlock(true);
        try (MultiLease lease =
                multi.acquireAsync(options).toCompletableFuture().get()) {
            long from = System.nanoTime();
            Thread.yield();
            long to = System.nanoTime();
            boolean valid = lease.isValid();
            if (valid) {
                both.add(from, to, 1, lease.token("ink").zxid());
            }
            return valid;
        } catch (ExecutionException e) {
            return false; // Curator holds one lock and waits for the other
        }
    }

    // ---- Curator clients

    private void addCurator(int server) throws Exception {
        CuratorFramework curator = CuratorFrameworkFactory.newClient(
                serversFrom(server), CURATORS_SESSION_MS, CURATORS_SESSION_MS, new RetryForever(100));
        curators.add(curator);
        curator.start();
        String mark = curator.create().forPath("/mark-" + server);
        String kind = "Curator " + server;
        run(
                kind + " reads",
                number -> inOneSession(curator, mark, () -> {
                    InterProcessMutex lock = new InterProcessReadWriteLock(curator, "/locks/pages").readLock();
                    lock.acquire();
                    return new Held(lock::release, (from, to) -> pages.add(from, to, 1, HoldHistory.NO_TOKEN));
                }));
        run(
                kind + " writes",
                number -> inOneSession(curator, mark, () -> {
                    InterProcessReadWriteLock lock = new InterProcessReadWriteLock(curator, "/locks/pages");
                    return number % 2 == 0 ? writing(lock.writeLock()) : downgrading(lock);
                }));
        if (server
                == 1) { // only one client acquires the locks one at a time; with two, the Latchkey clients would never
            // get both
            run(
                    kind + " takes both",
                    number -> inOneSession(curator, mark, () -> {
                        InterProcessMultiLock lock =
                                new InterProcessMultiLock(curator, List.of("/locks/ink", "/locks/paper"));
                        lock.acquire();
                        return new Held(lock::release, (from, to) -> both.add(from, to, 1, HoldHistory.NO_TOKEN));
                    }));
        }
        run(
                kind + " takes a permit",
                number -> inOneSession(curator, mark, () -> {
                    InterProcessSemaphoreV2 semaphore = new InterProcessSemaphoreV2(curator, "/locks/pool", PERMITS);
                    var lease = semaphore.acquire();
                    return new Held(
                            () -> semaphore.returnLease(lease),
                            (from, to) -> permits.add(from, to, 1, HoldHistory.NO_TOKEN));
                }));
    }

    private Held writing(InterProcessMutex lock) throws Exception {
        lock.acquire();
        return new Held(lock::release, (from, to) -> pages.add(from, to, READERS_MAX, HoldHistory.NO_TOKEN));
    }

    private Held downgrading(InterProcessReadWriteLock lock) throws Exception {
        lock.writeLock().acquire();
        long from = System.nanoTime();
        long to;
        try {
            lock.readLock().acquire();
            to = System.nanoTime();
        } finally {
            lock.writeLock().release();
        }
        return new Held(lock.readLock()::release, (later, end) -> addDowngraded(from, to, end, HoldHistory.NO_TOKEN));
    }

    private interface Release {
        void run() throws Exception;
    }

    /** @param record records the start and end of the hold */
    private record Held(Release release, Times record) {}

    private interface Times {
        void add(long from, long to);
    }

    private interface Acquisition {
        Held held() throws Exception;
    }

    /**
     * Curator's locks do not report whether they are held. They certainly are if a write succeeds in the session that
     * acquired them, because their znodes last as long as that session.
     */
    private static boolean inOneSession(CuratorFramework curator, String mark, Acquisition acquisition)
            throws Exception {
        long session = session(curator);
        Held held = acquisition.held();
        try {
            long from = System.nanoTime();
            Thread.yield();
            long to = System.nanoTime();
            curator.setData().forPath(mark);
            boolean certain = session(curator) == session;
            if (certain) {
                held.record.add(from, to);
            }
            return certain;
        } finally {
            held.release.run();
        }
    }

    private static long session(CuratorFramework curator) throws Exception {
        return curator.getZookeeperClient().getZooKeeper().getSessionId();
    }

    // ---- the combined test

    private String serversFrom(int server) {
        return IntStream.range(0, cluster.size())
                .map(i -> 1 + (server - 1 + i) % cluster.size())
                .mapToObj(cluster::server)
                .collect(Collectors.joining(","));
    }

    private void awaitMore() {
        int[] target =
                runners.stream().mapToInt(r -> r.held.get() + HOLDS_PER_STEP).toArray();
        Waiting.until(
                "each client acquires more locks",
                this::summary,
                () -> IntStream.range(0, target.length)
                        .allMatch(i -> runners.get(i).held.get() >= target[i]));
    }

    private String summary() {
        return runners.stream().map(Runner::toString).collect(Collectors.joining("\n"));
    }

    @Test
    void read_write_locks_multi_locks_and_semaphores_stay_safe_across_server_kills() throws Exception {
        for (int server = 1; server <= cluster.size(); server++) {
            addLatchkeyClient(server, server == 2);
            addCurator(server);
        }
        awaitMore();
        int leader = cluster.leader();
        cluster.kill(IntStream.of(leader));
        awaitMore();
        cluster.start(leader);
        cluster.awaitServing(leader);
        awaitMore();
        int follower = cluster.leader() % cluster.size() + 1;
        cluster.kill(IntStream.of(follower));
        awaitMore();
        for (Runner runner : runners) {
            runner.repeating.stop();
        }
        System.out.println("a leader and a follower killed:\n" + summary());
        assertThat(pages.overlapping())
                .as("a writer overlaps with a reader or another writer")
                .isEmpty();
        assertThat(pages.withStaleToken()).isEmpty();
        assertThat(both.count()).isPositive();
        assertThat(both.overlapping())
                .as("overlapping holders of the multi-lock")
                .isEmpty();
        assertThat(both.withStaleToken()).isEmpty();
        assertThat(permits.overlapping()).as("overlapping permits").isEmpty();
        assertNothingIsLeft();
    }

    /** Checks the queues while the Latchkey clients, which have released everything, are still connected. */
    private void assertNothingIsLeft() throws Exception {
        curators.forEach(CuratorFramework::close);
        for (String queue : List.of("pages", "ink", "paper", "pool/locks", "pool/leases")) {
            Waiting.until(
                    "no entry remains in " + queue,
                    () -> StockClients.children(cluster.servers(), "/locks/" + queue)
                            .isEmpty());
        }
        for (LockClient client : latchkeyClients) {
            DSemaphore semaphore = client.semaphore("pool", PERMITS);
            try (LockLease all = semaphore.acquire(PERMITS)) {
                assertThat(semaphore.tryAcquire()).isEmpty();
                assertThat(Waiting.get(all.releaseAsync())).isTrue();
            }
            assertThat(semaphore.availablePermits()).isEqualTo(PERMITS);
        }
    }
}
