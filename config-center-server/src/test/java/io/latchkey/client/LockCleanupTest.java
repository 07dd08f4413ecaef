package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.LiveObjects;
import io.latchkey.server.lock.LockMonitor;
import io.latchkey.server.zk.LockTestServer;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Locks of every kind that are used once, under unique names, must not leak resources. */
@Isolated("counts objects and threads")
@Tag("e2e")
class LockCleanupTest {
    private static final int WARM_UP = 3_000;
    /** The number of locks in use concurrently. */
    private static final int LANES = 64;

    /** The size of one map entry per lock, without its key and value. */
    private static final long BYTES_EACH_MAX = 32;
    /** Tolerance for the JVM's own heap fluctuation. */
    private static final long BYTES_TOLERANCE = 256 << 10;
    /** Tolerance per Latchkey class, for in-flight requests and transactions since the last snapshot. */
    private static final long OBJECTS_MAX = 2_000;

    /** Tolerance for bounded pools, which start their threads on demand. */
    private static final int THREADS_TOLERANCE = 20;

    private static final AcquireOptions FOREVER = AcquireOptions.waitForever();
    private static final AcquireOptions HOUR = FOREVER.withMaxHold(Duration.ofHours(1));

    @TempDir
    Path dir;

    private LockTestServer node;
    private ClientTestBed bench;
    private LockMonitor monitor;
    private LockClient extended;
    private LockClient stock;

    @BeforeEach
    void start() {
        // Retains the journal and history only since the last snapshot, and checks for empty containers every second.
        ZabConfig defaults = ZabConfig.of(1, QuorumConfig.majorityOf(1));
        ZabConfig shortHistory = new ZabConfig(
                1,
                defaults.quorum(),
                defaults.electionQuietTicks(),
                defaults.discoveryLimitTicks(),
                defaults.initLimitTicks(),
                defaults.syncLimitTicks(),
                100,
                defaults.diffBytesMax(),
                defaults.epochTxnsMax(),
                defaults.epochStart());
        EngineConfig engine = new EngineConfig(
                shortHistory, 20, 10, 65, 20_000, 64 << 20, 500, 64 << 20, 1, 50, EngineConfig.SnapshotRates.DEFAULT);
        node = new LockTestServer(engine, System::currentTimeMillis);
        bench = new ClientTestBed(node, false);
        monitor = node.startLockMonitor();
        extended = bench.direct();
        stock = bench.open(bench.options(node.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .stockProtocol(true));
    }

    @AfterEach
    void stop() {
        bench.close();
    }

    /** Resource usage while no lock is in use. */
    private record IdleUsage(
            int znodes,
            int ephemerals,
            int queues,
            int watchesOnServer,
            long inUse,
            int watches,
            int subscribedEntries) {}

    private IdleUsage idleUsage() {
        DataTree tree = node.tree();
        return new IdleUsage(
                tree.nodeCount(),
                tree.ephemeralCount(),
                tree.queuePaths().size(),
                node.metric("zk_watch_count"),
                monitor.stats().inUse(),
                extended.core.session().watchCount() + stock.core.session().watchCount(),
                extended.core.session().subscribedEntryCount()
                        + stock.core.session().subscribedEntryCount());
    }

    @Test
    @Tag("trap-45")
    void ten_thousand_single_use_locks_leak_no_znodes_threads_or_memory() throws Exception {
        assertNoLeak(10_000);
    }

    @Test
    @Tag("long")
    @Tag("trap-45")
    void hundred_thousand_single_use_locks_leak_no_znodes_threads_or_memory() throws Exception {
        assertNoLeak(100_000);
    }

    private void assertNoLeak(int locks) throws Exception {
        int empty = node.tree().nodeCount();
        use(0, WARM_UP);
        awaitCleanup(empty);
        IdleUsage before = idleUsage();
        int threadsBefore = Thread.getAllStackTraces().size();
        LiveObjects.count(dir.resolve("before"));
        use(WARM_UP, locks);
        awaitCleanup(before.znodes());
        IdleUsage after = idleUsage();
        int threadsAfter = Thread.getAllStackTraces().size();
        LiveObjects.count(dir.resolve("after"));
        LiveObjects objectsBefore = LiveObjects.read(dir.resolve("before"));
        LiveObjects objectsAfter = LiveObjects.read(dir.resolve("after"));
        assertThat(after).isEqualTo(before);
        assertThat(threadsAfter).as("threads").isLessThanOrEqualTo(threadsBefore + THREADS_TOLERANCE);
        assertThat(objectsAfter.moreThan(objectsBefore, "io.latchkey.", OBJECTS_MAX))
                .as("retained Latchkey objects")
                .isEmpty();
        assertThat(objectsAfter.bytes() - objectsBefore.bytes())
                .as("heap growth in bytes; largest contributors: %s", objectsAfter.largestGrowth(objectsBefore))
                .isLessThan(BYTES_TOLERANCE + BYTES_EACH_MAX * locks);
    }

    /** Waits until the containers are deleted and a snapshot covers the journal. */
    private void awaitCleanup(int znodes) throws Exception {
        until("the znode count returns to its initial value", () -> node.tree().nodeCount() <= znodes);
        long zxid = node.zxid();
        until("a snapshot has been taken", () -> {
            for (int i = 0; i < 100; i++) {
                node.request(new Request.Sync());
            }
            return node.engine().status().lastSnapshotZxid() > zxid;
        });
    }

    private void use(int from, int count) throws Exception {
        AtomicInteger next = new AtomicInteger(from);
        List<CompletableFuture<Void>> lanes = new ArrayList<>();
        for (int i = 0; i < LANES; i++) {
            CompletableFuture<Void> lane = new CompletableFuture<>();
            lanes.add(lane);
            useNext(next, from + count, lane);
        }
        for (CompletableFuture<Void> lane : lanes) {
            get(lane);
        }
    }

    private void useNext(AtomicInteger next, int end, CompletableFuture<Void> lane) {
        int number = next.getAndIncrement();
        if (number >= end) {
            lane.complete(null);
            return;
        }
        LockClient client = number % 9 == 0 ? stock : extended;
        var unused = useOnce(client, "once/" + number, number % 10).whenComplete((done, failure) -> {
            if (failure != null) {
                lane.completeExceptionally(failure);
            } else {
                useNext(next, end, lane);
            }
        });
    }

    private static CompletionStage<?> useOnce(LockClient client, String name, int variant) {
        return switch (variant) {
            case 0 -> contended(client.lock(name));
            case 1 -> abandoned(client.lock(name));
            case 2 -> acquireReadThenWrite(client.readWriteLock(name));
            case 3 -> client.all(name + "/a", name + "/b").acquireAsync(FOREVER).thenCompose(MultiLease::releaseAsync);
            case 4 -> client.semaphore(name, 3).acquireAsync(2, FOREVER).thenCompose(LockLease::releaseAsync);
            case 5 ->
                client.lock(name).acquireAsync(HOUR.withRevocable(true)).thenCompose(lease -> {
                    lease.onRevoke(() -> {}, Runnable::run);
                    return lease.releaseAsync();
                });
            default ->
                client.lock(name).acquireAsync(HOUR).thenCompose(lease -> {
                    lease.onLost(reason -> {}, Runnable::run);
                    LockLease shared = lease.reenter();
                    return lease.releaseAsync().thenCompose(still -> shared.releaseAsync());
                });
        };
    }

    /** One waiter is queued and then granted the lock. */
    private static CompletionStage<?> contended(DLock lock) {
        return lock.acquireAsync(FOREVER).thenCompose(holder -> {
            CompletionStage<LockLease> waiting = lock.acquireAsync(FOREVER);
            return holder.releaseAsync().thenCompose(done -> waiting).thenCompose(LockLease::releaseAsync);
        });
    }

    /** One waiter is cancelled and another times out. */
    private static CompletionStage<?> abandoned(DLock lock) {
        return lock.acquireAsync(FOREVER).thenCompose(holder -> {
            CompletableFuture<LockLease> cancelled = lock.acquireAsync(FOREVER).toCompletableFuture();
            CompletionStage<LockLease> late = lock.acquireAsync(AcquireOptions.within(Duration.ofMillis(5)));
            CompletionStage<LockInfo> seen = lock.inspectAsync();
            return seen.thenCompose(info -> {
                        cancelled.cancel(false);
                        return late.handle((lease, failure) -> failure);
                    })
                    .thenCompose(failure -> holder.releaseAsync());
        });
    }

    private static CompletionStage<?> acquireReadThenWrite(DReadWriteLock lock) {
        return lock.readLock().acquireAsync(FOREVER).thenCompose(reader -> {
            CompletionStage<LockLease> writer = lock.writeLock().acquireAsync(FOREVER);
            return reader.releaseAsync()
                    .thenCompose(done -> writer)
                    .thenCompose(lock::downgradeAsync)
                    .thenCompose(LockLease::releaseAsync);
        });
    }
}
