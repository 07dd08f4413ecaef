package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.certificates.KeyStoreSource;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.vertx.core.http.ClientAuth;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("e2e")
class InvalidReplacementTest {
    @TempDir
    Path dir;

    @ParameterizedTest
    @CsvSource({"-9, -1, expired at", "1, 400, is not valid before"})
    void a_valid_certificate_stays_in_use_until_another_valid_one_replaces_it(int fromDay, int toDay, String reason)
            throws Exception {
        Instant valid = write(-1, 100);
        ServerTls tls = load();

        write(fromDay, toDay);
        tls.refresh();
        assertThat(tls.expires()).isEqualTo(valid);
        assertThat(tls.alert()).contains("the previous one stays in use", "server.pem", "CN=server " + reason);

        Instant renewed = write(-1, 200);
        tls.refresh();
        assertThat(tls.expires()).isEqualTo(renewed);
        assertThat(tls.alert()).isNull();
    }

    @Test
    void expired_certificate_is_replaced_even_by_one_that_is_not_yet_valid() throws Exception {
        write(-9, -1);
        ServerTls tls = load();
        Instant early = write(1, 400);
        tls.refresh();
        assertThat(tls.expires()).isEqualTo(early);
    }

    private ServerTls load() throws Exception {
        return ServerTls.load(
                new ServerTls.Config(new KeyStoreSource(dir.resolve("server.pem")), null, ClientAuth.NONE));
    }

    /** Writes a certificate that is valid between two days relative to today, and returns its expiry. */
    private Instant write(int fromDay, int toDay) throws Exception {
        X509Bundle bundle = new CertificateBuilder()
                .ecp256()
                .setIsCertificateAuthority(true)
                .subject("CN=server")
                .notBefore(Instant.now().plus(Duration.ofDays(fromDay)))
                .notAfter(Instant.now().plus(Duration.ofDays(toDay)))
                .buildSelfSigned();
        Files.writeString(dir.resolve("server.pem"), bundle.getCertificatePEM() + bundle.getPrivateKeyPEM());
        return bundle.getCertificate().getNotAfter().toInstant();
    }
}
