package io.latchkey.test;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Builder for {@link LatchkeyServer}. Not thread-safe. */
public final class LatchkeyServerBuilder {
    private int servers = Setup.USUAL.servers();
    private Duration sessionTimeoutMin = Setup.USUAL.sessionTimeoutMin();
    private Duration sessionTimeoutMax = Setup.USUAL.sessionTimeoutMax();
    private Duration tick = Setup.USUAL.tick();
    private @Nullable Duration clientTimeout;
    private Setup.@Nullable Certificate certificate;

    LatchkeyServerBuilder() {}

    /** Sets the number of servers: 1 (default) or 3. */
    public LatchkeyServerBuilder servers(int count) {
        this.servers = count;
        return this;
    }

    /** Sets the range to which requested session timeouts are clamped. Default: 500 ms to 1 minute. */
    public LatchkeyServerBuilder sessionTimeouts(Duration min, Duration max) {
        this.sessionTimeoutMin = min;
        this.sessionTimeoutMax = max;
        return this;
    }

    /** Sets the session timeout of clients created by the server. Default: 2 seconds, clamped to the allowed range. */
    public LatchkeyServerBuilder clientTimeout(Duration timeout) {
        this.clientTimeout = timeout;
        return this;
    }

    /** Sets the engine tick, from 1 ms to 1 second. Sessions expire up to ten ticks late. Default: 20 ms. */
    public LatchkeyServerBuilder tick(Duration length) {
        this.tick = length;
        return this;
    }

    /**
     * Opens an additional TLS port; see {@link LatchkeyServer#tlsConnectString()}.
     *
     * @param certificate the server certificate for {@code 127.0.0.1}, in PEM format
     * @param key its private key, in PEM format
     */
    public LatchkeyServerBuilder tls(Path certificate, Path key) {
        this.certificate = new Setup.Certificate(certificate, key);
        return this;
    }

    /**
     * Starts the servers and waits until they are serving.
     *
     * @throws IllegalArgumentException if an option is out of range or conflicts with another
     * @throws IllegalStateException if a server fails to start
     */
    public LatchkeyServer start() {
        return LatchkeyServer.start(setup());
    }

    Setup setup() {
        return new Setup(
                servers,
                sessionTimeoutMin,
                sessionTimeoutMax,
                tick,
                clientTimeout == null ? usualClientTimeout() : clientTimeout,
                certificate);
    }

    private Duration usualClientTimeout() {
        Duration usual = Setup.USUAL.clientTimeout();
        Duration least = usual.compareTo(sessionTimeoutMin) < 0 ? sessionTimeoutMin : usual;
        return least.compareTo(sessionTimeoutMax) > 0 ? sessionTimeoutMax : least;
    }

    /**
     * The options of a {@link LatchkeyServer}.
     *
     * @param servers 1 or 3
     * @param sessionTimeoutMin the lower bound for requested session timeouts
     * @param sessionTimeoutMax the upper bound for requested session timeouts
     * @param tick the engine tick, from 1 ms to 1 s; sessions expire up to ten ticks late
     * @param clientTimeout the session timeout of clients created by the server
     * @param certificate the certificate of the TLS port, or null for no TLS port
     */
    record Setup(
            int servers,
            Duration sessionTimeoutMin,
            Duration sessionTimeoutMax,
            Duration tick,
            Duration clientTimeout,
            @Nullable Certificate certificate) {
        private static final Duration DAY = Duration.ofDays(1);

        /**
         * The defaults. Timeouts are short so that tests can wait for an expiry, but long enough to survive a GC pause.
         */
        static final Setup USUAL = new Setup(
                1, Duration.ofMillis(500), Duration.ofMinutes(1), Duration.ofMillis(20), Duration.ofSeconds(2), null);

        /** PEM files. */
        record Certificate(Path certificate, Path key) {}

        Setup {
            check(servers == 1 || servers == 3, "the number of servers must be 1 or 3, but is " + servers);
            check(
                    sessionTimeoutMin.toMillis() >= 1 && sessionTimeoutMax.compareTo(DAY) <= 0,
                    "session timeouts must be between 1 ms and one day, but are " + sessionTimeoutMin + " to "
                            + sessionTimeoutMax);
            check(
                    sessionTimeoutMin.compareTo(sessionTimeoutMax) <= 0,
                    "the minimum session timeout, " + sessionTimeoutMin + ", must not exceed the maximum, "
                            + sessionTimeoutMax);
            check(
                    tick.toMillis() >= 1 && tick.toMillis() <= 1_000,
                    "the tick must be between 1 ms and 1 s, but is " + tick);
            check(
                    clientTimeout.compareTo(sessionTimeoutMin) >= 0 && clientTimeout.compareTo(sessionTimeoutMax) <= 0,
                    "the client session timeout must be between " + sessionTimeoutMin + " and " + sessionTimeoutMax
                            + ", but is " + clientTimeout);
        }

        private static void check(boolean holds, String problem) {
            if (!holds) {
                throw new IllegalArgumentException(problem);
            }
        }
    }
}
