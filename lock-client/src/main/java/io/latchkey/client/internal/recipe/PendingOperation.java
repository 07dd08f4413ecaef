package io.latchkey.client.internal.recipe;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.session.Loop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Something that an application waits for, mostly for a limited time. Its result comes only once, and what was needed
 * for it is cleaned up before anybody is told. Loop only, unless it says otherwise.
 *
 * @param <T> the result
 */
public abstract class PendingOperation<T> {
    private static final Duration LONGEST = Duration.ofDays(3650);

    protected final SharedClientState core;
    private final CompletableFuture<T> result = new CompletableFuture<>();
    private Loop.@Nullable Timer timer;
    private boolean over;

    /** Prepares it. Any thread. */
    protected PendingOperation(SharedClientState core) {
        this.core = core;
    }

    /** How many milliseconds a timer has to run for a wait, at least. */
    public static long millis(Duration wait) {
        if (wait.isNegative()) {
            throw new IllegalArgumentException("the wait time must not be negative, but is " + wait);
        }
        return wait.compareTo(LONGEST) > 0
                ? LONGEST.toMillis()
                : wait.plusNanos(999_999).toMillis();
    }

    // ---- for the application, any thread

    /** Waits in this thread. Throws before it begins, if the thread must not block or is interrupted. */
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

    /** Waits without a thread. If the stage's future is cancelled, or made to fail, the wait is withdrawn. */
    public CompletionStage<T> async() {
        core.onLoop(this::start);
        CompletableFuture<T> outer = core.callbacks().publish(result).toCompletableFuture();
        var unused = outer.whenComplete((value, failure) -> {
            if (failure != null) { // if the result itself has failed, this finds nothing to do
                core.onLoop(this::withdraw);
            }
        });
        return outer;
    }

    /** Completes on the loop. */
    public final CompletableFuture<T> result() {
        return result;
    }

    // ---- what each kind does

    /** Begins. */
    public abstract void start();

    /** Gives up, since nobody wants the result any more. */
    public abstract void withdraw();

    /** Cleans up what was needed; runs once. */
    protected abstract void onEnd();

    // ---- its time and its end

    /** Whether it has ended. */
    public final boolean isDone() {
        return over;
    }

    /** Runs a task after that time, unless the result has come by then. Replaces the task that was set before. */
    protected final void after(long millis, Runnable then) {
        if (timer != null) {
            timer.cancel();
        }
        timer = core.loop().after(Math.max(1, millis), then);
    }

    /** Ends the wait. {@link #succeed} or {@link #fail} tells the result. */
    protected final void end() {
        if (!over) {
            over = true;
            if (timer != null) {
                timer.cancel();
            }
            onEnd();
        }
    }

    /** Completes with this value. False if there is a result already, or nobody wants it any more. */
    protected final boolean succeed(T value) {
        end();
        return result.complete(value);
    }

    /** Fails with this exception, unless it has ended. */
    protected void fail(LatchkeyException why) {
        if (!over) {
            end();
            result.completeExceptionally(why);
        }
    }
}
