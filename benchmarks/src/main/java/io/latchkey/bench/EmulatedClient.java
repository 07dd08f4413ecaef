package io.latchkey.bench;

import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.internal.net.TlsNetwork;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session alive with the requests and timing of a real client, which would need threads or a process of its own.
 * It has one timer, and is confined to the network's thread.
 */
abstract class EmulatedClient implements FleetClient {
    private static final long START_SECONDS = 60;

    /**
     * @param servers the servers in the order in which the client tries them
     * @param token null if the servers have no users
     */
    record Settings(
            Network network,
            SSLContext tls,
            List<InetSocketAddress> servers,
            int timeoutMs,
            @Nullable String token) {}

    final Settings settings;
    private final CompletableFuture<FleetClient> started = new CompletableFuture<>();
    private volatile long renewedNanos = System.nanoTime();
    private volatile boolean lost;
    private @Nullable Connection connection;
    private @Nullable Connection overdue;
    private int failuresBeforeOverdue;
    private Runnable cancelTimer = () -> {};
    private int failures;
    private int attempt;

    EmulatedClient(Settings settings) {
        this.settings = settings;
    }

    /** Blocks until the client has a session. */
    final FleetClient start() throws InterruptedException, ExecutionException, TimeoutException {
        settings.network().offer(this::begin);
        return started.get(START_SECONDS, TimeUnit.SECONDS);
    }

    abstract void begin();

    abstract void onBytes(byte[] bytes);

    /** Called when the connection has ended, or could not be opened. */
    abstract void onDisconnected();

    /** Passes on the connection to the current server. The timer ends the attempt unless it is replaced in time. */
    final void withConnection(long timeoutMs, Consumer<Connection> then) {
        setTimer(timeoutMs, this::moveOn);
        if (connection != null) {
            then.accept(connection);
            return;
        }
        int current = ++attempt;
        InetSocketAddress server =
                settings.servers().get(failures % settings.servers().size());
        // A new network for each attempt, because it would extend the timeout of later ones.
        new TlsNetwork(settings.network(), settings.tls())
                .connect(
                        server,
                        timeoutMs,
                        opened -> {
                            if (current != attempt) {
                                opened.close();
                                return;
                            }
                            connection = opened;
                            listenTo(opened);
                            then.accept(opened);
                        },
                        reason -> {
                            if (current == attempt) {
                                moveOn();
                            }
                        });
    }

    private void listenTo(Connection opened) {
        opened.listen(
                bytes -> {
                    if (opened.equals(overdue)) {
                        returnToOverdue();
                    }
                    onBytes(bytes);
                },
                reason -> {
                    if (opened.equals(connection)) {
                        moveOn();
                    }
                });
    }

    /** Leaves the current server, but returns if it responds before another one has renewed the session. */
    final void hedge() {
        overdue = connection;
        failuresBeforeOverdue = failures;
        connection = null;
        moveOn();
    }

    private void returnToOverdue() {
        disconnect();
        connection = overdue;
        overdue = null;
        failures = failuresBeforeOverdue;
        onReturned();
    }

    /** Called before the response of the server that {@link #hedge} has left. */
    void onReturned() {}

    private void closeOverdue() {
        if (overdue != null) {
            overdue.close();
            overdue = null;
        }
    }

    /** Leaves the current server. */
    final void moveOn() {
        disconnect();
        failures++;
        onDisconnected();
    }

    private void disconnect() {
        attempt++;
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    /** Returns the number of times that the client has left a server. */
    final int failures() {
        return failures;
    }

    /** Replaces the timer. */
    final void setTimer(long millis, Runnable task) {
        cancelTimer.run();
        cancelTimer = settings.network().schedule(Math.max(1, millis), false, task);
    }

    final void onRenewed(long sentNanos) {
        closeOverdue();
        renewedNanos = sentNanos;
        started.complete(this);
    }

    final void onSessionLost() {
        closeOverdue();
        lost = true;
    }

    final long millisSinceRenewal() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - renewedNanos);
    }

    @Override
    public final long renewedNanos() {
        return renewedNanos;
    }

    @Override
    public final boolean hasLostSession() {
        return lost;
    }
}
