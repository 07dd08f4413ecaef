package io.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads files that OpenSSL wrote, in every format. All encrypted files use the same password. */
class CertificateFileTest {
    private static final String PASSWORD = "geheim";

    private static CertificateFile file(String... names) throws IOException {
        byte[] all = new byte[0];
        for (String name : names) {
            try (InputStream in = CertificateFileTest.class.getResourceAsStream("/files/" + name)) {
                byte[] next = Objects.requireNonNull(in, name).readAllBytes();
                byte[] both = Arrays.copyOf(all, all.length + next.length);
                System.arraycopy(next, 0, both, all.length, next.length);
                all = both;
            }
        }
        return new CertificateFile(String.join("+", names), all);
    }

    private static CertificateFile text(String text) {
        return new CertificateFile("some.pem", text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the subjects of the certificate chain that the server would present, in order. */
    private static List<String> chainSubjects(KeyStore store) throws Exception {
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias)) {
                Certificate[] chain = store.getCertificateChain(alias);
                PrivateKey key = (PrivateKey) store.getKey(alias, PASSWORD.toCharArray());
                assertThat(KeyPairs.matches(key, chain[0].getPublicKey())).isTrue();
                return Stream.of(chain)
                        .map(each -> ((X509Certificate) each)
                                .getSubjectX500Principal()
                                .getName())
                        .toList();
            }
        }
        return List.of();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa.key",
                "rsa-der.key",
                "rsa-pkcs8-der.key",
                "rsa-pkcs1.key",
                "rsa-pkcs1-des3.key",
                "rsa-pkcs1-aes256.key",
                "rsa-aes256.key",
                "rsa-aes192.key",
                "rsa-des3.key",
                "rsa-pbe-3des.key",
                "rsa-pbe-des.key"
            })
    void rsa_key_is_read_in_every_format(String key) throws Exception {
        assertThat(chainSubjects(file("rsa.crt").identity(file(key), PASSWORD))).containsExactly("CN=localhost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec.key", "ec-sec1.key", "ec-short.key", "ec-aes128.key"})
    void ec_key_is_read_in_every_format(String key) throws Exception {
        assertThat(chainSubjects(file("ec.crt").identity(file(key), PASSWORD))).containsExactly("CN=ec");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "pss"})
    void ed25519_and_rsa_pss_keys_are_read(String kind) throws Exception {
        assertThat(chainSubjects(file(kind + ".crt").identity(file(kind + ".key"), PASSWORD)))
                .containsExactly("CN=" + kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa.crt", "rsa-trusted.crt", "rsa-der.cer", "rsa.p7b", "rsa-der.p7b"})
    void certificate_is_read_in_every_format(String certificate) throws Exception {
        assertThat(chainSubjects(file(certificate).identity(file("rsa.key"), PASSWORD)))
                .first()
                .isEqualTo("CN=localhost");
        assertThat(file(certificate).trustStore(null).size()).isPositive();
    }

    @Test
    void pkcs12_is_read() throws Exception {
        assertThat(chainSubjects(file("rsa.p12").identity(null, PASSWORD)))
                .containsExactly("CN=localhost", "CN=Sample Issuing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "JCEKS"})
    void java_keystore_is_read(String type) throws Exception {
        KeyStore source = file("rsa.crt").identity(file("rsa.key"), PASSWORD);
        char[] secret = PASSWORD.toCharArray();
        KeyStore store = KeyStore.getInstance(type);
        store.load(null, null);
        store.setKeyEntry("key", source.getKey("key", secret), secret, source.getCertificateChain("key"));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store.store(bytes, secret);
        CertificateFile file = new CertificateFile("store", bytes.toByteArray());

        assertThat(chainSubjects(file.identity(null, PASSWORD))).containsExactly("CN=localhost");
        assertThatThrownBy(() -> file.identity(null, "wrong")).hasMessageContaining("wrong password");
        assertThatThrownBy(() -> file.identity(null, null)).hasMessageContaining("a password is required");
    }

    @Test
    void pem_with_windows_line_breaks_and_indentation_is_read() throws Exception {
        String pem = new String(file("rsa.crt", "rsa-pkcs1-aes256.key").content(), StandardCharsets.UTF_8);
        assertThat(chainSubjects(text("\ufeff" + pem.replace("\n", "\r\n  ")).identity(null, PASSWORD)))
                .containsExactly("CN=localhost");
    }

    /** OpenSSL, and therefore nginx, accepts such files. */
    @Test
    void chain_is_ordered_despite_shuffled_duplicate_or_unrelated_certificates() throws Exception {
        String[] expected = {"CN=localhost", "CN=Sample Issuing", "CN=Sample Root"};
        for (CertificateFile file : List.of(
                file("rsa.crt", "middle.crt", "root.crt", "rsa.key"),
                file("rsa.crt", "root.crt", "middle.crt", "rsa.key"),
                file("rsa.key", "root.crt", "middle.crt", "rsa.crt"),
                file("rsa.crt", "rsa.crt", "middle.crt", "middle.crt", "root.crt", "rsa.key"),
                file("rsa.crt", "ec.crt", "middle.crt", "root.crt", "rsa.key"))) {
            assertThat(chainSubjects(file.identity(null, PASSWORD)))
                    .as(file.name())
                    .containsExactly(expected);
        }
    }

    /** Users often pass one bundle that contains everything. */
    @Test
    void private_key_in_a_ca_file_is_ignored() throws Exception {
        assertThat(file("rsa-aes256.key", "root.crt").trustStore(null).size()).isEqualTo(1);
    }

    @Test
    void unusable_files_are_rejected_with_a_specific_reason() throws Exception {
        assertRejected("ec.crt", "ec-explicit.key", PASSWORD, "uses explicit curve parameters");
        assertRejected("rsa.crt", "rsa-scrypt.key", PASSWORD, "an encryption scheme that the JVM does not support");
        assertRejected("rsa.crt", "rsa.crt", null, "rsa.crt must contain a private key, but contains a certificate");
        assertRejected(
                "rsa.crt", "public.key", null, "public.key must contain a private key, but contains a public key");
        assertRejected("request.csr", "rsa.key", null, "request.csr must contain a certificate, but contains a");
        assertRejected("rsa.key", "rsa.key", null, "rsa.key must contain a certificate, but contains a private key");
        for (String key : List.of("rsa-aes256.key", "rsa-des3.key", "rsa-pbe-3des.key", "rsa-pkcs1-des3.key")) {
            assertRejected("rsa.crt", key, null, "from " + key, "no password was provided");
            assertRejected("rsa.crt", key, "wrong", "from " + key, "wrong password for the key");
        }
        assertThatThrownBy(() -> file("rsa.p12").identity(null, null)).hasMessageContaining("a password is required");
        assertThatThrownBy(() -> file("rsa.p12").identity(null, "wrong")).hasMessageContaining("wrong password");
        assertThatThrownBy(() -> file("root.p12").trustStore(PASSWORD))
                .hasMessageContaining("no trusted certificates", "in PEM");
        assertThatThrownBy(() -> text("-----BEGIN CERTIFICATE-----\nMIIB").trustStore(null))
                .hasMessageContaining("some.pem", "truncated");
        assertThatThrownBy(() -> text("-----BEGIN CERTIFICATE-----\nMI$B\n-----END CERTIFICATE-----")
                        .trustStore(null))
                .hasMessageContaining("corrupt");
        assertThatThrownBy(() -> text("hello").trustStore(null)).hasMessageContaining("must be PEM, PKCS#12, JKS");
        assertThatThrownBy(() -> text("").trustStore(null)).hasMessageContaining("must be PEM, PKCS#12, JKS");
    }

    private static void assertRejected(String certificate, String key, String password, String... fragments)
            throws IOException {
        CertificateFile keyFile = file(key);
        assertThatThrownBy(() -> file(certificate).identity(keyFile, password))
                .as(certificate + " with " + key)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(fragments);
    }

    /** A file truncated at any point must fail with a meaningful message, not with a runtime exception. */
    @ParameterizedTest
    @ValueSource(strings = {"rsa-der.key", "rsa-der.cer", "rsa-der.p7b", "rsa.p12", "rsa-aes256.key", "ec-aes128.key"})
    void truncated_file_is_rejected_with_its_name(String name) throws Exception {
        byte[] whole = file(name).content();
        for (int length = 0; length < whole.length; length += 7) {
            CertificateFile truncated = new CertificateFile(name, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> truncated.identity(truncated, PASSWORD))
                    .as("%s bytes", length)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(name)
                    .hasMessageNotContaining("null");
        }
    }
}
