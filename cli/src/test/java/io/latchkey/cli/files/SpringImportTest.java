package io.latchkey.cli.files;

import static io.latchkey.cli.CliRun.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.migration.SpringRepository;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Repository;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the import of Spring Cloud Config repositories. {@code SpringRepositoryIT} compares the resulting properties. */
@Tag("e2e")
class SpringImportTest {
    private static EmbeddedServer server;

    @TempDir
    Path repository;

    @BeforeAll
    static void start(@TempDir Path dir) throws Exception {
        server = new EmbeddedServer(dir.resolve("data"));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(repository.resolve(path).getParent());
        Files.writeString(repository.resolve(path), text);
    }

    private CliRun run(String... options) {
        return server.run(
                Stream.concat(Stream.of("import", "--from", "spring", repository.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private CliRun runOk(String... options) {
        CliRun run = run(options);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }

    private static void assertAbsent(String key) {
        assertThat(server.run("get", key).exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void profiles_are_published_before_defaults_and_a_rerun_changes_only_what_differs() throws Exception {
        write("shop.yml", "a: 1\n");
        write("shop-prod.yml", "a: 2\n");
        assertThat(runOk("--dry-run").out()).containsSubsequence("+ shop-prod/shop-prod.yml", "+ shop/shop.yml");
        assertAbsent("shop/shop.yml");
        assertThat(runOk().err()).doesNotContain("WARNING");
        assertThat(runOk().out()).contains("shop: nothing to change", "shop-prod: nothing to change");

        write("shop-prod.yml", "a: 3\n");
        assertFails(run(), ExitCode.CONFLICT, "shop-prod/shop-prod.yml");
        runOk("--on-conflict", "overwrite");
        assertThat(server.runOk("get", "shop-prod/shop-prod.yml")).isEqualTo("a: 3\n");
    }

    @Test
    void a_plain_import_warns_and_its_files_are_reported_by_the_repository_import() throws Exception {
        write("mixed/mixed.yml", "a: 1");
        write("mixed/mixed-test.yml", "a: 2");
        assertThat(server.run("apply", "-f", repository.toString(), "--dry-run").err())
                .contains("mixed-test.yml", SpringRepository.COMMAND);
        assertThat(server.run("import", "mixed", repository + "/mixed").err())
                .contains("mixed-test.yml", SpringRepository.COMMAND);

        assertFails(run("--prefix", "mixed"), ExitCode.CONFLICT, "mixed/mixed-test.yml");
        server.runOk("rm", "mixed/mixed-test.yml");
        runOk("--prefix", "mixed");
    }

    @Test
    void only_layouts_that_merge_profiles_cause_a_warning() throws Exception {
        Path vectors = Repository.ROOT.resolve("testing/profile-file-vectors.json");
        JsonArray imports = new JsonObject(Files.readString(vectors)).getJsonArray("imports");
        for (int i = 0; i < imports.size(); i++) {
            JsonObject vector = imports.getJsonObject(i);
            List<String> keys =
                    vector.getJsonArray("keys").stream().map(String.class::cast).toList();
            assertThat(MergedProfilesWarning.profileFiles(vector.getString("namespace"), keys))
                    .as(vector.encode())
                    .isEqualTo(vector.getJsonArray("merged").getList());
        }
    }

    @Test
    void subdirectories_require_unambiguous_search_paths() throws Exception {
        write("top.yml", "a: 1");
        write("nested/nested.yml", "a: 1");
        assertFails(run(), ExitCode.USAGE, "nested/nested.yml", "--search-paths");
        assertFails(run("--search-paths", "{label}"), ExitCode.USAGE, "{label}");
        assertFails(run("--search-paths", "{application},{profile}"), ExitCode.USAGE, "nested/");
        assertThat(runOk("--search-paths", ".").err()).contains("WARNING", "nested/nested.yml");
        assertAbsent("nested/nested.yml");
    }

    @Test
    void all_files_that_would_resolve_differently_are_listed_and_nothing_is_published() throws Exception {
        write("good.yml", "pool.max-size: 1");
        write("common/application.yml", "pool.maxSize: 2");
        write("broken.yml", "a: 1\nb: c: d\n");
        write("importing.yml", "spring.config.import: optional:file:good.yml");
        write("negated.yml", "spring.profiles: a,!b");
        CliRun run = run("--search-paths", "common");
        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err())
                .contains("'pool.maxSize' of good.yml", "broken.yml, line 2", "importing.yml", "negated.yml");
        assertAbsent("good/good.yml");
    }

    @Test
    void legacy_profiles_and_encodings_are_converted() throws Exception {
        String legacy =
                "my:\r\n  profiles: a\r\n---\r\nspring:\r\n  %1$s:\r\n  - a\r\n  - b\r\n---\r\nspring.%1$s: c\r\n";
        write("old.yml", legacy.formatted("profiles"));
        Files.writeString(repository.resolve("old.properties"), "city=Zürich\n", ISO_8859_1);
        Files.writeString(repository.resolve("old.yaml"), "city: 北京\n", UTF_16);
        assertThat(run().err()).contains("old.properties, line 1", "save it as UTF-8");
        assertAbsent("old/old.yml");
        write("old.properties", "\uFEFFcity=Zürich\n");
        runOk();
        assertThat(server.runOk("get", "old/old.yml")).isEqualTo(legacy.formatted("config.activate.on-profile"));
        assertThat(server.runOk("get", "old/old.properties")).isEqualTo("city=Zürich\n");
        assertThat(server.runOk("get", "old/old.yaml")).isEqualTo("city: 北京\n");
    }

    @Test
    void a_file_that_selects_profiles_is_reported() throws Exception {
        write("selecting.yml", "spring.profiles.include: [a, b]");
        assertThat(runOk().err()).containsOnlyOnce("selecting.yml sets spring.profiles.include");
    }

    @Test
    void encrypted_values_and_skipped_files_are_reported() throws Exception {
        write("vault.yml", "db.password: '{cipher}0a1b'");
        write("dump.sql", "x".repeat(InputFiles.VALUE_BYTES_MAX + 1));
        write("README.md", "# Configuration");
        write(".github/ci.yml", "on: push");
        assertThat(runOk().err()).contains("db.password", "dump.sql").doesNotContain("README", "ci.yml");
    }
}
