package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the command line as a shell uses it. Each command runs as a process at least once, and in-process for further
 * cases.
 */
@Tag("e2e")
class CommandsIT {
    @TempDir
    static Path dir;

    private static Cluster cluster;
    private static Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.started(dir, 1);
        shell = new Shell(dir, cluster);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    @Tag("access-70")
    void backup_can_be_piped_through_other_programs() throws Exception {
        Path restored = dir.resolve("restored");
        // gzip stands in for an encryption tool
        String script = "\"$@\" | gzip | gzip -d | \"$1\" \"$2\" \"$3\" restore - --data-dir " + restored;
        try (Program saved = shell.startInScript(script, "backup", "-")) {
            assertThat(saved.awaitExit()).as(saved.output()).isZero();
            assertThat(saved.output()).contains(" into " + restored);
        }
    }

    @Test
    void value_is_written_read_listed_rolled_back_and_removed() throws Exception {
        assertThat(shell.run("put", "it/greeting", "hello", "--author", "李雷", "-m", "first"))
                .satisfies(result -> {
                    assertThat(result.exitCode()).isZero();
                    assertThat(result.output()).endsWith("it/greeting version 1\n");
                });
        assertThat(shell.runInProcess("get", "it/greeting")).isEqualTo(new CommandResult(0, "hello\n"));
        assertThat(shell.run("put", "it/greeting", "你好", "--if-version", "7").exitCode())
                .isEqualTo(4);
        assertThat(shell.runInProcess("put", "it/greeting", "你好", "--if-version", "1")
                        .exitCode())
                .isZero();
        assertThat(shell.run("get", "it/greeting")).isEqualTo(new CommandResult(0, "你好\n"));
        assertThat(shell.run("ls", "it").output()).contains("it/greeting  2");
        assertThat(shell.runInProcess("history", "it/greeting").output()).contains("李雷", "first");
        assertThat(shell.run("history", "it/greeting", "--diff", "1", "2").output())
                .contains("-hello", "+你好");
        assertThat(shell.run("rollback", "it/greeting", "1").output()).contains("version 3");
        assertThat(shell.runInProcess("get", "it/greeting").output()).isEqualTo("hello\n");
        assertThat(shell.run("rm", "it/greeting").exitCode()).isZero();
        CommandResult gone = shell.runInProcess("get", "it/greeting");
        assertThat(gone.exitCode()).isEqualTo(3);
        assertThat(gone.output()).hasLineCount(1).contains("rollback to version 3");
        assertThat(shell.runInProcess("ls", "it", "--deleted").output())
                .contains("it/greeting")
                .contains("ROLLBACK TO");
        assertThat(shell.runInProcess("ls", "it/other", "--deleted")).isEqualTo(new CommandResult(0, ""));
        assertThat(shell.runInProcess("ls", "--deleted").exitCode()).isEqualTo(2);
    }

    @Test
    void namespace_can_be_removed_only_when_it_is_empty() throws Exception {
        assertThat(shell.runInProcess("put", "tpyo/greeting", "hello").exitCode())
                .isZero();
        assertThat(shell.runInProcess("rm", "tpyo")).satisfies(rejected -> {
            assertThat(rejected.exitCode()).isEqualTo(4);
            assertThat(rejected.output()).contains("contains key 'greeting'");
        });
        assertThat(shell.runInProcess("rm", "tpyo/greeting").exitCode()).isZero();
        assertThat(shell.runInProcess("rm", "tpyo", "--if-version", "1").exitCode())
                .isEqualTo(2);
        assertThat(shell.runInProcess("rm", "tpyo")).isEqualTo(new CommandResult(0, "tpyo deleted\n"));
        assertThat(shell.runInProcess("ls").output()).doesNotContain("tpyo");
    }

    @Test
    void any_version_of_a_binary_value_can_be_saved() throws Exception {
        Path key = Files.write(dir.resolve("key"), new byte[] {0, -1, 7});
        Path old = dir.resolve("old");
        assertThat(shell.runInProcess("put", "it/binary", "--file", key.toString())
                        .exitCode())
                .isZero();
        assertThat(shell.runInProcess("put", "it/binary", "text").exitCode()).isZero();
        assertThat(shell.runInProcess("rm", "it/binary").exitCode()).isZero();
        String save = "latchkey history it/binary --version 1 --file FILE";
        assertThat(shell.runInProcess("history", "it/binary", "--version", "1").output())
                .contains(save);
        assertThat(shell.runInProcess("history", "it/binary", "--diff", "1", "2")
                        .output())
                .contains(save);
        assertThat(shell.runInProcess("history", "it/binary", "--version", "1", "--file", old.toString()))
                .isEqualTo(new CommandResult(0, ""));
        assertThat(old).hasSameBinaryContentAs(key);
        assertThat(shell.runInProcess("history", "it/binary", "--version", "3").output())
                .contains("is a deletion");
        assertThat(shell.runInProcess("history", "it/binary", "--version", "9").output())
                .contains("does not exist", "latchkey history it/binary");
        assertThat(shell.runInProcess("get", "none/at/all").output())
                .contains("namespace 'none' not found", "latchkey ls")
                .doesNotContain("/api/");
    }

    @Test
    void watch_prints_changes_and_continues_after_a_server_restart() throws Exception {
        assertThat(shell.runInProcess("put", "watched/seed", "0").exitCode()).isZero();
        try (Program watch = shell.start("watch", "watched")) {
            watch.awaitOutput("watching watched; press Ctrl-C to stop");
            shell.runInProcess("put", "watched/now", "1");
            watch.awaitOutput("watched/now");
            cluster.kill(IntStream.of(1));
            cluster.startAll();
            assertThat(shell.run("put", "watched/after", "2").exitCode()).isZero();
            watch.awaitOutput("watched/after");
            watch.interrupt();
            assertThat(watch.awaitExit()).isEqualTo(130);
        }
    }

    @Test
    void sync_reports_that_it_is_waiting_for_the_first_key() throws Exception {
        try (Program sync =
                shell.start("sync", "followed", dir.resolve("followed").toString())) {
            sync.awaitOutput("followed has no keys yet; watching for changes, press Ctrl-C to stop");
            shell.runInProcess("put", "followed/site.conf", "1");
            sync.awaitOutput("site.conf");
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "requires /dev/full")
    void full_standard_output_gives_a_nonzero_exit_code() throws Exception {
        assertThat(shell.runInProcess("put", "unread/a", "0").exitCode()).isZero();
        try (Program full = shell.startInScript("\"$@\" >/dev/full; echo code=$?", "get", "unread/a")) {
            full.awaitOutput("code=1");
            assertThat(full.output()).contains("cannot write to standard output: ");
        }
    }

    @Test
    void closed_standard_output_gives_a_nonzero_exit_code() throws Exception {
        assertThat(shell.runInProcess("put", "unread/a", "0").exitCode()).isZero();
        try (Program closed = shell.startInScript("{ \"$@\"; echo code=$? >&2; } | head -n 1", "watch", "unread")) {
            Waiting.until("the command detects its closed output", closed::output, () -> {
                shell.runInProcess("put", "unread/a", "1");
                return closed.output().contains("code=");
            });
            assertThat(closed.output()).contains("code=141").doesNotContain("could not");
        }
    }

    @Test
    void the_shell_completes_namespaces_and_keys() throws Exception {
        for (String key : List.of("shop/pool.max", "shop/pool.min", "shop/$(exit 3)", "show/a")) {
            assertThat(shell.runInProcess("put", key, "0").exitCode()).isZero();
        }
        String script = """
                latchkey() { "$java" -jar "$jar" "$@"; }
                eval "$(latchkey completion bash)"
                for word in sho shop/pool 'shop/$'; do
                  COMP_WORDS=(latchkey get "$word") COMP_CWORD=2
                  _latchkey_complete
                  echo "${COMPREPLY[@]}"
                done
                """;
        Map<String, String> environment =
                Map.of("LATCHKEY_API", cluster.api(1), "java", Program.java(), "jar", Program.JAR.toString());
        try (Program bash = Program.start(dir.resolve("bash"), List.of("bash", "-c", script), environment)) {
            assertThat(bash.awaitExit()).isZero();
            assertThat(bash.output().lines())
                    .containsExactly("shop/ show/", "shop/pool.max shop/pool.min", "shop/\\$\\(exit\\ 3\\)");
        }
    }

    @Test
    void locks_shows_and_watches_holders_and_waiters() throws Exception {
        assertThat(shell.runInProcess("locks", "it/nobody"))
                .isEqualTo(new CommandResult(0, "'it/nobody' is free: it has no holder and no waiters\n"));
        try (Program watch = shell.start("locks", "it/seen", "--watch")) {
            watch.awaitOutput("'it/seen' is free");
            followHolderAndWaiter(watch);
            Waiting.until(
                    "the watch reports the release",
                    watch::output,
                    () -> watch.output().endsWith("and no waiters\n"));
        }
    }

    private void followHolderAndWaiter(Program watch) throws Exception {
        try (LockClient one = TolerantClients.lockClient(cluster.server(1));
                LockClient two = TolerantClients.lockClient(cluster.server(1));
                LockLease holder = one.lock("it/seen").acquire()) {
            String token = String.valueOf(holder.token().zxid());
            watch.awaitOutput(token);
            var waiter = two.lock("it/seen").acquireAsync(AcquireOptions.waitForever());
            watch.awaitOutput("\n1 ");
            String seen = shell.run("locks", "it/seen").output();
            assertThat(seen.lines().toList().get(1)).startsWith("holds").contains(token, "mutex");
            assertThat(seen.lines()).anyMatch(line -> line.startsWith("1 "));
            assertThat(shell.runInProcess("locks").output()).containsPattern("it/seen +lock +\\S+@\\S+ +\\S+ \\S+ +1");
            assertThat(shell.runInProcess("locks", "/locks/it/seen", "-o", "json")
                            .output())
                    .contains("\"waiting\" : 1");
            holder.close();
            Waiting.get(waiter).close();
        }
    }

    @Test
    void locks_and_status_report_deadlocks() throws Exception {
        assertThat(shell.runInProcess("locks", "--deadlocks")).isEqualTo(new CommandResult(0, "no deadlocks\n"));
        try (LockClient one = TolerantClients.lockClient(cluster.server(1));
                LockClient two = TolerantClients.lockClient(cluster.server(1));
                LockLease first = one.lock("it/x").acquire();
                LockLease second = two.lock("it/y").acquire()) {
            var unusedOne = one.lock("it/y").acquireAsync(AcquireOptions.waitForever());
            var unusedTwo = two.lock("it/x").acquireAsync(AcquireOptions.waitForever());
            AtomicReference<String> output = new AtomicReference<>("");
            Waiting.until("the deadlock is reported", output::get, () -> {
                output.set(shell.runInProcess("locks", "--deadlocks")
                        .output()); // the report starts with the older session, which may be either
                return output.get().contains(" holds it/x and waits for it/y")
                        && output.get().contains(" holds it/y and waits for it/x");
            });
            assertThat(shell.runInProcess("locks").output()).contains("1 possible deadlock");
            assertThat(shell.runInProcess("status").output()).contains("WARNING: server 1: possible deadlock: ");
            first.ensureValid();
            second.ensureValid();
        }
    }

    @Test
    @Tag("trap-20")
    void force_release_requires_a_reason_and_notifies_the_holder() throws Exception {
        try (Program holder = shell.start(
                "lock",
                "it/forced",
                "--application",
                "billing",
                "--",
                "sh",
                "-c",
                "echo held; " + Shell.RUN_UNTIL_KILLED)) {
            holder.awaitOutput("held");
            assertThat(shell.runInProcess("locks", "it/forced").output()).contains("billing@");
            assertThat(shell.runInProcess("locks", "it/forced", "--force-release", "--yes")
                            .exitCode())
                    .as("without a reason")
                    .isEqualTo(2);
            assertThat(shell.runInProcess(
                                    "locks",
                                    "it/forced",
                                    "--force-release",
                                    "--reason",
                                    "why not",
                                    "--token",
                                    "7",
                                    "--yes")
                            .exitCode())
                    .as("a fencing token other than the holder's")
                    .isEqualTo(3);
            assertThat(holder.running()).isTrue();
            String printed;
            try (LockClient client = TolerantClients.lockClient(cluster.server(1))) {
                printed = client.lock("it/forced")
                        .inspect()
                        .holder()
                        .orElseThrow()
                        .token()
                        .toString();
            }
            CommandResult forced = shell.run(
                    "locks",
                    "it/forced",
                    "--force-release",
                    "--reason",
                    "its host is gone",
                    "--token",
                    printed,
                    "--author",
                    "Ann",
                    "--yes");
            assertThat(forced).satisfies(result -> {
                assertThat(result.exitCode()).isZero();
                assertThat(result.output()).contains("force-released it/forced");
            });
            assertThat(holder.awaitExit()).isEqualTo(7);
            assertThat(holder.output()).contains("it/forced (ENTRY_REMOVED)");
            assertThat(StockClients.children(cluster.server(1), "/latchkey/forced-releases"))
                    .hasSize(1);
            assertThat(shell.runInProcess("locks", "it/forced", "--force-release", "--reason", "again", "--yes")
                            .exitCode())
                    .isEqualTo(3);
        }
    }

    @Test
    void status_shows_the_leader() throws Exception {
        CommandResult status = shell.run("status");
        assertThat(status.exitCode()).isZero();
        assertThat(status.output()).contains("leader", cluster.api(1), "yes");
        assertThat(shell.runInProcess("status", "-o", "json").output()).contains("\"serving\" : true");
    }

    @Test
    void missing_key_and_unreachable_server_have_different_exit_codes() throws Exception {
        assertThat(shell.runInProcess("get", "it/none")).satisfies(none -> {
            assertThat(none.exitCode()).isEqualTo(3);
            assertThat(none.output())
                    .as("the advice is a command, not an API URL")
                    .endsWith("; see latchkey ls\n");
        });
        Path output = dir.resolve("nobody");
        try (Program get =
                Program.latchkey(output, List.of("get", "a/b", "--api", "http://127.0.0.1:" + Ports.free()))) {
            assertThat(get.awaitExit()).isEqualTo(5);
            assertThat(get.output()).hasLineCount(1).contains("bin/latchkey dev");
        }
    }
}
