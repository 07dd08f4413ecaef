package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.handler.ssl.NotSslRecordException;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;

class TlsErrorFormatterTest {
    private static String text(Throwable failure) {
        return TlsErrorFormatter.describe(failure, "; speak TLS", "; trust me");
    }

    @Test
    void advice_is_for_its_own_reason_alone() {
        Throwable revoked = new SSLHandshakeException("the certificate of CN=robot is revoked");
        revoked.initCause(new CertificateException("the certificate of CN=robot is revoked"));
        assertThat(text(revoked)).isEqualTo("the certificate of CN=robot is revoked");
        assertThat(text(new SSLHandshakeException("Received fatal alert: certificate_unknown")))
                .endsWith("(Received fatal alert: certificate_unknown); trust me");
        assertThat(text(new RuntimeException(new NotSslRecordException("not an SSL/TLS record: 474554"))))
                .isEqualTo("the peer is not using TLS; speak TLS");
    }

    /** What Java's own judge of certificates says of one that lasted from so many days ago until so many days ago. */
    private static String judged(int from, int to) throws Exception {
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
        TrustManagerFactory judges = TrustManagerFactory.getInstance("PKIX");
        judges.init(trusted);
        X509TrustManager judge = (X509TrustManager) judges.getTrustManagers()[0];
        X509Certificate[] shown = {one.getCertificate()};
        return text(catchThrowable(() -> judge.checkServerTrusted(shown, "ECDHE_ECDSA")));
    }

    @Test
    void the_days_of_a_certificate_are_named_when_they_are_the_trouble() throws Exception {
        assertThat(judged(2, 1))
                .startsWith("the certificate of CN=db presented by the peer has expired: it expired at 20");
        assertThat(judged(-1, -2))
                .startsWith(
                        "the certificate of CN=db presented by the peer is not valid yet, or the local clock is wrong: it");
    }
}
