package io.latchkey.client;

import io.latchkey.client.testing.ClientTestBed;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The recipes that a client can wait for. */
enum WaitTarget {
    LOCK,
    MULTI_LOCK,
    SEMAPHORE;

    CompletableFuture<? extends AutoCloseable> acquireAsync(LockClient client, String name, AcquireOptions options) {
        return switch (this) {
            case LOCK -> client.lock(name + "/a").acquireAsync(options).toCompletableFuture();
            case MULTI_LOCK ->
                client.all(name + "/a", name + "/b").acquireAsync(options).toCompletableFuture();
            case SEMAPHORE -> client.semaphore(name, 2).acquireAsync(2, options).toCompletableFuture();
        };
    }

    /** Returns the number of waiters and holders under {@code name}. */
    int entries(ClientTestBed bench, String name) {
        return List.of("a", "b", "locks", "leases").stream()
                .mapToInt(part -> bench.queued(name + "/" + part))
                .sum();
    }
}
