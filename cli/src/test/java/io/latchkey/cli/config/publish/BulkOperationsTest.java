package io.latchkey.cli.config.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.NoContent;
import io.latchkey.server.api.config.KeyValues;
import io.latchkey.server.api.config.ReleaseList;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.draft.DraftList;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A bulk operation is checked before its first write, can be resumed, and is either reversible or reported as
 * irreversible.
 */
@Tag("e2e")
class BulkOperationsTest {
    /** Three such values fit into one release. */
    private static final int LARGE = 450_000;

    @TempDir
    static Path dir;

    private static EmbeddedServer server;
    private static ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        server = new EmbeddedServer(dir.resolve("data"));
        api = new ApiClient(List.of(URI.create(server.api())));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static Path largeFiles(String name, char content, int count) throws IOException {
        Path directory = Files.createDirectories(dir.resolve(name + content));
        for (int i = 0; i < count; i++) {
            Files.writeString(
                    directory.resolve("k" + i), String.valueOf(content).repeat(LARGE));
        }
        return directory;
    }

    private static void importLarge(String namespace, char content, int count) throws IOException {
        server.runOk(
                "import", namespace, largeFiles(namespace, content, count).toString(), "--on-conflict", "overwrite");
    }

    /** The first character of each value. */
    private static String initials(String namespace) throws InterruptedException {
        StringBuilder initials = new StringBuilder();
        api.get("/namespaces/" + namespace + "/values?limit=100000", KeyValues.class)
                .entries()
                .forEach(entry -> initials.append(entry.value().charAt(0)));
        return initials.toString();
    }

    private static ReleaseOutcome post(String path, JsonNode body) throws InterruptedException {
        byte[] json = body.toString().getBytes(StandardCharsets.UTF_8);
        return api.sendBytes("POST", path, Map.of("Content-Type", "application/json"), json, ReleaseOutcome.class);
    }

    private static void publishSmall(String namespace, int count, String keyFormat) throws InterruptedException {
        for (int from = 0; from < count; from += 2_000) {
            var body = ApiClient.object();
            var changes = body.putArray("changes");
            IntStream.range(from, Math.min(count, from + 2_000))
                    .forEach(i -> changes.addObject()
                            .put("key", keyFormat.formatted(i))
                            .put("value", "v"));
            post("/namespaces/" + namespace + "/releases", body);
        }
    }

    private static String[] undoCommand(String json) throws IOException {
        return Json.mapper()
                .readTree(json)
                .path("takeBack")
                .asText()
                .substring("latchkey ".length())
                .split(" ");
    }

    @Test
    void undo_restores_all_keys_beyond_the_deleted_key_retention_limit() throws Exception {
        publishSmall("tenants", 10_500, "t/%d");
        String[] undo = undoCommand(server.runOk("rm", "tenants/t/", "-r", "--yes", "-o", "json"));
        server.runOk("put", "tenants/later", "x");
        server.runOk("rm", "tenants/later");

        server.runOk(undo);

        assertThat(initials("tenants")).hasSize(10_500);
    }

    @Test
    void namespace_with_many_key_prefixes_is_deleted_and_restored() throws Exception {
        publishSmall("folders", 2_000, "f%d/key");
        String[] undo = undoCommand(server.runOk("rm", "folders", "-r", "--yes", "-o", "json"));
        assertThat(server.runOk("ls")).doesNotContain("folders");
        server.runOk(undo);
        assertThat(initials("folders")).hasSize(2_000);
    }

    @Test
    void an_irreversible_deletion_is_reported_and_requires_a_flag() throws Exception {
        server.runOk("put", "brief/a", "1");
        server.runOk("namespace", "brief", "--versions", "1");

        assertThat(server.run("rm", "brief/", "-r", "--dry-run").err())
                .contains("cannot be undone", "'a'", "--allow-irreversible");
        assertThat(server.run("rm", "brief/", "-r", "--yes").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(server.run("rm", "brief/", "-r", "--allow-irreversible").err())
                .contains("irreversibly delete 1 key");
        assertThat(initials("brief")).isEqualTo("1");

        JsonNode done = Json.mapper()
                .readTree(server.runOk("rm", "brief/", "-r", "--yes", "--allow-irreversible", "-o", "json"));
        assertThat(done.path("irreversible")).hasSize(1);
        assertThat(initials("brief")).isEmpty();
    }

    @Test
    void deletion_that_exceeds_the_release_retention_requires_allow_irreversible() throws Exception {
        importLarge("few", 'a', 4);
        server.runOk("namespace", "few", "--releases", "2");
        CliRun run = server.run("rm", "few/", "-r", "--yes");
        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(run.err()).contains("--allow-irreversible");
        assertThat(initials("few")).isEqualTo("aaaa");
    }

    @Test
    void deleting_a_namespace_again_does_not_silently_discard_the_retained_settings() {
        server.runOk("put", "twice/a", "1");
        server.runOk("namespace", "twice", "--description", "the first");
        server.runOk("rm", "twice", "-r", "--yes");
        server.runOk("put", "twice/a", "2");
        assertThat(server.run("rm", "twice", "-r", "--yes").exitCode()).isEqualTo(ExitCode.CONFLICT);
        server.runOk("rm", "twice", "-r", "--yes", "--allow-irreversible");
    }

    @Test
    void split_import_that_would_exceed_the_quota_writes_nothing() throws Exception {
        server.runOk("put", "small/x", "x");
        server.runOk("namespace", "small", "--keys", "4");
        CliRun run = server.run("import", "small", largeFiles("small", 'a', 4).toString());
        assertThat(run.exitCode()).as(run.err()).isEqualTo(ExitCode.CONFLICT);
        assertThat(initials("small")).isEqualTo("x");
    }

    @Test
    void split_import_with_a_malformed_value_writes_nothing() throws Exception {
        server.runOk("put", "formats/x", "x");
        Path files = largeFiles("formats", 'a', 4);
        Files.writeString(files.resolve("z.json"), "{");
        assertThat(server.run("import", "formats", files.toString()).exitCode()).isNotZero();
        assertThat(initials("formats")).isEqualTo("x");
    }

    @Test
    void a_large_rollback_is_split_and_can_be_resumed() throws Exception {
        importLarge("shop", 'a', 7); // releases 1 to 3
        importLarge("shop", 'b', 7);
        assertThat(server.runOk("rollback", "shop", "--to-release", "3", "--dry-run"))
                .contains("7 keys in 3 releases");
        assertThat(initials("shop")).isEqualTo("bbbbbbb");

        ReleaseOutcome first = post(
                "/namespaces/shop/restore", ApiClient.object().put("at", "3").put("split", true));
        assertThat(first.remainder().more()).isTrue();
        assertThat(initials("shop")).isEqualTo("aaabbbb");

        server.runOk("rollback", "shop", "--to-release", "3");
        assertThat(initials("shop")).isEqualTo("aaaaaaa");
    }

    @Test
    void an_undo_that_exceeds_one_release_is_split_and_is_idempotent() throws Exception {
        importLarge("wide", 'a', 5); // releases 1 and 2
        var body = ApiClient.object();
        var changes = body.putArray("changes");
        IntStream.range(0, 5)
                .forEach(i -> changes.addObject().put("key", "k" + i).put("delete", true));
        post("/namespaces/wide/releases", body);

        server.runOk("rollback", "wide", "--release", "3");
        server.runOk("rollback", "wide", "--release", "3");

        assertThat(initials("wide")).isEqualTo("aaaaa");
        assertThat(api.get("/namespaces/wide/releases", ReleaseList.class).releases())
                .hasSize(5);
    }

    @Test
    void rollback_of_several_releases_changes_nothing_if_one_is_missing() throws Exception {
        server.runOk("put", "list/a", "1");
        server.runOk("put", "list/a", "2");
        assertThat(server.run("rollback", "list", "--release", "2,99").exitCode())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(initials("list")).isEqualTo("2");
    }

    @Test
    void copying_to_drafts_checks_for_conflicts_first_and_can_be_resumed() throws Exception {
        server.runOk("put", "source/a", "1");
        server.runOk("put", "source/b", "2");
        server.runOk("drafts", "save", "target/b", "other");
        assertThat(server.run("copy", "source", "target", "--draft").exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(api.get("/namespaces/target/drafts", DraftList.class).drafts())
                .hasSize(1);

        api.send("DELETE", "/namespaces/target/drafts/b", null, NoContent.class);
        server.runOk("copy", "source", "target", "--draft", "--only", "a");
        server.runOk("copy", "source", "target", "--draft");
        assertThat(api.get("/namespaces/target/drafts", DraftList.class).drafts())
                .hasSize(2);
    }
}
