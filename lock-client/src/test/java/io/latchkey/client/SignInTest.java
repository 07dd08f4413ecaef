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
        assertThat(with("an admin key", "").build().signIn()).isNull();
        assertThat(with("", file).build().signIn()).asString().contains(file);
        assertThat(with(TOKEN, "missing").tls().build().signIn()).hasToString("lk_abcdefgh");
        assertThat(with(TOKEN, "missing").credentials("ann", "x").build().signIn())
                .hasToString("ann");
        assertThat(with(TOKEN, file).tls(SSLContext.getInstance("TLS")).build().signIn())
                .isNull();
    }

    @Test
    void an_unusable_token_file_in_the_environment_does_not_stop_an_anonymous_client() {
        assertThat(with("", "missing").build().signIn()).isNull();
    }

    private static ClientOptions.Builder with(String token, String file) {
        return ClientOptions.builder("localhost")
                .environment(Map.of("LATCHKEY_TOKEN", token, "LATCHKEY_TOKEN_FILE", file));
    }
}
