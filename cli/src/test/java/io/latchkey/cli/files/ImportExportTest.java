package io.latchkey.cli.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys that become files, and files that become keys, with a server. */
class ImportExportTest {
    @TempDir
    static Path dir;

    private static EmbeddedServer server;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static Path files(String name, Map<String, String> content) throws IOException {
        Path folder = dir.resolve(name);
        for (Map.Entry<String, String> file : content.entrySet()) {
            Path path = folder.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return folder;
    }

    private static void failed(CliRun run, int exitCode, String... words) {
        assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
        assertThat(run.err()).contains(words);
    }

    @Test
    void what_goes_out_comes_in_again_byte_for_byte() throws Exception {
        server.done("put", "out/app.yaml", "\uFEFFa: 1\r\n");
        server.done("put", "out/db", "a folder too");
        server.done("put", "out/db/url", "jdbc:a");
        server.done("put", "out/empty", "");
        Path folder = dir.resolve("exported");
        Path zip = dir.resolve("exported.zip");
        assertThat(server.done("export", "out", folder.toString())).contains("4 keys of out", "4 changed");
        assertThat(Files.readString(folder.resolve("app.yaml"))).isEqualTo("\uFEFFa: 1\r\n");
        assertThat(Files.readString(folder.resolve("db/.value"))).isEqualTo("a folder too");
        assertThat(server.done("export", "out", folder.toString())).contains("0 changed");
        server.done("export", "out", zip.toString());
        byte[] first = Files.readAllBytes(zip);
        server.done("export", "out", zip.toString());
        assertThat(Files.readAllBytes(zip)).isEqualTo(first);

        assertThat(server.done("import", "in", folder.toString(), "-m", "moved"))
                .contains("+ in/db/url", "4 keys changed");
        assertThat(server.done("import", "in", zip.toString())).contains("4 unchanged", "nothing to change");
        assertThat(server.done("diff", "in", "out")).isEmpty();
        assertThat(server.done("diff", "in", folder.toString())).isEmpty();

        server.done("rm", "out/db/url");
        CliRun stale = server.run("export", "out", folder.toString());
        assertThat(stale.err()).contains("db/url", "--prune");
        assertThat(server.done("export", "out", folder.toString(), "--prune")).contains("3 keys", "1 deleted");
        assertThat(server.run("diff", "out", folder.toString()).out()).isEmpty();
        failed(server.run("export", "none", folder.toString()), ExitCode.NOT_FOUND, "'none'");
    }

    @Test
    void odd_names_and_values_come_back_from_an_archive() throws Exception {
        String[] odd = {
            "a\\b", "C:x", "notes~", ".git/config", "Thumbs.db", "app.metadata", ".metadata.yml", "\u914d \u7f6e"
        };
        for (String key : odd) {
            server.done("put", "odd/" + key, "<<<<<<< " + key + "\n");
        }
        Path zip = dir.resolve("odd.zip");
        server.done("export", "odd", zip.toString());
        assertThat(server.done("import", "odd2", zip.toString())).contains("8 items read, odd2 has 8 keys\n");
        assertThat(server.done("diff", "odd", "odd2")).isEmpty();
        assertThat(server.done("import", "odd2", zip.toString(), "-o", "json"))
                .startsWith("[")
                .contains("\"items\" : 8", "\"keys\" : 8");
        CliRun folder = server.run("export", "odd", dir.resolve("odd").toString());
        assertThat(folder.err()).contains("will skip .git/config, Thumbs.db, notes~");
    }

    @Test
    void what_was_not_meant_to_be_published_takes_force() throws Exception {
        String lfs = "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 9\n";
        Path folder = files("stray", Map.of("stray/a.txt", "a\n<<<<<<< HEAD\n", "stray/b.txt", "=======\ntitle\n"));
        failed(
                server.run("apply", "-f", folder.toString()),
                ExitCode.FAILED,
                "a.txt contains a merge conflict marker",
                "line 2");
        failed(server.run("import", "stray", folder.resolve("stray").toString()), ExitCode.FAILED, "a.txt");
        Files.writeString(folder.resolve("stray/a.txt"), lfs);
        failed(server.run("apply", "-f", folder.toString()), ExitCode.FAILED, "a.txt is a Git LFS pointer");
        failed(
                server.run("put", "stray", "-f", folder.resolve("stray/a.txt").toString()),
                ExitCode.FAILED,
                "Git LFS",
                "--force");
        server.done("apply", "-f", folder.toString(), "--force");
        assertThat(server.done("get", "stray/a.txt")).isEqualTo(lfs);
    }

    @Test
    void the_last_file_of_a_folder_is_a_deletion_like_any_other() throws Exception {
        Path folder = files("last", Map.of("last-a/x", "1", "last-b/x", "1"));
        String[] apply = {"apply", "-f", folder.toString(), "--prune"};
        server.done(apply);
        Files.delete(folder.resolve("last-a/x"));
        assertThat(server.done(apply))
                .contains("- last-a/x", "undo with: latchkey rollback last-a --release 2")
                .doesNotContain("rollback last-b");
        assertThat(server.run("get", "last-a/x").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        server.done("put", "last-a/x", "1");
        Files.delete(folder.resolve("last-a"));
        assertThat(server.done(apply)).doesNotContain("last-a");
        assertThat(server.done("apply", "-f", folder.toString(), "--prune", "--owns", "last-*"))
                .contains("- last-a/x");
    }

    @Test
    void keys_that_have_other_values_are_the_users_choice() throws Exception {
        server.done("put", "choice/a", "old");
        String folder = files("choice", Map.of("a", "new", "b", "1", ".DS_Store", "x", ".git/config", "x"))
                .toString();
        failed(
                server.run("import", "choice", folder),
                ExitCode.CONFLICT,
                "1 keys have different values: a",
                "overwrite");
        assertThat(server.run("get", "choice/b").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        CliRun dry = server.run("import", "choice", folder, "--on-conflict", "overwrite", "--dry-run");
        assertThat(dry.out()).contains("~ choice/a  (version 1)", "+ choice/b");
        assertThat(dry.err()).contains("skipped: .DS_Store, .git");
        assertThat(server.done("get", "choice/a")).isEqualTo("old\n");
        assertThat(server.done("import", "choice", folder, "--on-conflict", "skip"))
                .contains("= choice/a", "1 key");
        assertThat(server.done("get", "choice/a")).isEqualTo("old\n");
        server.done("import", "choice", folder, "--on-conflict", "overwrite");
        assertThat(server.done("get", "choice/a")).isEqualTo("new\n");
        server.done("import", "choice/deep", folder);
        assertThat(server.done("get", "choice/deep/b")).isEqualTo("1\n");
    }

    @Test
    void applying_again_changes_nothing() throws Exception {
        Path folder = files(
                "git", Map.of("red/app.yaml", "a: 1\n", "red/db/url", "x", "blue/limits.json", "{}", "README.md", "x"));
        String[] apply = {"apply", "-f", folder.toString(), "-m", "abc123"};
        CliRun first = server.run(apply);
        assertThat(first.exitCode()).as(first.err()).isZero();
        assertThat(first.out()).contains("red release 1, 2 keys", "blue release 1, 1 key");
        assertThat(first.err()).contains("skipped README.md");
        assertThat(server.done(apply)).contains("red: nothing to change", "blue: nothing to change");

        files("git", Map.of("blue/limits.json", "{\"max\": 1}", "red/app.yaml", "a: ["));
        failed(server.run(apply), ExitCode.FAILED, "red: 'app.yaml' is not valid YAML: line 1");
        assertThat(server.done("get", "blue/limits.json"))
                .as("all are tried before the first")
                .isEqualTo("{}\n");
        files("git", Map.of("blue/limits.json", "{}", "red/app.yaml", "a: 2\n"));
        Files.delete(folder.resolve("red/db/url"));
        assertThat(server.done("apply", "-f", folder.toString(), "--prune", "--dry-run"))
                .contains("- red/db/url");
        assertThat(server.done("apply", "-f", folder.toString(), "--prune")).contains("red release 2, 2 keys");
        assertThat(server.run("get", "red/db/url").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        failed(
                server.run("apply", "-f", files("flat", Map.of("a", "1")).toString()),
                ExitCode.FAILED,
                "no namespace directories");
    }

    @Test
    void what_is_too_much_for_one_release_becomes_several() throws Exception {
        Path folder = files("much", Map.of("a", "a".repeat(900_000), "b", "b".repeat(900_000)));
        CliRun run = server.run("import", "much", folder.toString());
        assertThat(run.err()).contains("2 releases");
        assertThat(server.done("ls", "much")).contains("much/a", "much/b");
    }

    @Test
    void namespaces_are_compared_and_copied() throws Exception {
        server.done("put", "test/app.yaml", "a: 1\nb: 2\n");
        server.done("put", "test/new", "1");
        server.done("put", "live/app.yaml", "a: 1\nb: 1\n");
        server.done("put", "live/gone", "1");
        CliRun diff = server.run("diff", "live", "test");
        assertThat(diff.exitCode()).isEqualTo(1);
        assertThat(diff.out()).contains("-b: 1", "+b: 2", "+++ test new", "--- live gone");
        assertThat(server.run("diff", "live", "test", "--brief").out()).isEqualTo("~ app.yaml\n- gone\n+ new\n");
        try (EmbeddedServer other = new EmbeddedServer(dir.resolve("other"))) {
            server.done("copy", "test", "live", "--to-api", other.api());
            assertThat(other.done("get", "live/new")).isEqualTo("1\n");
            assertThat(server.done("diff", "test", "live", "--to-api", other.api()))
                    .isEmpty();
        }
        assertThat(server.done("copy", "test", "live", "--prune")).contains("3 keys changed");
        assertThat(server.done("diff", "live", "test")).isEmpty();
        failed(server.run("copy", "absent", "live", "--prune"), ExitCode.NOT_FOUND, "absent");
    }

    @Test
    void one_value_goes_on_as_a_draft_and_a_namespace_is_compared_with_its_past() throws Exception {
        server.done("put", "shop-test/pool.max", "20");
        server.done("put", "shop-test/other", "1");
        server.done("put", "shop/pool.max", "10");
        assertThat(server.done("copy", "shop-test", "shop", "--only", "pool.max", "--draft", "-m", "as tested"))
                .contains("1 draft saved", "latchkey drafts publish shop");
        assertThat(server.done("get", "shop/pool.max")).isEqualTo("10\n");
        assertThat(server.done("drafts", "publish", "shop")).contains("1 key changed");
        assertThat(server.run("diff", "shop", "shop", "--at", "1").out()).contains("-10", "+20");
        failed(server.run("copy", "shop-test", "shop", "--only", "none"), ExitCode.NOT_FOUND, "'none'");
        failed(server.run("copy", "shop-test", "shop", "--only", "other", "--prune"), ExitCode.USAGE, "--prune");
        failed(server.run("diff", "./shop", "shop", "--at", "1"), ExitCode.USAGE, "--at");
    }

    @Test
    void a_broken_link_is_reported_by_name() throws Exception {
        Path folder = files("broken", Map.of("a", "1"));
        Files.createSymbolicLink(folder.resolve("b"), Path.of("missing"));
        failed(server.run("import", "broken", folder.toString()), ExitCode.FAILED, "b is a broken symbolic link");
    }

    @Test
    void a_link_that_leads_out_of_the_folder_is_refused() throws Exception {
        Path folder = files("links", Map.of("..data/a", "1"));
        Files.createSymbolicLink(folder.resolve("a"), Path.of("..data/a"));
        server.done("import", "links", folder.toString());
        assertThat(server.done("get", "links/a")).isEqualTo("1\n");
        Path secret = Files.write(dir.resolve("secret"), "s".getBytes(UTF_8));
        Files.createSymbolicLink(folder.resolve("b"), secret);
        failed(server.run("import", "links", folder.toString()), ExitCode.FAILED, "points outside the directory");
    }
}
