package io.latchkey.client.internal.recipe;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.session.Loop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An operation that the application waits for, usually with a timeout. It completes once, and cleans up before the
 * caller is notified. Confined to the event loop unless noted.
 *
 * @param <T> the result type
 */
public abstract class PendingOperation<T> {
    private static final Duration LONGEST = Duration.ofDays(3650);

    protected final SharedClientState core;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private Loop.@Nullable Timer timer;
    private boolean done;

    /** Thread-safe. */
    protected PendingOperation(SharedClientState core) {
        this.core = core;
    }

    /** Returns the minimum timer duration for a wait, in milliseconds. */
    public static long millis(Duration wait) {
        if (wait.isNegative()) {
            throw new IllegalArgumentException("the wait time must not be negative, but is " + wait);
        }
        return wait.compareTo(LONGEST) > 0
                ? LONGEST.toMillis()
                : wait.plusNanos(999_999).toMillis();
    }

    // Application methods, which are thread-safe.

    /** Blocks for the result. Throws before starting if the thread must not block or is interrupted. */
    public T await() throws InterruptedException {
        core.checkMayWait();
        core.onLoop(this::start);
        try {
            return core.await(result);
        } catch (InterruptedException e) {
            core.onLoop(this::withdraw);
            throw e;
        }
    }

    /** Starts the operation asynchronously. Cancelling or failing the returned future withdraws it. */
    public CompletionStage<T> async() {
        core.onLoop(this::start);
        CompletableFuture<T> outer = core.callbacks().publish(result).toCompletableFuture();
        var unused = outer.whenComplete((value, failure) -> {
            if (failure != null) { // A no-op if the operation itself failed.
                core.onLoop(this::withdraw);
            }
        });
        return outer;
    }

    /** Completes on the event loop. */
    public final CompletableFuture<T> result() {
        return result;
    }

    // Subclass hooks.

    public abstract void start();

    /** Abandons the operation because the caller no longer needs the result. */
    public abstract void withdraw();

    /** Releases the operation's resources. Runs once. */
    protected abstract void onEnd();

    // Timing and completion.

    public final boolean isDone() {
        return done;
    }

    /** Runs a task after the delay unless the operation has completed. Replaces any previously scheduled task. */
    protected final void after(long millis, Runnable then) {
        if (timer != null) {
            timer.cancel();
        }
        timer = core.loop().after(Math.max(1, millis), then);
    }

    /** Ends the operation. {@link #succeed} or {@link #fail} delivers the result. */
    protected final void end() {
        if (!done) {
            done = true;
            if (timer != null) {
                timer.cancel();
            }
            onEnd();
        }
    }

    /** Completes with a value. Returns false if already completed or cancelled. */
    protected final boolean succeed(T value) {
        end();
        return result.complete(value);
    }

    /** Fails the operation unless it has ended. */
    protected void fail(LatchkeyException reason) {
        if (!done) {
            end();
            result.completeExceptionally(reason);
        }
    }
}
