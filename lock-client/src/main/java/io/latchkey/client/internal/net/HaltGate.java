package io.latchkey.client.internal.net;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Holds up the JVM after its last shutdown hook, and runs actions then. {@link LastShutdownHook} alone cannot see the
 * hooks that are virtual threads.
 *
 * <p>After the hooks, the JVM locks the class that implements {@code File.deleteOnExit}, so a thread that waits for that
 * monitor has joined them all. The actions are skipped if it does not arrive.
 */
final class HaltGate {
    /** Short, because the gate also blocks {@code File.deleteOnExit}. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(3);

    private static final Queue<Runnable> ACTIONS = new ConcurrentLinkedQueue<>();
    private static final AtomicBoolean STARTED = new AtomicBoolean();
    private static final CountDownLatch CLOSED = new CountDownLatch(1);

    private HaltGate() {}

    /**
     * Must be called by a shutdown hook.
     *
     * @param starter the thread that runs the shutdown
     */
    static void add(Thread starter, Runnable action) throws InterruptedException {
        ACTIONS.add(action);
        if (STARTED.compareAndSet(false, true)) {
            Thread.ofPlatform().name("latchkey-halt-gate").daemon().start(() -> guard(starter));
        }
        CLOSED.await();
    }

    private static void guard(Thread starter) {
        try {
            Class<?> gate = Class.forName("java.io.DeleteOnExitHook");
            synchronized (gate) {
                CLOSED.countDown();
                // A child process outlives this one, and can continue its work.
                if (LastShutdownHook.awaitWaiting(starter, gate, LastShutdownHook.deadline(WAIT_MAX))
                        && ProcessHandle.current().children().findAny().isEmpty()) {
                    ACTIONS.forEach(Runnable::run);
                }
            }
        } catch (ClassNotFoundException otherRuntime) {
            ACTIONS.clear();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            CLOSED.countDown();
        }
    }
}
