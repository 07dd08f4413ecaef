package io.latchkey.cli.config.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedCluster;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigRelease;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The result of {@code --wait} depends on exactly the command's keys, also on another server than the instance's. */
class DeliveryWaitTest {
    @TempDir
    private static Path dir;

    private static EmbeddedCluster cluster;
    private static ConfigClient client;

    @BeforeAll
    static void start() throws Exception {
        cluster = new EmbeddedCluster(dir, Map.of());
        client = ConfigClient.connect(ClientOptions.builder(cluster.connectString(1))
                .connectTimeout(Waiting.BOUND)
                .sessionTimeout(Duration.ofSeconds(40)) // on a busy machine, a large release delays the heartbeats
                .build());
    }

    @AfterAll
    static void stop() throws Exception {
        client.close();
        cluster.close();
    }

    private static void subscribe(String namespace) throws InterruptedException {
        ConfigView view = client.view(namespace).ready(Waiting.BOUND);
        view.onChange(change -> {
            if (!"good".equals(change.after())) {
                view.refuse(change.key(), "the value must be good");
            }
        });
    }

    private static String file(String name, String content) throws Exception {
        return "--file=" + Files.writeString(dir.resolve(name), content);
    }

    private static CliRun put(String... arguments) {
        List<String> all = new ArrayList<>(List.of("put", "--wait", "300s", "--api", cluster.api(2)));
        all.addAll(List.of(arguments));
        return CliRun.of(all.toArray(String[]::new));
    }

    private static void assertRefused(CliRun run, String key) {
        assertThat(run.exitCode()).as(run.out()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("refused: " + key);
    }

    private static void assertApplied(CliRun run) {
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).contains("1 of 1").doesNotContain("unconfirmed");
    }

    @Test
    void a_repeated_command_waits_for_its_unchanged_keys_and_no_others() throws Exception {
        subscribe("retry");
        assertRefused(put("retry", file("a", "bad"), file("b", "good")), "a");

        assertRefused(put("retry", file("a", "bad"), file("b", "good")), "a");
        assertRefused(put("retry", file("a", "bad"), file("c", "good")), "a");
        assertRefused(put("retry/a", "bad"), "a");
        assertRefused(put("retry/a", "bad", "--override", "-m", "incident"), "a");
        assertApplied(put("retry", file("b", "good"), file("c", "good"), "--strict"));
        assertApplied(put("retry/b", "good", "--strict"));
    }

    private static CliRun run(String command) {
        return CliRun.of((command + " --api " + cluster.api(2)).split(" "));
    }

    @Test
    void a_change_that_no_instance_subscribes_to_fails() {
        CliRun typo = put("ordres/pool", "good");

        assertThat(typo.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(typo.out()).contains("version 1");
        assertThat(typo.err()).contains("no instance is subscribed to ordres/pool");
    }

    @Test
    void apply_reports_a_rejection_also_when_it_is_repeated() throws Exception {
        subscribe("git");
        Path key = Files.createDirectories(dir.resolve("checkout/git")).resolve("pool");
        String apply = "apply --wait 300s -f " + dir.resolve("checkout");

        Files.writeString(key, "bad");
        assertRefused(run(apply), "pool");
        assertRefused(run(apply), "pool");
        Files.writeString(key, "good");
        assertApplied(run(apply));
    }

    @Test
    void a_repeated_apply_reports_the_rejection_of_a_pruned_key() throws Exception {
        subscribe("pruned");
        Path files = Files.createDirectories(dir.resolve("pruning/pruned"));
        Files.writeString(files.resolve("user"), "good");
        Files.writeString(files.resolve("password"), "good");
        String apply = "apply --prune --wait 300s -f " + files.getParent();
        assertApplied(run(apply));

        Files.delete(files.resolve("password"));
        assertRefused(run(apply), "password");
        assertRefused(run(apply), "password");
    }

    @Test
    void every_command_that_publishes_can_wait() throws Exception {
        subscribe("all");
        assertRefused(put("all/a", "bad"), "a");
        assertApplied(put("all/a", "good"));
        assertRefused(run("rollback all/a --wait 300s"), "a");
        assertApplied(run("rollback all --release 3 --wait 300s"));
        assertApplied(run("rollback all --to-release 2 --wait 300s"));
        assertRefused(run("rm all/a --wait 300s"), "a");

        run("drafts save all/a good");
        assertApplied(run("drafts publish all --wait 300s"));
        assertApplied(run("gray start all/b good --address 127.0.0.1 --wait 300s"));
        assertApplied(run("gray promote all 1 --wait 300s"));
        run("put all/c bad --at 1h");
        assertRefused(run("rollout promote all 1 --wait 300s"), "c");
        assertApplied(put("all/c", "good"));

        run("put source/d bad");
        assertRefused(run("copy source all --wait 300s"), "d");
        assertThat(run("copy source all --draft --wait 1s").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void promoting_a_rejected_gray_value_requires_an_override() throws Exception {
        subscribe("canary");
        assertApplied(put("canary/pool", "good"));
        assertRefused(run("gray start canary/pool bad --address 127.0.0.1 --wait 300s"), "pool");

        CliRun promote = run("gray promote canary 1 --force");
        assertThat(promote.exitCode()).isEqualTo(ExitCode.CONFLICT);
        assertThat(promote.err()).contains("the value must be good", "--override");
        assertThat(run("get canary/pool").out()).isEqualTo("good\n");

        assertThat(run("gray promote canary 1 --override -m known").exitCode()).isZero();
        assertThat(run("get canary/pool").out()).isEqualTo("bad\n");
    }

    @Test
    void a_full_report_neither_hides_a_rejection_nor_fails_a_later_change() throws Exception {
        subscribe("full");
        assertRefused(put("full/early", "bad"), "early");
        ConfigRelease creation = client.release();
        ConfigRelease deletion = client.release();
        for (int i = 0; i < 150; i++) {
            creation.put("full/legacy" + i, "good");
            deletion.remove("full/legacy" + i);
        }
        Waiting.get(creation.publish());
        Waiting.get(deletion.publish());

        assertRefused(put("full/pool", "bad"), "pool");
        assertApplied(put("full/pool", "good", "--strict"));
        assertThat(run("put full/early bad --wait 100ms").exitCode()).isEqualTo(ExitCode.FAILED);
    }
}
