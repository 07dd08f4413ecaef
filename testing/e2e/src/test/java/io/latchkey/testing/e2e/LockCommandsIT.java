package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
        try (Program holder = shell.begin(
                "lock", "it/door", "--", "sh", "-c", "echo token=$LATCHKEY_FENCING_TOKEN; " + Shell.UNTIL_ENDED)) {
            holder.awaitSaid("token=");
            assertThat(shell.here("lock", "it/door", "--try", "--", "true").exitCode())
                    .isEqualTo(6);
            holder.terminate();
            holder.awaitEnd();
        }
        CommandResult next = shell.run("lock", "it/door", "--timeout", "5m", "--", "sh", "-c", "exit 42");
        assertThat(next.exitCode()).isEqualTo(42);
    }

    @Test
    void a_clamped_session_timeout_is_reported() throws Exception {
        CommandResult run = shell.run("lock", "it/clamped", "--session", "59m", "--", "true");
        assertThat(run.exitCode()).isZero();
        assertThat(run.said()).contains("--session 3540s is outside the range that the server allows");
    }

    @Test
    void lock_terminates_the_command_when_the_lock_is_lost() throws Exception {
        try (Program holder = shell.begin(
                "lock", "it/lost", "--session", "3s", "--", "sh", "-c", "echo held; " + Shell.UNTIL_ENDED)) {
            holder.awaitSaid("held");
            cluster.kill(IntStream.of(1));
            assertThat(holder.awaitEnd()).isEqualTo(7);
            assertThat(holder.said()).contains("LOST the lock it/lost");
        }
    }

    /** Otherwise the work would continue concurrently with that of the next holder. */
    @Test
    void lock_loss_or_sigterm_terminates_the_whole_process_tree() throws Exception {
        for (boolean lost : new boolean[] {true, false}) {
            String name = "it/tree-" + lost;
            try (Program holder = shell.begin(
                    "lock", name, "--", "sh", "-c", "sh -c 'echo work=$$; " + Shell.UNTIL_ENDED + "; true'; true")) {
                holder.awaitSaid("work=");
                ProcessHandle work = ProcessHandle.of(
                                Long.parseLong(holder.said().strip().replaceAll("(?s).*work=", "")))
                        .orElseThrow();
                List<ProcessHandle> all =
                        Stream.concat(Stream.of(work), work.descendants()).toList();
                if (lost) {
                    StockClients.remove(cluster.server(1), entry("/locks/" + name));
                } else {
                    holder.terminate();
                }
                assertThat(holder.awaitEnd()).isEqualTo(lost ? 7 : 143);
                assertThat(all).noneMatch(ProcessHandle::isAlive);
            }
        }
    }

    /** As with the OOM killer, the {@code lock} process has no chance to terminate the command itself. */
    @Test
    void command_is_terminated_even_if_lock_is_killed_with_sigkill() throws Exception {
        String work = "sh -c 'trap \"\" TERM; echo deaf=$$; " + Shell.UNTIL_ENDED + "; true'; true";
        try (Program holder = shell.begin("lock", "it/killed", "--kill-after", "1s", "--", "sh", "-c", work)) {
            holder.awaitSaid("deaf=");
            ProcessHandle ignoresSigterm = ProcessHandle.of(
                            Long.parseLong(holder.said().strip().replaceAll("(?s).*deaf=", "")))
                    .orElseThrow();
            List<ProcessHandle> all = Stream.concat(Stream.of(ignoresSigterm), ignoresSigterm.descendants())
                    .toList();
            holder.kill();
            Waiting.until("all it has started ends", () -> all.stream().noneMatch(ProcessHandle::isAlive));
        }
    }

    @Test
    void lock_waits_for_a_server_within_its_timeout() throws Exception {
        cluster.kill(IntStream.of(1));
        try (Program early = shell.begin(
                "lock", "it/early", "--timeout", "5m", "--", "sh", "-c", "echo token=$LATCHKEY_FENCING_TOKEN")) {
            early.awaitSaid("no response from");
            cluster.startMissing();
            early.awaitSaid("token=");
            assertThat(early.awaitEnd()).isZero();
        }
    }

    @Test
    void waiter_whose_queue_entry_is_removed_exits_with_an_error() throws Exception {
        try (Program holder = shell.begin("lock", "it/out", "--", "sh", "-c", "echo held; " + Shell.UNTIL_ENDED)) {
            holder.awaitSaid("held");
            try (Program waiter = shell.begin("lock", "it/out", "--", "true")) {
                Waiting.until(
                        "it waits",
                        waiter::said,
                        () -> children("/locks/it/out").size() == 2);
                StockClients.remove(cluster.server(1), "/locks/it/out/" + last(children("/locks/it/out")));
                holder.terminate(); // a server without notifications would reveal the removal only now
                assertThat(waiter.awaitEnd()).isEqualTo(6);
                assertThat(waiter.said())
                        .contains("the queue entry has been removed")
                        .doesNotContain("start a node");
            }
        }
    }

    @Test
    void shared_locks_coexist_and_multiple_locks_are_acquired_together() throws Exception {
        try (Program reader =
                shell.begin("lock", "it/shared", "--shared", "--", "sh", "-c", "echo reads; " + Shell.UNTIL_ENDED)) {
            reader.awaitSaid("reads");
            assertThat(shell.run("lock", "it/shared", "--shared", "--try", "--", "true")
                            .exitCode())
                    .isZero();
            assertThat(shell.here("lock", "it/other", "--and", "it/shared", "--try", "--", "true"))
                    .satisfies(result -> {
                        assertThat(result.exitCode()).isEqualTo(6);
                        assertThat(result.said()).contains("another client holds one of the locks it/other, it/shared");
                    });
        }
        String script = "echo $LATCHKEY_LOCK = $LATCHKEY_FENCING_TOKEN";
        assertThat(shell.run("lock", "it/one", "--and", "it/two", "--timeout", "5m", "--", "sh", "-c", script)
                        .said())
                .matches("it/one it/two = [0-9]+\n");
    }

    @Test
    void elect_runs_a_command_with_an_epoch_and_hands_over_immediately_on_exit() throws Exception {
        try (Program observer = shell.begin("elect", "it/boss", "--observe")) {
            observer.awaitSaid("it/boss has no leader");
            long firstEpoch;
            try (Program first = shell.begin(
                    "elect", "it/boss", "--", "sh", "-c", "echo epoch=$LATCHKEY_EPOCH; " + Shell.UNTIL_ENDED)) {
                first.awaitSaid("epoch=");
                firstEpoch = epoch(first);
                observer.awaitSaid(" leads it/boss, epoch " + firstEpoch);
                try (Program second = shell.begin("elect", "it/boss", "--", "sh", "-c", "echo epoch=$LATCHKEY_EPOCH")) {
                    Waiting.until("the second is a candidate", second::said, () -> candidates("boss") == 2);
                    first.terminate();
                    assertThat(second.awaitEnd()).isZero();
                    assertThat(epoch(second)).isGreaterThan(firstEpoch);
                }
                first.awaitEnd();
                assertThat(candidates("boss"))
                        .as("nobody waits for a session to end")
                        .isZero();
            }
            observer.interrupt();
            assertThat(observer.awaitEnd()).isEqualTo(130);
        }
    }

    @Test
    void terminated_candidate_leaves_the_queue_immediately() throws Exception {
        try (Program leader =
                shell.begin("elect", "it/queue", "--", "sh", "-c", "echo leading; " + Shell.UNTIL_ENDED)) {
            leader.awaitSaid("leading");
            try (Program waiter = shell.begin("elect", "it/queue", "--rejoin", "--", "true")) {
                Waiting.until("it is a candidate", waiter::said, () -> candidates("queue") == 2);
                waiter.terminate();
                waiter.awaitEnd();
                assertThat(candidates("queue")).isEqualTo(1);
                assertThat(waiter.said()).isEmpty();
            }
        }
    }

    @Test
    void lost_leadership_terminates_the_command_and_rejoin_campaigns_again() throws Exception {
        try (Program once = shell.begin("elect", "it/once", "--", "sh", "-c", Shell.UNTIL_ENDED);
                Program again = shell.begin(
                        "elect", "it/again", "--rejoin", "--", "sh", "-c", "echo term; " + Shell.UNTIL_ENDED)) {
            again.awaitSaid("term");
            Waiting.until("it leads", once::said, () -> candidates("once") == 1);
            StockClients.remove(cluster.server(1), candidate("once"));
            StockClients.remove(cluster.server(1), candidate("again"));
            assertThat(once.awaitEnd()).isEqualTo(7);
            assertThat(once.said()).contains("LOST the leadership of it/once (ENTRY_REMOVED)");
            Waiting.until("it leads again", again::said, () -> again.said().split("term\n", -1).length == 3);
        }
    }

    @Test
    void elect_observe_prints_every_leader_change() throws Exception {
        try (Program observer = shell.begin("elect", "it/seen", "--observe");
                LockClient client = TolerantClients.lockClient(cluster.server(1))) {
            observer.awaitSaid("it/seen has no leader");
            for (int term = 1; term <= 2; term++) {
                try (LeaderElection election = client.election("it/seen")) {
                    Leadership leads = Waiting.get(election.campaign());
                    observer.awaitSaid("epoch " + leads.epoch().zxid());
                }
                int terms = term;
                Waiting.until(
                        "its end is told",
                        observer::said,
                        () -> observer.said().split("has no leader", -1).length == terms + 2);
            }
        }
    }

    private static long epoch(Program program) {
        return Long.parseLong(program.said().strip().replaceAll("(?s).*epoch=", ""));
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
