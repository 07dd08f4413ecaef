package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests {@code lock} and {@code elect} from a shell. Their command runs only while the lock or the leadership is held.
 */
@Tag("e2e")
class LockCommandsIT {
    @TempDir
    static Path dir;

    private static Cluster cluster;
    private static Shell shell;

    @BeforeAll
    static void start() {
        cluster = Cluster.started(dir, 1);
        shell = new Shell(dir, cluster);
    }

    @BeforeEach
    void restartKilledServers() {
        cluster.startMissing();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void lock_runs_a_command_with_a_fencing_token_and_excludes_other_clients() throws Exception {
        try (Program holder = shell.start(
                "lock", "it/door", "--", "sh", "-c", "echo token=$LATCHKEY_FENCING_TOKEN; " + Shell.RUN_UNTIL_KILLED)) {
            holder.awaitOutput("token=");
            assertThat(shell.runInProcess("lock", "it/door", "--try", "--", "true")
                            .exitCode())
                    .isEqualTo(6);
            holder.terminate();
            holder.awaitExit();
        }
        CommandResult next = shell.run("lock", "it/door", "--timeout", "5m", "--", "sh", "-c", "exit 42");
        assertThat(next.exitCode()).isEqualTo(42);
    }

    @Test
    void a_clamped_session_timeout_is_reported() throws Exception {
        CommandResult run = shell.run("lock", "it/clamped", "--session", "59m", "--", "true");
        assertThat(run.exitCode()).isZero();
        assertThat(run.output()).contains("--session 3540s is outside the range that the server allows");
    }

    @Test
    void lock_terminates_the_command_when_the_lock_is_lost() throws Exception {
        try (Program holder = shell.start(
                "lock", "it/lost", "--session", "3s", "--", "sh", "-c", "echo held; " + Shell.RUN_UNTIL_KILLED)) {
            holder.awaitOutput("held");
            cluster.kill(IntStream.of(1));
            assertThat(holder.awaitExit()).isEqualTo(7);
            assertThat(holder.output()).contains("LOST", "it/lost");
        }
    }

    /** Otherwise the work would continue concurrently with that of the next holder. */
    @Test
    void lock_loss_or_sigterm_terminates_the_whole_process_tree() throws Exception {
        for (boolean lost : new boolean[] {true, false}) {
            String name = "it/tree-" + lost;
            try (Program holder = shell.start(
                    "lock",
                    name,
                    "--",
                    "sh",
                    "-c",
                    "sh -c 'echo work=$$; " + Shell.RUN_UNTIL_KILLED + "; true'; true")) {
                holder.awaitOutput("work=");
                ProcessHandle work = ProcessHandle.of(
                                Long.parseLong(holder.output().strip().replaceAll("(?s).*work=", "")))
                        .orElseThrow();
                List<ProcessHandle> all =
                        Stream.concat(Stream.of(work), work.descendants()).toList();
                if (lost) {
                    StockClients.remove(cluster.server(1), entry("/locks/" + name));
                } else {
                    holder.terminate();
                }
                assertThat(holder.awaitExit()).isEqualTo(lost ? 7 : 143);
                // A zombie has no program, but is alive until the system reaps it.
                assertThat(all).noneMatch(process -> process.info().command().isPresent());
            }
        }
    }

    /** As with the OOM killer, the {@code lock} process has no chance to terminate the command itself. */
    @Test
    void command_is_terminated_even_if_lock_is_killed_with_sigkill() throws Exception {
        String work = "sh -c 'trap \"\" TERM; echo deaf=$$; " + Shell.RUN_UNTIL_KILLED + "; true'; true";
        try (Program holder = shell.start("lock", "it/killed", "--kill-after", "1s", "--", "sh", "-c", work)) {
            holder.awaitOutput("deaf=");
            ProcessHandle ignoresSigterm = ProcessHandle.of(
                            Long.parseLong(holder.output().strip().replaceAll("(?s).*deaf=", "")))
                    .orElseThrow();
            List<ProcessHandle> all = Stream.concat(Stream.of(ignoresSigterm), ignoresSigterm.descendants())
                    .toList();
            holder.kill();
            Waiting.until("all child processes exit", () -> all.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    @Test
    void terminated_lock_holds_the_lock_and_guards_the_descendants_after_the_command_has_exited() throws Exception {
        String work = "sh -c 'trap \"\" TERM; echo deaf=$$; " + Shell.RUN_UNTIL_KILLED + "; true'; true";
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                Program holder = shell.start("lock", "it/slow", "--kill-after", "1h", "--", "sh", "-c", work)) {
            holder.awaitOutput("deaf=");
            ProcessHandle ignoresSigterm = ProcessHandle.of(
                            Long.parseLong(holder.output().strip().replaceAll("(?s).*deaf=", "")))
                    .orElseThrow();
            ProcessHandle command = ignoresSigterm.parent().orElseThrow();
            holder.terminate();
            Waiting.get(command.onExit());
            assertThat(client.lock("it/slow").tryAcquire(Duration.ofSeconds(1))).isEmpty();
            holder.kill();
            Waiting.until("the descendant is killed", () -> !ignoresSigterm.isAlive());
        }
    }

    /** The worker signals the job's own process group, as {@code timeout} does, or only its wrapper script. */
    @ParameterizedTest
    @CsvSource({"-, 0", "exit 0, 0", "-, $PPID"})
    void worker_of_a_signalled_script_ends_before_the_release(String trap, String target) throws Exception {
        String worker = "trap '' TERM; echo work=$$; kill " + target + "; exec " + Shell.RUN_UNTIL_KILLED;
        String wrapper = "trap '" + trap + "' TERM; sh -c \"$0\" & wait";
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                Program holder = shell.startInScript(
                        "exec setsid \"$@\"",
                        "lock",
                        "it/job",
                        "--kill-after",
                        "1s",
                        "--",
                        "sh",
                        "-c",
                        wrapper,
                        worker)) {
            Optional<ProcessHandle> work = worker(holder);
            client.lock("it/job").acquire().close();
            assertThat(killIfRunning(work)).isFalse();
        }
    }

    /** {@code timeout} moves the worker to another process group, which a signal for the job does not reach. */
    @Test
    void watchdog_survives_sigkill_for_the_whole_job() throws Exception {
        String worker = "echo work=$$; kill -9 -$0; exec " + Shell.RUN_UNTIL_KILLED;
        String wrapper = "timeout 600 sh -c \"$0\" $PPID; true";
        try (LockClient client = TolerantClients.lockClient(cluster.server(1));
                Program holder = shell.startInScript(
                        "exec setsid \"$@\"",
                        "lock",
                        "it/group",
                        "--session",
                        "4s",
                        "--kill-after",
                        "1s",
                        "--",
                        "sh",
                        "-c",
                        wrapper,
                        worker)) {
            Optional<ProcessHandle> work = worker(holder);
            client.lock("it/group").acquire().close();
            assertThat(killIfRunning(work)).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"env, exit 0", "env, exit 255", "setsid, kill $$"})
    void process_continues_after_a_normal_exit_or_as_a_daemon(String launcher, String end) throws Exception {
        String script = "echo work=$(" + launcher + " sh -c '" + Shell.RUN_UNTIL_KILLED + " >&2 & echo $!'); " + end;
        try (Program holder = shell.start("lock", "it/daemon", "--", "sh", "-c", script)) {
            holder.awaitExit();
            assertThat(killIfRunning(worker(holder))).isTrue();
        }
    }

    private static Optional<ProcessHandle> worker(Program holder) {
        holder.awaitOutput("work=");
        return ProcessHandle.of(Long.parseLong(holder.output().replaceAll("(?s).*work=([0-9]+).*", "$1")));
    }

    /** A zombie is alive, but has no command. */
    private static boolean killIfRunning(Optional<ProcessHandle> process) {
        boolean running = process.flatMap(each -> each.info().command()).isPresent();
        process.ifPresent(ProcessHandle::destroyForcibly);
        return running;
    }

    @Test
    void lock_waits_for_a_server_within_its_timeout() throws Exception {
        cluster.kill(IntStream.of(1));
        try (Program early = shell.start(
                "lock", "it/early", "--timeout", "5m", "--", "sh", "-c", "echo token=$LATCHKEY_FENCING_TOKEN")) {
            early.awaitOutput("no response from");
            cluster.startMissing();
            early.awaitOutput("token=");
            assertThat(early.awaitExit()).isZero();
        }
    }

    @Test
    void waiter_whose_queue_entry_is_removed_exits_with_an_error() throws Exception {
        try (Program holder = shell.start("lock", "it/out", "--", "sh", "-c", "echo held; " + Shell.RUN_UNTIL_KILLED)) {
            holder.awaitOutput("held");
            try (Program waiter = shell.start("lock", "it/out", "--", "true")) {
                Waiting.until(
                        "the request is waiting",
                        waiter::output,
                        () -> children("/locks/it/out").size() == 2);
                StockClients.remove(cluster.server(1), "/locks/it/out/" + last(children("/locks/it/out")));
                holder.terminate(); // a server without notifications would reveal the removal only now
                assertThat(waiter.awaitExit()).isEqualTo(6);
                assertThat(waiter.output()).contains("removed").doesNotContain("latchkey dev");
            }
        }
    }

    @Test
    void shared_locks_coexist_and_multiple_locks_are_acquired_together() throws Exception {
        try (Program reader = shell.start(
                "lock", "it/shared", "--shared", "--", "sh", "-c", "echo reads; " + Shell.RUN_UNTIL_KILLED)) {
            reader.awaitOutput("reads");
            assertThat(shell.run("lock", "it/shared", "--shared", "--try", "--", "true")
                            .exitCode())
                    .isZero();
            assertThat(shell.runInProcess("lock", "it/other", "--and", "it/shared", "--try", "--", "true"))
                    .satisfies(result -> {
                        assertThat(result.exitCode()).isEqualTo(6);
                        assertThat(result.output()).contains("another client", "it/other, it/shared");
                    });
        }
        String script = "echo $LATCHKEY_LOCK = $LATCHKEY_FENCING_TOKEN";
        assertThat(shell.run("lock", "it/one", "--and", "it/two", "--timeout", "5m", "--", "sh", "-c", script)
                        .output())
                .matches("it/one it/two = [0-9]+\n");
    }

    @Test
    void elect_passes_the_epoch_to_its_command_and_resigns_immediately_on_exit() throws Exception {
        try (Program observer = shell.start("elect", "it/boss", "--observe")) {
            observer.awaitOutput("it/boss has no leader");
            long firstEpoch;
            try (Program first = shell.start(
                    "elect", "it/boss", "--", "sh", "-c", "echo epoch=$LATCHKEY_EPOCH; " + Shell.RUN_UNTIL_KILLED)) {
                first.awaitOutput("epoch=");
                firstEpoch = epoch(first);
                observer.awaitOutput(" leads it/boss, epoch " + firstEpoch);
                try (Program second = shell.start("elect", "it/boss", "--", "sh", "-c", "echo epoch=$LATCHKEY_EPOCH")) {
                    Waiting.until("the second process is a candidate", second::output, () -> candidates("boss") == 2);
                    first.terminate();
                    assertThat(second.awaitExit()).isZero();
                    assertThat(epoch(second)).isGreaterThan(firstEpoch);
                }
                first.awaitExit();
                assertThat(candidates("boss"))
                        .as("the entry is removed without waiting for session expiry")
                        .isZero();
            }
            observer.interrupt();
            assertThat(observer.awaitExit()).isEqualTo(130);
        }
    }

    @Test
    void terminated_candidate_leaves_the_queue_immediately() throws Exception {
        try (Program leader =
                shell.start("elect", "it/queue", "--", "sh", "-c", "echo leading; " + Shell.RUN_UNTIL_KILLED)) {
            leader.awaitOutput("leading");
            try (Program waiter = shell.start("elect", "it/queue", "--rejoin", "--", "true")) {
                Waiting.until("the process is a candidate", waiter::output, () -> candidates("queue") == 2);
                waiter.terminate();
                waiter.awaitExit();
                assertThat(candidates("queue")).isEqualTo(1);
                assertThat(waiter.output()).isEmpty();
            }
        }
    }

    @Test
    void lost_leadership_terminates_the_command_and_rejoin_campaigns_again() throws Exception {
        try (Program once = shell.start("elect", "it/once", "--", "sh", "-c", Shell.RUN_UNTIL_KILLED);
                Program again = shell.start(
                        "elect", "it/again", "--rejoin", "--", "sh", "-c", "echo term; " + Shell.RUN_UNTIL_KILLED)) {
            again.awaitOutput("term");
            Waiting.until("the candidate leads", once::output, () -> candidates("once") == 1);
            StockClients.remove(cluster.server(1), candidate("once"));
            StockClients.remove(cluster.server(1), candidate("again"));
            assertThat(once.awaitExit()).isEqualTo(7);
            assertThat(once.output()).contains("it/once (ENTRY_REMOVED)");
            Waiting.until(
                    "the candidate leads again",
                    again::output,
                    () -> again.output().split("term\n", -1).length == 3);
        }
    }

    @Test
    void elect_observe_prints_every_leader_change() throws Exception {
        try (Program observer = shell.start("elect", "it/seen", "--observe");
                LockClient client = TolerantClients.lockClient(cluster.server(1))) {
            observer.awaitOutput("it/seen has no leader");
            for (int term = 1; term <= 2; term++) {
                try (LeaderElection election = client.election("it/seen")) {
                    Leadership leads = Waiting.get(election.campaign());
                    observer.awaitOutput("epoch " + leads.epoch().zxid());
                }
                int terms = term;
                Waiting.until(
                        "the end of the term is reported",
                        observer::output,
                        () -> observer.output().split("has no leader", -1).length == terms + 2);
            }
        }
    }

    private static long epoch(Program program) {
        return Long.parseLong(program.output().strip().replaceAll("(?s).*epoch=", ""));
    }

    private static int candidates(String election) throws Exception {
        return children("/elections/it/" + election).size();
    }

    private static String candidate(String election) throws Exception {
        return entry("/elections/it/" + election);
    }

    private static List<String> children(String path) throws Exception {
        return StockClients.children(cluster.server(1), path);
    }

    /** Returns the only entry of a queue. */
    private static String entry(String queue) throws Exception {
        return queue + "/" + children(queue).get(0);
    }

    /** Returns the entry with the highest sequence number. */
    private static String last(List<String> entries) {
        return entries.stream()
                .max(Comparator.comparing(entry -> entry.substring(entry.length() - 10)))
                .orElseThrow();
    }
}
