package io.latchkey.server.security.tls;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.server.common.WallClock;
import io.vertx.core.Vertx;
import io.vertx.core.http.ClientAuth;
import io.vertx.core.net.KeyCertOptions;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.TrustOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** TLS of one port. Any thread. */
public final class ServerTls {
    private static final Logger log = LoggerFactory.getLogger(ServerTls.class);
    private static final long LOOK_MS = TimeUnit.SECONDS.toMillis(10);
    private static final Duration WARNING = Duration.ofDays(30);

    private final Config config;
    private final ReloadingKeyManager keys;
    private static final String REPLACE = "; replace the file, which is reloaded without a restart";

    private final @Nullable CertificateTrustStore trust;
    private final SSLContext context;
    private final String[] suites;
    private volatile @Nullable String warned;
    /** Why a changed file is not used; null if all are. */
    private volatile @Nullable String unused;

    /**
     * How a port is to speak TLS.
     *
     * @param certificate that the server shows, with its key
     * @param authorities the authorities that must have signed the certificates of clients; null if clients are not
     *                    asked for one
     * @param revoked how to find out whether these authorities have revoked a certificate; null if nobody looks
     * @param clientAuth whether clients have to show one
     * @param userName which name in a client's certificate is the name of the user
     */
    public record Config(
            KeyStoreSource certificate,
            @Nullable KeyStoreSource authorities,
            @Nullable RevocationCheck revoked,
            ClientAuth clientAuth,
            CertificateNameMapping userName) {
        /** The common name in a client's certificate is the name of the user, and none is revoked. */
        public Config(KeyStoreSource certificate, @Nullable KeyStoreSource authorities, ClientAuth clientAuth) {
            this(certificate, authorities, null, clientAuth, CertificateNameMapping.COMMON_NAME);
        }
    }

    private ServerTls(
            Config config, ReloadingKeyManager keys, @Nullable CertificateTrustStore trust, SSLContext context) {
        this.context = context;
        this.suites = suites(context);
        this.config = config;
        this.keys = keys;
        this.trust = trust;
    }

    /** Reads the files; blocks. */
    public static ServerTls load(Config config) throws IOException {
        ReloadingKeyManager keys = ReloadingKeyManager.of(config.certificate());
        CertificateTrustStore trust =
                config.authorities() == null ? null : CertificateTrustStore.of(config.authorities(), config.revoked());
        TrustManager[] trusted = trust == null ? new TrustManager[0] : new TrustManager[] {trust};
        return new ServerTls(config, keys, trust, ClientTls.context(new KeyManager[] {keys}, trusted));
    }

    /** Checks now and then whether the files have changed, as long as Vert.x runs. */
    public void watch(Vertx vertx) {
        warn();
        Callable<Void> look = () -> {
            refresh();
            return null;
        };
        vertx.setPeriodic(LOOK_MS, timer -> vertx.executeBlocking(look, false));
    }

    /** Reads those files again that have changed; blocks. */
    public void refresh() {
        unused = null;
        if (hasChanged(keys::refresh)) {
            log.info(
                    "reloaded {}; new connections use the certificate that expires at {}",
                    config.certificate(),
                    expires());
        }
        if (trust != null && hasChanged(trust::refresh)) {
            log.info("reloaded {}; client certificates must now be signed by one of its CAs", config.authorities());
        }
        if (trust != null && hasChanged(trust::refreshRevoked)) {
            log.info("reloaded {}; certificates that it revokes are now rejected", config.revoked());
        }
        warn();
    }

    private interface Files {
        boolean refresh() throws IOException;
    }

    private boolean hasChanged(Files files) {
        try {
            return files.refresh();
        } catch (IOException e) {
            unused = "cannot load a changed TLS file, so the previous one stays in use: " + e.getMessage()
                    + ". Correct the file, which is reloaded without a restart";
            return false;
        }
    }

    private void warn() {
        String attention = attention();
        if (attention != null && !attention.equals(warned)) {
            log.warn("{}", attention);
        }
        warned = attention;
    }

    public Instant expires() {
        return keys.expires();
    }

    /** What a person should know of the files; null if all is well for a while. */
    public @Nullable String attention() {
        String file = unused;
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
                : trust.overdueList(now);
    }

    /** The same reason for a connection that failed, with the file that has the certificate it speaks of. */
    public String explain(String why) {
        return why.contains(TlsHandshakeDiagnostics.SHOWN_TO_IT)
                ? why + "; that certificate is in " + config.certificate().file()
                        + ends(expires(), Instant.ofEpochMilli(WallClock.nowMs()))
                                .replaceFirst(" ", ", which ")
                : why;
    }

    private static String ends(Instant when, Instant now) {
        return (when.isAfter(now) ? " expires at " : " expired at ") + when;
    }

    /**
     * Names in the client's certificate that may be the name of its user; empty if the client has shown none, or if it
     * has been revoked since.
     */
    public List<String> namesOf(@Nullable SSLSession session) {
        X509Certificate shown = shown(session);
        return shown == null || whyRevoked(session) != null
                ? List.of()
                : config.userName().in(shown);
    }

    /**
     * Why the client's certificate counts no longer; null if it does, or if there is none. A client that takes up an
     * earlier TLS session shows no certificate again, so nobody has checked it since then.
     */
    public @Nullable String whyRevoked(@Nullable SSLSession session) {
        try {
            if (trust != null && shown(session) != null && session != null) {
                trust.checkRevoked((X509Certificate[]) session.getPeerCertificates());
            }
            return null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        } catch (CertificateException e) {
            return e.getMessage();
        }
    }

    /** The certificate that a client has shown; null if it has shown none. */
    public static @Nullable X509Certificate shown(@Nullable SSLSession session) {
        try {
            return session == null ? null : (X509Certificate) session.getPeerCertificates()[0];
        } catch (SSLPeerUnverifiedException e) {
            return null; // a client need not show one
        }
    }

    /**
     * Those with forward secrecy: whoever gets the certificate's key some day can't read what he has recorded before.
     * Where somebody has named others for old clients, by Java's own setting for servers, these count.
     */
    private static String[] suites(SSLContext context) {
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        String[] all = server.getEnabledCipherSuites();
        return !Arrays.equals(all, context.getDefaultSSLParameters().getCipherSuites())
                ? all
                : Stream.of(all)
                        .filter(suite -> !suite.startsWith("TLS_RSA_") && !suite.startsWith("TLS_ECDH_"))
                        .toArray(String[]::new);
    }

    /** Does TLS for the server's side of one connection. */
    public SSLEngine engine() {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledCipherSuites(suites);
        if (config.clientAuth() == ClientAuth.REQUIRED) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(config.clientAuth() == ClientAuth.REQUEST);
        }
        return engine;
    }

    /** Makes connections to such ports speak TLS. Who is dialed must have a certificate that names the dialed host. */
    public NetClientOptions dialing(NetClientOptions options) {
        return ClientTls.dialing(options, keys, trust);
    }

    /** Makes a port speak TLS. */
    public <T extends NetServerOptions> T on(T options) {
        options.setSsl(true).setKeyCertOptions(KeyCertOptions.wrap(keys)).setClientAuth(config.clientAuth());
        Stream.of(suites).forEach(options::addEnabledCipherSuite);
        if (trust != null) {
            options.setTrustOptions(TrustOptions.wrap(trust));
        }
        return options;
    }

    /**
     * How a port finds out whether a certificate was revoked.
     *
     * @param lists file or folder with lists of certificates that the port's authorities have revoked
     * @param strict whether a certificate is refused too if there is no current list of its authority; otherwise an old
     *     list counts, and without one nobody is refused
     */
    public record RevocationCheck(Path lists, boolean strict) {
        @Override
        public String toString() {
            return lists.toString();
        }
    }
}
