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
 * Locks for readers and writers, several locks at once, and permits: each taken by three kinds of clients, ours with
 * and without our own requests, and Curator, on all of three servers, of which some are killed.
 */
@ThreeServerTestBase
@Tag("e2e")
class MixedKindsIT {
    private static final int CURATORS_SESSION_MS = (int) TolerantClients.SESSION.toMillis();
    /** After this the client that holds one lock and waits for the other is let through. */
    private static final Duration MULTI_WAIT = Duration.ofMillis(250);

    private static final int READERS_MAX = 1000;
    private static final int PERMITS = 3;

    private Cluster cluster;
    private final List<LockClient> ours = new ArrayList<>();
    private final List<CuratorFramework> curators = new ArrayList<>();
    private final List<Runner> runners = new ArrayList<>();
    private final HoldHistory pages = new HoldHistory(READERS_MAX);
    private final HoldHistory both = new HoldHistory(1);
    private final HoldHistory permits = new HoldHistory(PERMITS);

    /** Times that each holds what it asks for, between one fault and the next. */
    int some() {
        return 3;
    }

    @BeforeEach
    void start(Cluster shared) {
        cluster = shared;
    }

    @AfterEach
    void stop() {
        runners.forEach(runner -> runner.repeating.close());
        curators.forEach(CuratorFramework::close);
        ours.forEach(LockClient::close);
    }

    /** One kind of lock, again and again. What fails, for want of a leader say, is tried again. */
    private static final class Runner {
        private final String name;
        private final AtomicInteger failures = new AtomicInteger();
        private final AtomicInteger held = new AtomicInteger();
        private final RepeatingTask repeating;

        /** @param turn says whether what it held was held to its end for sure */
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

    // ---- ours

    private void addOurs(int node, boolean stockProtocol) {
        LockClient client = LockClient.connect(TolerantClients.options(serversFrom(node))
                .stockProtocol(stockProtocol)
                .build());
        ours.add(client);
        String kind = (stockProtocol ? "ours in ZooKeeper's way " : "ours ") + node;
        DReadWriteLock lock = client.readWriteLock("pages");
        run(kind + " reads", number -> held(pages, 1, lock.readLock().acquire()));
        run(
                kind + " writes",
                number -> number % 2 == 0
                        ? held(pages, READERS_MAX, lock.writeLock().acquire())
                        : downgrade(lock));
        MultiLock multi = node == 1 ? client.all("ink", "paper") : client.all("paper", "ink");
        run(kind + " takes both", number -> takeBoth(multi));
        DSemaphore semaphore = client.semaphore("pool", PERMITS);
        run(kind + " takes permits", number -> {
            int wanted = 1 + number % PERMITS;
            return held(permits, wanted, semaphore.acquire(wanted));
        });
    }

    /** A lease that says at its end that it is valid was so all the time. */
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

    /** One hold from its beginning as a writer to its end as a reader, in between too. */
    private void addDowngraded(long from, long to, long end, long token) {
        pages.add(from, to, READERS_MAX - 1, token);
        pages.add(from, end, 1, HoldHistory.NO_TOKEN);
    }

    private boolean takeBoth(MultiLock multi) throws Exception {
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
            return false; // Curator holds one and waits for the other
        }
    }

    // ---- Curator's

    private void addCurator(int node) throws Exception {
        CuratorFramework curator = CuratorFrameworkFactory.newClient(
                serversFrom(node), CURATORS_SESSION_MS, CURATORS_SESSION_MS, new RetryForever(100));
        curators.add(curator);
        curator.start();
        String mark = curator.create().forPath("/mark-" + node);
        String kind = "Curator " + node;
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
        if (node == 1) { // one that takes locks one by one: of two, ours would never come to hold both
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

    /** @param record what is held, from and to when */
    private record Held(Release release, Times record) {}

    private interface Times {
        void are(long from, long to);
    }

    private interface Acquisition {
        Held held() throws Exception;
    }

    /**
     * Curator's locks don't say whether they are held. They are for sure if a write succeeds in the session in which
     * they were asked for, since their znodes live as long as that.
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
            boolean sure = session(curator) == session;
            if (sure) {
                held.record.are(from, to);
            }
            return sure;
        } finally {
            held.release.run();
        }
    }

    private static long session(CuratorFramework curator) throws Exception {
        return curator.getZookeeperClient().getZooKeeper().getSessionId();
    }

    // ---- all together

    private String serversFrom(int node) {
        return IntStream.range(0, cluster.size())
                .map(i -> 1 + (node - 1 + i) % cluster.size())
                .mapToObj(cluster::server)
                .collect(Collectors.joining(","));
    }

    private void awaitMore() {
        int[] wanted = runners.stream().mapToInt(r -> r.held.get() + some()).toArray();
        Waiting.until(
                "each has held more",
                this::told,
                () -> IntStream.range(0, wanted.length)
                        .allMatch(i -> runners.get(i).held.get() >= wanted[i]));
    }

    private String told() {
        return runners.stream().map(Runner::toString).collect(Collectors.joining("\n"));
    }

    @Test
    void readers_writers_and_permits_exclude_each_other_while_a_leader_and_a_follower_are_killed() throws Exception {
        for (int node = 1; node <= cluster.size(); node++) {
            addOurs(node, node == 2);
            addCurator(node);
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
            runner.repeating.end();
        }
        System.out.println("a leader and a follower killed:\n" + told());
        assertThat(pages.overlapping())
                .as("readers beside a writer, or two writers")
                .isEmpty();
        assertThat(pages.withStaleToken()).isEmpty();
        assertThat(both.count()).isPositive();
        assertThat(both.overlapping()).as("who held both locks at once").isEmpty();
        assertThat(both.withStaleToken()).isEmpty();
        assertThat(permits.overlapping()).as("permits that were held at once").isEmpty();
        assertNothingIsLeft();
    }

    /** First with ours still connected, which have given all back. */
    private void assertNothingIsLeft() throws Exception {
        curators.forEach(CuratorFramework::close);
        for (String queue : List.of("pages", "ink", "paper", "pool/locks", "pool/leases")) {
            Waiting.until(
                    "nobody is left in " + queue,
                    () -> StockClients.children(cluster.servers(), "/locks/" + queue)
                            .isEmpty());
        }
        for (LockClient client : ours) {
            DSemaphore semaphore = client.semaphore("pool", PERMITS);
            try (LockLease all = semaphore.acquire(PERMITS)) {
                assertThat(semaphore.tryAcquire()).isEmpty();
                assertThat(Waiting.get(all.releaseAsync())).isTrue();
            }
            assertThat(semaphore.availablePermits()).isEqualTo(PERMITS);
        }
    }
}
