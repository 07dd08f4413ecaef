package io.latchkey.cli.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.compat.AdapterSettings;
import io.latchkey.server.settings.Settings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class ApolloAccessKeyCommandTest {
    private static final String KEY = "key-of-the-administrator";

    @Test
    void apollo_secret_is_printed_once_and_requires_the_apollo_key_setting(@TempDir Path dir) throws Exception {
        String key = Files.writeString(dir.resolve("key"), KEY).toString();
        try (EmbeddedServer server = new EmbeddedServer(
                dir.resolve("data"),
                Map.of(Settings.HTTP_ADMIN_KEY, KEY, AdapterSettings.APOLLO_KEY, "the same on all servers"))) {
            server.runOk("users", "add", "ann", "--role", "admin", "--password-file", key, "--admin-key-file", key);
            String secret =
                    server.runOk("tokens", "create", "shop", "--role", "service", "--apollo", "--token-file", key);
            assertThat(secret).matches("[0-9a-f]{32}\n");
            assertThat(server.runOk("tokens", "list", "--token-file", key))
                    .contains("shop")
                    .doesNotContain(secret.strip());
        }
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("other"), Map.of(Settings.HTTP_ADMIN_KEY, KEY))) {
            server.runOk("users", "add", "ann", "--role", "admin", "--password-file", key, "--admin-key-file", key);
            CliRun rejected =
                    server.run("tokens", "create", "shop", "--role", "service", "--apollo", "--token-file", key);
            assertThat(rejected.err()).contains("http.apolloKeyFile");
        }
    }
}
