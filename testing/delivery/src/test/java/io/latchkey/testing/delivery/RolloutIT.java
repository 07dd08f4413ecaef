package io.latchkey.testing.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.testing.Tools;
import io.latchkey.client.testing.Waiting;
import io.latchkey.testing.e2e.Cluster;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rollouts to 20 processes of five kinds on three servers. Steps that must not be passed have a hold of one hour. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class RolloutIT {
    private static final Map<String, Integer> FLEET = Map.of("java", 2, "spring", 2, "sync", 2, "python", 7, "node", 7);

    private final List<FleetInstance> fleet = new ArrayList<>();
    private Path dir;
    private Cluster cluster;
    private String apis;
    private String published = "initial";

    @BeforeAll
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void start(@TempDir Path temporary) throws Exception {
        Tools.require("python3");
        Tools.require("node");
        dir = temporary;
        cluster = Cluster.started(dir, 3);
        apis = IntStream.rangeClosed(1, 3).mapToObj(cluster::api).collect(Collectors.joining(","));
        cli(ExitCode.OK, "put", "fleet/mode", published);
        for (String kind : FleetInstance.KINDS) {
            for (int i = 1; i <= FLEET.get(kind); i++) {
                fleet.add(start(kind, kind + "-" + i));
            }
        }
    }

    @AfterAll
    void stop() throws InterruptedException {
        for (FleetInstance instance : fleet) {
            instance.process().destroyForcibly().waitFor();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    /** Also checks that the previous test left no value behind. */
    @BeforeEach
    @AfterEach
    void awaitPublishedValueEverywhere() throws TimeoutException {
        for (FleetInstance instance : fleet) {
            awaitMode(instance, published);
        }
        // An instance that exits without a report counts as connected, and pending, until its grace period has elapsed.
        Waiting.until("only the running instances are connected", () -> {
            JsonObject delivery = json("delivery", "fleet");
            return delivery.getInteger("applied", 0) == fleet.size()
                    && delivery.getInteger("pending") == 0
                    && delivery.getInteger("refused") == 0;
        });
    }

    private FleetInstance start(String kind, String name) throws Exception {
        return FleetInstance.start(dir, kind, name, cluster.servers(), apis);
    }

    private static void awaitMode(FleetInstance instance, String mode) throws TimeoutException {
        Waiting.until(
                instance.name() + " uses " + mode,
                () -> instance.mode().equals(mode) || !instance.process().isAlive());
        assertThat(instance.mode()).as(instance::output).isEqualTo(mode);
    }

    private CliRun run(String... arguments) {
        return CliRun.of(
                Stream.concat(Stream.of(arguments), Stream.of("--api", apis)).toArray(String[]::new));
    }

    private String cli(int exitCode, String... arguments) {
        CliRun run = run(arguments);
        assertThat(run.exitCode()).as(run::toString).isEqualTo(exitCode);
        return run.out();
    }

    /** Returns an empty object while the cluster has no leader. */
    private JsonObject json(String... arguments) {
        String out = run(Stream.concat(Stream.of(arguments), Stream.of("-o", "json"))
                        .toArray(String[]::new))
                .out();
        return out.isBlank() ? new JsonObject() : new JsonObject(out);
    }

    /** Waits until the newest rollout holds at this step or a later one, or has a lasting outcome. */
    private void awaitHold(int step) throws TimeoutException {
        Waiting.until("the hold of step " + step, () -> {
            JsonObject status = json("rollout", "status", "fleet");
            return (status.containsKey("outcome")
                            && !status.getJsonObject("outcome").getBoolean("awaiting", false))
                    || (status.getInteger("step", 0) >= step && status.containsKey("holdRemainingMs"));
        });
    }

    private List<String> received(String mode) {
        return fleet.stream()
                .filter(each -> each.modes().contains(mode))
                .map(FleetInstance::name)
                .toList();
    }

    /** The first step selects one instance of each kind. */
    private String rollBack(String mode) {
        String output =
                cli(ExitCode.ROLLOUT_ENDED, "rollout", "start", "fleet/mode", mode, "--steps", "5,50%", "--hold", "1h");
        assertThat(output).contains("step 1/3   5 of 20 selected").doesNotContain("step 2/3");
        assertThat(received(mode)).hasSizeBetween(1, 5);
        return output;
    }

    @Test
    void rejection_by_any_kind_of_instance_causes_a_rollback() throws TimeoutException {
        for (String kind : FleetInstance.KINDS) {
            assertThat(rollBack("reject-" + kind)).containsPattern("rolled back: " + kind + "-\\S+ rejected mode: ");
            awaitPublishedValueEverywhere();
        }
    }

    @Test
    void unhealthy_instance_causes_a_rollback() throws TimeoutException {
        for (String kind : List.of("java", "spring", "python", "node")) {
            String reason = kind.equals("spring") ? "health indicator 'checkout' is DOWN" : "errors";
            assertThat(rollBack("unhealthy-" + kind))
                    .containsPattern("rolled back: " + kind + "-\\S+ became unhealthy: " + reason);
            awaitPublishedValueEverywhere();
        }
    }

    @Test
    void crashes_during_the_hold_cause_a_rollback() throws Exception {
        String output = rollBack("crash");
        assertThat(output).containsPattern("rolled back: (node|python)-.* crashed");
        // The first crash causes the rollback, which the other canary may or may not survive.
        JsonArray canaries = json("rollout", "status", "fleet")
                .getJsonArray("events")
                .getJsonObject(1)
                .getJsonArray("instances");
        for (int i = 0; i < fleet.size(); i++) {
            FleetInstance instance = fleet.get(i);
            if (instance.kind().matches("python|node") && canaries.contains(instance.name())) {
                instance.process().destroyForcibly().waitFor();
                fleet.set(i, start(instance.kind(), instance.name()));
            }
        }
        assertThat(output).containsPattern("may still have the values: .*(node|python)-");
    }

    @Test
    void a_rolling_deployment_during_the_hold_causes_no_rollback() throws Exception {
        cli(ExitCode.OK, "rollout", "start", "fleet/mode", "deployed", "--steps", "50%", "--hold", "1h", "--detach");
        awaitHold(1);
        for (int i = 0; i < fleet.size(); i++) {
            FleetInstance old = fleet.get(i);
            old.process().destroy();
            old.process().waitFor();
            // Most get a new name, like the pods of a Deployment. The others keep theirs, like those of a StatefulSet.
            FleetInstance next = start(old.kind(), old.name() + (old.name().endsWith("-2") ? "" : ".new"));
            fleet.set(i, next);
            Waiting.until(next.name() + " has started", () -> !next.mode().isEmpty());
        }
        Waiting.until("the hold restarts, or the rollout ends", () -> {
            CliRun status = run("rollout", "status", "fleet");
            return status.out().contains("hold restarted") || status.exitCode() != ExitCode.OK;
        });
        awaitHold(1);

        assertThat(cli(ExitCode.OK, "rollout", "status", "fleet")).contains("hold restarted");
        cli(ExitCode.OK, "rollout", "abort", "fleet");
    }

    @Test
    void rollout_completes_although_the_leader_is_killed_at_each_step() throws Exception {
        cli(ExitCode.OK, "rollout", "start", "fleet/mode", "good", "--steps", "1,25%,all", "--hold", "3s", "--detach");
        CompletableFuture<CliRun> following = CompletableFuture.supplyAsync(
                () -> run("rollout", "status", "fleet", "--follow"), task -> new Thread(task).start());
        for (int step = 1; step <= 3; step++) {
            awaitHold(step);
            cluster.kill(IntStream.of(cluster.leader()));
            if (step == 2) {
                cluster.kill(IntStream.rangeClosed(1, 3)); // This also erases the delivery status.
            }
            cluster.startMissing();
        }
        CliRun followed = following.get();
        assertThat(followed.exitCode()).as(followed::toString).isEqualTo(ExitCode.OK);
        assertThat(followed.out())
                .containsPattern(
                        "(?s)step 1/3   5 of 20 selected.*healthy for 3s.*step 2/3.*healthy for 3s.*step 3/3.*healthy for 3s\\s+completed");
        published = "good";
    }
}
