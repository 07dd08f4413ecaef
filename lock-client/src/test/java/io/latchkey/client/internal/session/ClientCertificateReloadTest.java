package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.certificates.KeyPairs;
import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.client.testing.SaturatedPools;
import io.latchkey.client.testing.Waiting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** A running application must pick up a renewed client certificate. */
@Tag("e2e")
@Isolated
class ClientCertificateReloadTest {
    @TempDir
    private Path dir;

    private void install(String name, String fileName) throws IOException {
        try (InputStream in = ClientCertificateReloadTest.class.getResourceAsStream("/certificates/" + name)) {
            Files.copy(Objects.requireNonNull(in), dir.resolve(fileName), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Simulates a handshake, which requests the certificate and then the key in separate calls. */
    private static String presentedSubject(SslContextFactory.ClientKeyManager keyManager, Runnable betweenCalls)
            throws Exception {
        String alias = Objects.requireNonNull(keyManager.chooseEngineClientAlias(new String[] {"EC"}, null, null));
        X509Certificate certificate = Objects.requireNonNull(keyManager.getCertificateChain(alias))[0];
        betweenCalls.run();
        assertThat(KeyPairs.matches(
                        Objects.requireNonNull(keyManager.getPrivateKey(alias)), certificate.getPublicKey()))
                .as("certificate and key are a pair")
                .isTrue();
        return certificate.getSubjectX500Principal().getName();
    }

    @Test
    void reload_does_not_need_the_common_pool() throws Exception {
        install("one.crt", "own.crt");
        install("one.key", "own.key");
        try (var _ = SaturatedPools.commonPool()) {
            SslContextFactory.ClientKeyManager keyManager = SslContextFactory.ClientKeyManager.of(
                    new KeyStoreSource(dir.resolve("own.crt"), dir.resolve("own.key"), null));
            install("two.crt", "own.crt");
            install("two.key", "own.key");

            Waiting.until("the renewed certificate is presented", () -> {
                String alias =
                        Objects.requireNonNull(keyManager.chooseEngineClientAlias(new String[] {"EC"}, null, null));
                return Objects.requireNonNull(keyManager.getCertificateChain(alias))[0]
                        .getSubjectX500Principal()
                        .getName()
                        .equals("CN=two");
            });
        }
    }

    @Test
    void renewed_certificate_is_used_once_both_certificate_and_key_are_replaced() throws Exception {
        install("one.crt", "own.crt");
        install("one.key", "own.key");
        Queue<Runnable> readers = new ArrayDeque<>();
        SslContextFactory.ClientKeyManager keyManager = SslContextFactory.ClientKeyManager.of(
                new KeyStoreSource(dir.resolve("own.crt"), dir.resolve("own.key"), null), readers::add);
        assertThat(presentedSubject(keyManager, () -> {})).isEqualTo("CN=one");
        readers.remove().run();
        install("two.crt", "own.crt");
        assertThat(presentedSubject(keyManager, () -> readers.remove().run())).isEqualTo("CN=one");
        assertThat(presentedSubject(keyManager, () -> {}))
                .as("only one of the two files was replaced")
                .isEqualTo("CN=one");
        install("two.key", "own.key");
        assertThat(presentedSubject(keyManager, () -> readers.remove().run())).isEqualTo("CN=one");
        assertThat(presentedSubject(keyManager, () -> {})).isEqualTo("CN=two");
    }
}
