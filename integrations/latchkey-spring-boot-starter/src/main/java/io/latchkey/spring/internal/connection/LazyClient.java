package io.latchkey.spring.internal.connection;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that connects on first use, so that an application that does not need it yet can start without a server.
 * Thread-safe.
 */
public final class LazyClient<C> implements AutoCloseable {
    private final String use;
    private final Duration attemptTime;
    private final Supplier<CompletionStage<C>> connect;
    private final Function<C, ConnectionState> state;
    private final Consumer<C> close;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable CompletableFuture<C> attempt;
    private volatile @Nullable Throwable lastFailure;
    private volatile boolean closed;
    private volatile boolean disabled;

    /**
     * Creates an unconnected client.
     *
     * @param use its purpose, in one word
     * @param attemptTime the connect timeout, and the minimum interval between attempts
     * @param connect starts a connection attempt
     */
    public LazyClient(
            String use,
            Duration attemptTime,
            Supplier<CompletionStage<C>> connect,
            Function<C, ConnectionState> state,
            Consumer<C> close) {
        this.use = use;
        this.attemptTime = attemptTime;
        this.connect = connect;
        this.state = state;
        this.close = close;
    }

    /** Prevents all connection attempts. */
    public void disable() {
        disabled = true;
    }

    /**
     * Returns the client or the current connection attempt, starting a new one if the last failed.
     *
     * @throws IllegalStateException if it is disabled
     */
    CompletionStage<C> open() {
        if (disabled) {
            throw new IllegalStateException(
                    "cannot use the Latchkey client for " + use
                            + ", because latchkey.enabled is false; enable the starter, and use latchkey-test to run a server in tests");
        }
        lock.lock();
        try {
            if (closed) {
                return CompletableFuture.failedFuture(
                        new ServiceUnavailableException("the application is shutting down"));
            }
            CompletableFuture<C> last = attempt;
            if (last == null || last.isCompletedExceptionally()) {
                last = connect.get().toCompletableFuture();
                attempt = last;
            }
            return last;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Returns the client, blocking while it connects.
     *
     * @throws ServiceUnavailableException if no session is established in time
     */
    public C client() {
        try {
            return open().toCompletableFuture().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceUnavailableException("interrupted while connecting");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof ServiceUnavailableException known) {
                throw known;
            }
            throw new IllegalStateException("cannot connect: " + e.getCause(), e);
        }
    }

    /** Invokes the callback once connected, however long that takes, but never after this is closed. */
    public void onceOpen(Consumer<C> then) {
        if (disabled) {
            return;
        }
        // Rejected credentials fail immediately, which would otherwise cause a busy loop.
        CompletableFuture<Void> over =
                new CompletableFuture<Void>().completeOnTimeout(null, attemptTime.toMillis(), TimeUnit.MILLISECONDS);
        var unused = open().whenComplete((client, failure) -> {
            lastFailure = failure;
            if (failure == null) {
                then.accept(client);
            } else if (!closed) {
                var unusedNext = over.thenRunAsync(() -> onceOpen(then), Thread::startVirtualThread);
            }
        });
    }

    /** Returns why the last attempt of {@link #onceOpen} failed. */
    public Optional<String> failure() {
        return Optional.ofNullable(lastFailure)
                .map(each -> each instanceof CompletionException ? each.getCause() : each)
                .map(Throwable::getMessage);
    }

    /** Returns the connection state, or null if the client has not been used. */
    public @Nullable ConnectionState state() {
        C client = ifOpen();
        return client != null ? state.apply(client) : attempt == null ? null : ConnectionState.CONNECTING;
    }

    /** Returns the client if it is connected, without connecting it. */
    @Nullable
    C ifOpen() {
        CompletableFuture<C> last = attempt;
        return last != null && last.isDone() && !last.isCompletedExceptionally() ? last.join() : null;
    }

    /** Closes the client. If it is still connecting, it is closed as soon as it has connected. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true; // No further attempt starts.
        } finally {
            lock.unlock();
        }
        CompletableFuture<C> last = attempt;
        if (last != null) {
            var unused = last.thenAccept(close);
        }
    }

    @Override
    public String toString() {
        return use;
    }
}
