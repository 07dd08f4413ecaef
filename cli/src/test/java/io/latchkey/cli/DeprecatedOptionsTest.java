package io.latchkey.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("e2e")
class DeprecatedOptionsTest {
    @ParameterizedTest
    @CsvSource({
        "tokens list, --non-expiring, --without-end",
        "tokens list, --orphaned, --maker-gone",
        "namespace, --keys, --nodes",
        "namespace, --versions, --revisions",
        "namespace, --version-days, --revision-days",
        "audit, --actor, --who",
        "import, --prefix, --below",
        "dev, --servers, --nodes",
        "dev, --adapters, --clients-of",
        "server, --http-adapters, --http-clients-of",
        "server, --peers-tls-ca, --peers-tls-authority"
    })
    void help_shows_only_the_current_name(String command, String current, String deprecated) {
        assertThat(CliRun.of((command + " --help").split(" ")).out())
                .contains(current)
                .doesNotContain(deprecated);
    }

    @ParameterizedTest
    @CsvSource({"--versions, --version-days, --keys", "--revisions, --revision-days, --nodes"})
    void both_names_set_the_namespace_limits(String versions, String days, String keys, @TempDir Path dir)
            throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir)) {
            server.runOk("put", "shop/key", "value");

            JsonObject settings = new JsonObject(
                    server.runOk("namespace", "shop", versions, "5", days, "6", keys, "7", "-o", "json"));

            assertThat(settings.getMap())
                    .containsEntry("revisions", 5)
                    .containsEntry("revisionDays", 6)
                    .containsEntry("nodes", 7);
        }
    }

    @Test
    void both_names_select_the_prefix_to_import(@TempDir Path dir) throws Exception {
        Path files = dir.resolve("files");
        Files.writeString(Files.createDirectories(files.resolve("db")).resolve("url"), "jdbc:h2:mem:");
        Files.writeString(files.resolve("other"), "1");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            for (String name : List.of("prefix", "below")) {
                server.runOk("import", name, files.toString(), "--" + name, "db");

                assertThat(server.runOk("get", name + "/url")).isEqualTo("jdbc:h2:mem:\n");
                assertThat(server.runOk("ls", name)).doesNotContain("other");
            }
        }
    }

    @Test
    void both_names_filter_the_audit_log(@TempDir Path dir) throws Exception {
        String password = Files.writeString(dir.resolve("password"), "correct horse battery")
                .toString();
        try (EmbeddedServer server =
                new EmbeddedServer(dir.resolve("data"), Map.of(Settings.BOOTSTRAP_ADMIN_PASSWORD_FILE, password))) {
            server.runOk("put", "shop/key", "value", "--user", "admin", "--password-file", password);
            for (String option : List.of("--actor", "--who")) {
                assertThat(server.runOk("audit", option, "admin", "--user", "admin", "--password-file", password))
                        .contains("shop/key");
                assertThat(server.runOk("audit", option, "ben", "--user", "admin", "--password-file", password))
                        .doesNotContain("shop/key");
            }
        }
    }

    @Test
    void suggestions_and_completion_omit_deprecated_names() {
        assertThat(CliRun.of("namespace", "shop", "--revision", "5").err()).doesNotContain("--revisions");
        assertThat(CliRun.of("server", "--tls-authority", "ca.crt").err()).doesNotContain("--peers-tls-authority");
        assertThat(CliRun.of("completion", "bash").out()).contains("--versions").doesNotContain("--revisions");
    }

    @Test
    void deprecated_flag_sets_the_renamed_setting() {
        assertThat(CliRun.of("config", "--effective", "--http-clients-of", "apollo")
                        .out())
                .contains("adapters: [\"apollo\"]");
    }

    @Test
    void both_flags_of_one_setting_are_a_usage_error() {
        CliRun run = CliRun.of("config", "--http-clients-of", "apollo", "--http-adapters", "nacos");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("--http-clients-of", "--http-adapters");
    }
}
