package io.latchkey.server.security.tls;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslCertificateException;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.internal.tcnative.CertificateVerifier;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/** Decides whether BoringSSL can serve a port as the JDK would. */
final class BoringSsl {
    /** BoringSSL enables either all of these or none. */
    private static final List<String> TLS_13_SUITES =
            List.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");

    private static final int TRIAL_STEPS_MAX = 100;
    private static final int TRIAL_BUFFER_BYTES = 64 << 10;

    private BoringSsl() {}

    /**
     * Returns why the port needs the JDK's engine, or null if there is no known reason. The first call loads the native
     * library.
     *
     * @param certificates the port's chain and its CAs. The key type of a CA predicts those of the clients.
     */
    static @Nullable String obstacle(TlsPolicy policy, X509KeyManager keys, List<X509Certificate> certificates) {
        if (!OpenSsl.isAvailable() || !"BoringSSL".equals(OpenSsl.versionString())) {
            return "BoringSSL is not available on this platform, or its library cannot be loaded";
        }
        for (X509Certificate certificate : certificates) {
            if (!canVerify(certificate.getPublicKey())) {
                return "the key of " + certificate.getSubjectX500Principal()
                        + " is not RSA, ECDSA P-256 or ECDSA P-384";
            }
        }
        if (keys.getServerAliases("RSA", null) != null && keys.getServerAliases("EC", null) != null) {
            return "BoringSSL cannot choose between an RSA and an ECDSA key for each client";
        }
        for (String suite : policy.suites()) {
            if (policy.explicit() && !suite.endsWith("_SCSV") && !OpenSsl.isCipherSuiteAvailable(suite)) {
                return "BoringSSL does not support the cipher suite " + suite;
            }
        }
        long enabled = TLS_13_SUITES.stream().filter(policy.suites()::contains).count();
        return enabled == 0 || enabled == TLS_13_SUITES.size()
                ? null
                : "BoringSSL cannot disable individual TLS 1.3 cipher suites";
    }

    /** Netty cannot extend the signature algorithms that BoringSSL accepts from the other side. */
    private static boolean canVerify(PublicKey key) {
        return key instanceof ECPublicKey curve
                ? List.of(256, 384)
                        .contains(curve.getParams().getCurve().getField().getFieldSize())
                : key.getAlgorithm().equals("RSA");
    }

    static List<String> supported(List<String> suites) {
        return suites.stream().filter(OpenSsl::isCipherSuiteAvailable).toList();
    }

    /**
     * Performs one handshake in memory. BoringSSL parses keys and certificates more strictly than the JDK, and only
     * during a handshake.
     *
     * @throws SSLException if the listener cannot complete it
     */
    static void tryHandshake(SslContext listener) throws SSLException {
        SslContext dialer = SslContextBuilder.forClient()
                .sslProvider(SslProvider.OPENSSL)
                .ciphers(listener.cipherSuites())
                .trustManager(InsecureTrustManagerFactory.INSTANCE) // Both sides are in this method.
                .endpointIdentificationAlgorithm(null)
                .build();
        SSLEngine client = dialer.newEngine(ByteBufAllocator.DEFAULT);
        SSLEngine server = listener.newEngine(ByteBufAllocator.DEFAULT);
        try {
            server.setNeedClientAuth(false);
            client.beginHandshake();
            server.beginHandshake();
            ByteBuffer toClient = ByteBuffer.allocate(TRIAL_BUFFER_BYTES);
            ByteBuffer toServer = ByteBuffer.allocate(TRIAL_BUFFER_BYTES);
            for (int steps = 0; server.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING; steps++) {
                if (steps == TRIAL_STEPS_MAX) {
                    throw new SSLException("the handshake does not complete");
                }
                step(client, toClient, toServer);
                step(server, toServer, toClient);
            }
        } finally {
            ReferenceCountUtil.release(client);
            ReferenceCountUtil.release(server);
            ReferenceCountUtil.release(dialer);
        }
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
        engine.unwrap(in.flip(), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
        in.compact();
        Runnable task = engine.getDelegatedTask();
        if (task != null) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), out);
    }

    /** Makes BoringSSL report a rejected certificate with the alert bad_certificate instead of internal_error. */
    static CertificateException withAlert(CertificateException rejection) {
        return new OpenSslCertificateException(
                "the certificate is rejected", rejection, CertificateVerifier.X509_V_ERR_CERT_REJECTED);
    }
}
