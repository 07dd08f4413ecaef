package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("e2e")
class OptionsTest {
    @Test
    void options_set_the_namespace_limits(@TempDir Path dir) throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir)) {
            server.runOk("put", "shop/key", "value");

            JsonObject settings = new JsonObject(server.runOk(
                    "namespace", "shop", "--versions", "5", "--version-days", "6", "--keys", "7", "-o", "json"));

            assertThat(settings.getMap())
                    .containsEntry("revisions", 5)
                    .containsEntry("revisionDays", 6)
                    .containsEntry("nodes", 7);
        }
    }

    @Test
    void prefix_selects_the_keys_to_import(@TempDir Path dir) throws Exception {
        Path files = dir.resolve("files");
        Files.writeString(Files.createDirectories(files.resolve("db")).resolve("url"), "jdbc:h2:mem:");
        Files.writeString(files.resolve("other"), "1");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("import", "shop", files.toString(), "--prefix", "db");

            assertThat(server.runOk("get", "shop/url")).isEqualTo("jdbc:h2:mem:\n");
            assertThat(server.runOk("ls", "shop")).doesNotContain("other");
        }
    }

    @Test
    void actor_filters_the_audit_log(@TempDir Path dir) throws Exception {
        String password = Files.writeString(dir.resolve("password"), "correct horse battery")
                .toString();
        try (EmbeddedServer server =
                new EmbeddedServer(dir.resolve("data"), Map.of(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE, password))) {
            server.runOk("put", "shop/key", "value", "--user", "admin", "--password-file", password);
            assertThat(server.runOk("audit", "--actor", "admin", "--user", "admin", "--password-file", password))
                    .contains("shop/key");
            assertThat(server.runOk("audit", "--actor", "ben", "--user", "admin", "--password-file", password))
                    .doesNotContain("shop/key");
        }
    }

    @Test
    void unknown_flag_of_a_setting_is_a_usage_error_that_names_the_likely_one() {
        CliRun.assertFails(CliRun.of("config", "--peers-tls-revoked", "crl"), ExitCode.USAGE, "--peers-tls-crl");
        CliRun.assertFails(CliRun.of("config", "--http-clients-of", "apollo"), ExitCode.USAGE, "--http-adapters");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"server --data-dir DIR", "config", "dev --data-dir DIR", "restore DIR/backup --config DIR/a.yaml"
            })
    void misspelled_variable_is_a_usage_error_of_every_command_that_reads_settings(String line, @TempDir Path dir)
            throws Exception {
        Files.writeString(dir.resolve("a.yaml"), "id: 1");

        CliRun run = CliRun.withEnvironment(
                Map.of("LATCHKEY_CLIENT_SIGNIN_REQUIRED", "true"),
                line.replace("DIR", dir.toString()).split(" "));

        CliRun.assertFails(run, ExitCode.USAGE, "LATCHKEY_CLIENT_SIGNIN_REQUIRED", "LATCHKEY_CLIENT_SIGN_IN_REQUIRED");
    }
}
