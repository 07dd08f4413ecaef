package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.certificates.KeyStoreSource;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLEngine;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The TLS provider chooses which overload of the trust manager to call, so all of them must enforce the same rules. */
@Tag("e2e")
class CertificateTrustStoreTest {
    private static final String AUTH_TYPE = "ECDHE_ECDSA";

    private static List<ThrowingCallable> checks(CertificateTrustStore trust, TestCertificate peer) {
        X509Certificate[] chain = {peer.x509()};
        return List.of(
                () -> trust.checkClientTrusted(chain, AUTH_TYPE),
                () -> trust.checkClientTrusted(chain, AUTH_TYPE, (Socket) null),
                () -> trust.checkClientTrusted(chain, AUTH_TYPE, (SSLEngine) null),
                () -> trust.checkServerTrusted(chain, AUTH_TYPE),
                () -> trust.checkServerTrusted(chain, AUTH_TYPE, (Socket) null),
                () -> trust.checkServerTrusted(chain, AUTH_TYPE, (SSLEngine) null));
    }

    private static void assertRejected(ThrowingCallable check) {
        assertThatThrownBy(check).isInstanceOf(CertificateException.class);
    }

    @Test
    void every_overload_rejects_untrusted_and_revoked_certificates(@TempDir Path dir) throws Exception {
        TestCertificate trusted = TestCertificate.create(dir, "trusted", "dns:trusted");
        TestCertificate untrusted = TestCertificate.create(dir, "untrusted", "dns:untrusted");
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        Path crl = Files.write(dir.resolve("trusted.crl"), TestRevocations.of(trusted, tomorrow));
        CertificateTrustStore trust = CertificateTrustStore.of(
                new KeyStoreSource(trusted.certificate(), null, null), new RevocationCheck(crl, false));

        assertThat(checks(trust, trusted))
                .allSatisfy(check -> assertThatCode(check).doesNotThrowAnyException());
        assertThat(checks(trust, untrusted)).allSatisfy(CertificateTrustStoreTest::assertRejected);

        Files.write(crl, TestRevocations.of(trusted, tomorrow, trusted));

        assertThat(trust.refreshCrls()).isTrue();
        assertThat(checks(trust, trusted)).allSatisfy(CertificateTrustStoreTest::assertRejected);
    }
}
