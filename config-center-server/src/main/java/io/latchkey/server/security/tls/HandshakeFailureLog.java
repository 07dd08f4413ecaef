package io.latchkey.server.security.tls;

import io.latchkey.server.common.RateLimitedLogger;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import javax.net.ssl.SSLException;

/**
 * Logs the failed TLS handshakes of one port with the client's address, with rate limiting. A Vert.x server reports
 * such a failure without its connection. Thread-safe.
 */
public final class HandshakeFailureLog {
    private final RateLimitedLogger log = new RateLimitedLogger(HandshakeFailureLog.class);
    /** The event loops of a port share this log. */
    private final ReentrantLock lock = new ReentrantLock();

    private final String client;
    private final Function<Throwable, String> reason;

    /**
     * @param client the kind of client, such as "the HTTP client"
     * @param reason describes a failure without quoting the client's data
     */
    public HandshakeFailureLog(String client, Function<Throwable, String> reason) {
        this.client = client;
        this.reason = reason;
    }

    /** Logs the handshake of an accepted connection if it fails. */
    void watch(Channel connection, SslHandler handler) {
        // A closed channel may no longer know its peer.
        String address = connection.remoteAddress() instanceof InetSocketAddress remote
                ? remote.getAddress().getHostAddress()
                : "an unknown address";
        var unused = handler.handshakeFuture().addListener(done -> {
            // Otherwise the client disconnected, as probes do.
            if (done.cause() instanceof SSLException && !TlsErrorFormatter.isDisconnect(done.cause())) {
                report(address, done.cause());
            }
        });
    }

    private void report(String address, Throwable failure) {
        String line = "TLS handshake with " + client + " at " + address + " failed: " + reason.apply(failure);
        lock.lock();
        try {
            log.warn("tls", line);
        } finally {
            lock.unlock();
        }
    }
}
