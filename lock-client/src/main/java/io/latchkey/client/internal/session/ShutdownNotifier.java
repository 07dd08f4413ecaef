package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.ExitWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Notifies the servers when the process exits without closing the client, for example on a signal. The session stays
 * open until the process is gone, because other threads may still be working under its locks. Confined to the event loop.
 */
public final class ShutdownNotifier {
    /** Long enough for a response from anywhere on a busy machine, and short enough not to be noticed at exit. */
    private static final long MILLIS_MAX = 1_000;

    /** Long enough for an fsync on a busy disk. */
    private static final long CLOSE_MILLIS_MAX = 5_000;

    private final SharedClientState core;
    private final List<Subscriber> subscribers = new ArrayList<>();
    private @Nullable ExitWatch watch;

    /** A subscription that reports how its instance exits. Called on the event loop. */
    public interface Subscriber {
        /** Reports that the application has crashed. */
        void reportCrash(String description);

        /**
         * Sends the last report, and unsubscribes unless the process is crashing. Shutdown waits for the result.
         *
         * @param failure describes the crash, or is null for a clean exit
         */
        CompletableFuture<?> leave(@Nullable String failure);
    }

    ShutdownNotifier(SharedClientState core) {
        this.core = core;
    }

    public void add(Subscriber subscriber) {
        subscribers.add(subscriber);
        if (watch == null) {
            watch = core.loop().network().watchExit(this::notifyServers, this::reportCrash);
        }
    }

    public void remove(Subscriber subscriber) {
        subscribers.remove(subscriber);
        if (subscribers.isEmpty() && watch != null) {
            watch.cancel();
            watch = null;
        }
    }

    /**
     * Makes the session end with the process, instead of a session timeout later. Only the operating system can detect when
     * the last thread has stopped: it closes the connection. A proxy can close it too, so the server accepts that as
     * evidence only once the application's shutdown hooks have returned. Thread-safe.
     *
     * @return cancels this
     */
    public Runnable endSessionWithProcess() {
        return core.loop().network().beforeHalt(() -> {
            CompletableFuture<Void> announced = new CompletableFuture<>();
            core.onLoop(() -> core.session().announceExit(() -> announced.complete(null)));
            await(announced, MILLIS_MAX);
        });
    }

    /** Describes the crash that is terminating the process, or returns null if there is none. */
    public @Nullable String failure() {
        return watch == null ? null : watch.failure();
    }

    /** Sends the last reports of all subscriptions. Completes when the server has them. */
    CompletableFuture<?> leaveAll() {
        String failure = failure();
        return CompletableFuture.allOf(List.copyOf(subscribers).stream()
                .map(subscriber -> subscriber.leave(failure))
                .toArray(CompletableFuture[]::new));
    }

    /** Other threads can keep the process alive indefinitely, so this cannot wait for the exit. */
    private void reportCrash(String description) {
        core.onLoop(() -> subscribers.forEach(subscriber -> subscriber.reportCrash(description)));
    }

    private void notifyServers() {
        CompletableFuture<Void> reported = new CompletableFuture<>();
        core.onLoop(() -> {
            var unused = leaveAll().whenComplete((nothing, failure) -> reported.complete(null));
        });
        await(reported, MILLIS_MAX);
    }

    /** Waits a few seconds at most for subscribers to leave. Must not be called on the event loop. */
    static void awaitClose(CompletableFuture<?> left) {
        await(left, CLOSE_MILLIS_MAX);
    }

    private static void await(CompletableFuture<?> left, long millis) {
        try {
            left.get(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException | ExecutionException e) {
            // The servers will notice the absence, and the previous local snapshot remains valid.
        }
    }
}
