package io.latchkey.spring.internal.connection;

import io.latchkey.client.ConnectTimeoutException;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Provides the lock client to calls that have a time limit, and decides how long they wait during an outage. A short
 * outage is awaited, because a server election must not make every instance skip a job. During a longer one, short
 * waits fail immediately, so that they do not occupy a scheduler's threads. Thread-safe.
 */
public final class LockClientSource {
    /**
     * The first connection, which is retried in the background until it succeeds or fails permanently.
     *
     * @param timedOut completes with the failure of the first attempt that timed out
     */
    private record Connection(CompletableFuture<LockClient> client, CompletableFuture<Throwable> timedOut) {}

    private final LockClients clients;
    private final Duration failoverTime;
    private final ReentrantLock guard = new ReentrantLock();
    private @Nullable Connection connection;

    /** @param failoverTime the duration after which an outage is no longer considered a failover */
    public LockClientSource(LockClients clients, Duration failoverTime) {
        this.clients = clients;
        this.failoverTime = failoverTime;
    }

    /**
     * Returns the client without blocking. The caller may complete or cancel the result, and reports its failure as
     * {@link #unavailable}.
     *
     * @param wait the caller's time limit, or null to wait indefinitely
     * @param optional whether the caller skips its work instead of waiting longer
     */
    public CompletableFuture<LockClient> client(@Nullable Duration wait, boolean optional) {
        boolean failsFast = wait != null && (optional || wait.compareTo(failoverTime) <= 0);
        CompletableFuture<LockClient> attempt = clients.clientAsync();
        if (attempt.isDone() && !attempt.isCompletedExceptionally()) {
            LockClient client = attempt.join();
            Optional<LatchkeyException> cause =
                    failsFast && isLongOutage(client) ? client.disconnectCause() : Optional.empty();
            return cause.isPresent()
                    ? CompletableFuture.failedFuture(cause.get())
                    : CompletableFuture.completedFuture(client);
        }
        Connection pending = connect(attempt);
        if (failsFast && pending.timedOut().isDone()) {
            return CompletableFuture.failedFuture(pending.timedOut().join());
        }
        CompletableFuture<LockClient> result = pending.client().copy();
        if (wait != null) {
            CompletableFuture<Boolean> elapsed = new CompletableFuture<Boolean>()
                    .completeOnTimeout(
                            true, failsFast ? 0 : TimeUnit.MILLISECONDS.convert(wait), TimeUnit.MILLISECONDS);
            // Asynchronous, because the caller may block, and the timer thread is shared by the whole JVM.
            var unusedFailure = pending.timedOut()
                    .thenAcceptBothAsync(
                            elapsed, (failure, _) -> result.completeExceptionally(failure), Thread::startVirtualThread);
            var unusedTimer = result.whenComplete((client, failure) -> elapsed.cancel(false));
        }
        return result;
    }

    /**
     * Returns the client for a call that does not wait for other lock holders.
     *
     * @throws LockUnavailableException if no server is reachable, or the thread is interrupted
     */
    public LockClient reachableClient() {
        try {
            return await(client(Duration.ZERO, true));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LockUnavailableException("interrupted while connecting", e);
        }
    }

    /** Waits for a result of {@link #client}. */
    public static LockClient await(CompletableFuture<LockClient> client) throws InterruptedException {
        try {
            return client.get();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof LatchkeyException known
                    ? unavailable(known)
                    : new IllegalStateException("cannot connect: " + e.getCause(), e);
        }
    }

    /** Gives callers one exception type, whether or not the client has ever been connected. */
    public static LockUnavailableException unavailable(LatchkeyException cause) {
        return new LockUnavailableException(
                "cannot acquire a lock: " + cause.getMessage(),
                cause,
                cause.rejection().orElse(null));
    }

    /** Returns whether the client is disconnected for a reason that waiting can resolve. */
    public boolean isOutage(LockClient client) {
        return client.state() != ConnectionState.CLOSED
                && client.disconnectCause()
                        .filter(cause -> cause.rejection().isEmpty())
                        .isPresent();
    }

    /** Returns whether the client has been disconnected for longer than a failover takes. */
    public boolean isLongOutage(LockClient client) {
        return client.state() != ConnectionState.CLOSED
                && client.disconnectedFor().compareTo(failoverTime) >= 0;
    }

    private Connection connect(CompletableFuture<LockClient> attempt) {
        LazyClient<LockClient> lazy = clients.ours().getObject();
        guard.lock();
        try {
            if (connection == null || connection.client().isDone()) {
                connection = new Connection(new CompletableFuture<>(), new CompletableFuture<>());
                follow(lazy, attempt, connection);
            }
            return connection;
        } finally {
            guard.unlock();
        }
    }

    private static void follow(
            LazyClient<LockClient> lazy, CompletionStage<LockClient> attempt, Connection connection) {
        var unused = attempt.whenComplete((client, failure) -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            if (failure == null) {
                connection.client().complete(client);
            } else if (cause instanceof ConnectTimeoutException) {
                connection.timedOut().complete(cause);
                follow(lazy, lazy.open(), connection);
            } else {
                connection.client().completeExceptionally(failure);
            }
        });
    }
}
