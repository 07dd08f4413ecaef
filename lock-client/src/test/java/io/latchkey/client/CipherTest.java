package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Values that are published encrypted and decrypted only in the application. */
class CipherTest {
    private static final String KEY = Base64.getEncoder().encodeToString(new byte[32]);
    private static final String OTHER_KEY = Base64.getEncoder().encodeToString("0123456789abcdef".getBytes());
    private static final String SECRET = "s3cretWord";

    record Login(String password) {
        Login {
            if (password.length() > SECRET.length()) {
                throw new IllegalArgumentException(password + " is too long");
            }
        }
    }

    @TempDir
    Path dir;

    @Test
    void cipher_round_trips_with_old_keys_and_rejects_invalid_input() throws Exception {
        AesCipher cipher = AesCipher.of(KEY);
        String encrypted = cipher.encrypt(SECRET);
        assertThat(encrypted).startsWith("{cipher}").isNotEqualTo(cipher.encrypt(SECRET));
        String body = encrypted.substring(AesCipher.PREFIX.length());
        assertThat(cipher.decrypt(body + "\n")).isEqualTo(SECRET);
        Path file = Files.writeString(dir.resolve("key"), OTHER_KEY + "\n" + KEY + "\n");
        assertThat(AesCipher.of(file).decrypt(body)).as("an older key").isEqualTo(SECRET);
        assertThat(AesCipher.of(file)).hasToString("AesCipher[2 keys]");
        assertThatThrownBy(() -> AesCipher.of(OTHER_KEY).decrypt(body)).hasMessageContaining("a different key");
        assertThatThrownBy(() -> cipher.decrypt("AAAA")).hasMessageContaining("too short");
        assertThatThrownBy(() -> cipher.decrypt("?")).hasMessageContaining("Base64");
        assertThatThrownBy(() -> AesCipher.of("c2hvcnQ=")).hasMessageContaining("5 bytes");
        assertThatThrownBy(() -> AesCipher.of("")).hasMessageContaining("0 bytes");
        assertThatThrownBy(() -> AesCipher.of(dir.resolve("none"))).hasMessageContaining("none");
    }

    @Test
    void decrypted_secret_never_appears_in_errors_logs_or_snapshots(@TempDir Path data) throws Exception {
        AesCipher cipher = AesCipher.of(KEY);
        try (StockServer server = new StockServer(data, 2000);
                LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.config.DefaultConfigView"));
                ConfigClient client = ConfigClient.connect(ClientOptions.builder(server.address())
                        .cipher(cipher)
                        .snapshotDir(dir)
                        .build())) {
            String published = cipher.encrypt(SECRET);
            get(client.publish("app/db.password", published));
            get(client.publish("app/url", "user:${db.password}"));
            get(client.publish("app/db.yaml", "password: '" + published + "'"));
            ConfigView view = client.view("app", ViewOptions.defaults().withPlaceholders())
                    .ready(Waiting.BOUND);
            assertThat(view.get("db.password")).contains(SECRET);
            assertThat(view.get("url")).contains("user:" + SECRET);
            assertThat(view.getBytes("db.password")).contains(published.getBytes(StandardCharsets.UTF_8));
            assertThat(view.value("db.yaml").at("password", String.class, "").get())
                    .isEqualTo(SECRET);
            ConfigValue<Login> login = view.bind("db", Login.class);
            assertThat(login.get()).isEqualTo(new Login(SECRET));
            Path snapshot = dir.resolve("config%2Fapp.snapshot");
            until("the snapshot is saved", () -> Files.exists(snapshot));
            assertThat(Files.readString(snapshot, StandardCharsets.ISO_8859_1))
                    .doesNotContain(SECRET)
                    .contains("{cipher}");
            for (String key : new String[] {"db.password", "url"}) {
                assertThatThrownBy(() -> view.getInt(key, 0))
                        .hasMessage("key app/" + key + ": the value is not a 32-bit integer");
            }

            get(client.publish("app/db.password", cipher.encrypt(SECRET + SECRET)));
            until("the value is rejected", () -> view.refused().containsKey("db.password"));
            assertThat(view.refused().toString()).doesNotContain(SECRET);
            get(client.publish("app/db.password", AesCipher.of(OTHER_KEY).encrypt(SECRET)));
            until(
                    "the key mismatch is reported",
                    () -> view.refused().getOrDefault("db.password", "").contains("a different key"));
            assertThat(login.get()).isEqualTo(new Login(SECRET));
            assertThat(log.messages()).noneMatch(line -> line.contains(SECRET));
        }
    }

    /** Passwords may contain characters that are special in shells and YAML. */
    @Test
    void secret_with_special_characters_is_neither_expanded_nor_leaked(@TempDir Path data) throws Exception {
        AesCipher cipher = AesCipher.of(KEY);
        String secret = "*x7${tiger42}q";
        try (StockServer server = new StockServer(data, 2000);
                ConfigClient client = ConfigClient.connect(server.address())) {
            get(client.publish("app/db.password", cipher.encrypt(secret)));
            get(client.publish("app/url", "user:${db.password}"));
            get(client.publish("app/unquoted.yaml", "password: ${db.password}"));
            get(client.publish("app/quoted.yaml", "password: '${db.password}'"));
            ConfigView view = client.view(
                            "app", ViewOptions.defaults().withPlaceholders().withCipher(cipher))
                    .ready(Waiting.BOUND);
            assertThat(view.get("db.password")).contains(secret);
            assertThat(view.get("url")).contains("user:" + secret);
            assertThat(view.value("quoted.yaml")
                            .at("password", String.class, "")
                            .get())
                    .isEqualTo(secret);
            assertThatThrownBy(() -> view.value("unquoted.yaml"))
                    .hasMessageContaining("cannot be parsed")
                    .hasMessageNotContaining("tiger");
            assertThat(view.refused()).containsOnlyKeys("unquoted.yaml");
            assertThat(view.refused().toString() + view.entry("url")).doesNotContain("tiger");
        }
    }
}
