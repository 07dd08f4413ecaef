package io.latchkey.client.internal.election;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;

/** Tracks the threads that run one candidate's callbacks, so that a step-down never waits for its own caller. */
final class CallbackTracker {
    private final Set<Thread> running = ConcurrentHashMap.newKeySet();

    /** Runs a callback on the executor. The result completes normally when the callback returns or throws. */
    CompletableFuture<Void> submit(Executor executor, Runnable callback) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        executor.execute(() -> {
            running.add(Thread.currentThread());
            try {
                callback.run();
            } finally {
                running.remove(Thread.currentThread());
                done.complete(null);
            }
        });
        return done;
    }

    boolean isInCallback() {
        return running.contains(Thread.currentThread());
    }
}
