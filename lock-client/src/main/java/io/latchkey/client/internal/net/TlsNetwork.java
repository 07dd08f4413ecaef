package io.latchkey.client.internal.net;

import io.latchkey.client.internal.net.Network.Connection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** Adds TLS to the connections of another network, with hostname verification. */
public final class TlsNetwork implements Network {
    private static final int TIMEOUT_FACTOR_MAX = 4;

    private final Network plain;
    private final SSLContext context;

    /**
     * Grows while handshakes time out. One slow server may be frozen, but several are busy with the clients of a failed
     * server, and every new attempt adds to their work.
     */
    private int timeoutFactor = 1;

    public TlsNetwork(Network plain, SSLContext context) {
        this.plain = plain;
        this.context = context;
    }

    @Override
    public void connect(
            InetSocketAddress address, long timeoutMillis, Consumer<Connection> connected, Consumer<String> failed) {
        SSLEngine engine = context.createSSLEngine(address.getHostString(), address.getPort());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        ConnectAttempt attempt = new ConnectAttempt(connected, failed);
        plain.connect(
                address,
                timeoutMillis,
                opened -> attempt.begin(opened, engine, timeoutFactor * timeoutMillis),
                attempt::fail);
    }

    /** One connection attempt, whose timeout includes the handshake. */
    private final class ConnectAttempt {
        private final Consumer<Connection> connected;
        private final Consumer<String> failed;
        private boolean finished;

        ConnectAttempt(Consumer<Connection> connected, Consumer<String> failed) {
            this.connected = connected;
            this.failed = failed;
        }

        void begin(Connection opened, SSLEngine engine, long timeoutMillis) {
            TlsConnection secure = TlsConnection.begin(opened, engine, this::succeed, this::fail);
            Runnable unused = schedule(timeoutMillis, false, () -> {
                if (!finished) {
                    timeoutFactor = Math.min(TIMEOUT_FACTOR_MAX, 2 * timeoutFactor);
                    secure.close();
                    fail("TLS handshake timed out after " + timeoutMillis
                            + " ms; the server is overloaded or frozen, or TLS is not enabled on this port");
                }
            });
        }

        private void succeed(Connection secure) {
            finished = true;
            timeoutFactor = 1;
            connected.accept(secure);
        }

        void fail(String reason) {
            if (!finished) {
                finished = true;
                failed.accept(reason);
            }
        }
    }

    @Override
    public boolean offer(Runnable task) {
        return plain.offer(task);
    }

    @Override
    public boolean isCurrent() {
        return plain.isCurrent();
    }

    @Override
    public Runnable schedule(long millis, boolean again, Runnable task) {
        return plain.schedule(millis, again, task);
    }

    @Override
    public CompletionStage<List<InetAddress>> lookUp(String host) {
        return plain.lookUp(host);
    }

    @Override
    public Executor callbackThreads(String name) {
        return plain.callbackThreads(name);
    }

    @Override
    public ExitWatch watchExit(Runnable onExit, Consumer<String> onMainFailed) {
        return plain.watchExit(onExit, onMainFailed);
    }

    @Override
    public Runnable beforeHalt(Runnable action) {
        return plain.beforeHalt(action);
    }

    @Override
    public Random random() {
        return plain.random();
    }

    @Override
    public void shutdown(long waitMillis) {
        plain.shutdown(waitMillis);
    }
}
