package io.latchkey.cli.config.publish;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Every preview lists the affected properties, and ordinary mistakes do not remove them. */
@Tag("e2e")
class PropertyPreviewTest {
    private static final String KEY = "orders/app.yaml";
    private static final String ADMIN_KEY = "the admin key of this test";
    private static final String LIVE = "pool:\n  max: 30\npassword: hunter2\n";
    private static final String MISTYPED = "pol:\n  max: 30\npassword: hunter3\n";
    private static final String REMOVAL = "    - pool.max = 30\n";

    @TempDir
    private Path dir;

    private EmbeddedServer server;

    @BeforeEach
    void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY, ADMIN_KEY));
        server.runOk("put", KEY, MISTYPED);
        server.runOk("put", KEY, LIVE);
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private String file(String name, String content) throws IOException {
        Path file = dir.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, content).toString();
    }

    /** Runs a command in which {@code @} stands for the temporary directory. */
    private CliRun run(String line) {
        return server.run(Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", dir + "/"))
                .toArray(String[]::new));
    }

    @Test
    void every_dry_run_lists_properties_and_changes_nothing() throws Exception {
        file("config/" + KEY, MISTYPED);
        server.runOk("put", "staging/app.yaml", MISTYPED);
        for (String command : List.of(
                "put orders/app.yaml -f @config/orders/app.yaml",
                "put orders -f @config/orders/app.yaml --at 1h",
                "put orders -f @config/orders/app.yaml --rollout",
                "rm orders/app.yaml",
                "rm orders -r",
                "apply -f @config",
                "import orders @config/orders --on-conflict overwrite",
                "copy staging orders",
                "copy staging orders --draft",
                "rollback orders/app.yaml",
                "rollback orders --release 2",
                "rollback orders --to-release 1")) {
            CliRun preview = run(command + " --dry-run");
            assertThat(preview.exitCode()).as(command + ": " + preview.err()).isZero();
            assertThat(preview.out()).as(command).contains(REMOVAL).doesNotContain("hunter");
            assertThat(run(command + " --dry-run -o json").out())
                    .as(command)
                    .contains("\"pool.max\"")
                    .doesNotContain("hunter");
        }
        assertThat(run("rollout start orders/app.yaml {} --dry-run").err()).contains(REMOVAL);
        assertThat(run("gray start orders/app.yaml {} --percent 5 --dry-run").err())
                .contains(REMOVAL);
        assertThat(run("rm orders -r").out()).as("before the prompt").contains("    - pool.max\n");
        assertThat(server.runOk("get", KEY)).isEqualTo(LIVE);

        server.runOk("drafts", "save", KEY, MISTYPED);
        assertThat(server.runOk("drafts", "diff", "orders")).contains(REMOVAL);

        CliRun published = server.run("put", KEY, MISTYPED, "--show-values");
        assertThat(published.out()).isEqualTo(KEY + " version 3\n");
        assertThat(published.err()).contains(REMOVAL).doesNotContain("hunter", "namespace");
    }

    @Test
    void put_reports_a_new_namespace_and_uses_declared_formats() {
        assertThat(run("put odrers/a 1 --dry-run").out()).contains("would create namespace odrers");
        assertThat(run("put odrers/a.json {").err()).contains("not valid JSON").doesNotContain("namespace");
        assertThat(run("put odrers/a 1 --no-rollout").err()).contains("creating namespace odrers");
        server.runOk("formats", "orders", "teams/*", "--format", "properties");
        assertThat(run("put orders/teams/a max=1 --dry-run").out()).contains("+ max = 1");
    }

    @Test
    void previews_mark_the_properties_that_a_key_overrides() throws Exception {
        server.runOk("put", "orders/pool/max", "confidential");
        file("config/" + KEY, LIVE.replace("30", "40"));
        String marked = "~ pool.max = 30 -> 40  (no effect: overridden by key 'pool/max')";
        for (String command : List.of(
                "put orders -f @config/orders/app.yaml",
                "apply -f @config",
                "import orders @config/orders --on-conflict overwrite")) {
            assertThat(run(command + " --dry-run").out()).contains(marked).doesNotContain("confidential");
        }
        assertThat(run("apply -f @config --prune --dry-run").out())
                .as("the key is deleted by the same release")
                .contains("~ pool.max = 30 -> 40\n");
        server.runOk("drafts", "save", KEY, "-f", dir + "/config/" + KEY);
        assertThat(server.runOk("drafts", "diff", "orders")).contains(marked);

        file("new/app.properties", "pool.max=1\nquiet=2");
        assertThat(run("import orders @new").out())
                .contains("2 added; 1 overridden", "+ pool.max  (no effect")
                .doesNotContain("quiet");
        assertThat(server.run("put", KEY, LIVE + "quiet: 3").err())
                .contains("+ quiet  (no effect: overridden by key 'app.properties')");
    }

    @Test
    void plan_shows_plain_values_only_on_request() throws Exception {
        server.runOk("put", "orders/ttl", "20s");
        file("config/orders/ttl", "30s");
        file("config/orders/db.password", "hunter2");

        assertThat(run("apply -f @config --dry-run").out()).doesNotContain("30s");
        assertThat(run("apply -f @config --dry-run --show-values -o json").out())
                .contains("20s", "30s")
                .doesNotContain("hunter");
        assertThat(run("apply -f @config --show-values").out()).contains("value: 20s -> 30s", "value: ******");
    }

    @Test
    void one_oversized_value_is_reported_as_such() throws Exception {
        file("huge", "v".repeat(5_000_000));
        assertFails(run("put orders -f @huge"), ExitCode.FAILED, "huge exceeds the limit of 1000000 bytes");
    }

    @Test
    void writer_without_read_permission_sees_no_properties() throws Exception {
        file("password", "correct horse");
        file("key", ADMIN_KEY);
        run("users add ann --role admin --password-file @password --admin-key-file @key");
        server.runOk("roles", "set", "job", "write orders/", "--user", "ann", "--password-file", dir + "/password");
        file(
                "token",
                run("tokens create job --role job --user ann --password-file @password")
                        .out());

        assertThat(run("put orders/app.yaml {} --dry-run --token-file @token").out())
                .contains("requires read permission", "dry run")
                .doesNotContain("pool");
        assertThat(run("put orders/app.yaml {} --token-file @token").exitCode()).isZero();
    }

    @Test
    void file_name_does_not_replace_a_document() throws Exception {
        assertFails(run("put orders/app.yaml app.yaml"), ExitCode.FAILED, "bare scalar", "--file", "--force");
        assertFails(run("put orders/app.yaml app.yaml --at 1h"), ExitCode.FAILED, "bare scalar");
        assertFails(server.run("put", "orders/new.yaml", file("new.yaml", LIVE)), ExitCode.USAGE, "name of a file");
        assertThat(server.runOk("get", KEY)).isEqualTo(LIVE);
        server.runOk("put", KEY, "app.yaml", "--force");
    }

    @Test
    void apply_one_level_too_deep_does_not_prune() throws Exception {
        server.runOk("put", "db/size", "9");
        file("orders/pool.max", "1");
        file("orders/db/url", "x");
        assertFails(run("apply -f @orders/. --prune"), ExitCode.FAILED, "'orders'", "pool.max", "--owns db");
        file("renamed/app.yaml", LIVE);
        file("renamed/db/url", "x");
        assertFails(run("apply -f @renamed --prune"), ExitCode.FAILED, "'orders'", "app.yaml");
        server.runOk("put", "nested/db/url", "x");
        file("nested/db/url", "x");
        assertFails(run("apply -f @nested --prune"), ExitCode.FAILED, "'nested'", "db/url");
        assertThat(server.runOk("get", "db/size")).isEqualTo("9\n");
        assertThat(run("apply -f @orders --prune --owns db").exitCode()).isZero();
    }

    @Test
    void apply_prunes_a_repository_with_other_files_at_its_top() throws Exception {
        for (String repository : List.of("config", "orders")) {
            server.runOk("put", "orders/old", "1");
            file(repository + "/renovate.json", "{}");
            file(repository + "/app.yaml", "template: true");
            file(repository + "/" + KEY, LIVE);
            assertThat(server.runOk("apply", "-f", dir.resolve(repository).toString(), "--prune"))
                    .contains("- orders/old");
        }
    }

    @Test
    void single_file_is_compared_with_one_key() throws Exception {
        server.runOk("put", KEY + ".old", "1");
        file("app.yaml", MISTYPED);
        file("same.yaml", LIVE);
        for (String old : List.of("orders", KEY, "@same.yaml")) {
            assertThat(run("diff " + old + " @app.yaml").out())
                    .contains(REMOVAL, "+pol:")
                    .doesNotContain(".old");
        }
        assertThat(run("diff @same.yaml " + KEY).exitCode()).isZero();
        assertFails(run("apply -f @app.yaml"), ExitCode.USAGE, "latchkey put NAMESPACE --file");
    }

    @Test
    void rollback_without_a_version_undoes_the_last_change() {
        server.runOk("set", "orders/flags", "-Xmx1g");
        assertFails(run("rollback orders/flags"), ExitCode.NOT_FOUND, "no previous version");
        server.runOk("rollback", KEY);
        assertThat(server.runOk("get", KEY)).isEqualTo(MISTYPED);
        server.runOk("delete", KEY);
        server.runOk("rollback", KEY);
        assertThat(server.runOk("get", KEY)).isEqualTo(MISTYPED);
    }
}
