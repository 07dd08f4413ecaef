package io.latchkey.cli.config.publish;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Applies directories as rollouts to real instances, starting with the example of the guide. */
@Tag("e2e")
class GitRolloutTest {
    private static final Path GUIDE = Path.of("../docs/use/rollout-policies.md");

    private static EmbeddedServer server;

    private final List<ConfigClient> clients = new ArrayList<>();
    private final Set<String> harmed = ConcurrentHashMap.newKeySet();

    @TempDir
    private Path checkout;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        server = new EmbeddedServer(data, Map.of(Settings.CLIENT_ROLLOUT_GRACE_MS, "500"));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @AfterEach
    void closeClients() {
        clients.forEach(ConfigClient::close);
    }

    private static String run(int exitCode, String... arguments) {
        CliRun run = server.run(arguments);
        assertThat(run.exitCode()).as(run::toString).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    private String apply(int exitCode, String... options) {
        return run(
                exitCode,
                Stream.concat(Stream.of("apply", "-f", checkout.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private void commit(String namespace, String value) throws IOException {
        Files.writeString(Files.createDirectories(checkout.resolve(namespace)).resolve("max"), value);
    }

    /** Publishes {@code max = 1} and connects instances that reject the value {@code bad}. */
    private void fleet(String namespace, int size, String... applications) throws Exception {
        server.runOk("put", namespace + "/max", "1");
        connect(namespace, size, applications);
    }

    private void connect(String namespace, int size, String... applications) throws Exception {
        for (String application : applications) {
            for (int i = 0; i < size; i++) {
                String name = application + "-" + i;
                ConfigClient client = ConfigClient.connect(ClientOptions.builder(server.clientAddress())
                        .connectTimeout(Duration.ofMinutes(2))
                        .sessionTimeout(Duration.ofSeconds(40))
                        .application(application)
                        .owner(name)
                        .build());
                clients.add(client);
                ConfigView view = client.view(namespace).ready(Duration.ofMinutes(2));
                view.onChange(change -> {
                    if (view.get("max").equals(Optional.of("bad"))) {
                        harmed.add(name);
                        view.refuse("max", "not a number");
                    }
                });
            }
        }
    }

    /** Returns the commands of the guide's example, with a short hold. */
    private List<String[]> example(String chatUrl) throws IOException {
        String section = Files.readString(GUIDE).split("\n## ", -1)[1];
        Map<String, String> local =
                Map.of("5m", "1s", "https://chat.example/hooks/k3v9", chatUrl, "config", checkout.toString());
        return section.lines()
                .filter(line -> line.startsWith("latchkey "))
                .map(line -> Stream.of(line.split(" "))
                        .skip(1)
                        .map(word -> local.getOrDefault(word, word))
                        .toArray(String[]::new))
                .toList();
    }

    @Test
    void bad_commit_is_rolled_back_with_a_notification_and_good_commit_is_rolled_out() throws Exception {
        List<String> messages = new CopyOnWriteArrayList<>();
        HttpServer chat = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        chat.createContext("/", exchange -> {
            messages.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        chat.start();
        try {
            fleet("orders", 4, "web", "worker");
            List<String[]> commands =
                    example("http://127.0.0.1:" + chat.getAddress().getPort() + "/hook");
            run(ExitCode.OK, commands.get(0));
            run(ExitCode.OK, commands.get(1));

            commit("orders", "bad");
            assertThat(run(ExitCode.ROLLOUT_ENDED, commands.get(2)))
                    .contains("1 reaches 2 of 8 instances (web 1 of 4, worker 1 of 4)", "rejected max: not a number");
            assertThat(harmed)
                    .isNotEmpty()
                    .extracting(name -> name.split("-", -1)[0])
                    .doesNotHaveDuplicates();
            assertThat(server.runOk("get", "orders/max")).isEqualTo("1\n");
            Waiting.until(
                    "the chat webhook receives the rollback",
                    () -> messages.stream().anyMatch(text -> text.contains("rolled back")));

            commit("orders", "2");
            run(ExitCode.OK, commands.get(2));
            assertThat(server.rolloutState("orders", 2)).isEqualTo("completed");
            assertThat(server.runOk("get", "orders/max")).isEqualTo("2\n");
        } finally {
            chat.stop(0);
        }
    }

    @Test
    void failed_check_command_ends_the_rollout_and_a_passing_one_resumes_it_at_the_gate() throws Exception {
        fleet("gated", 2, "web");
        server.runOk("namespace", "gated", "--steps", "1,gate", "--hold", "1s");
        commit("gated", "2");

        assertThat(apply(
                        ExitCode.ROLLOUT_ENDED,
                        "--check",
                        "echo $ROLLOUT_NAMESPACE $ROLLOUT_STEP $ROLLOUT_CANARIES; exit 3"))
                .contains("check: gated 2 web-", "the check exited with 3");
        assertThat(run(ExitCode.ROLLOUT_PAUSED, "rollout", "retry", "gated")).contains("manual gate");
        apply(ExitCode.OK, "--check", "true");
        assertThat(server.rolloutState("gated", 2)).isEqualTo("completed");
    }

    @Test
    void applying_another_commit_aborts_the_rollout_in_progress() throws Exception {
        server.runOk("put", "git/max", "1");
        commit("git", "2");
        apply(ExitCode.OK, "--rollout", "--detach");
        commit("git", "3");
        assertThat(apply(ExitCode.OK, "--rollout", "--detach"))
                .contains("git rollout 1 aborted", "git rollout 2 running");

        commit("git", "1");
        assertThat(run(ExitCode.OK, "diff", "git", checkout.resolve("git").toString()))
                .contains("git rollout 2 is ");
        assertThat(apply(ExitCode.OK, "--dry-run")).contains("it would be aborted");
        apply(ExitCode.OK);
        assertThat(server.rolloutState("git", 2)).isEqualTo("aborted");
        run(ExitCode.ROLLOUT_ENDED, "rollout", "status", "git");
    }

    @Test
    void new_plan_replaces_the_active_rollout_only_if_the_namespace_accepts_it() throws Exception {
        server.runOk("put", "replan/max", "1");
        server.runOk("namespace", "replan", "--steps", "1", "--hold", "1h", "--require-rollout", "true");
        server.runOk("put", "replan/max", "9", "--at", "1h");
        commit("replan", "2");
        assertThat(apply(ExitCode.OK, "--detach")).contains("replan rollout 1 is scheduled for the same keys");

        assertThat(apply(ExitCode.CONFLICT, "--hold", "1s")).contains("hold must");
        assertThat(server.rolloutState("replan", 2)).isIn("running", "paused");
        assertThat(apply(ExitCode.ROLLOUT_PAUSED, "--steps", "1,gate", "--check", "false"))
                .contains("rollout 2 aborted", "steps 1,gate,all");
    }

    @Test
    void a_failed_rollout_leaves_later_namespaces_unchanged() throws Exception {
        fleet("first", 1, "web");
        server.runOk("put", "second/max", "1");
        server.runOk("namespace", "first", "--require-rollout", "true");
        commit("first", "bad");
        commit("second", "2");

        assertThat(apply(ExitCode.CONFLICT, "--no-rollout")).contains("first: requires a rollout");
        assertThat(apply(ExitCode.ROLLOUT_ENDED)).contains("second: not changed", "the first step reaches all");
        assertThat(server.runOk("get", "second/max")).isEqualTo("1\n");
    }

    /** Starts a job, and returns once its rollout in this namespace waits for an instance. */
    private FutureTask<String> waitingJob(int exitCode, String namespace) throws Exception {
        server.runOk("put", namespace + "/max", "1");
        server.runOk("namespace", namespace, "--steps", "all", "--hold", "1s");
        commit(namespace, "2");
        FutureTask<String> job = new FutureTask<>(() -> apply(exitCode, "--timeout", "5m"));
        new Thread(job).start();
        Waiting.until(
                "the rollout waits",
                () -> job.isDone() || server.run("rollout", "status", namespace).exitCode() == ExitCode.ROLLOUT_PAUSED);
        return job;
    }

    @Test
    void job_follows_a_wait_until_it_ends_or_the_timeout_elapses() throws Exception {
        FutureTask<String> job = waitingJob(ExitCode.OK, "idle");
        assertThat(run(ExitCode.ROLLOUT_PAUSED, "rollout", "status", "idle", "--follow", "--timeout", "1s"))
                .contains("--timeout has elapsed");

        connect("idle", 1, "web");

        assertThat(job.get()).contains("completed");
    }

    @Test
    void older_job_does_not_publish_what_a_newer_job_reverted() throws Exception {
        server.runOk("put", "reverted/max", "1");
        commit("reverted", "0");
        FutureTask<String> older = waitingJob(ExitCode.ROLLOUT_ENDED, "ahead");
        Path next = Files.createDirectories(checkout.resolve("next/reverted"));
        Files.writeString(next.resolve("max"), "1");
        run(ExitCode.OK, "apply", "-f", checkout.resolve("next").toString());

        server.runOk("rollout", "promote", "ahead");

        assertThat(older.get()).contains("superseded");
        assertThat(server.runOk("get", "reverted/max")).isEqualTo("1\n");
    }

    @Test
    void older_job_does_not_create_a_namespace_whose_directory_a_newer_commit_removed() throws Exception {
        commit("unborn", "1");
        FutureTask<String> older = waitingJob(ExitCode.ROLLOUT_ENDED, "before");
        Files.delete(checkout.resolve("unborn/max"));
        Files.delete(checkout.resolve("unborn"));
        apply(ExitCode.ROLLOUT_PAUSED);

        server.runOk("rollout", "promote", "before");

        assertThat(older.get()).contains("superseded");
        run(ExitCode.NOT_FOUND, "get", "unborn/max");
    }

    @Test
    void reverted_rollout_is_aborted_before_the_job_follows_another() throws Exception {
        server.runOk("put", "last/max", "1");
        commit("last", "0");
        apply(ExitCode.OK, "--rollout", "--detach");
        commit("last", "1");

        FutureTask<String> job = waitingJob(ExitCode.OK, "earlier");

        assertThat(server.rolloutState("last", 1)).isEqualTo("aborted");
        server.runOk("rollout", "promote", "earlier");
        assertThat(job.get()).contains("last rollout 1 aborted");
    }

    @Test
    void later_commit_can_revert_but_not_publish_a_key_that_a_user_has_paused() throws Exception {
        server.runOk("put", "held/max", "1");
        server.runOk("rollout", "start", "held/max", "2", "--detach");
        server.runOk("rollout", "pause", "held", "-m", "latency is up");
        commit("held", "2");
        Files.writeString(checkout.resolve("held/banner"), "hello");

        assertThat(apply(ExitCode.ROLLOUT_PAUSED, "--rollout", "--timeout", "5m"))
                .contains("latency is up", "latchkey rollout abort held 1");
        assertThat(apply(ExitCode.OK, "--rollout", "--dry-run")).contains("must resume or abort it");
        commit("held", "2 # edited");
        apply(ExitCode.ROLLOUT_PAUSED, "--no-rollout");
        assertThat(server.rolloutState("held", 1)).isEqualTo("paused");

        commit("held", "1");
        apply(ExitCode.OK);
        assertThat(server.rolloutState("held", 1)).isEqualTo("aborted");
    }

    @Test
    void plan_warns_if_it_undoes_an_emergency_change() throws Exception {
        server.runOk("put", "urgent/max", "0");
        server.runOk("put", "urgent/max", "1");
        server.runOk("namespace", "urgent", "--steps", "1", "--require-rollout", "true");
        commit("urgent", "2");
        assertThat(apply(ExitCode.OK, "--dry-run")).doesNotContain("undoes", "repeats");

        Map<String, String> warnings = new LinkedHashMap<>();
        server.runOk("rollback", "urgent/max");
        assertThat(apply(ExitCode.OK, "--dry-run"))
                .as("the rollback withdrew another value")
                .doesNotContain("undoes");
        warnings.put("put urgent/max 9 --override", "changing max undoes the override by ann in release 4: outage");
        warnings.put("rm urgent/max --override", "changing max undoes the override by ann in release 5: outage");
        warnings.put("put urgent/kill on --override", "changing kill undoes the override by ann in release 6: outage");
        warnings.forEach((command, warning) -> {
            server.runOk((command + " --author ann -m outage").split(" ", -1));
            assertThat(apply(ExitCode.OK, "--prune", "--dry-run")).contains("WARNING: urgent: " + warning);
        });

        assertThat(apply(ExitCode.OK, "--detach", "-o", "json"))
                .contains("release 5")
                .doesNotContain("release 6");
        server.runOk("rollout", "abort", "urgent", "--author", "bob", "-m", "slow");
        assertThat(apply(ExitCode.OK, "--dry-run"))
                .contains("changing max repeats rollout 1, which was aborted (requested by bob): slow");
        commit("urgent", "3");
        assertThat(apply(ExitCode.OK, "--dry-run")).doesNotContain("repeats");
    }

    @Test
    void apply_does_not_publish_a_value_again_that_was_rolled_back() throws Exception {
        for (String value : List.of("1", "2", "3")) {
            commit("undone", value);
            apply(ExitCode.OK);
        }
        server.runOk("rollback", "undone/max", "1", "--author", "ann", "-m", "outage");
        String undoes = "undone: changing max undoes the rollback by ann in release 4: outage";

        assertThat(apply(ExitCode.OK, "--dry-run")).contains("WARNING: " + undoes);
        for (String value : List.of("2", "3")) {
            commit("undone", value);
            assertThat(apply(ExitCode.CONFLICT)).contains(undoes, "'latchkey put'");
        }
        assertThat(server.runOk("get", "undone/max").strip()).isEqualTo("1");

        server.runOk("put", "undone/max", "3");
        assertThat(apply(ExitCode.OK)).contains("nothing to change");
        commit("undone", "4");
        assertThat(apply(ExitCode.OK)).doesNotContain("undoes");
    }

    @Test
    void one_change_of_a_rolled_back_commit_can_be_repeated_without_the_others() throws Exception {
        commit("mixed", "1");
        Path old = Files.writeString(checkout.resolve("mixed/old"), "unused");
        apply(ExitCode.OK);
        commit("mixed", "bad");
        Files.delete(old);
        apply(ExitCode.OK, "--prune");
        server.runOk("rollback", "mixed", "--release", "2");

        commit("mixed", "1");
        assertThat(apply(ExitCode.CONFLICT, "--prune"))
                .contains("changing old undoes", "'latchkey rm'")
                .doesNotContain("latchkey rollback");
        server.runOk("rm", "mixed/old");
        assertThat(apply(ExitCode.OK, "--prune")).contains("nothing to change");
    }

    @Test
    void deleted_namespace_is_created_again_with_its_required_rollout() throws Exception {
        server.runOk("put", "reborn/max", "1");
        server.runOk("namespace", "reborn", "--steps", "1", "--hold", "1h", "--require-rollout", "true");
        commit("reborn", "2");
        for (String option : List.of("--rollout", "--prune")) {
            server.runOk("rm", "reborn", "-r", "--yes", "--override", "-m", "retired", "--allow-irreversible");
            assertThat(apply(ExitCode.OK, option, "--detach")).contains("running: max", "hold 1h");
        }
    }

    @Test
    void first_commit_of_an_overlay_follows_the_policy_of_its_base() throws Exception {
        server.runOk("put", "base/max", "1");
        server.runOk("namespace", "base", "--steps", "1", "--hold", "1s", "--require-rollout", "true");
        connect("base-prod", 2, "web");

        commit("base-prod", "bad");
        assertThat(apply(ExitCode.ROLLOUT_ENDED, "--timeout", "5m")).contains("hold 1s");
        assertThat(harmed).hasSize(1);

        commit("base-prod", "2");
        apply(ExitCode.OK, "--timeout", "5m");
        assertThat(server.runOk("get", "base-prod/max")).isEqualTo("2\n");
    }
}
