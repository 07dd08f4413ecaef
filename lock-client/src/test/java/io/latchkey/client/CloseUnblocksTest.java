package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Closing a client ends every blocked call of every recipe, whatever the call is waiting for. */
class CloseUnblocksTest extends ClientTestBase {
    private static final Duration LONG = Duration.ofDays(1);
    private static final byte[] DATA = {1};

    private final Map<String, ThrowingCallable> calls = new LinkedHashMap<>();
    private LockClient client;

    /** Prepares one call of each blocking method. All that wait for another client are blocked by it. */
    @BeforeEach
    void prepare() throws Exception {
        LockClient other = bench.direct();
        other.lock("door").acquire();
        other.semaphore("pool", 1).acquire();
        other.latch("count").trySetCount(1_000);
        other.barrier("gate").set();
        get(other.election("scheduler").campaign());
        client = bench.open(bench.options(bench.proxy.address(), ClientTestBed.LONG_SESSION_TIMEOUT)
                .requestTimeout(LONG));

        DLock lock = client.lock("door");
        calls.put("DLock.acquire", lock::acquire);
        calls.put("DLock.tryAcquire", () -> lock.tryAcquire(LONG));
        calls.put("DLock.inspect", lock::inspect);
        calls.put("DLock.requestRelease", lock::requestRelease);
        calls.put("through outages", lock.throughOutages()::acquire);
        calls.put("zero wait through outages", lock.throughOutages()::tryAcquire);
        calls.put("asynchronous", () -> get(lock.acquireAsync(AcquireOptions.waitForever())));
        calls.put("Lock.lock", lock.asLock()::lock);
        calls.put("Lock.lockInterruptibly", lock.asLock()::lockInterruptibly);
        calls.put("Lock.tryLock", () -> lock.asLock().tryLock(1, TimeUnit.DAYS));
        calls.put("reader", client.readWriteLock("door").readLock()::acquire);
        calls.put("writer", client.readWriteLock("door").writeLock()::acquire);
        LockLease writer = client.readWriteLock("mine").writeLock().acquire();
        calls.put("DReadWriteLock.downgrade", () -> client.readWriteLock("mine").downgrade(writer));
        calls.put("release", client.lock("held").acquire()::release);
        calls.put("multi-lock release", client.all("a", "b").acquire()::release);
        calls.put("MultiLock.acquire", client.all("door", "free")::acquire);
        calls.put("MultiLock.tryAcquire", () -> client.all("door", "free").tryAcquire(LONG));
        DSemaphore pool = client.semaphore("pool", 1);
        calls.put("DSemaphore.acquire", pool::acquire);
        calls.put("DSemaphore.tryAcquire", () -> pool.tryAcquire(LONG));
        calls.put("DSemaphore.max", pool::max);
        calls.put("DSemaphore.setMax", () -> pool.setMax(1));
        calls.put("DSemaphore.availablePermits", pool::availablePermits);
        calls.put("DCounter.get", client.counter("a")::get);
        calls.put("DCounter.add", () -> client.counter("b").add(1));
        calls.put("DCounter.increment", client.counter("c")::increment);
        calls.put("DCounter.compareAndSet", () -> client.counter("d").compareAndSet(0, 1));
        calls.put("DCounter.delete", client.counter("e")::delete);
        DLatch count = client.latch("count");
        calls.put("DLatch.await", () -> count.await(LONG));
        calls.put("DLatch.countDown", count::countDown);
        calls.put("DLatch.getCount", count::getCount);
        calls.put("DLatch.trySetCount", () -> count.trySetCount(1));
        calls.put("DLatch.delete", client.latch("unused")::delete);
        calls.put("DBarrier.await", () -> client.barrier("gate").await(LONG));
        calls.put("DBarrier.set", client.barrier("a")::set);
        calls.put("DBarrier.remove", client.barrier("b")::remove);
        calls.put("DDoubleBarrier.enter", () -> client.doubleBarrier("start", 2).enter(LONG));
        var unusedPartner = other.doubleBarrier("finish", 2).enterAsync(LONG);
        Attendance attendance = client.doubleBarrier("finish", 2).enter(LONG).orElseThrow();
        calls.put("Attendance.leave", () -> attendance.leave(LONG));
        calls.put("DGroup.join", () -> client.group("workers").join(DATA));
        calls.put("DGroup.joinOnce", () -> client.group("workers").joinOnce(DATA));
        calls.put("group view", () -> get(client.group("workers").members().ready()));
        LeaderLatch latch = client.leaderLatch("scheduler");
        latch.start();
        calls.put("LeaderLatch.await", latch::await);
        calls.put("timed latch", () -> latch.await(LONG));
        calls.put("LeaderLatch.getLeader", latch::getLeader);
        calls.put("LeaderLatch.getParticipants", latch::getParticipants);
        calls.put("LeaderElection.participants", client.election("scheduler")::participants);
        calls.put("campaign", () -> get(client.election("scheduler").campaign()));
        calls.put(
                "campaign through outages",
                () -> get(client.election("scheduler").throughOutages().campaign()));
        LeaderLatch leader = client.leaderLatch("led");
        leader.start();
        leader.await();
        calls.put("latch close", leader::close);
    }

    @Test
    void blocking_calls_under_test_cover_every_interruptible_method() {
        Stream<Class<?>> recipes = Stream.of(
                DLock.class,
                DReadWriteLock.class,
                MultiLock.class,
                DSemaphore.class,
                DCounter.class,
                DLatch.class,
                DBarrier.class,
                DDoubleBarrier.class,
                Attendance.class,
                DGroup.class,
                Membership.class,
                GroupView.class,
                LeaderElection.class,
                LeaderLatch.class,
                LockLease.class,
                MultiLease.class);
        assertThat(calls.keySet())
                .containsAll(recipes.flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                        .filter(method ->
                                Arrays.asList(method.getExceptionTypes()).contains(InterruptedException.class))
                        .map(method -> method.getDeclaringClass().getSimpleName() + "." + method.getName())
                        .toList());
    }

    @Test
    void close_unblocks_calls_waiting_for_other_clients() throws Exception {
        Map<String, Thread> threads = startAll();
        until("the semaphore's waiters are queued", () -> bench.queued("pool/locks") == 2);
        closeAndAwait(threads);
    }

    @Test
    void close_unblocks_calls_waiting_for_a_response() throws Exception {
        bench.proxy.blackhole();
        Map<String, Thread> threads = startAll();
        bench.proxy.refuse();
        bench.proxy.cut();
        closeAndAwait(threads);
    }

    @Test
    void close_unblocks_calls_waiting_for_a_connection() throws Exception {
        disconnect();
        closeAndAwait(startAll());
    }

    @Test
    void calls_started_after_close_do_not_block() throws Exception {
        client.close();
        closeAndAwait(startAll());
    }

    @Test
    void close_completes_a_pending_retry_backoff() throws Exception {
        disconnect();
        CompletableFuture<Void> retried = new CompletableFuture<>();
        client.core.onLoop(() -> client.core.session().retryAfter(LONG.toMillis(), () -> retried.complete(null)));
        client.close();
        assertThat(retried).isCompleted();
    }

    private void disconnect() throws Exception {
        bench.proxy.refuse();
        bench.proxy.cut();
        until("the connection is lost", () -> client.disconnectedFor().compareTo(Duration.ZERO) > 0);
    }

    /** Starts each call on its own thread, and returns once each has blocked or ended. */
    private Map<String, Thread> startAll() throws Exception {
        Map<String, Thread> threads = new LinkedHashMap<>();
        calls.forEach((name, call) -> {
            Thread thread = new Thread(
                    () -> {
                        var unusedOutcome = org.assertj.core.api.Assertions.catchThrowable(call);
                    },
                    name);
            thread.setDaemon(true);
            threads.put(name, thread);
            thread.start();
        });
        for (Thread thread : threads.values()) {
            until(thread.getName() + " blocks", () -> thread.getState() != Thread.State.RUNNABLE);
        }
        return threads;
    }

    private void closeAndAwait(Map<String, Thread> threads) throws InterruptedException {
        client.close();
        long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (Thread thread : threads.values()) {
            TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
        }
        assertThat(threads.values())
                .filteredOn(Thread::isAlive)
                .extracting(Thread::getName)
                .isEmpty();
    }
}
