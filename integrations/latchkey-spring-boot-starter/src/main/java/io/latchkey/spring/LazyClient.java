package io.latchkey.spring;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.ServiceUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client that connects when it is first needed. So an application that does not need it yet starts without a server.
 * Any thread.
 */
final class LazyClient<C> implements AutoCloseable {
    private final String use;
    private final Duration attemptTime;
    private final Supplier<CompletionStage<C>> connect;
    private final Function<C, ConnectionState> state;
    private final Consumer<C> close;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable CompletableFuture<C> attempt;
    private volatile boolean closed;

    /**
     * Does not connect yet.
     *
     * @param use         what it is for, in one word
     * @param attemptTime how long {@code connect} may take, and how long after its begin it may be called again
     * @param connect     connects; its result is a client or a failure
     */
    LazyClient(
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

    /** The client, or the present attempt to connect. If the last attempt has failed, this begins another one. */
    CompletionStage<C> open() {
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
     * The client; waits while it connects.
     *
     * @throws ServiceUnavailableException when no server opens a session in time
     */
    C client() {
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

    /**
     * Calls back when there is a connection, however long that takes; but never after the application has closed this.
     */
    void onceOpen(Consumer<C> then) {
        // a server that refuses the sign-in does so at once, and would be asked without end
        CompletableFuture<Void> over =
                new CompletableFuture<Void>().completeOnTimeout(null, attemptTime.toMillis(), TimeUnit.MILLISECONDS);
        var unused = open().whenComplete((client, failure) -> {
            if (failure == null) {
                then.accept(client);
            } else if (!closed) {
                var unusedNext = over.thenRunAsync(() -> onceOpen(then));
            }
        });
    }

    /** The state of the connection; null as long as nobody has needed the client. */
    @Nullable
    ConnectionState state() {
        C client = ifOpen();
        return client != null ? state.apply(client) : attempt == null ? null : ConnectionState.CONNECTING;
    }

    /** The client if it is connected; does not connect it. */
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
            closed = true; // no attempt begins from now on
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
