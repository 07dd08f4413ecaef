package io.latchkey.client.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.certificates.KeyPairs;
import io.latchkey.certificates.KeyStoreSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates end, and applications go on. */
class ClientCertificateReloadTest {
    @TempDir
    private Path dir;

    private void put(String name, String as) throws IOException {
        try (InputStream in = ClientCertificateReloadTest.class.getResourceAsStream("/certificates/" + name)) {
            Files.copy(Objects.requireNonNull(in), dir.resolve(as), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** As a handshake does, which asks for certificate and key one after the other. */
    private static String shown(SslContextFactory.ClientKeyManager own, Runnable meanwhile) throws Exception {
        String alias = Objects.requireNonNull(own.chooseEngineClientAlias(new String[] {"EC"}, null, null));
        X509Certificate shown = Objects.requireNonNull(own.getCertificateChain(alias))[0];
        meanwhile.run();
        assertThat(KeyPairs.matches(Objects.requireNonNull(own.getPrivateKey(alias)), shown.getPublicKey()))
                .as("certificate and key are a pair")
                .isTrue();
        return shown.getSubjectX500Principal().getName();
    }

    @Test
    void a_renewed_certificate_is_shown_from_the_next_connection_on() throws Exception {
        put("one.crt", "own.crt");
        put("one.key", "own.key");
        Queue<Runnable> readers = new ArrayDeque<>();
        SslContextFactory.ClientKeyManager own = SslContextFactory.ClientKeyManager.of(
                new KeyStoreSource(dir.resolve("own.crt"), dir.resolve("own.key"), null), readers::add);
        assertThat(shown(own, () -> {})).isEqualTo("CN=one");
        readers.remove().run();
        put("two.crt", "own.crt");
        assertThat(shown(own, () -> readers.remove().run())).isEqualTo("CN=one");
        assertThat(shown(own, () -> {})).as("half of the change is there").isEqualTo("CN=one");
        put("two.key", "own.key");
        assertThat(shown(own, () -> readers.remove().run())).isEqualTo("CN=one");
        assertThat(shown(own, () -> {})).isEqualTo("CN=two");
    }
}
