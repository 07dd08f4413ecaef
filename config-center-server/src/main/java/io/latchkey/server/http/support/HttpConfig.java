package io.latchkey.server.http.support;

import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.security.tls.HandshakeFailureLog;
import io.latchkey.server.security.tls.HandshakeQueue;
import io.latchkey.server.security.tls.InboundHandshakes;
import io.latchkey.server.security.tls.ServerTls;
import io.latchkey.server.security.tls.TlsErrorFormatter;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of the HTTP API.
 *
 * @param address the bind address; any other than loopback requires users
 * @param port the port, or 0 for any free port
 * @param loops the number of event loops, at least 1
 * @param adminKey if null, every client is an administrator until a user exists
 * @param tls null for plaintext
 * @param lifetimes the lifetimes of sessions and tokens
 * @param proxies the proxies whose forwarding headers are trusted
 * @param compat the other configuration centers whose clients are served
 * @param remoteClusters the other clusters that the admin UI shows
 * @param skipAcl whether the ACLs of znodes are ignored
 */
public record HttpConfig(
        String address,
        int port,
        int loops,
        HttpLimits limits,
        @Nullable AdminKey adminKey,
        @Nullable ServerTls tls,
        Lifetimes lifetimes,
        TrustedProxies proxies,
        CompatConfig compat,
        RemoteClusters remoteClusters,
        boolean skipAcl) {
    /**
     * Lifetime settings.
     *
     * @param hstsMaxAgeSeconds the HSTS max-age, or 0 to disable HSTS
     * @param signInIdleMs the idle timeout of a browser session, or 0 for none
     * @param tokenLives the token lifetime policy
     */
    public record Lifetimes(int hstsMaxAgeSeconds, int signInIdleMs, TokenLifetimePolicy tokenLives) {
        public static final Lifetimes USUAL = new Lifetimes(0, 0, TokenLifetimePolicy.USUAL);
    }

    public HttpConfig {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("the HTTP port must be between 0 and 65535, but is " + port);
        }
        if (loops < 1) {
            throw new IllegalArgumentException("HTTP requires at least one event loop");
        }
    }

    /** Returns a configuration with the defaults. */
    public static HttpConfig of(String address, int port, int loops) {
        return new HttpConfig(
                address,
                port,
                loops,
                HttpLimits.DEFAULT,
                null,
                null,
                Lifetimes.USUAL,
                TrustedProxies.NONE,
                CompatConfig.NONE,
                RemoteClusters.NONE,
                false);
    }

    /**
     * Applies the options common to all HTTP ports.
     *
     * @param client the kind of client, for the log of failed TLS handshakes
     * @param ifNoTls the advice for a client that does not use TLS
     */
    public HttpServerOptions applyTo(Vertx vertx, HttpServerOptions options, String client, String ifNoTls) {
        options.setTcpNoDelay(true).setIdleTimeout(limits.idleTimeoutMs()).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        if (tls != null) {
            HandshakeFailureLog failures = new HandshakeFailureLog(
                    client,
                    failure -> TlsErrorFormatter.describe(
                            failure, "; " + ifNoTls, "; the client must trust http.tlsCertificate"));
            tls.configureServer(options, new InboundHandshakes(failures, HandshakeQueue.of(vertx)))
                    .setUseAlpn(true)
                    // Vert.x rejects unlisted versions even from clients without ALPN, and nginx defaults to HTTP/1.0.
                    .setAlpnVersions(List.of(HttpVersion.HTTP_2, HttpVersion.HTTP_1_1, HttpVersion.HTTP_1_0))
                    .setSslHandshakeTimeout(limits.handshakeTimeoutMs())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
        return options;
    }

    public HttpConfig withLimits(HttpLimits others) {
        return new HttpConfig(
                address, port, loops, others, adminKey, tls, lifetimes, proxies, compat, remoteClusters, skipAcl);
    }

    /** @param bytes see {@link HttpLimits#memoryBytes} */
    public HttpConfig withMemory(long bytes) {
        return withLimits(limits.withMemory(bytes));
    }

    public HttpConfig withAdminKey(@Nullable AdminKey key) {
        return new HttpConfig(
                address, port, loops, limits, key, tls, lifetimes, proxies, compat, remoteClusters, skipAcl);
    }

    public HttpConfig withTls(@Nullable ServerTls with) {
        return new HttpConfig(
                address, port, loops, limits, adminKey, with, lifetimes, proxies, compat, remoteClusters, skipAcl);
    }

    public TokenLifetimePolicy tokenLives() {
        return lifetimes.tokenLives();
    }
}
