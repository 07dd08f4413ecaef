package io.latchkey.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.protocol.AccessToken;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignInTest {
    private static final String TOKEN =
            AccessToken.of("abcdefgh", "s".repeat(43)).text();

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void token_file_may_have_a_byte_order_mark_and_whitespace(Charset charset, @TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("token"), "\uFEFF " + TOKEN + "\u00a0\r\n\r\n", charset);
        assertThat(SignIn.tokenFile(file).proof()).isEqualTo(TOKEN.getBytes(UTF_8));
    }

    @Test
    void unusable_token_file_is_named_without_its_content(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("token");
        assertThatThrownBy(() -> SignIn.tokenFile(file)).hasMessageContaining(file + " does not exist");
        assertThatThrownBy(() -> SignIn.tokenFile(Path.of(TOKEN))).hasMessageNotContaining(TOKEN);
        for (String text : List.of("", TOKEN.substring(0, 60), TOKEN.replaceFirst("s", "t"), TOKEN + "\n" + TOKEN)) {
            Files.writeString(file, text);
            assertThatThrownBy(() -> SignIn.tokenFile(file))
                    .hasMessageContaining(file.toString())
                    .hasMessageNotContaining("ssssss");
        }
    }

    @Test
    void variables_displace_no_other_credentials(@TempDir Path dir) throws Exception {
        String file = Files.writeString(dir.resolve("token"), TOKEN).toString();
        assertThat(with("", "").build().signIn()).isNull();
        assertThat(with("an admin key", file).build().signIn()).asString().contains(file);
        assertThat(with("", file).build().signIn()).asString().contains(file);
        assertThat(with(TOKEN, "missing").tls().build().signIn()).hasToString("lk_abcdefgh");
        assertThat(with(TOKEN, "missing").credentials("ann", "x").build().signIn())
                .hasToString("ann");
        assertThat(with(TOKEN, file).tls(SSLContext.getInstance("TLS")).build().signIn())
                .isNull();
    }

    @Test
    void unusable_credentials_in_the_environment_fail_at_startup() {
        assertThatThrownBy(with("", "missing")::build)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("LATCHKEY_TOKEN_FILE", "missing does not exist");
        assertThatThrownBy(with("a secret", "")::build)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("LATCHKEY_TOKEN must")
                .hasMessageNotContaining("a secret");
    }

    @Test
    void unusable_certificate_file_fails_at_startup(@TempDir Path dir) throws Exception {
        Path file = Files.writeString(dir.resolve("own.pem"), "not a certificate");
        ClientOptions.Builder options = ClientOptions.builder("localhost");

        assertThatThrownBy(() -> options.tls(file)).hasMessageContaining(file.toString());
        assertThatThrownBy(() -> options.tls(dir.resolve("ca.pem"), file, file)).hasMessageContaining(file.toString());
    }

    private static ClientOptions.Builder with(String token, String file) {
        return ClientOptions.builder("localhost")
                .environment(Map.of("LATCHKEY_TOKEN", token, "LATCHKEY_TOKEN_FILE", file));
    }
}
