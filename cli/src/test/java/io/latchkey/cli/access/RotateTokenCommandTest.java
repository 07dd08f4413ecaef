package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.EmbeddedServer;
import io.latchkey.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class RotateTokenCommandTest {
    private static final String KEY = "key-of-the-administrator";

    @Test
    void a_token_is_rotated_by_its_id_or_unique_name(@TempDir Path dir) throws Exception {
        String key = Files.writeString(dir.resolve("key"), KEY).toString();
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, KEY))) {
            server.runOk("users", "add", "ann", "--role", "admin", "--password-file", key, "--admin-key-file", key);
            String first = server.runOk("tokens", "create", "shop", "--role", "service", "--token-file", key);
            String id = first.substring(3, 11);

            assertThat(server.runOk("tokens", "rotate", "shop", "--overlap", "1h", "--token-file", key))
                    .matches("lk_" + id + "_\\S{49}\n")
                    .isNotEqualTo(first);
            assertThat(server.runOk("tokens", "list", "--token-file", key)).contains("PREVIOUS SECRET", "valid until");
            server.runOk("tokens", "end-overlap", id, "--token-file", key);
            assertThat(server.runOk("tokens", "list", "--token-file", key)).doesNotContain("PREVIOUS SECRET");

            String parent = server.runOk(
                    "tokens", "create", "ci", "--role", "admin", "--expires", "never", "--token-file", key);
            Path parentFile = Files.writeString(dir.resolve("parent"), parent);
            server.runOk(
                    "tokens",
                    "create",
                    "job",
                    "--role",
                    "viewer",
                    "--expires",
                    "never",
                    "--token-file",
                    parentFile.toString());
            server.runOk("tokens", "rotate", "ci", "--expires", "1h", "--token-file", key);
            assertThat(server.runOk("tokens", "list", "--token-file", key).lines())
                    .as("a token expires with its parent")
                    .anyMatch(line -> line.contains(" job ") && !line.contains("never"));

            server.runOk("tokens", "create", "shop", "--role", "service", "--token-file", key);
            assertThat(server.run("tokens", "rotate", "shop", "--token-file", key)
                            .err())
                    .contains("several tokens", id);
            assertThat(server.run("tokens", "rotate", first.strip(), "--token-file", key)
                            .err())
                    .contains("not the secret")
                    .doesNotContain(first.strip());
        }
    }
}
