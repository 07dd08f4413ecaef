package io.latchkey.server.security.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.certificates.KeyStoreSource;
import io.latchkey.certificates.ReloadingKeyManager;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificate and key files in common formats, and their replacement at runtime. */
@Tag("e2e")
class ReloadedKeyTest {
    @TempDir
    private static Path dir;

    private static String subject(ReloadingKeyManager keys) {
        String alias = keys.chooseEngineServerAlias("EC", null, null);
        return keys.getCertificateChain(alias)[0].getSubjectX500Principal().getName();
    }

    @Test
    @Tag("access-37")
    void changed_key_and_trust_files_are_reloaded_and_invalid_ones_rejected() throws Exception {
        TestCertificate one = TestCertificate.create(dir, "one", "ip:127.0.0.1");
        TestCertificate two = TestCertificate.create(dir, "two", "ip:127.0.0.1");
        Path keyStore = Files.copy(one.store(), dir.resolve("shown.p12"));
        ReloadingKeyManager keys = ReloadingKeyManager.of(new KeyStoreSource(keyStore, null, TestCertificate.PASSWORD));
        assertThat(subject(keys)).isEqualTo("CN=one");
        assertThat(keys.refresh()).as("nothing has changed").isFalse();

        Files.writeString(keyStore, "half of a file");
        assertThatThrownBy(keys::refresh).isInstanceOf(IOException.class).hasMessageContaining(keyStore.toString());
        assertThat(subject(keys)).isEqualTo("CN=one");

        Files.copy(two.store(), keyStore, StandardCopyOption.REPLACE_EXISTING);
        assertThat(keys.refresh()).isTrue();
        assertThat(subject(keys)).isEqualTo("CN=two");

        Path trusted = Files.copy(one.certificate(), dir.resolve("trusted.crt"));
        CertificateTrustStore trust = CertificateTrustStore.of(new KeyStoreSource(trusted, null, null), null);
        assertThat(trust.refresh()).isFalse();
        Files.writeString(trusted, "nobody");
        assertThatThrownBy(trust::refresh).isInstanceOf(IOException.class);
        Files.copy(two.certificate(), trusted, StandardCopyOption.REPLACE_EXISTING);
        assertThat(trust.refresh()).isTrue();
        X509Certificate issuer = trust.getAcceptedIssuers()[0];
        assertThat(CertificateNameMapping.COMMON_NAME.namesIn(issuer)).containsExactly("two");
        assertThat(CertificateNameMapping.DNS_NAME.namesIn(issuer)).isEmpty();

        assertThat(subject(ReloadingKeyManager.of(one.inPem()))).isEqualTo("CN=one");
        assertThatThrownBy(() -> ReloadingKeyManager.of(new KeyStoreSource(one.certificate(), two.key(), null)))
                .hasMessageContaining("does not match");
        assertThatThrownBy(() -> ReloadingKeyManager.of(new KeyStoreSource(one.certificate(), null, null)))
                .hasMessageContaining("contains a certificate");
        assertThatThrownBy(() -> ReloadingKeyManager.of(new KeyStoreSource(one.store(), null, "wrong")))
                .hasMessageContaining("password");
        Path none = dir.resolve("none.pem");
        assertThatThrownBy(() -> ReloadingKeyManager.of(new KeyStoreSource(one.certificate(), none, null)))
                .hasMessageContainingAll(none.toString(), "not found");
        Path notPem = Files.writeString(dir.resolve("words.pem"), "no certificate");
        assertThatThrownBy(() -> ReloadingKeyManager.of(new KeyStoreSource(notPem, null, null)))
                .hasMessageContainingAll("cannot read", notPem.toString())
                .hasMessageNotContaining("null");
    }

    /** The format of {@code openssl genrsa -traditional}: PKCS#8 without its 26-byte header. */
    @Test
    void pkcs1_rsa_key_is_parsed() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        byte[] pkcs8 = generator.generateKeyPair().getPrivate().getEncoded();
        byte[] pkcs1 = Arrays.copyOfRange(pkcs8, 26, pkcs8.length);
        String pem = "-----BEGIN RSA PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(pkcs1) + "\n-----END RSA PRIVATE KEY-----\n";
        TestCertificate other = TestCertificate.create(dir, "three", "ip:127.0.0.1");
        Path key = Files.writeString(dir.resolve("rsa.key"), pem);
        assertThatThrownBy(() -> ReloadingKeyManager.of(new KeyStoreSource(other.certificate(), key, null)))
                .as("the key is parsed, but belongs to another certificate")
                .hasMessageContaining("does not match");
    }
}
