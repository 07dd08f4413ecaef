package io.latchkey.client.internal.net;

import io.latchkey.client.session.MonotonicClock;
import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action after the application's shutdown hooks have returned, when the JVM is about to halt. The action is
 * skipped if that cannot be established, or if the JVM has child processes.
 *
 * <p>The JVM has no API for this. One thread starts all hooks, and then joins them in the same order. So the earlier
 * hooks have returned once it joins this one, and the later hooks are the threads that existed, but had not started,
 * when it started this one. {@link HaltGate} then confirms that no hook remains.
 */
final class LastShutdownHook extends Thread {
    private static final String NAME = "latchkey-halt";
    private static final long POLL_MILLIS = 5;
    /** Bounds the delay of the exit if a thread is mistaken for a hook. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(30);

    private final Runnable action;
    private Thread starter = this;
    private Set<Thread> startedEarlier = Set.of();
    private long firstNewId;
    private volatile boolean cancelled;

    private LastShutdownHook(Runnable action) {
        super(NAME);
        this.action = action;
    }

    /** See {@link Network#beforeHalt}. */
    static Runnable register(Runnable action) {
        LastShutdownHook hook = new LastShutdownHook(action);
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            return () -> {}; // Shutdown is already in progress.
        }
        return hook::cancel;
    }

    private void cancel() {
        cancelled = true;
        try {
            Runtime.getRuntime().removeShutdownHook(this);
        } catch (IllegalStateException e) {
            interrupt(); // Shutdown is in progress, and this hook need not wait for the others.
        }
    }

    @Override
    public void start() {
        starter = currentThread();
        firstNewId = new Thread(NAME).threadId();
        startedEarlier = getAllStackTraces().keySet();
        super.start();
    }

    @Override
    public void run() {
        try {
            long end = deadline(WAIT_MAX);
            if (awaitWaiting(starter, this, end) && awaitLaterHooks(end)) {
                HaltGate.add(starter, () -> {
                    if (!cancelled) {
                        action.run();
                    }
                });
            }
        } catch (InterruptedException e) {
            interrupt();
        }
    }

    /** Returns whether the thread waits for the monitor, or in it, before the deadline. */
    static boolean awaitWaiting(Thread starter, Object monitor, long end) throws InterruptedException {
        while (remaining(end).isPositive()) {
            ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(starter.threadId());
            if (info == null) {
                return false; // A virtual thread has called System.exit.
            }
            @Nullable LockInfo awaited = info.getLockInfo();
            if (awaited != null && awaited.getIdentityHashCode() == System.identityHashCode(monitor)) {
                return true;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        return false;
    }

    /**
     * Skips the hooks of other clients, which wait for this one. It also skips daemons, because the carrier that an
     * earlier hook is just starting looks like a later hook, but never ends.
     */
    private boolean awaitLaterHooks(long end) throws InterruptedException {
        for (Thread thread : getAllStackTraces().keySet()) {
            boolean hook = thread.threadId() < firstNewId
                    && !thread.isDaemon()
                    && !startedEarlier.contains(thread)
                    && !thread.getName().equals(NAME);
            if (hook && !thread.join(remaining(end))) {
                return false;
            }
        }
        return true;
    }

    static long deadline(Duration wait) {
        return MonotonicClock.system().nanos() + wait.toNanos();
    }

    private static Duration remaining(long end) {
        return Duration.ofNanos(end - MonotonicClock.system().nanos());
    }
}
