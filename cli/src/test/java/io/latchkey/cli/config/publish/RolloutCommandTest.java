package io.latchkey.cli.config.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for rollouts and scheduled releases, on a server without instances. */
@Tag("e2e")
class RolloutCommandTest {
    private static EmbeddedServer server;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        server = new EmbeddedServer(data, Map.of(Settings.CLIENT_ROLLOUT_GRACE_MS, "100"));
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static String run(int exitCode, String command) {
        CliRun run = server.run(command.split(" "));
        assertThat(run.exitCode()).as(run::toString).isEqualTo(exitCode);
        return run.out() + run.err();
    }

    @Test
    void the_exit_code_distinguishes_paused_completed_and_aborted() {
        server.runOk("put", "shop/max", "1");
        assertThat(run(ExitCode.ROLLOUT_PAUSED, "rollout start shop/max 2 --set min=1 --steps all --hold 1s"))
                .contains("(steps all, hold 1s)", "paused: no instance", "latchkey rollout resume shop 1");
        run(ExitCode.OK, "rollout resume shop");
        assertThat(run(ExitCode.OK, "rollout status shop --follow"))
                .contains("completed: unverified", "release 2")
                .doesNotContain("healthy");
        assertThat(server.runOk("get", "shop/min")).isEqualTo("1\n");

        run(ExitCode.OK, "rollout start shop/max --delete --detach");
        run(ExitCode.OK, "rollout abort shop -m mistake --author ann");
        assertThat(run(ExitCode.ROLLOUT_ENDED, "rollout status shop")).contains("aborted", "ann: mistake");
        assertThat(run(ExitCode.OK, "rollout list shop")).containsPattern("(?s)2 +aborted.*1 +completed");
    }

    @Test
    void scheduled_release_is_reported_as_cancelled_after_its_key_changes() {
        server.runOk("put", "later/max", "1");
        run(ExitCode.CONFLICT, "put later/max 2 --at 1h --if-version 7");
        run(ExitCode.OK, "put later/max 2 --at 1h");
        assertThat(server.rolloutState("later", 1)).isEqualTo("scheduled");
        assertThat(server.runOk("get", "later/max")).isEqualTo("1\n");
        server.runOk("put", "later/max", "3");
        assertThat(run(ExitCode.ROLLOUT_ENDED, "rollout status later --follow")).contains("cancelled: max changed");
    }

    @Test
    void command_without_a_number_never_changes_a_scheduled_change() {
        server.runOk("put", "many/a", "1");
        assertThat(run(ExitCode.OK, "put many/a 2 --at 1h")).containsPattern("at \\S+T\\d\\d:\\d\\d:\\d\\dZ");
        assertThat(run(ExitCode.USAGE, "rollout abort many")).contains("rollout 1 is a scheduled change", "NUMBER");
        run(ExitCode.OK, "put many/b 2 --at 2h");
        assertThat(run(ExitCode.OK, "rollout status many")).contains("many rollout 1 scheduled");

        run(ExitCode.OK, "rollout start many/c 2 --detach");
        run(ExitCode.OK, "rollout abort many");
        assertThat(server.rolloutState("many", 3)).isEqualTo("aborted");
        run(ExitCode.OK, "rollout abort many 2");
        for (String action : List.of("promote", "abort", "pause", "resume", "repeat")) {
            run(ExitCode.USAGE, "rollout " + action + " many");
        }
        assertThat(server.rolloutState("many", 1)).isEqualTo("scheduled");
        assertThat(run(ExitCode.ROLLOUT_ENDED, "rollout status many")).contains("many rollout 3 aborted");
    }

    @Test
    void wait_applies_under_a_plan() {
        server.runOk("put", "planned/max", "1");
        run(ExitCode.OK, "namespace planned --steps all --hold 1s --allow-unverified");
        assertThat(run(ExitCode.FAILED, "put planned/max 2 --wait 300s"))
                .contains("completed", "no instance is subscribed");
        run(ExitCode.USAGE, "put planned/max 3 --wait 1s --detach");

        run(ExitCode.OK, "drafts save planned/max 3 --steps all --hold 1h");
        assertThat(run(ExitCode.ROLLOUT_PAUSED, "drafts publish planned --wait 1ms"))
                .contains("--wait has elapsed");
    }

    @Test
    void set_option_rejects_a_key_with_a_redundant_namespace_prefix() {
        server.runOk("put", "b/k", "1");
        assertThat(run(ExitCode.USAGE, "rollout start b/k 3 --set b/j=1 --detach"))
                .contains("use 'j'");
        assertThat(run(ExitCode.OK, "rollout start b/b/k 3 --set b/j=1 --detach"))
                .contains("b/j");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --hold  | 0s                   | from 1s to 24h
            --hold  | 25h                  | from 1s to 24h
            --steps | 0                    | a step must be
            --steps | 101%                 | a step must be
            --steps | 5,10%,2              | '2' follows '5'
            --steps | gate,1               | a gate must follow
            --steps | 100%,all             | selects all instances
            --steps | 1,2,3,4,5,6,7,8,9,10 | more than 10 steps
            --at    | 2020-01-01T00:00:00Z | in the future
            --at    | 400d                 | within a year
            """)
    void an_invalid_plan_is_a_usage_error_that_names_the_option_and_value(String option, String value, String rule) {
        assertThat(run(ExitCode.USAGE, "rollout start a/b 1 " + option + " " + value))
                .contains(option, "'" + value + "'", rule);
    }

    @Test
    void start_warns_about_an_exclusion_that_matches_no_application() {
        server.runOk("put", "typo/max", "1");
        assertThat(run(ExitCode.OK, "rollout start typo/max 2 --exclude a,b --detach"))
                .contains("--exclude 'a,b' matches no connected application", "repeat --exclude");
    }

    @Test
    void plan_that_allows_unverified_rollouts_completes_without_instances() {
        server.runOk("put", "idle/max", "1");
        run(ExitCode.OK, "namespace idle --steps all --hold 1s --allow-unverified --require-rollout true");

        assertThat(run(ExitCode.OK, "put idle/max 2"))
                .contains("unverified for 1s")
                .doesNotContain("healthy");
        assertThat(run(ExitCode.OK, "rollout list idle")).contains("completed (unverified)");
        assertThat(run(ExitCode.ROLLOUT_PAUSED, "put idle/max 3 --no-allow-unverified"))
                .contains("'latchkey rollout resume idle 2' to run the holds");
    }

    @Test
    void drafts_diff_shows_the_rollout_plan() {
        server.runOk("put", "bank/max", "1");
        run(
                ExitCode.OK,
                "drafts save bank/max 2 --steps 1,50% --hold 90s --on-harm pause --exclude cron --exclude batch");
        assertThat(run(ExitCode.OK, "drafts diff bank"))
                .contains("plan: steps 1,50%,all, hold 1m30s, pause on harm, exclude batch, exclude cron");
        assertThat(run(ExitCode.OK, "drafts publish bank")).contains("bank rollout 1 created");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put      | put NS/max 3
            rm       | rm NS/max
            all      | rm NS --recursive --yes
            copy     | copy NS-source NS
            key      | rollback NS/max 1
            release  | rollback NS --release 2
            restore  | rollback NS --to-release 2
            """)
    void command_reports_the_superseded_rollout_once(String name, String command) {
        String namespace = "ends-" + name;
        server.runOk("put", namespace + "-source/max", "4");
        server.runOk("put", namespace + "/max", "1");
        server.runOk("put", namespace + "/max", "2");
        run(ExitCode.OK, "rollout start " + namespace + "/max 9 --detach");

        assertThat(run(ExitCode.OK, command.replace("NS", namespace)))
                .containsOnlyOnce(namespace + " rollout 1 is superseded")
                .doesNotContain("remains active");
    }

    @Test
    void rollback_reports_whether_the_active_rollout_continues() {
        server.runOk("put", "left/other", "1");
        server.runOk("put", "left/other", "2");
        run(ExitCode.OK, "rollout start left/max 9 --detach");

        assertThat(run(ExitCode.OK, "rollback left --to-release 1 --dry-run")).contains("would end rollout 1");
        assertThat(run(ExitCode.OK, "rollback left --release 2")).contains("latchkey rollout abort left 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            put  | put NS/max 3
            rm   | rm NS/max
            all  | rm NS/ --recursive --yes
            copy | copy NS-source NS
            """)
    void a_command_follows_the_required_plan_unless_it_is_overridden(String name, String command) {
        String namespace = "policy-" + name;
        String line = command.replace("NS", namespace);
        server.runOk("put", namespace + "-source/max", "4");
        server.runOk("put", namespace + "/max", "1");
        assertThat(run(ExitCode.OK, "namespace " + namespace + " --steps 2 --hold 1h --require-rollout true"))
                .contains("steps 2,all, hold 1h");

        assertThat(run(ExitCode.CONFLICT, line + " --no-rollout")).contains("requires a rollout");
        assertThat(run(ExitCode.CONFLICT, line + " --hold 1m")).contains("hold must");
        assertThat(run(ExitCode.ROLLOUT_PAUSED, line)).contains("(steps 2,all, hold 1h)");
        assertThat(server.runOk("get", namespace + "/max")).isEqualTo("1\n");
        assertThat(run(ExitCode.OK, line + " --override -m outage")).contains("rollout 1 is superseded");
    }

    @Test
    void invalid_options_are_usage_errors() {
        assertThat(run(ExitCode.USAGE, "put a/b 1 --check true")).contains("--check", "gate");
        assertThat(run(ExitCode.USAGE, "put a/b 1 --no-rollout --hold 5s")).contains("cannot be combined");
        assertThat(run(ExitCode.USAGE, "put a/b 1 --at 2027-01-05T02:00")).contains("UTC offset");
        assertThat(run(ExitCode.USAGE, "put a/b 1 --at 1h --wait 5s")).contains("--wait");
        assertThat(run(ExitCode.USAGE, "drafts save a/b 1 --hold 5s")).contains("--steps");
        assertThat(run(ExitCode.USAGE, "drafts save a/b 1 --exclude batch")).contains("--steps");
        assertThat(run(ExitCode.USAGE, "rollout start a/b")).contains("standard input");
    }
}
