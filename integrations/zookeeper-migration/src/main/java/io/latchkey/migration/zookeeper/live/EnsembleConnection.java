package io.latchkey.migration.zookeeper.live;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.RequestedFeatures;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SessionConfig;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.session.NetworkLoop;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The copying thread's connection to one of the two clusters. Requests run in order and wait indefinitely for a
 * connection. The client's own connect method is not used, because it times out without reporting what it is waiting
 * for.
 */
final class EnsembleConnection implements AutoCloseable {
    private static final int QUEUED_MAX = 100_000;

    /** The default request size limit, less an allowance for the header and the ACL. */
    private static final int LARGE_WRITE_BYTES = (1 << 20) - (4 << 10);

    private static final int LARGE_WRITE_ATTEMPTS = 3;
    private static final long RETRY_MILLIS = 50;
    private static final long LOOP_STOP_MILLIS = 2_000;
    private static final Duration FOREVER = Duration.ofDays(10_000);

    /** The display name. */
    final String name;

    private final ClientOptions options;
    private final TaskQueue tasks;
    private final NetworkLoop loop = NetworkLoop.own();
    private final ZkSession session;
    private final String untried;
    private volatile boolean authRejected;
    private int outstanding;

    /** Starts connecting. */
    EnsembleConnection(String name, ClientOptions options, TaskQueue tasks) {
        this.name = name;
        this.options = options;
        this.tasks = tasks;
        SessionConfig config = new SessionConfig(
                options.servers(),
                (int) options.sessionTimeout().toMillis(),
                FOREVER.toMillis(),
                RequestedFeatures.STOCK,
                QUEUED_MAX,
                options.tls(),
                options.signIn());
        session = new ZkSession(config, loop, options.clock());
        untried = session.lastError();
        loop.execute(() -> {
            session.start();
            // This request waits for a connection, and fails only if the servers reject the credentials.
            session.submit(
                    ZkRequest.sync("/"), null, outcome -> authRejected = outcome.code() == ResultCode.UNAVAILABLE);
        });
    }

    /** Returns the name and addresses, for messages. */
    String describe() {
        return name + " at " + options.servers().servers();
    }

    /** Returns whether there is a connection. */
    boolean isConnected() {
        return session.state() == ConnectionState.CONNECTED;
    }

    /** Returns whether the servers rejected the credentials before any connection was established. */
    boolean authRejected() {
        return authRejected;
    }

    /** Returns why there is no connection. */
    String connectionError() {
        String error = session.lastError();
        return error.equals(untried) ? "no response yet" : error;
    }

    /** Returns how long to wait for the first connection. */
    Duration connectTimeout() {
        return options.connectTimeout();
    }

    /** Returns whether this client authenticates, so that the servers know its identity. */
    boolean isAuthenticated() {
        return options.signIn() != null;
    }

    /** Returns the number of outstanding requests. */
    int outstanding() {
        return outstanding;
    }

    /** Sends a request, retrying across connections until there is a response. */
    <R> void send(ZkRequest<R> request, Consumer<RequestResult<R>> then) {
        send(request, Integer.MAX_VALUE, then);
    }

    /**
     * Like {@link #send}, but a large write fails with {@code CONNECTION_LOST} after a few attempts, because a server
     * closes the connection on a request above its size limit.
     */
    <R> void sendWrite(ZkRequest<R> request, int bytes, Consumer<RequestResult<R>> then) {
        send(request, bytes > LARGE_WRITE_BYTES ? LARGE_WRITE_ATTEMPTS : Integer.MAX_VALUE, then);
    }

    private <R> void send(ZkRequest<R> request, int attempts, Consumer<RequestResult<R>> then) {
        outstanding++;
        Consumer<RequestResult<R>> answered = outcome -> tasks.add(() -> {
            outstanding--;
            then.accept(outcome);
        });
        loop.execute(() -> submit(request, attempts, answered));
    }

    private <R> void submit(ZkRequest<R> request, int attempts, Consumer<RequestResult<R>> then) {
        session.submit(request, null, outcome -> {
            switch (outcome.code()) {
                case CONNECTION_LOST -> {
                    if (attempts > 1) {
                        submit(request, attempts - 1, then);
                    } else {
                        then.accept(outcome);
                    }
                }
                case THROTTLED, UNAVAILABLE -> loop.after(RETRY_MILLIS, () -> submit(request, attempts, then));
                default -> then.accept(outcome);
            }
        });
    }

    /** Returns a watcher that passes changes to the copying thread. */
    Watcher watcher(Consumer<String> changedPath) {
        return event -> tasks.add(() -> changedPath.accept(event.path()));
    }

    /**
     * Sets the action to run after each later connection, and the one to run before it if the session and its watches
     * have expired.
     */
    void onState(Runnable connected, Runnable expired) {
        loop.execute(() -> session.addListener((state, about) -> {
            if (state == ConnectionState.CONNECTED) {
                tasks.add(connected);
            } else if (state == ConnectionState.EXPIRED) {
                tasks.add(expired);
            }
        }));
    }

    /** Closes the session and waits briefly for confirmation. */
    @Override
    public void close() {
        CountDownLatch closed = new CountDownLatch(1);
        loop.execute(() -> session.close(closed::countDown));
        try {
            boolean unused = closed.await(options.sessionTimeout().toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            loop.shutdown(LOOP_STOP_MILLIS);
        }
    }
}
