package io.latchkey.server.security.tls;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.server.common.WallClock;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import java.io.IOException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TLS configuration of one port. Thread-safe. */
public final class ServerTls {
    private static final Logger log = LoggerFactory.getLogger(ServerTls.class);
    private static final long RELOAD_INTERVAL_MS = TimeUnit.SECONDS.toMillis(10);
    private static final Duration WARNING = Duration.ofDays(30);
    /** The JDK's limit. BoringSSL would resume a session for a week, even after the client's certificate has expired. */
    private static final long RESUMPTION_NANOS = TimeUnit.DAYS.toNanos(1);

    private final Config config;
    private final ReloadingKeyManager keys;
    private static final String REPLACE = "; replace the file, which is reloaded without a restart";

    private final @Nullable CertificateTrustStore trust;
    private final TlsEngines engines;

    /** The open connections that a CRL update can end. */
    private final Map<Channel, SSLSession> revocable = new ConcurrentHashMap<>();

    private volatile long renewedNanos = System.nanoTime();
    private volatile @Nullable String warned;
    /** The reason that a changed file was not loaded, or null. */
    private volatile @Nullable String reloadError;

    /**
     * The TLS settings of a port.
     *
     * @param certificate the server's certificate and key
     * @param authorities the CAs of client certificates, or null if none is requested
     * @param revoked the revocation check, or null for none
     * @param clientAuth whether a client certificate is required
     * @param userName the certificate field that holds the user name
     * @param nativeTls where to use BoringSSL
     */
    public record Config(
            KeyStoreSource certificate,
            @Nullable KeyStoreSource authorities,
            @Nullable RevocationCheck revoked,
            ClientAuth clientAuth,
            CertificateNameMapping userName,
            NativeTls nativeTls) {
        /** Uses the common name as the user name and the default engine, and does not check revocation. */
        public Config(KeyStoreSource certificate, @Nullable KeyStoreSource authorities, ClientAuth clientAuth) {
            this(certificate, authorities, null, clientAuth, CertificateNameMapping.COMMON_NAME, NativeTls.AUTO);
        }
    }

    private ServerTls(Config config) throws IOException {
        this.config = config;
        this.keys = ReloadingKeyManager.of(config.certificate());
        this.trust = loadTrust(config);
        this.engines = new TlsEngines(config, keys, trust == null ? ClientTls.trustingNoCa() : trust);
    }

    /** Loads the files and selects the engine. Blocks. */
    public static ServerTls load(Config config) throws IOException {
        return new ServerTls(config);
    }

    /** Fails if {@link #load} would reject the files, but loads no native library. Blocks. */
    public static void check(Config config) throws IOException {
        ReloadingKeyManager.of(config.certificate());
        loadTrust(config);
    }

    private static @Nullable CertificateTrustStore loadTrust(Config config) throws IOException {
        return config.authorities() == null ? null : CertificateTrustStore.of(config.authorities(), config.revoked());
    }

    /**
     * Logs the engine, and polls the files for changes until Vert.x closes.
     *
     * @param port the port's name in the log, such as "HTTP"
     */
    public void watch(Vertx vertx, String port) {
        log.info("TLS on the {} port uses {}", port, engines.description());
        warn();
        Callable<Void> look = () -> {
            refresh();
            return null;
        };
        vertx.setPeriodic(RELOAD_INTERVAL_MS, timer -> vertx.executeBlocking(look, false));
    }

    /** Reloads the files that have changed. Blocks. */
    public void refresh() {
        refresh(System.nanoTime());
    }

    void refresh(long nowNanos) {
        String engine = engines.description();
        if (nowNanos - renewedNanos >= RESUMPTION_NANOS) {
            renewedNanos = nowNanos;
            engines.renew();
        }
        reloadError = null;
        if (reload(keys::refresh)) {
            log.info(
                    "reloaded {}; new connections use the certificate that expires at {}",
                    config.certificate(),
                    expires());
        }
        if (trust != null && reload(trust::refresh)) {
            log.info("reloaded {}; client certificates must now be signed by one of its CAs", config.authorities());
        }
        if (trust != null && reload(trust::refreshCrls)) {
            log.info("reloaded {}; certificates that it revokes are now rejected", config.revoked());
            revocable.forEach(this::closeIfRevoked);
        }
        if (!engine.equals(engines.description())) {
            log.info("TLS with {} now uses {}", config.certificate(), engines.description());
        }
        warn();
    }

    private interface Files {
        boolean refresh() throws IOException;
    }

    /**
     * Returns whether the files have changed. If so, earlier TLS sessions can no longer be resumed, because a resumed
     * handshake presents no certificate to check against the new files.
     */
    private boolean reload(Files files) {
        try {
            boolean changed = files.refresh();
            if (changed) {
                engines.renew();
            }
            return changed;
        } catch (IOException e) {
            reloadError = "cannot load a changed TLS file, so the previous one stays in use: " + e.getMessage()
                    + ". Correct the file, which is reloaded without a restart";
            return false;
        }
    }

    private void warn() {
        String attention = alert();
        if (attention != null && !attention.equals(warned)) {
            log.warn("{}", attention);
        }
        warned = attention;
    }

    public Instant expires() {
        return keys.expires();
    }

    /** Returns an alert about the files, or null if no action is needed soon. */
    public @Nullable String alert() {
        String file = reloadError;
        if (file != null) {
            return file;
        }
        Instant now = Instant.ofEpochMilli(WallClock.nowMs());
        Instant soon = now.plus(WARNING);
        if (soon.isAfter(expires())) {
            return "the certificate in " + config.certificate().file() + ends(expires(), now) + REPLACE;
        }
        if (trust == null) {
            return null;
        }
        Instant last = trust.expires();
        return soon.isAfter(last)
                ? "the last CA certificate in " + config.authorities() + ends(last, now) + REPLACE
                : trust.outdatedCrl(now);
    }

    /** Extends the reason for a failed connection with the file that holds the certificate in question. */
    public String explain(Throwable failure, String reason) {
        return TlsHandshakeDiagnostics.diagnose(failure).kind()
                        == TlsHandshakeDiagnostics.Kind.LOCAL_CERTIFICATE_REJECTED
                ? reason + "; that certificate is in " + config.certificate().file()
                        + ends(expires(), Instant.ofEpochMilli(WallClock.nowMs()))
                                .replaceFirst(" ", ", which ")
                : reason;
    }

    private static String ends(Instant when, Instant now) {
        return (when.isAfter(now) ? " expires at " : " expired at ") + when;
    }

    /**
     * Returns the candidate user names in the client's certificate. Empty if there is no certificate or it has since
     * been revoked.
     */
    public List<String> namesOf(@Nullable SSLSession session) {
        X509Certificate shown = clientCertificate(session);
        return shown == null || revocationReason(session) != null
                ? List.of()
                : config.userName().namesIn(shown);
    }

    /**
     * Returns why the client's certificate is no longer valid, or null if it is valid or absent. Covers a connection
     * that outlives a CRL update, and a session that is resumed after a strictly required CRL has expired.
     */
    public @Nullable String revocationReason(@Nullable SSLSession session) {
        try {
            if (trust != null && clientCertificate(session) != null && session != null) {
                Certificate[] chain = session.getPeerCertificates();
                trust.checkRevoked(Arrays.copyOf(chain, chain.length, X509Certificate[].class));
            }
            return null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        } catch (CertificateException e) {
            return e.getMessage();
        }
    }

    /** Closes a connection, whose handshake is complete, as soon as a CRL revokes the certificate of its other end. */
    public void closeWhenRevoked(Channel channel) {
        SslHandler handler = channel.pipeline().get(SslHandler.class);
        if (config.revoked() != null && handler != null) {
            SSLSession session = handler.engine().getSession();
            revocable.put(channel, session);
            var unused = channel.closeFuture().addListener(_ -> revocable.remove(channel));
            closeIfRevoked(channel, session); // The CRL may have changed since the handshake.
        }
    }

    private void closeIfRevoked(Channel channel, SSLSession session) {
        String reason = revocationReason(session);
        if (reason != null) {
            log.warn("closing the connection with {}: {}", channel.remoteAddress(), reason);
            var unused = channel.close();
        }
    }

    /** Returns the client's certificate, or null if it presented none. */
    public static @Nullable X509Certificate clientCertificate(@Nullable SSLSession session) {
        try {
            return session == null ? null : (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            return null; // A client certificate is optional.
        }
    }

    /**
     * Creates the handler of an accepted connection. Its engine is final only after the handshake.
     *
     * @param tasks runs the expensive steps of the handshake
     */
    public SslHandler handler(Executor tasks) {
        return new AcceptingSslHandler(engines, ByteBufAllocator.DEFAULT, List.of(), tasks);
    }

    /** Enables TLS for outgoing connections to such ports, with host name verification. */
    public NetClientOptions configureClient(NetClientOptions options) {
        return ClientTls.clientOptions(options, null, null)
                .setSslEngineOptions(new VertxEngineOptions(engines, true, null));
    }

    /** Enables TLS on a listener that does not log failed handshakes. */
    public <T extends NetServerOptions> T configureServer(T options) {
        return configureServer(options, null);
    }

    /** Enables TLS on a listener. */
    public <T extends NetServerOptions> T configureServer(T options, @Nullable InboundHandshakes inbound) {
        options.setSsl(true)
                .setKeyCertOptions(KeyCertOptions.wrap(keys)) // Vert.x requires a key.
                .setSslEngineOptions(new VertxEngineOptions(engines, false, inbound));
        return options;
    }
}
