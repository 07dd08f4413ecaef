package io.latchkey.testing.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Calls a service continuously through one consumer, and records which instance responded. */
final class Traffic implements AutoCloseable {
    /** With round-robin balancing, this many consecutive calls reach every listed instance. */
    private static final int WINDOW = 20;

    private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private final String consumer;
    private final List<String> responders = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private final List<Exception> failures = new CopyOnWriteArrayList<>();
    private volatile boolean closed;
    private int droppedAt;

    Traffic(String consumer, Callable<String> call) {
        this.consumer = consumer;
        thread = new Thread(() -> run(call), consumer);
        thread.setDaemon(true);
        thread.start();
    }

    private void run(Callable<String> call) {
        try {
            while (!closed) {
                responders.add(call.call());
                LockSupport.parkNanos(PACE_NANOS);
            }
        } catch (Exception e) {
            failures.add(e);
        }
    }

    /** Fails if any call has failed, which is what an empty instance list causes. */
    private void await(String what, Predicate<List<String>> condition) throws TimeoutException {
        Waiting.until(consumer + " " + what, () -> !failures.isEmpty() || condition.test(List.copyOf(responders)));
        if (!failures.isEmpty()) {
            throw new AssertionError("a call of " + consumer + " failed", failures.get(0));
        }
    }

    /** Waits until each of the instances has responded to a new call. */
    void awaitResponsesFrom(String... instances) throws TimeoutException {
        int before = responders.size();
        await(
                "calls " + List.of(instances),
                all -> all.subList(before, all.size()).containsAll(List.of(instances)));
    }

    void awaitDropped(String instance) throws TimeoutException {
        await("stops calling " + instance, all -> all.size() - all.lastIndexOf(instance) > WINDOW);
        droppedAt = responders.lastIndexOf(instance) + 1;
    }

    /** Waits for new responses from these instances, and asserts that no other has responded since {@link #awaitDropped}. */
    void assertStillCallsOnly(String... instances) throws TimeoutException {
        awaitResponsesFrom(instances);
        List<String> all = List.copyOf(responders);
        assertThat(all.subList(droppedAt, all.size())).as(consumer).containsOnly(instances);
    }

    @Override
    public void close() {
        closed = true;
    }
}
