package io.latchkey.cli.files;

import static io.latchkey.cli.CliRun.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.compat.AdapterSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests exporting keys to files and importing files as keys, against a server. */
class ImportExportTest {
    @TempDir
    static Path dir;

    private static EmbeddedServer server;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"), Map.of(AdapterSettings.ENABLED, "apollo"));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static Path files(String name, Map<String, String> content) throws IOException {
        Path directory = dir.resolve(name);
        for (Map.Entry<String, String> file : content.entrySet()) {
            Path path = directory.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        return directory;
    }

    @Test
    void export_and_import_round_trip_byte_for_byte() throws Exception {
        server.runOk("put", "out/app.yaml", "\uFEFFa: 1\r\n");
        server.runOk("put", "out/db", "a folder too");
        server.runOk("put", "out/db/url", "jdbc:a");
        server.runOk("put", "out/empty", "");
        Path directory = dir.resolve("exported");
        Path zip = dir.resolve("exported.zip");
        assertThat(server.runOk("export", "out", directory.toString())).contains("4 keys", "4 changed");
        assertThat(Files.readString(directory.resolve("app.yaml"))).isEqualTo("\uFEFFa: 1\r\n");
        assertThat(Files.readString(directory.resolve("db/.value"))).isEqualTo("a folder too");
        assertThat(server.runOk("export", "out", directory.toString())).contains("0 changed");
        server.runOk("export", "out", zip.toString());
        byte[] first = Files.readAllBytes(zip);
        server.runOk("export", "out", zip.toString());
        assertThat(Files.readAllBytes(zip)).isEqualTo(first);

        assertThat(server.runOk("import", "in", directory.toString(), "-m", "moved"))
                .contains("+ in/db/url", "4 keys changed");
        assertThat(server.runOk("import", "in", zip.toString())).contains("4 unchanged", "nothing to change");
        assertThat(server.runOk("diff", "in", "out")).isEmpty();
        assertThat(server.runOk("diff", "in", directory.toString())).isEmpty();

        server.runOk("rm", "out/db/url");
        CliRun stale = server.run("export", "out", directory.toString());
        assertThat(stale.err()).contains("db/url", "--prune");
        assertThat(server.runOk("export", "out", directory.toString(), "--prune"))
                .contains("3 keys", "1 deleted");
        assertThat(server.run("diff", "out", directory.toString()).out()).isEmpty();
        assertFails(server.run("export", "none", directory.toString()), ExitCode.NOT_FOUND, "'none'");
    }

    @Test
    void export_of_several_pages_ignores_a_release_between_them() throws Exception {
        server.runOk(
                "import", "paged", files("paged-1", Map.of("m", "1", "z", "1")).toString());
        server.runOk(
                "import",
                "renamed",
                files("paged-2", Map.of("a", "1", "m", "2")).toString());
        Path directory = dir.resolve("paged");

        CliRun run = withOneKeyPerPage(
                () -> server.runOk("copy", "renamed", "paged", "--prune"), "export", "paged", directory.toString());

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(server.runOk("get", "paged/m")).isEqualTo("2\n");
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("m", "z");
        assertThat(directory.resolve("m")).hasContent("1");
    }

    @Test
    void plan_of_more_than_one_request_is_published_as_one_release_if_its_changes_fit() throws Exception {
        Map<String, String> values = new TreeMap<>(Map.of("a", "1", "stale", "1", "z", "1"));
        List.of("m1", "m2", "m3").forEach(key -> values.put(key, "\u0001".repeat(700_000)));
        server.runOk("import", "wide", files("wide-1", values).toString());
        values.remove("stale");
        values.putAll(Map.of("a", "2", "z", "2"));
        server.runOk("import", "wide-source", files("wide-2", values).toString());

        assertThat(server.runOk("copy", "wide-source", "wide", "--prune"))
                .contains("3 unchanged", "wide release 3, 3 keys changed");
    }

    @Test
    void namespace_whose_history_is_evicted_between_pages_is_not_taken_for_absent() throws Exception {
        server.runOk("put", "busy/a", "1");
        server.runOk("put", "busy/z", "1");
        server.runOk("namespace", "busy", "--versions", "1");
        String checkout = files("checkout", Map.of("busy-other/a", "1")).toString();

        CliRun run = withOneKeyPerPage(
                () -> server.runOk("put", "busy/z", "2"), "apply", "-f", checkout, "--prune", "--owns", "busy*");

        assertFails(run, ExitCode.CONFLICT, "busy");
    }

    /** Runs a command through a relay that reduces the page size of values. */
    private static CliRun withOneKeyPerPage(Runnable betweenPages, String... arguments) throws IOException {
        HttpClient http = HttpClient.newHttpClient();
        HttpServer relay = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        relay.createContext("/", exchange -> {
            String path = exchange.getRequestURI().toString();
            byte[] body = exchange.getRequestBody().readAllBytes();
            if (path.contains("after=") || new String(body, UTF_8).contains("\"after\"")) {
                betweenPages.run();
            }
            try (exchange) {
                HttpRequest request = HttpRequest.newBuilder(URI.create(server.api()
                                + path
                                + (path.contains("/values?") ? "&limit=1" : path.endsWith("/plan") ? "?limit=1" : "")))
                        .header("Content-Type", "application/json")
                        .method(exchange.getRequestMethod(), BodyPublishers.ofByteArray(body))
                        .build();
                HttpResponse<byte[]> response =
                        http.sendAsync(request, BodyHandlers.ofByteArray()).join();
                exchange.getResponseHeaders().add("Content-Type", "application/json");
                exchange.sendResponseHeaders(response.statusCode(), 0);
                exchange.getResponseBody().write(response.body());
            }
        });
        relay.start();
        try {
            String api = "--api=http://127.0.0.1:" + relay.getAddress().getPort();
            return CliRun.of(Stream.concat(Stream.of(arguments), Stream.of(api)).toArray(String[]::new));
        } finally {
            relay.stop(0);
        }
    }

    @Test
    void unusual_names_and_values_round_trip_through_an_archive() throws Exception {
        String[] odd = {
            "a\\b", "C:x", "notes~", ".git/config", "Thumbs.db", "app.metadata", ".metadata.yml", "\u914d \u7f6e"
        };
        for (String key : odd) {
            server.runOk("put", "odd/" + key, "<<<<<<< " + key + "\n");
        }
        Path zip = dir.resolve("odd.zip");
        server.runOk("export", "odd", zip.toString());
        assertThat(server.runOk("import", "odd2", zip.toString())).contains("8 items", "8 keys\n");
        assertThat(server.runOk("diff", "odd", "odd2")).isEmpty();
        assertThat(server.runOk("import", "odd2", zip.toString(), "-o", "json"))
                .startsWith("[")
                .contains("\"items\" : 8", "\"keys\" : 8");
        CliRun directory = server.run("export", "odd", dir.resolve("odd").toString());
        assertThat(directory.err()).contains("will skip .git/config, Thumbs.db, notes~");
    }

    @ParameterizedTest
    @ValueSource(strings = {"slash/db", "slash/db/url"})
    void export_writes_no_archive_that_cannot_be_imported(String source) {
        server.runOk("put", "slash/db/url", "jdbc:a");
        Path zip = dir.resolve("slash.zip");

        assertFails(server.run("export", source, zip.toString()), ExitCode.USAGE, source + "/");
        assertThat(zip).doesNotExist();
        assertFails(server.run("export", source, dir.resolve("slash").toString()), ExitCode.USAGE, source + "/");
    }

    @Test
    void export_for_apollo_does_not_contain_gray_values() throws IOException {
        server.runOk("put", "canary/pool.max", "30");
        server.runOk("put", "canary+db/url", "published");
        server.runOk("gray", "start", "canary/pool.max", "40", "--label", "zone=a");
        server.runOk("gray", "start", "canary+db/url", "gray", "--address", "127.0.0.0/8");
        server.runOk("put", "canary+mq/url", "published");
        server.runOk("gray", "start", "canary+mq/url", "gray", "--percent", "99");
        server.runOk("gray", "start", "canary+db/user", "gray", "--address", "::/0");
        Path zip = dir.resolve("canary.zip");
        String[] export = {"export", "canary", zip.toString(), "--for", "apollo", "--as", "a/PRO"};

        server.runOk(export);
        assertThat(InputFiles.read(zip).files().values().stream().map(file -> new String(file, UTF_8)))
                .noneMatch(file -> file.contains("gray"))
                .filteredOn(file -> file.contains("published"))
                .hasSize(2);
    }

    /** Zips a directory as Finder does. */
    private static String zipped(String folder, String... paths) throws IOException {
        Path file = Files.createTempFile(dir, "", ".zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry(folder + "/"));
            zip.putNextEntry(new ZipEntry("__MACOSX/._" + folder));
            for (String path : paths) {
                zip.putNextEntry(new ZipEntry(folder + "/" + path));
                zip.write("a: 1".getBytes(UTF_8));
            }
        }
        return file.toString();
    }

    private static Set<String> keys(String namespace) throws IOException {
        Path zip = dir.resolve(namespace + ".zip");
        server.runOk("export", namespace, zip.toString());
        return InputFiles.read(zip).files().keySet();
    }

    @Test
    void directories_around_a_nacos_export_are_not_part_of_the_keys() throws IOException {
        server.runOk("import", "nacos1", zipped("tmp/export", "DEFAULT_GROUP/a.yaml", "PAY/b.yaml"));
        assertThat(keys("nacos1")).containsExactly("PAY/b.yaml", "a.yaml");
        server.runOk("import", "nacos2", zipped("export", "PAY/b.yaml"), "--from", "nacos");
        assertThat(keys("nacos2")).containsExactly("PAY/b.yaml");
        String two = zipped("exports", "dev/DEFAULT_GROUP/a.yaml", "prod/DEFAULT_GROUP/a.yaml");
        assertFails(server.run("import", "nacos3", two), ExitCode.FAILED, "GROUP/DATA-ID", "--from files");
    }

    @Test
    void directory_around_all_files_of_an_archive_is_not_silently_part_of_the_keys() throws IOException {
        String zip = zipped("config", "wrapped/a.yaml");
        assertFails(server.run("import", "stripped", zip), ExitCode.USAGE, "--prefix config", "--prefix .");
        assertFails(server.run("import", "--from", "spring", zip), ExitCode.USAGE, "--prefix config");
        assertFails(server.run("apply", "-f", zip), ExitCode.FAILED, "'config'", "Extract the archive");

        server.runOk("import", "stripped", zip, "--prefix", "config");
        assertThat(keys("stripped")).containsExactly("wrapped/a.yaml");
        server.runOk("import", "kept", zip, "--prefix", ".");
        assertThat(keys("kept")).containsExactly("config/wrapped/a.yaml");
        server.runOk("apply", "-f", zipped("single", "a.yaml"));
        server.runOk("apply", "-f", zipped("single", "db/b.yaml"));
        assertThat(keys("single")).containsExactly("a.yaml", "db/b.yaml");
    }

    @Test
    void corrupt_archive_is_rejected() throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.NO_COMPRESSION);
            zip.putNextEntry(new ZipEntry("pool"));
            zip.write("max=10".getBytes(UTF_8));
        }
        Path zip = Files.writeString(
                dir.resolve("corrupt.zip"), bytes.toString(ISO_8859_1).replace("max=10", "max=90"), ISO_8859_1);

        assertFails(server.run("import", "corrupt", zip.toString()), ExitCode.FAILED, "pool", "checksum");
    }

    @Test
    void conflict_markers_and_lfs_pointers_require_force() throws Exception {
        String lfs = "version https://git-lfs.github.com/spec/v1\noid sha256:0\nsize 9\n";
        Path directory = files("stray", Map.of("stray/a.txt", "a\n<<<<<<< HEAD\n", "stray/b.txt", "=======\ntitle\n"));
        assertFails(
                server.run("apply", "-f", directory.toString()),
                ExitCode.FAILED,
                "a.txt contains a merge conflict marker",
                "line 2");
        assertFails(server.run("import", "stray", directory.resolve("stray").toString()), ExitCode.FAILED, "a.txt");
        Files.writeString(directory.resolve("stray/a.txt"), lfs);
        assertFails(server.run("apply", "-f", directory.toString()), ExitCode.FAILED, "a.txt", "Git LFS");
        assertFails(
                server.run(
                        "put", "stray", "-f", directory.resolve("stray/a.txt").toString()),
                ExitCode.FAILED,
                "Git LFS",
                "--force");
        server.runOk("apply", "-f", directory.toString(), "--force");
        assertThat(server.runOk("get", "stray/a.txt")).isEqualTo(lfs);
    }

    @Test
    void prune_deletes_the_key_of_the_last_file_in_a_directory() throws Exception {
        Path directory = files("last", Map.of("last-a/x", "1", "last-b/x", "1"));
        String[] apply = {"apply", "-f", directory.toString(), "--prune"};
        server.runOk(apply);
        Files.delete(directory.resolve("last-a/x"));
        assertThat(server.runOk(apply))
                .contains("- last-a/x", "undo with: latchkey rollback last-a --release 2")
                .doesNotContain("rollback last-b");
        assertThat(server.run("get", "last-a/x").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        server.runOk("put", "last-a/x", "1");
        Files.delete(directory.resolve("last-a"));
        assertThat(server.runOk(apply)).doesNotContain("last-a");
        assertThat(server.runOk("apply", "-f", directory.toString(), "--prune", "--owns", "last-*"))
                .contains("- last-a/x");
    }

    @Test
    void import_conflicts_fail_skip_or_overwrite_according_to_on_conflict() throws Exception {
        server.runOk("put", "choice/a", "old");
        String directory = files("choice", Map.of("a", "new", "b", "1", ".DS_Store", "x", ".git/config", "x"))
                .toString();
        assertFails(
                server.run("import", "choice", directory),
                ExitCode.CONFLICT,
                "1 key has a different value: a",
                "overwrite");
        assertThat(server.run("get", "choice/b").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        CliRun dry = server.run("import", "choice", directory, "--on-conflict", "overwrite", "--dry-run");
        assertThat(dry.out()).contains("~ choice/a  (version 1)", "+ choice/b");
        assertThat(dry.err()).contains("skipped: .DS_Store, .git");
        assertThat(server.runOk("get", "choice/a")).isEqualTo("old\n");
        assertThat(server.runOk("import", "choice", directory, "--on-conflict", "skip"))
                .contains("1 skipped with a different value: a", "1 key");
        assertThat(server.runOk("get", "choice/a")).isEqualTo("old\n");
        server.runOk("import", "choice", directory, "--on-conflict", "overwrite");
        assertThat(server.runOk("get", "choice/a")).isEqualTo("new\n");
        server.runOk("import", "choice/deep", directory);
        assertThat(server.runOk("get", "choice/deep/b")).isEqualTo("1\n");
    }

    @Test
    void apply_is_idempotent_and_validates_all_namespaces_before_writing() throws Exception {
        Path directory = files(
                "git", Map.of("red/app.yaml", "a: 1\n", "red/db/url", "x", "blue/limits.json", "{}", "README.md", "x"));
        String[] apply = {"apply", "-f", directory.toString(), "-m", "abc123"};
        CliRun first = server.run(apply);
        assertThat(first.exitCode()).as(first.err()).isZero();
        assertThat(first.out()).contains("red release 1, 2 keys", "blue release 1, 1 key");
        assertThat(first.err()).contains("skipped README.md");
        assertThat(server.runOk(apply)).contains("red: nothing to change", "blue: nothing to change");

        files("git", Map.of("blue/limits.json", "{\"max\": 1}", "red/app.yaml", "a: ["));
        assertFails(server.run(apply), ExitCode.FAILED, "red: 'app.yaml'", "YAML", "line 1");
        assertThat(server.runOk("get", "blue/limits.json"))
                .as("all namespaces are validated before the first write")
                .isEqualTo("{}\n");
        files("git", Map.of("blue/limits.json", "{}", "red/app.yaml", "a: 2\n"));
        Files.delete(directory.resolve("red/db/url"));
        assertThat(server.runOk("apply", "-f", directory.toString(), "--prune", "--dry-run"))
                .contains("- red/db/url");
        assertThat(server.runOk("apply", "-f", directory.toString(), "--prune")).contains("red release 2, 2 keys");
        assertThat(server.run("get", "red/db/url").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertFails(
                server.run("apply", "-f", files("flat", Map.of("a", "1")).toString()),
                ExitCode.FAILED,
                "no namespace directories");
    }

    @Test
    void large_import_is_split_into_several_releases() throws Exception {
        Path directory = files("much", Map.of("a", "a".repeat(900_000), "b", "b".repeat(900_000)));
        CliRun run = server.run("import", "much", directory.toString());
        assertThat(run.err()).contains("2 releases");
        assertThat(server.runOk("ls", "much")).contains("much/a", "much/b");
    }

    @Test
    void namespaces_are_compared_and_copied() throws Exception {
        server.runOk("put", "test/app.yaml", "a: 1\nb: 2\n");
        server.runOk("put", "test/new", "1");
        server.runOk("put", "live/app.yaml", "a: 1\nb: 1\n");
        server.runOk("put", "live/gone", "1");
        CliRun diff = server.run("diff", "live", "test");
        assertThat(diff.exitCode()).isEqualTo(1);
        assertThat(diff.out()).contains("-b: 1", "+b: 2", "+++ test new", "--- live gone");
        assertThat(server.run("diff", "live", "test", "--brief").out()).isEqualTo("~ app.yaml\n- gone\n+ new\n");
        try (EmbeddedServer other = new EmbeddedServer(dir.resolve("other"))) {
            server.runOk("copy", "test", "live", "--to-api", other.api());
            assertThat(other.runOk("get", "live/new")).isEqualTo("1\n");
            assertThat(server.runOk("diff", "test", "live", "--to-api", other.api()))
                    .isEmpty();
        }
        assertThat(server.runOk("copy", "test", "live", "--prune")).contains("3 keys changed");
        assertThat(server.runOk("diff", "live", "test")).isEmpty();
        assertFails(server.run("copy", "absent", "live", "--prune"), ExitCode.NOT_FOUND, "absent");
    }

    @Test
    void copy_saves_one_key_as_a_draft_and_diff_compares_with_an_earlier_release() throws Exception {
        server.runOk("put", "shop-test/pool.max", "20");
        server.runOk("put", "shop-test/other", "1");
        server.runOk("put", "shop/pool.max", "10");
        assertThat(server.runOk("copy", "shop-test", "shop", "--only", "pool.max", "--draft", "-m", "as tested"))
                .contains("1 draft saved", "latchkey drafts publish shop");
        assertThat(server.runOk("get", "shop/pool.max")).isEqualTo("10\n");
        assertThat(server.runOk("drafts", "publish", "shop")).contains("1 key changed");
        assertThat(server.run("diff", "shop", "shop", "--at", "1").out()).contains("-10", "+20");
        assertFails(server.run("copy", "shop-test", "shop", "--only", "none"), ExitCode.NOT_FOUND, "'none'");
        assertFails(server.run("copy", "shop-test", "shop", "--only", "other", "--prune"), ExitCode.USAGE, "--prune");
        assertFails(server.run("diff", "./shop", "shop", "--at", "1"), ExitCode.USAGE, "--at");
    }

    @Test
    void a_broken_link_is_reported_by_name() throws Exception {
        Path directory = files("broken", Map.of("a", "1"));
        Files.createSymbolicLink(directory.resolve("b"), Path.of("missing"));
        assertFails(
                server.run("import", "broken", directory.toString()), ExitCode.FAILED, "b is a broken symbolic link");
    }

    @Test
    void symbolic_link_outside_the_directory_is_rejected() throws Exception {
        Path directory = files("links", Map.of("..data/a", "1"));
        Files.createSymbolicLink(directory.resolve("a"), Path.of("..data/a"));
        server.runOk("import", "links", directory.toString());
        assertThat(server.runOk("get", "links/a")).isEqualTo("1\n");
        Path secret = Files.write(dir.resolve("secret"), "s".getBytes(UTF_8));
        Files.createSymbolicLink(directory.resolve("b"), secret);
        assertFails(
                server.run("import", "links", directory.toString()), ExitCode.FAILED, "points outside the directory");
    }
}
