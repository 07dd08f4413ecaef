package io.latchkey.client.internal.net;

import io.latchkey.client.session.MonotonicClock;
import java.util.Arrays;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Observes the JVM's exit with a shutdown hook and a default uncaught exception handler, which delegates to the previous
 * one. The JVM does not reveal the status that is passed to {@code System.exit}.
 */
final class JvmExitWatch implements ExitWatch, Thread.UncaughtExceptionHandler {
    /** A process that outlives the failure of a thread other than the main one by this long has survived it. */
    private static final long UNWIND_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Guards the chain of default handlers, in which each client has a link. */
    private static final ReentrantLock CHAIN = new ReentrantLock();

    private final Thread hook;
    private final Consumer<String> onMainFailed;
    private volatile Thread.@Nullable UncaughtExceptionHandler next;
    private volatile @Nullable String mainFailure;
    private volatile @Nullable ThreadFailure lastFailure;

    private record ThreadFailure(String description, long nanos) {}

    private JvmExitWatch(Runnable onExit, Consumer<String> onMainFailed) {
        this.hook = new Thread(onExit, "latchkey-goodbye");
        this.onMainFailed = onMainFailed;
    }

    /** See {@link Network#watchExit}. */
    static ExitWatch start(Runnable onExit, Consumer<String> onMainFailed) {
        JvmExitWatch watch = new JvmExitWatch(onExit, onMainFailed);
        try {
            Runtime.getRuntime().addShutdownHook(watch.hook);
        } catch (IllegalStateException e) {
            return NONE; // Shutdown is already in progress.
        }
        CHAIN.lock();
        try {
            watch.next = Thread.getDefaultUncaughtExceptionHandler();
            Thread.setDefaultUncaughtExceptionHandler(watch);
        } finally {
            CHAIN.unlock();
        }
        return watch;
    }

    @Override
    @SuppressWarnings("SystemOut") // Without another handler, the output must be the JVM's own.
    public void uncaughtException(Thread thread, Throwable error) {
        // Omit the message, which may contain a secret.
        String description = "the application failed with " + error.getClass().getName();
        if (thread.getName().equals("main")) {
            mainFailure = description;
            onMainFailed.accept(description);
        } else if (!thread.isDaemon()) {
            lastFailure = new ThreadFailure(description, MonotonicClock.system().nanos());
        }
        Thread.UncaughtExceptionHandler delegate = next;
        if (delegate != null) {
            delegate.uncaughtException(thread, error);
        } else {
            System.err.print("Exception in thread \"" + thread.getName() + "\" ");
            error.printStackTrace(System.err);
        }
    }

    @Override
    public @Nullable String failure() {
        if (!isShuttingDown()) {
            return null;
        }
        Collection<StackTraceElement[]> exiting = Thread.getAllStackTraces().values().stream()
                .filter(stack -> contains(stack, "java.lang.Shutdown.runHooks"))
                .toList();
        if (exiting.stream().anyMatch(stack -> contains(stack, "java.lang.Terminator"))) {
            return null; // a termination signal
        }
        ThreadFailure last = lastFailure;
        if (mainFailure != null) {
            return mainFailure;
        } else if (last != null && MonotonicClock.system().nanos() - last.nanos() < UNWIND_NANOS) {
            return last.description();
        }
        return exiting.stream().anyMatch(stack -> contains(stack, "java.lang.Thread.dispatchUncaughtException"))
                ? "the application exited after an uncaught exception"
                : null;
    }

    private static boolean contains(StackTraceElement[] stack, String prefix) {
        return Arrays.stream(stack)
                .anyMatch(frame -> (frame.getClassName() + "." + frame.getMethodName()).startsWith(prefix));
    }

    private static boolean isShuttingDown() {
        try {
            Runtime.getRuntime().removeShutdownHook(new Thread("latchkey-probe"));
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The chain links these objects.
    public void cancel() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            return; // Too late: the hook runs concurrently and finds nothing to do.
        }
        CHAIN.lock();
        try {
            Thread.UncaughtExceptionHandler link = Thread.getDefaultUncaughtExceptionHandler();
            if (link == this) {
                Thread.setDefaultUncaughtExceptionHandler(next);
            }
            while (link instanceof JvmExitWatch other) {
                if (other.next == this) {
                    other.next = next;
                }
                link = other.next;
            }
        } finally {
            CHAIN.unlock();
        }
    }
}
