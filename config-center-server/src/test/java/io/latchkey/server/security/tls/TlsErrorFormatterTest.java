package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.net.SocketException;
import java.nio.channels.ClosedChannelException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class TlsErrorFormatterTest {
    private static String text(Throwable failure) {
        return TlsErrorFormatter.describe(failure, "; speak TLS", "; trust me");
    }

    @Test
    void advice_is_appended_only_to_the_matching_failure() {
        Throwable revoked = new SSLHandshakeException("the certificate of CN=robot is revoked");
        revoked.initCause(new CertificateException("the certificate of CN=robot is revoked"));
        assertThat(text(revoked)).isEqualTo("the certificate of CN=robot is revoked");
        assertThat(text(new SSLHandshakeException("Received fatal alert: certificate_unknown")))
                .endsWith("(Received fatal alert: certificate_unknown); trust me");
        assertThat(text(new SSLHandshakeException("(bad_certificate) Received fatal alert: bad_certificate")))
                .as("the format of the JDK")
                .startsWith("the peer does not trust");
        assertThat(text(new SSLHandshakeException("error:10000071:SSL routines:OPENSSL_internal:BAD_PACKET_LENGTH")))
                .as("BoringSSL's error when curl rejects the certificate")
                .startsWith("the peer aborted the handshake");
        assertThat(text(new RuntimeException(new NotSslRecordException("not an SSL/TLS record: 474554"))))
                .isEqualTo("the peer is not using TLS; speak TLS");
    }

    /** Formats the PKIX error for a certificate that was valid from {@code from} days ago until {@code to} days ago. */
    private static String validationError(int from, int to) throws Exception {
        Instant now = Instant.now();
        X509Bundle authority = new CertificateBuilder()
                .ecp256()
                .setIsCertificateAuthority(true)
                .subject("CN=authority")
                .buildSelfSigned();
        X509Bundle one = new CertificateBuilder()
                .ecp256()
                .subject("CN=db")
                .notBefore(now.minus(Duration.ofDays(from)))
                .notAfter(now.minus(Duration.ofDays(to)))
                .buildIssuedBy(authority);
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.getCertificate());
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        X509TrustManager trustManager = (X509TrustManager) factory.getTrustManagers()[0];
        X509Certificate[] chain = {one.getCertificate()};
        return text(catchThrowable(() -> trustManager.checkServerTrusted(chain, "ECDHE_ECDSA")));
    }

    @Test
    void expired_and_not_yet_valid_certificates_are_reported_with_their_dates() throws Exception {
        assertThat(validationError(2, 1))
                .startsWith("the certificate of CN=db presented by the peer has expired: it expired at 20");
        assertThat(validationError(-1, -2))
                .startsWith(
                        "the certificate of CN=db presented by the peer is not valid yet, or the local clock is wrong: it");
    }

    @Test
    void failed_write_to_a_closed_connection_is_a_disconnect() {
        assertThat(TlsErrorFormatter.isDisconnect(new SSLException("write failed", new ClosedChannelException())))
                .isTrue();
        assertThat(TlsErrorFormatter.isDisconnect(new SSLException("write failed", new SocketException("reset"))))
                .isTrue();
        assertThat(TlsErrorFormatter.isDisconnect(new SSLException("bad record")))
                .isFalse();
    }
}
