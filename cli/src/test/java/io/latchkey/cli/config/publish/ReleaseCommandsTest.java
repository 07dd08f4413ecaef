package io.latchkey.cli.config.publish;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.NodeProcess;
import io.latchkey.server.NodeVerticle;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.settings.SettingsLoader;
import io.latchkey.server.setup.ServerConfig;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the release commands against a server. */
class ReleaseCommandsTest {
    @TempDir
    static Path dir;

    private static Vertx vertx;
    private static String api;

    @BeforeAll
    static void start() throws Exception {
        ServerConfig config = ServerConfig.of(SettingsLoader.load(
                null,
                Map.of(),
                Map.of(
                        Settings.DATA_DIR, dir.resolve("data").toString(),
                        Settings.CLIENT_PORT, "0",
                        Settings.HTTP_PORT, "0")));
        vertx = NodeProcess.vertx(config);
        NodeVerticle verticle = new NodeVerticle(config, problem -> {
            throw new AssertionError("unexpected fatal server error", problem);
        });
        Waiting.get(vertx.deployVerticle(verticle).toCompletionStage());
        Waiting.until("the server is ready", verticle::isReady);
        api = "http://127.0.0.1:" + verticle.httpPort();
    }

    @AfterAll
    static void stop() throws Exception {
        Waiting.get(vertx.close().toCompletionStage());
    }

    private static CliRun run(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(List.of("--api", api));
        return CliRun.of(all.toArray(String[]::new));
    }

    private static String runOk(String... arguments) {
        CliRun run = run(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private static String file(String name, String content) throws Exception {
        return Files.writeString(dir.resolve(name), content).toString();
    }

    @Test
    void files_are_published_as_one_release_inspected_and_rolled_back() throws Exception {
        String yaml = file("app.yaml", "pool: 10\nurl: a\n");
        String json = file("limits.json", "{}\n");
        assertThat(runOk("put", "orders", "-f", yaml, "-f", json, "-m", "first"))
                .isEqualTo("orders release 1, 2 keys changed\n");
        file("app.yaml", "pool: 20\nurl: a\n");
        assertThat(runOk("put", "orders/", "-f", yaml, "--author", "ann", "-m", "more room"))
                .isEqualTo("orders release 2, 1 key changed\n");
        assertThat(runOk("put", "orders", "-f", yaml)).contains("nothing was changed");
        assertThat(runOk("releases", "orders")).contains("ann", "more room", "app.yaml", "limits.json");
        assertThat(runOk("release", "orders", "2"))
                .contains("by ann: more room", "--- orders/app.yaml version 1", "-pool: 10", "+pool: 20", " url: a");
        assertThat(runOk("get", "orders/app.yaml", "--at", "1")).isEqualTo("pool: 10\nurl: a\n");

        runOk("put", "orders/app.yaml", "pool: 30");
        CliRun conflict = run("rollback", "orders", "--release", "2");
        assertThat(conflict.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(conflict.err()).contains("'app.yaml'", "version 3");
        assertThat(runOk("rollback", "orders", "--release", "2", "--force")).contains("release 4", "1 key");
        assertThat(runOk("rollback", "orders", "--to-release", "3")).contains("release 5");
        assertThat(runOk("get", "orders/app.yaml")).isEqualTo("pool: 30\n");
        JsonNode listed = new ObjectMapper().readTree(runOk("releases", "orders", "-o", "json"));
        assertThat(listed.path("releases").path(0).path("restores").asInt()).isEqualTo(3);
    }

    @Test
    void drafts_save_and_diff_show_the_version_of_every_draft() {
        runOk("put", "stock/level", "1");
        runOk("drafts", "save", "stock/level", "2");
        runOk("drafts", "discard", "stock/level");
        assertThat(runOk("drafts", "save", "stock/level", "--delete")).startsWith("stock/level draft 2;");
        assertThat(runOk("drafts", "diff", "stock")).endsWith("level draft 2 deletes the key\n");
        runOk("drafts", "save", "stock/level", "1", "--percent", "5");
        assertThat(runOk("drafts", "diff", "stock")).isEqualTo("level draft 3 changes no lines\ngray rule: 5%\n");
    }

    @Test
    void drafts_are_added_to_a_review_request_and_discarded_with_it() {
        runOk("put", "renamed/old", "1");
        runOk("drafts", "save", "renamed/other", "1");
        runOk("drafts", "save", "renamed/old", "--delete");

        assertThat(runOk("drafts", "save", "renamed/new", "1", "--with", "old"))
                .contains("drafts publish renamed new old");
        assertThat(runOk("drafts", "diff", "renamed", "old")).contains("one of 2 drafts");

        runOk("drafts", "discard", "renamed/new", "--whole-request");
        assertThat(runOk("drafts", "publish", "renamed")).contains("1 key changed");
    }

    @Test
    void replacing_a_draft_reports_its_author_and_its_lost_start_time() {
        runOk("put", "replaced/a", "1");
        runOk("drafts", "save", "replaced/a", "2", "--at", "8h", "--author", "first");

        assertThat(run("drafts", "save", "replaced/a", "3", "--author", "second")
                        .err())
                .contains("replaced the draft by first", "removed the draft's start time");
    }

    @Test
    void drafts_are_compared_and_published() throws Exception {
        runOk("put", "shop/rate", "1");
        assertThat(runOk("drafts", "save", "shop/rate", "2", "-m", "more")).startsWith("shop/rate draft 1");
        runOk("drafts", "save", "shop/new.txt", "-f", file("new.txt", "hello\n"));
        assertThat(runOk("drafts", "list", "shop")).contains("rate", "more", "new.txt");
        assertThat(runOk("drafts", "diff", "shop", "rate"))
                .isEqualTo("--- rate version 1\n+++ rate draft 1\n@@ -1,1 +1,1 @@\n-1\n+2\n");
        assertFails(run("drafts", "approve", "shop", "rate"), ExitCode.USAGE, "'rate'", "KEY=N");
        assertThat(run("drafts", "approve", "shop", "rate=1").err()).contains("signed-in user");
        runOk("put", "shop/rate", "3");
        CliRun outdated = run("drafts", "publish", "shop");
        assertThat(outdated.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(outdated.err()).contains("'rate'", "version 2");
        runOk("drafts", "discard", "shop/rate");
        assertThat(runOk("drafts", "publish", "shop", "-m", "go")).isEqualTo("shop release 3, 1 key changed\n");
        runOk("drafts", "save", "shop/rate", "9", "--percent", "5", "--label", "zone=a");
        assertThat(runOk("drafts", "list", "shop")).contains("zone=a 5%");
        assertThat(runOk("drafts", "publish", "shop"))
                .isEqualTo(
                        "shop gray release 1 started; publish it to all instances with: latchkey gray promote shop 1\n");
        assertThat(run("gray", "promote", "shop", "1", "--override").err()).contains("requires a reason");
        assertThat(runOk("gray", "promote", "shop", "1")).contains("promoted to all instances", "1 key changed");
        assertThat(runOk("get", "shop/new.txt")).isEqualTo("hello\n");
        assertThat(runOk("search", "HELLO", "shop")).isEqualTo("shop/new.txt:1: hello\n");
        assertThat(run("search", "nothing-has-this").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(runOk("namespace", "shop", "--versions", "5", "--description", "ours"))
                .contains("revisions", "5", "ours");
        assertFails(run("namespace", "shop", "--review", "true"), ExitCode.CONFLICT, "authentication");
    }

    @Test
    void override_of_put_and_rm_is_conditional_on_the_version() {
        runOk("put", "guarded/max", "1");
        runOk("namespace", "guarded", "--require-rollout", "true");

        assertThat(run("put", "guarded/max", "2", "--override", "-m", "incident", "--if-version", "0")
                        .exitCode())
                .isEqualTo(ExitCode.CONFLICT);
        runOk("put", "guarded/max", "2", "--override", "-m", "incident", "--if-version", "1");

        assertThat(run("rm", "guarded/max", "--override", "-m", "incident", "--if-version", "1")
                        .exitCode())
                .isEqualTo(ExitCode.CONFLICT);
        runOk("rm", "guarded/max", "--override", "-m", "incident", "--if-version", "2");
    }

    @Test
    void promoting_a_gray_release_over_a_concurrent_update_requires_force() {
        runOk("put", "bank/rate", "20");
        assertThat(run("gray", "start", "bank/rate", "50", "--percent", "100").err())
                .contains("--percent below 100", "latchkey put");
        runOk("gray", "start", "bank/rate", "50", "--percent", "10");
        runOk("put", "bank/rate", "5", "--author", "ben", "-m", "incident");
        CliRun conflict = run("gray", "promote", "bank", "1");
        assertThat(conflict.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(conflict.err()).contains("'rate'", "version 2", "force");
        assertThat(conflict.out())
                .isEqualTo("rate version 2 by ben incident; to compare the values, add --show-values\n");
        assertThat(run("gray", "promote", "bank", "1", "--show-values").out())
                .isEqualTo("--- rate version 2 by ben incident\n+++ rate gray release 1\n@@ -1,1 +1,1 @@\n-5\n+50\n");
        assertThat(runOk("get", "bank/rate")).isEqualTo("5\n");
        assertThat(runOk("gray", "promote", "bank", "1", "--force", "-o", "json"))
                .startsWith("{");
        assertThat(runOk("get", "bank/rate")).isEqualTo("50\n");
    }

    @Test
    void invalid_arguments_are_reported_with_advice() throws Exception {
        String one = file("one", "1");
        assertThat(run("put", "orders/key", "-f", one, "-f", one).err())
                .contains("orders/key must be a namespace or end with a slash");
        assertThat(run("put", "orders", "-f", one, "--if-version", "1").err()).contains("only to a single key");
        assertThat(run("rollback", "orders").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("rollback", "orders/a", "1", "--at", "2").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("rollback", "orders/a", "--release", "2").err()).contains("latchkey rollback orders");
        assertThat(run("releases", "none").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run("get", "orders/a", "--at", "yesterday").err()).contains("2026-");
    }
}
