package io.latchkey.cli.files;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.cli.BackgroundCommand;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code latchkey sync}. Named pipes signal when a command has run, so no test sleeps. */
@Tag("e2e")
class SyncCommandTest {
    @TempDir
    private Path dir;

    private Path pipe(String name) throws Exception {
        Path pipe = dir.resolve(name);
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        return pipe;
    }

    private static String readLine(Path pipe) throws IOException {
        while (true) {
            try (BufferedReader reader = Files.newBufferedReader(pipe)) {
                String line = reader.readLine();
                if (line != null) { // null means that the previous writer had not yet closed the pipe
                    return line;
                }
            }
        }
    }

    @Test
    void files_follow_releases_across_restarts_and_unmanaged_files_are_kept() throws Exception {
        Path runs = pipe("runs");
        Path conf = Files.createDirectories(dir.resolve("conf"));
        Files.writeString(conf.resolve("mine"), "of somebody else");
        ExecutorService background = Executors.newSingleThreadExecutor();
        EmbeddedServer server = new EmbeddedServer(dir.resolve("data"));
        int port = Integer.parseInt(server.api().replaceAll(".*:", ""));
        try {
            server.runOk("put", "web/site.conf", "one");
            server.runOk("put", "web/more/a.conf", "a");
            background.submit(() ->
                    CliRun.of("sync", "web", conf.toString(), "--api", server.api(), "--exec", "echo ran > " + runs));
            assertThat(readLine(runs)).isEqualTo("ran");
            assertThat(Files.readString(conf.resolve("site.conf"))).isEqualTo("one");
            CliRun second = server.run("sync", "web", conf.toString(), "--once");
            assertThat(second.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(second.err())
                    .contains("process " + ProcessHandle.current().pid());

            Path two = Files.writeString(dir.resolve("site.conf"), "two");
            Path added = Files.writeString(dir.resolve("new.conf"), "new");
            server.runOk("put", "web", "-f", two.toString(), "-f", added.toString());
            readLine(runs);
            assertThat(Files.readString(conf.resolve("site.conf"))).isEqualTo("two");
            assertThat(Files.readString(conf.resolve("new.conf"))).isEqualTo("new");

            server.close();
            try (EmbeddedServer restarted = new EmbeddedServer(dir.resolve("data"), port)) {
                restarted.runOk("rm", "web/more/a.conf");
                readLine(runs);
                assertThat(conf.resolve("more")).doesNotExist();
                restarted.runOk("put", "web/site.conf", "three");
                readLine(runs);
                assertThat(Files.readString(conf.resolve("site.conf"))).isEqualTo("three");
            }
            assertThat(Files.readString(conf.resolve("mine"))).isEqualTo("of somebody else");
        } finally {
            background.shutdownNow();
        }
    }

    @Test
    void once_option_writes_only_changed_files_and_exits() throws Exception {
        Path conf = dir.resolve("conf");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/a", "1");
            server.runOk("put", "web/b", "1");
            String[] once = {"sync", "web", conf.toString(), "--once"};
            assertThat(server.runOk(once)).isEqualTo("a\nb\n");
            assertThat(server.runOk(once)).isEmpty();
            server.runOk("rm", "web/b");
            assertThat(server.runOk(once)).isEqualTo("b\n");
            assertThat(conf.resolve("b")).doesNotExist();

            Files.writeString(conf.resolve("c"), "of somebody else");
            server.runOk("put", "web/c", "2");
            CliRun rejected = server.run(once);
            assertThat(rejected.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(rejected.err()).contains("c already exists", "--overwrite");
            assertThat(Files.readString(conf.resolve("c"))).isEqualTo("of somebody else");
            assertThat(server.runOk("sync", "web", conf.toString(), "--once", "--overwrite"))
                    .isEqualTo("c\n");
            for (String none : new String[] {"web/none", "web/none/"}) {
                CliRun nothing = server.run("sync", none, dir.resolve("none").toString(), "--once");
                assertThat(nothing.exitCode()).isEqualTo(ExitCode.NOT_FOUND);
                assertThat(nothing.err()).contains(none + " not found");
            }
            assertThat(server.run("sync", "other", dir.resolve("o").toString(), "--once")
                            .exitCode())
                    .isEqualTo(ExitCode.NOT_FOUND);
            server.runOk("put", "other/a", "1");
            assertFails(server.run("sync", "other", conf.toString(), "--once"), ExitCode.FAILED, "with web");
            server.runOk("put", "web/a", "3");
            for (String exec : List.of("exit 7", "exit 8", "exit 0", "exit 9")) {
                int expected = exec.equals("exit 9") ? 0 : exec.charAt(exec.length() - 1) - '0';
                assertThat(server.run("sync", "web", conf.toString(), "--once", "--exec", exec)
                                .exitCode())
                        .as("the command is retried until it succeeds: %s", exec)
                        .isEqualTo(expected);
            }
        }
    }

    @Test
    void key_with_a_reserved_name_is_skipped_with_a_warning() throws Exception {
        Path conf = dir.resolve("conf");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            for (String key : List.of("a", ".latchkey-sync.json", "b/.latchkey-sync.lock", "b/.value")) {
                server.runOk("put", "web/" + key, "1");
            }
            CliRun once = server.run("sync", "web", conf.toString(), "--once");
            assertThat(once.exitCode()).as(once.err()).isZero();
            assertThat(once.out()).isEqualTo("a\n");
            assertThat(once.err())
                    .contains("skipped key '.latchkey-sync.json'", "'b/.latchkey-sync.lock'", "'b/.value'");
        }
    }

    /** A process that can read the server's generated admin key can read the values with it, but cannot watch them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sync_retries_until_its_token_is_valid_again(boolean generatedKey) throws Exception {
        Path runs = pipe("runs");
        Path conf = dir.resolve("conf");
        String secret = "the administrator's own key";
        Path key = generatedKey ? dir.resolve("data/admin.key") : Files.writeString(dir.resolve("key"), secret);
        Path password = Files.writeString(dir.resolve("password"), "correct horse\n");
        Path token = dir.resolve("token");
        ExecutorService background = Executors.newSingleThreadExecutor();
        try (EmbeddedServer server = new EmbeddedServer(
                dir.resolve("data"), generatedKey ? Map.of() : Map.of(Settings.HTTP_ADMIN_KEY, secret))) {
            server.runOk("put", "web/site.conf", "one");
            Future<CliRun> sync = background.submit(() -> CliRun.of(
                    "sync",
                    "web",
                    conf.toString(),
                    "--api",
                    server.api(),
                    "--token-file",
                    Files.writeString(token, "lk_none_yet").toString(),
                    "--exec",
                    "echo ran > " + runs));
            assertThat(readLine(runs)).isEqualTo("ran");
            String[] ann = {"--user", "ann", "--password-file", password.toString()};
            server.runOk(with(
                    List.of("users", "add", "ann", "--role", "admin", "--password-file", password.toString()),
                    "--admin-key-file",
                    key.toString()));
            for (String value :
                    List.of("two", "three")) { // after the first user is created, and after the access token is revoked
                server.runOk(with(List.of("put", "web/site.conf", value), ann));
                String text = server.runOk(with(List.of("tokens", "create", "site", "--role", "service"), ann));
                Files.writeString(token, text);
                assertThat(readLine(runs)).isEqualTo("ran");
                assertThat(conf.resolve("site.conf")).content().isEqualTo(value);
                server.runOk(with(List.of("tokens", "revoke", text.split("_")[1]), ann));
            }
            background.shutdownNow();
            assertThat(sync.get().err())
                    .contains("revoked", "the files are unchanged, retrying")
                    .doesNotContainPattern("(?m)^(.+)\\n\\1$"); // a repeated error is printed once
        } finally {
            background.shutdownNow();
        }
    }

    @Test
    void sync_receives_gray_values_and_reports_failed_commands_as_rejections() throws Exception {
        Path conf = dir.resolve("conf");
        Path file = conf.resolve("site.conf");
        Path loaded = dir.resolve("loaded");
        ExecutorService background = Executors.newSingleThreadExecutor();
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/site.conf", "one");
            server.runOk("put", "web/other.conf", "unchanged");
            Future<CliRun> sync = background.submit(() -> CliRun.of(
                    "sync",
                    "web",
                    conf.toString(),
                    "--api",
                    server.api(),
                    "--instance",
                    "web-1",
                    "--label",
                    "zone=a",
                    "--check",
                    "cd $LATCHKEY_STAGED && test -f other.conf && ! grep -q invalid site.conf",
                    "--exec",
                    "cp %s %s && ! grep -q fatal %1$s".formatted(file, loaded)));
            Waiting.until(
                    "sync is registered as an instance",
                    () -> server.runOk("delivery", "web").contains("1 applied"));

            CliRun invalid = server.run("put", "web/site.conf", "invalid", "--wait", "300s");
            assertFails(invalid, ExitCode.FAILED, "(web-1): refused: site.conf", "--check");
            assertThat(file).hasContent("one");
            CliRun fatal = server.run("put", "web/site.conf", "fatal", "--wait", "300s");
            assertFails(fatal, ExitCode.FAILED, "refused: site.conf", "--exec");
            assertThat(file).hasContent("one");
            assertThat(loaded).as("the command has run again").hasContent("one");
            server.runOk("rollback", "web/site.conf", "1", "--wait", "300s");
            assertThat(server.runOk("put", "web/site.conf", "two", "--wait", "300s", "--strict"))
                    .contains("1 of 1 instance");
            assertThat(file).hasContent("two");

            server.runOk("gray", "start", "web/site.conf", "canary", "--label", "zone=a");
            Waiting.until(
                    "sync has applied the gray value",
                    () -> server.runOk("delivery", "web").contains("1 with a gray value"));
            assertThat(file).hasContent("canary");

            Path init = dir.resolve("init");
            server.runOk("sync", "web", init.toString(), "--once", "--label", "zone=a");
            assertThat(init.resolve("site.conf")).hasContent("two");

            server.runOk("put", "web/other.conf", "changed", "--wait", "300s");
            Files.delete(loaded);
            Files.createSymbolicLink(loaded, dir.resolve("missing/loaded")); // The command now always fails.
            server.runOk("gray", "abort", "web", "1");
            assertFails(server.run("put", "web/site.conf", "two", "--wait", "300s"), ExitCode.FAILED, "--exec");
            assertThat(file).as("an aborted gray value does not return").hasContent("two");
            Files.delete(loaded);
            server.runOk("gray", "start", "web/site.conf", "canary", "--label", "zone=a");
            server.runOk("put", "web/other.conf", "again", "--wait", "300s");
            assertThat(file).hasContent("canary");

            background.shutdownNow();
            assertThat(sync.get().err()).contains("replaced the gray values with the published ones");
            assertThat(file).hasContent("two");
            Waiting.until(
                    "sync has deregistered",
                    () -> !server.runOk("delivery", "web").contains("web-1"));
            CliRun strict = server.run("put", "web/site.conf", "three", "--wait", "300s", "--strict");
            assertThat(strict.exitCode()).isEqualTo(ExitCode.FAILED);
            assertThat(strict.err()).contains("no instance is subscribed");
            assertThat(server.run(
                                    "sync",
                                    "web/site.conf",
                                    file.toString(),
                                    "--once",
                                    "--check",
                                    "grep -q three $LATCHKEY_STAGED && exit 9")
                            .exitCode())
                    .isEqualTo(9);
            assertThat(file).hasContent("two");
        } finally {
            background.shutdownNow();
        }
    }

    private static String[] with(List<String> arguments, String... more) {
        return Stream.concat(arguments.stream(), Stream.of(more)).toArray(String[]::new);
    }

    /**
     * The clients reconnect either before the restored server writes anything, or after it has written more than was
     * lost.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void files_follow_a_restored_backup_and_sync_and_watch_report_the_restore(int newWrites) throws Exception {
        Path runs = pipe("runs");
        Path conf = dir.resolve("conf");
        Path data = dir.resolve("data");
        Path backup = dir.resolve("backup");
        ExecutorService background = Executors.newFixedThreadPool(2);
        EmbeddedServer server = new EmbeddedServer(data);
        int port = Integer.parseInt(server.api().replaceAll(".*:", ""));
        try {
            server.runOk("put", "web/site.conf", "good");
            server.runOk("backup", backup.toString());
            server.runOk("put", "web/late.conf", "late");
            server.runOk("put", "web/site.conf", "bad");
            Future<CliRun> sync = background.submit(() ->
                    CliRun.of("sync", "web", conf.toString(), "--api", server.api(), "--exec", "echo ran > " + runs));
            Future<CliRun> watch = background.submit(() -> CliRun.of(
                    "watch", "web/end", "--api", server.api(), "--count", "1", "--after", "1", "--timeout", "300s"));
            assertThat(readLine(runs)).isEqualTo("ran");
            assertThat(Files.readString(conf.resolve("site.conf"))).isEqualTo("bad");

            server.close();
            CliRun restored = CliRun.of("restore", backup.toString(), "--replace", "--data-dir", data.toString());
            assertThat(restored.exitCode()).as(restored.err()).isZero();
            if (newWrites > 0) {
                try (EmbeddedServer elsewhere = new EmbeddedServer(data)) {
                    for (int i = 0; i < newWrites; i++) {
                        elsewhere.runOk("put", "other/key", "v" + i);
                    }
                }
            }
            try (EmbeddedServer restarted = new EmbeddedServer(data, port)) {
                assertThat(readLine(runs)).isEqualTo("ran");
                assertThat(Files.readString(conf.resolve("site.conf"))).isEqualTo("good");
                assertThat(conf.resolve("late.conf")).doesNotExist();
                // 'watch' reports no change that precedes its reconnection
                for (int i = 0; !watch.isDone(); i++) {
                    restarted.runOk("put", "web/end", "v" + i);
                    readLine(runs);
                }
                assertThat(watch.get().err()).contains("the cluster's data was replaced");
            }
            background.shutdownNow();
            assertThat(sync.get().err()).contains("the cluster's data was replaced");
        } finally {
            background.shutdownNow();
        }
    }

    /** The operating system releases a file lock however its process exits. */
    @Test
    void directory_lock_is_released_when_its_process_is_killed() throws Exception {
        Path directory = dir.resolve("conf");
        Process holder = new ProcessBuilder(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        DirectoryLockHolder.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            assertThat(holder.inputReader().readLine()).isEqualTo("taken");
            assertThatThrownBy(() -> FolderLock.acquire(directory, warnings -> {}))
                    .isInstanceOf(CliException.class)
                    .hasMessageContaining("process " + holder.pid() + " since ");
        } finally {
            holder.destroyForcibly().waitFor();
        }
        FolderLock.acquire(directory, warnings -> {}).close();
        FolderLock.acquire(directory, warnings -> {}).close();
    }

    /** Locks a directory and holds the lock until the process is killed. */
    static final class DirectoryLockHolder {
        private DirectoryLockHolder() {}

        public static void main(String[] args) throws Exception {
            FolderLock lock = FolderLock.acquire(Path.of(args[0]), warnings -> {});
            System.out.println("taken");
            System.in.read();
            lock.close();
        }
    }

    @Test
    void changes_during_a_hook_run_are_coalesced_into_one_more_run() throws Exception {
        Path gate = pipe("gate");
        Path runs = pipe("runs");
        List<String> warnings = new ArrayList<>();
        ChangeHook hook = new ChangeHook(
                "read line < " + gate + "; echo $line > " + runs,
                dir.resolve(ChangeHook.DUE),
                Duration.ofDays(1),
                warnings::add);
        for (int i = 0; i < 20; i++) {
            hook.changed();
        }
        for (String run : List.of("first", "second")) {
            Files.writeString(gate, run + "\n");
            assertThat(readLine(runs)).isEqualTo(run);
        }
        assertThat(hook.await()).as("a third run would block indefinitely").isZero();
        assertThat(warnings).isEmpty();
    }

    @Test
    void hook_that_exceeds_its_timeout_is_terminated() throws Exception {
        List<String> warnings = new CopyOnWriteArrayList<>();
        ChangeHook hook =
                new ChangeHook("exec sleep 1000", dir.resolve(ChangeHook.DUE), Duration.ofMillis(1), warnings::add);
        hook.changed();
        assertThat(hook.await()).isNotZero();
        assertThat(warnings).anyMatch(line -> line.contains("--exec-timeout"));
    }

    @Test
    void externally_deleted_file_is_recreated() throws Exception {
        Path runs = pipe("runs");
        Path conf = Files.createSymbolicLink(dir.resolve("conf"), Files.createDirectory(dir.resolve("elsewhere")));
        ExecutorService background = Executors.newSingleThreadExecutor();
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/site.conf", "one");
            background.submit(() ->
                    CliRun.of("sync", "web", conf.toString(), "--api", server.api(), "--exec", "echo ran > " + runs));
            assertThat(readLine(runs)).isEqualTo("ran");
            Files.delete(conf.resolve("site.conf"));
            assertThat(readLine(runs)).isEqualTo("ran");
            assertThat(conf.resolve("site.conf")).content().isEqualTo("one");
        } finally {
            background.shutdownNow();
        }
    }

    @Test
    void sync_that_starts_before_its_source_is_published_writes_to_the_same_place() throws Exception {
        Path once = dir.resolve("once.yaml");
        Path file = dir.resolve("app.yaml");
        Path tls = dir.resolve("tls");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            String[] syncOnce = {"sync", "web/app.yaml", once.toString(), "--once"};
            assertFails(server.run(syncOnce), ExitCode.NOT_FOUND, "web/app.yaml");
            List<BackgroundCommand> running = List.of(
                    new BackgroundCommand("sync", "web/app.yaml", file.toString(), "--api", server.api()),
                    new BackgroundCommand("sync", "web/tls", tls.toString(), "--api", server.api()));
            try {
                for (BackgroundCommand sync : running) {
                    sync.awaitOutput("has no keys yet");
                }
                server.runOk("put", "web/app.yaml", "a: 1");
                server.runOk("put", "web/tls/crt", "pem");

                server.runOk(syncOnce);
                assertThat(once).hasContent("a: 1");
                Waiting.until(
                        "the files exist", () -> Files.isRegularFile(file) && Files.isRegularFile(tls.resolve("crt")));
                assertThat(file).hasContent("a: 1");
            } finally {
                for (BackgroundCommand sync : running) {
                    sync.stop();
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls", "tls/crt"})
    void sync_that_waits_for_its_source_receives_a_gray_release(String key) throws Exception {
        Path file = dir.resolve(key);
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            BackgroundCommand sync = new BackgroundCommand(
                    "sync", "web/tls", dir.resolve("tls").toString(), "--label", "zone=a", "--api", server.api());
            try {
                sync.awaitOutput("has no keys yet");
                server.runOk("gray", "start", "web/" + key, "first", "--label", "zone=a");
                Waiting.until("the file exists", () -> Files.isRegularFile(file));
                assertThat(file).hasContent("first");
                server.runOk("gray", "abort", "web", "1");
                Waiting.until("the file is deleted", () -> !Files.exists(file));

                server.runOk("gray", "start", "web/" + key, "second", "--label", "zone=a");
                Waiting.until("the file exists again", () -> Files.isRegularFile(file));
            } finally {
                sync.stop();
            }
            assertThat(file).as(sync.unread()).doesNotExist();
        }
    }

    @Test
    void file_that_a_gray_release_created_is_kept_after_the_promotion() throws Exception {
        Path file = dir.resolve("motd");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            server.runOk("gray", "start", "web/motd", "first", "--label", "zone=a");
            BackgroundCommand sync = new BackgroundCommand(
                    "sync", "web/motd", file.toString(), "--label", "zone=a", "--api", server.api());
            try {
                Waiting.until("the file exists", () -> Files.isRegularFile(file));
                server.runOk("gray", "promote", "web", "1");
            } finally {
                sync.stop();
            }
            assertThat(file).hasContent("first");
        }
    }

    @Test
    void file_that_is_created_after_an_aborted_gray_release_is_not_deleted() throws Exception {
        Path file = dir.resolve("motd");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            server.runOk("gray", "start", "web/motd", "first", "--label", "zone=a");
            BackgroundCommand sync = new BackgroundCommand(
                    "sync", "web/motd", file.toString(), "--label", "zone=a", "--api", server.api());
            try {
                Waiting.until("the file exists", () -> Files.isRegularFile(file));
                server.runOk("gray", "abort", "web", "1");
                Waiting.until("the file is deleted", () -> !Files.exists(file));
                Files.writeString(file, "by the operator");
                server.runOk("gray", "start", "web/motd", "second", "--label", "zone=a");
                Waiting.until("the gray value arrives", () -> file.toFile().length() == "second".length());
            } finally {
                sync.stop();
            }
            assertThat(file).hasContent("by the operator");
        }
    }

    @Test
    void gray_release_of_another_key_does_not_revert_the_file_of_a_deleted_key() throws Exception {
        Path file = dir.resolve("motd");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            server.runOk("put", "web/motd", "old");
            BackgroundCommand sync = new BackgroundCommand(
                    "sync", "web/motd", file.toString(), "--label", "zone=a", "--api", server.api());
            try {
                sync.awaitOutput("is in sync");
                server.runOk("gray", "start", "web/motd/short", "gray", "--label", "zone=a");
                server.runOk("put", "web/motd", "newer");
                Waiting.until("the value arrives", () -> file.toFile().length() == "newer".length());
                CliRun deleted = server.run("rm", "web/motd", "--yes", "--wait", "300s");
                assertFails(deleted, ExitCode.FAILED, "refused: motd", "its file stays");
            } finally {
                sync.stop();
            }
            assertThat(file).hasContent("newer");
        }
    }

    @Test
    void file_of_an_unpublished_key_does_not_keep_an_aborted_gray_value() throws Exception {
        Path file = Files.writeString(dir.resolve("motd"), "by the installation");
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            server.runOk("gray", "start", "web/motd", "first", "--label", "zone=a");
            BackgroundCommand sync = new BackgroundCommand(
                    "sync", "web/motd", file.toString(), "--label", "zone=a", "--api", server.api());
            try {
                sync.awaitOutput("is in sync");
                assertThat(file).hasContent("first");
                server.runOk("gray", "abort", "web", "1");
                sync.awaitOutput("motd" + System.lineSeparator());
                assertThat(file).hasContent("by the installation");

                server.runOk("gray", "start", "web/motd", "second", "--label", "zone=a");
                sync.awaitOutput("motd" + System.lineSeparator());
                assertThat(file).hasContent("second");
            } finally {
                sync.stop();
            }
            assertThat(file).as(sync.unread()).hasContent("by the installation");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void next_start_undoes_a_gray_release_that_was_aborted_after_a_crash(boolean existed) throws Exception {
        Path running = Files.createDirectory(dir.resolve("running"));
        Path crashed = Files.createDirectory(dir.resolve("crashed"));
        if (existed) {
            Files.writeString(running.resolve("motd"), "by the installation");
        }
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/other", "1");
            server.runOk("gray", "start", "web/motd", "gray", "--label", "zone=a");
            BackgroundCommand sync = new BackgroundCommand(
                    "sync", "web/motd", running.toString(), "--label", "zone=a", "--api", server.api());
            try {
                sync.awaitOutput("motd" + System.lineSeparator());
                try (Stream<Path> files = Files.list(running)) { // What SIGKILL would leave.
                    for (Path file : files.toList()) {
                        Files.copy(file, crashed.resolve(file.getFileName()));
                    }
                }
            } finally {
                sync.stop();
            }
            assertThat(crashed.resolve("motd")).hasContent("gray");
            server.runOk("gray", "abort", "web", "1");

            CliRun restart =
                    server.run("sync", "web/motd", crashed.toString(), "--once", "--check", "test -s $LATCHKEY_STAGED");
            assertThat(restart.exitCode()).as(restart.err()).isEqualTo(ExitCode.NOT_FOUND);
            assertThat(crashed.toFile().list()).hasSize(existed ? 1 : 0);
            if (existed) {
                assertThat(crashed.resolve("motd")).hasContent("by the installation");
            }
        }
    }

    @Test
    void misspelled_variable_is_a_usage_error() {
        CliRun run = CliRun.withEnvironment(
                Map.of("LATCHKEY_TOKENFILE", "x", "LATCHKEY_PORT", "1"), "sync", "web", dir.toString());
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("rename it to LATCHKEY_TOKEN_FILE");
    }

    @Test
    void single_key_can_be_synchronized_to_a_single_file() throws Exception {
        Path file = Files.writeString(dir.resolve("app.yaml"), "by the installation");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("put", "web/conf/app.yaml", "a: 1");
            server.runOk("put", "web/conf/other.yaml", "b: 1");
            String[] once = {"sync", "web/conf/app.yaml", file.toString(), "--once", "--exec", "exit 3"};
            assertThat(server.run(once).exitCode()).isEqualTo(3);
            assertThat(server.run(once).exitCode())
                    .as("the command has not succeeded yet")
                    .isEqualTo(3);
            assertThat(file).content().isEqualTo("a: 1");
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-r-----");
            once[5] = "exit 0";
            assertThat(server.run(once).exitCode()).isZero();
            try (Stream<Path> all = Files.list(dir)) {
                assertThat(all.map(each -> each.getFileName().toString()))
                        .containsExactlyInAnyOrder("app.yaml", "data");
            }
            Path directory = Files.createDirectory(dir.resolve("folder"));
            server.runOk("sync", "web/conf/app.yaml", directory.toString(), "--once");
            assertThat(directory.resolve("app.yaml")).content().isEqualTo("a: 1");
            Path link = Files.createSymbolicLink(dir.resolve("link"), file);
            server.runOk("put", "web/conf/app.yaml", "a: 2");
            server.runOk("sync", "web/conf/app.yaml", link.toString(), "--once");
            assertThat(link).isSymbolicLink();
            assertThat(file).content().isEqualTo("a: 2");
        }
    }
}
