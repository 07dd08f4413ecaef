package io.latchkey.server.http.support;

import io.latchkey.server.security.account.TokenLifetimePolicy;
import io.latchkey.server.security.tls.ServerTls;
import io.vertx.core.http.HttpServerOptions;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How the HTTP API is served.
 *
 * @param address to bind to; other addresses than loopback need users
 * @param port 0 for any that is free
 * @param loops event loops that serve, at least 1
 * @param adminKey null: until there are users, everybody who reaches the port is an administrator
 * @param tls null for clear text
 * @param lasting for how long browsers and tokens are let in
 * @param proxies whose word counts for where a request comes from
 * @param clientsOf other configuration centers, whose clients are served too
 * @param beside clusters that the admin UI shows beside this one
 */
public record HttpConfig(
        String address,
        int port,
        int loops,
        HttpLimits limits,
        @Nullable AdminKey adminKey,
        @Nullable ServerTls tls,
        Lasting lasting,
        TrustedProxies proxies,
        CompatConfig clientsOf,
        RemoteClusters beside) {
    /**
     * For how long things last.
     *
     * @param strictSeconds for how long browsers that came by TLS go on to; 0: they are not told
     * @param signInIdleMs after how long without use the sign-in of a browser ends; 0 for never
     * @param tokenLives how long tokens live
     */
    public record Lasting(int strictSeconds, int signInIdleMs, TokenLifetimePolicy tokenLives) {
        public static final Lasting USUAL = new Lasting(0, 0, TokenLifetimePolicy.USUAL);
    }

    public HttpConfig {
        if (port < 0 || port > 65_535) {
            throw new IllegalArgumentException("the HTTP port must be between 0 and 65535, but is " + port);
        }
        if (loops < 1) {
            throw new IllegalArgumentException("HTTP requires at least one event loop");
        }
    }

    /** The defaults. */
    public static HttpConfig of(String address, int port, int loops) {
        return new HttpConfig(
                address,
                port,
                loops,
                HttpLimits.DEFAULT,
                null,
                null,
                Lasting.USUAL,
                TrustedProxies.NONE,
                CompatConfig.NONE,
                RemoteClusters.NONE);
    }

    /** What all ports have in common that speak HTTP. */
    public HttpServerOptions on(HttpServerOptions options) {
        options.setTcpNoDelay(true).setIdleTimeout(limits.idleTimeoutMs()).setIdleTimeoutUnit(TimeUnit.MILLISECONDS);
        if (tls != null) {
            tls.on(options)
                    .setUseAlpn(true)
                    .setSslHandshakeTimeout(limits.handshakeTimeoutMs())
                    .setSslHandshakeTimeoutUnit(TimeUnit.MILLISECONDS);
        }
        return options;
    }

    public HttpConfig withLimits(HttpLimits others) {
        return new HttpConfig(address, port, loops, others, adminKey, tls, lasting, proxies, clientsOf, beside);
    }

    /** @param bytes see {@link HttpLimits#memoryBytes} */
    public HttpConfig withMemory(long bytes) {
        return withLimits(limits.withMemory(bytes));
    }

    public HttpConfig withAdminKey(@Nullable AdminKey key) {
        return new HttpConfig(address, port, loops, limits, key, tls, lasting, proxies, clientsOf, beside);
    }

    public HttpConfig withTls(@Nullable ServerTls with) {
        return new HttpConfig(address, port, loops, limits, adminKey, with, lasting, proxies, clientsOf, beside);
    }

    public TokenLifetimePolicy tokenLives() {
        return lasting.tokenLives();
    }
}
