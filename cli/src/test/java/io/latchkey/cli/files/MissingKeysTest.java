package io.latchkey.cli.files;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.BackgroundCommand;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.NoContent;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.compat.AdapterSettings;
import io.latchkey.server.api.access.RoleRequest;
import io.latchkey.server.settings.Settings;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command treats a key as deleted because it is hidden, or because the cluster has lost it. */
@Tag("e2e")
class MissingKeysTest {
    private static final String KEY = "the admin key of this test";

    @TempDir
    private Path dir;

    private final List<BackgroundCommand> commands = new ArrayList<>();
    private EmbeddedServer server;
    private Path conf;

    @BeforeEach
    void start() throws Exception {
        conf = dir.resolve("conf");
        Files.writeString(dir.resolve("key"), KEY);
        Files.writeString(dir.resolve("password"), "correct horse");
        startServer("data", Ports.free()); // another socket could get an ephemeral port during a restart
        secure();
        asAdmin("put", "web/db/url", "production");
        asAdmin("put", "web/ui/color", "red");
        grant("read web/");
        Files.writeString(dir.resolve("token"), asAdmin("tokens", "create", "web", "--role", "web"));
    }

    @AfterEach
    void stop() throws Exception {
        for (BackgroundCommand command : commands) {
            command.stop();
        }
        server.close();
    }

    private void startServer(String data, int port) throws Exception {
        server = new EmbeddedServer(
                dir.resolve(data),
                Map.of(
                        Settings.HTTP_ADMIN_KEY,
                        KEY,
                        Settings.HTTP_PORT,
                        Integer.toString(port),
                        AdapterSettings.ENABLED,
                        "apollo"));
    }

    private void restartWith(String data, int port) throws Exception {
        server.close();
        startServer(data, port);
    }

    private void secure() {
        server.runOk(
                "users",
                "add",
                "ann",
                "--role",
                "admin",
                "--password-file",
                path("password"),
                "--admin-key-file",
                path("key"));
    }

    private void grant(String... rules) throws InterruptedException {
        new ApiClient(List.of(URI.create(server.api())))
                .send(
                        "PUT",
                        "/access/roles/web",
                        Map.of("Authorization", "Bearer " + KEY),
                        new RoleRequest(List.of(rules), null),
                        NoContent.class);
    }

    private String path(String name) {
        return dir.resolve(name).toString();
    }

    private static String[] with(String[] arguments, String... more) {
        return Stream.concat(Stream.of(arguments), Stream.of(more)).toArray(String[]::new);
    }

    private String asAdmin(String... arguments) {
        return server.runOk(with(arguments, "--user", "ann", "--password-file", path("password")));
    }

    private CliRun run(String... arguments) {
        return server.run(with(arguments, "--token-file", path("token")));
    }

    private CliRun syncOnce() {
        return run("sync", "web", path("conf"), "--once");
    }

    private BackgroundCommand launch(String firstOutput, String... arguments) throws Exception {
        BackgroundCommand command =
                new BackgroundCommand(with(arguments, "--token-file", path("token"), "--api", server.api()));
        commands.add(command);
        command.awaitOutput(firstOutput);
        return command;
    }

    @Test
    void put_wait_fails_while_an_instance_is_denied() throws Exception {
        launch("is in sync", "sync", "web", path("conf"));
        grant("lock web/");

        CliRun put = server.run(
                "put", "web/db/url", "next", "--wait", "1s", "--user", "ann", "--password-file", path("password"));

        assertThat(put.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(put.err()).contains("0 of 1", "lacks read permission");
    }

    @Test
    void sync_once_deletes_only_the_files_of_deleted_keys() throws Exception {
        asAdmin("put", "web/ui/font", "serif");
        assertThat(syncOnce().exitCode()).isZero();
        asAdmin("rm", "web/ui/font");
        grant("read web/ui/");

        assertFails(syncOnce(), ExitCode.FAILED, "db/url", "delete their files");
        assertThat(conf.resolve("db/url")).hasContent("production");

        Files.delete(conf.resolve("db/url"));
        assertThat(syncOnce().exitCode()).isZero();
        assertThat(conf.resolve("ui/font")).doesNotExist();
        assertThat(conf.resolve("ui/color")).hasContent("red");
    }

    @Test
    void first_sync_writes_the_readable_keys_and_fails_if_there_can_be_none() throws Exception {
        grant("read web/ui/");
        assertThat(syncOnce().out()).isEqualTo("ui/color\n");
        assertFails(run("sync", "web/db/url", path("url")), ExitCode.FAILED, "read");
        assertThat(dir.resolve("url")).doesNotExist();
    }

    @Test
    void prune_keeps_the_copies_of_hidden_keys() throws Exception {
        asAdmin("export", "web", path("conf"));
        asAdmin("copy", "web", "shop");
        grant("read web/ui/", "read shop/", "write shop/");

        assertFails(run("export", "web", path("conf"), "--prune"), ExitCode.FAILED, "omit --prune");
        assertFails(run("copy", "web", "shop", "--prune"), ExitCode.FAILED, "omit --prune");
        assertThat(conf.resolve("db/url")).hasContent("production");
        assertThat(asAdmin("get", "shop/db/url")).contains("production");
    }

    @Test
    void export_and_copy_warn_that_they_omit_hidden_keys() throws Exception {
        grant("read web/ui/", "read shop/", "write shop/");

        for (CliRun partial : List.of(
                run("export", "web", path("web.zip")),
                run("export", "web", path("web.yaml"), "--format", "yaml"),
                run("copy", "web", "shop"))) {
            assertThat(partial.exitCode()).as(partial.err()).isZero();
            assertThat(partial.err()).contains("only part of 'web");
        }
        assertThat(run("export", "web/ui/", path("ui.zip")).err()).isEmpty();
        assertThat(run("export", "shop", path("shop.zip")).err()).isEmpty();
    }

    @Test
    void diff_does_not_report_hidden_keys_as_equal() throws Exception {
        asAdmin("copy", "web", "shop");
        asAdmin("put", "shop/db/url", "test");
        grant("read web/ui/", "read shop/ui/");

        assertFails(run("diff", "web/db/", "shop/db/"), ExitCode.FAILED, "web/db/");
        assertThat(run("diff", "web", "shop").err()).contains("only part of 'web'", "only part of 'shop'");
        assertThat(run("diff", "web/ui/", "shop/ui/").err()).isEmpty();
    }

    @Test
    void prune_warns_that_it_leaves_hidden_keys_in_the_destination() throws Exception {
        asAdmin("put", "shop/ui/color", "red");
        asAdmin("export", "shop", conf.resolve("web").toString());
        asAdmin("backup", path("backup"));
        grant("read shop/", "read web/ui/", "write web/");

        assertThat(List.of(
                        run("apply", "-f", path("conf"), "--prune"),
                        run("copy", "shop", "web", "--prune"),
                        run("restore", path("backup"), "--only", "web", "--prune", "--dry-run")))
                .allSatisfy(prune -> assertThat(prune.err()).contains("only part of 'web'"));
    }

    @Test
    void recursive_deletion_warns_that_it_leaves_hidden_keys() throws Exception {
        grant("read web/ui/", "write web/");

        assertThat(run("rm", "-r", "web/ui", "--dry-run").err()).isEmpty();
        assertThat(run("rm", "-r", "web/", "--yes").err()).contains("only part of 'web'");
    }

    @Test
    void export_for_apollo_warns_that_it_omits_hidden_namespaces() throws Exception {
        asAdmin("put", "web+db/url", "reports");
        String[] export = {"export", "web", path("apollo.zip"), "--for", "apollo", "--as", "web/PRO"};

        assertThat(run(export).err()).contains("only part of 'web+*'");
        grant("read web/", "read web+*");
        assertThat(run(export).err()).isEmpty();
    }

    @Test
    void export_of_a_hidden_prefix_keeps_the_existing_archive() throws Exception {
        asAdmin("export", "web/db/", path("db.zip"));
        byte[] complete = Files.readAllBytes(dir.resolve("db.zip"));
        grant("read web/ui/");

        assertFails(run("export", "web/db/", path("db.zip")), ExitCode.FAILED, "web/db/");
        assertThat(dir.resolve("db.zip")).hasBinaryContent(complete);
    }

    @ParameterizedTest
    @ValueSource(strings = {"read other/", "read web/ui/"})
    void sync_and_watch_survive_a_denial(String remainingRule) throws Exception {
        survive(() -> grant(remainingRule), () -> grant("read web/"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sync_and_watch_survive_an_empty_cluster(boolean secured) throws Exception {
        int port = URI.create(server.api()).getPort();
        asAdmin("backup", path("backup"));
        assertThat(CliRun.of("restore", path("backup"), "--data-dir", path("restored"))
                        .exitCode())
                .isZero();
        survive(
                () -> {
                    restartWith("empty", 0);
                    if (secured) {
                        secure();
                    }
                    restartWith("empty", port);
                },
                () -> restartWith("restored", port));
    }

    @Test
    void sync_and_delivery_name_the_key_that_was_not_published_again() throws Exception {
        BackgroundCommand sync = launch("is in sync", "sync", "web", path("conf"));
        restartWith("empty", URI.create(server.api()).getPort());
        sync.awaitOutput("keys 'web/db/url', 'web/ui/color' are missing");
        assertThat(server.runOk("delivery", "web")).contains("1 pending", "'web/ui/color'");

        server.runOk("put", "web/db/url", "production");
        sync.awaitOutput("key 'web/ui/color' is missing");
        assertThat(server.runOk("delivery", "web"))
                .contains("pending: the cluster has lost data: key 'web/ui/color' is missing", "publish it again");

        server.runOk("put", "web/ui/color", "blue", "--wait", "60s");
        assertThat(conf.resolve("ui/color")).hasContent("blue");
    }

    @Test
    void watch_continues_when_its_server_starts_to_require_authentication() throws Exception {
        restartWith("empty", 0);
        BackgroundCommand watch = launch("watching", "watch", "web");
        secure();
        watch.awaitOutput("retrying");
    }

    private interface Operation {
        void run() throws Exception;
    }

    /** Covers commands that are running at the mishap, and those that restart before the repair. */
    private void survive(Operation mishap, Operation repair) throws Exception {
        Files.createDirectory(dir.resolve("single"));
        assertThat(run("sync", "web/db/url", path("single"), "--once").exitCode())
                .isZero();
        assertThat(syncOnce().exitCode()).isZero();
        BackgroundCommand watch = launch("watching", "watch", "web");
        BackgroundCommand running = launch("is in sync", "sync", "web", path("running"));

        mishap.run();
        running.awaitOutput("is stale");
        watch.awaitOutput("retrying");
        assertThat(syncOnce().exitCode()).isNotZero();
        List<BackgroundCommand> syncs = List.of(
                running,
                launch("is stale", "sync", "web", path("conf")),
                launch("is stale", "sync", "web/db/url", path("single")));
        List<Path> files = Stream.of("running/db/url", "conf/db/url", "single/url")
                .map(dir::resolve)
                .toList();
        assertThat(files).allSatisfy(file -> assertThat(file).hasContent("production"));

        repair.run();
        for (BackgroundCommand sync : syncs) {
            sync.awaitOutput("is in sync");
        }
        Waiting.until("watch prints a change", () -> {
            asAdmin("put", "web/ui/color", UUID.randomUUID().toString());
            return watch.unread().contains("put web/ui/color");
        });
        asAdmin("put", "web/db/url", "next");
        for (BackgroundCommand sync : syncs) {
            sync.awaitOutput("url" + System.lineSeparator());
        }
        assertThat(files).allSatisfy(file -> assertThat(file).hasContent("next"));
    }
}
