package io.latchkey.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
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

/** Files as OpenSSL has written them, in all forms; the password of those that have one is the same. */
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
        return new CertificateFile("some.pem", text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }

    /** Who is named by the certificates that the server would show, in their order. */
    private static List<String> shown(KeyStore store) throws Exception {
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
    void an_rsa_key_is_read_in_every_form(String key) throws Exception {
        assertThat(shown(file("rsa.crt").identity(file(key), PASSWORD))).containsExactly("CN=localhost");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec.key", "ec-sec1.key", "ec-short.key", "ec-aes128.key"})
    void a_key_of_an_elliptic_curve_is_read_in_every_form(String key) throws Exception {
        assertThat(shown(file("ec.crt").identity(file(key), PASSWORD))).containsExactly("CN=ec");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "pss"})
    void newer_kinds_of_keys_are_read(String kind) throws Exception {
        assertThat(shown(file(kind + ".crt").identity(file(kind + ".key"), PASSWORD)))
                .containsExactly("CN=" + kind);
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa.crt", "rsa-trusted.crt", "rsa-der.cer", "rsa.p7b", "rsa-der.p7b"})
    void a_certificate_is_read_in_every_form(String certificate) throws Exception {
        assertThat(shown(file(certificate).identity(file("rsa.key"), PASSWORD)))
                .first()
                .isEqualTo("CN=localhost");
        assertThat(file(certificate).trustStore(null).size()).isPositive();
    }

    @Test
    void pkcs12_is_read() throws Exception {
        assertThat(shown(file("rsa.p12").identity(null, PASSWORD)))
                .containsExactly("CN=localhost", "CN=Sample Issuing");
    }

    /** OpenSSL, and so nginx, serves such files. */
    @Test
    void the_order_of_authorities_does_not_matter_nor_does_one_that_comes_twice() throws Exception {
        String[] usual = {"CN=localhost", "CN=Sample Issuing", "CN=Sample Root"};
        for (CertificateFile file : List.of(
                file("rsa.crt", "middle.crt", "root.crt", "rsa.key"),
                file("rsa.crt", "root.crt", "middle.crt", "rsa.key"),
                file("rsa.key", "root.crt", "middle.crt", "rsa.crt"),
                file("rsa.crt", "rsa.crt", "middle.crt", "middle.crt", "root.crt", "rsa.key"),
                file("rsa.crt", "ec.crt", "middle.crt", "root.crt", "rsa.key"))) {
            assertThat(shown(file.identity(null, PASSWORD))).as(file.name()).containsExactly(usual);
        }
    }

    /** People name the file in which they have all. */
    @Test
    void a_key_beside_authorities_does_not_matter() throws Exception {
        assertThat(file("rsa-aes256.key", "root.crt").trustStore(null).size()).isEqualTo(1);
    }

    @Test
    void what_cannot_be_read_is_named_for_what_it_is() throws Exception {
        assertTrouble("ec.crt", "ec-explicit.key", PASSWORD, "uses explicit curve parameters");
        assertTrouble("rsa.crt", "rsa-scrypt.key", PASSWORD, "an encryption scheme that the JVM does not support");
        assertTrouble("rsa.crt", "rsa.crt", null, "rsa.crt must contain a private key, but contains a certificate");
        assertTrouble(
                "rsa.crt", "public.key", null, "public.key must contain a private key, but contains a public key");
        assertTrouble("request.csr", "rsa.key", null, "request.csr must contain a certificate, but contains a");
        assertTrouble("rsa.key", "rsa.key", null, "rsa.key must contain a certificate, but contains a private key");
        for (String key : List.of("rsa-aes256.key", "rsa-des3.key", "rsa-pbe-3des.key", "rsa-pkcs1-des3.key")) {
            assertTrouble("rsa.crt", key, null, "from " + key, "no password was provided");
            assertTrouble("rsa.crt", key, "wrong", "from " + key, "wrong password for the key");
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

    private static void assertTrouble(String certificate, String key, String password, String... words)
            throws IOException {
        CertificateFile keyFile = file(key);
        assertThatThrownBy(() -> file(certificate).identity(keyFile, password))
                .as(certificate + " with " + key)
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(words);
    }

    /** Each file, cut off anywhere, has a message and nothing worse. */
    @ParameterizedTest
    @ValueSource(strings = {"rsa-der.key", "rsa-der.cer", "rsa-der.p7b", "rsa.p12", "rsa-aes256.key", "ec-aes128.key"})
    void half_a_file_is_refused_in_words(String name) throws Exception {
        byte[] whole = file(name).content();
        for (int length = 0; length < whole.length; length += 7) {
            CertificateFile half = new CertificateFile(name, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> half.identity(half, PASSWORD))
                    .as("%s bytes", length)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining(name)
                    .hasMessageNotContaining("null");
        }
    }
}
