package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.NEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.rollout.SimulatedRollout.Instance;
import io.latchkey.server.rollout.SimulatedRollout.Reaction;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Everyday harmless changes under the policy that the guide recommends. Each is simulated by what its clients report,
 * which the clients' own tests check. None needs an administrator, and only the last two need a user.
 */
@Tag("e2e")
class HarmlessSituationsTest {
    private static final String STEPS = "1,25%,all";

    private final SimulatedRollout shop = new SimulatedRollout(0);

    @BeforeEach
    void setPolicy() {
        shop.requireRollouts();
        shop.holdMs = RolloutPlan.HOLD_MS_DEFAULT;
        shop.allowUnverified = true;
    }

    private void service(String application, int instances, int feed) {
        for (int i = 0; i < instances; i++) {
            shop.add(application, application + i, feed);
        }
        shop.run(120_000);
    }

    private void assertCompletes(boolean verified) {
        shop.runToOutcome();
        assertThat(shop.published()).as(shop.rollout().events()::toString).isEqualTo(NEW);
        assertThat(shop.rollout().isUnverified()).isEqualTo(!verified);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            live record in application.yaml,           4, APPLIES,
            field and setter injection,                4, APPLIES,
            new key for undeployed code,               4, UNREAD,
            key that one of three services reads,      4, APPLIES,   UNREAD
            lazily read key,                           4, UNREAD,
            log level,                                 4, APPLIES,
            deletion of an unused key,                 4, APPLIES,
            comment only,                              4, APPLIES,
            encrypted value,                           4, APPLIES,
            connection pool size,                      4, APPLIES,
            file of an inactive profile,               4, UNREAD,
            single instance,                           1, APPLIES,
            nginx through sync,                        2, APPLIES,
            shared default that one service overrides, 4, OVERRIDES, APPLIES
            default that the active profile overrides, 4, OVERRIDES,
            """)
    void change_in_a_stable_fleet_completes(String situation, int instances, Reaction reaction, Reaction ofOthers) {
        service("app", instances, 0);
        if (ofOthers != null) {
            service("billing", 2, 0);
            service("search", 1, 0);
        }
        shop.reactions = subscriber -> subscriber.application().equals("app") ? reaction : ofOthers;
        shop.start(STEPS);
        assertCompletes(true);
    }

    @Test
    void change_during_a_rolling_deployment_completes() {
        service("app", 4, HttpSubscribers.FEED);
        shop.start(STEPS).runToHold(1);
        for (Instance old : List.copyOf(shop.fleet)) {
            shop.add("app", old.subscriber.instance() + "-next", HttpSubscribers.FEED);
            shop.run(10_000);
            old.stop(true);
        }
        assertCompletes(true);
    }

    @Test
    void second_of_two_quick_commits_completes() {
        service("app", 4, 0);
        shop.start(STEPS).runToHold(1);
        shop.act(UserAction.ABORT);
        shop.start(STEPS);
        assertCompletes(true);
    }

    @Test
    void gate_that_a_check_passes_completes() {
        service("app", 4, 0);
        assertThat(shop.start("1,gate,25%,all").runToOutcome().cause()).isEqualTo(RolloutEvent.Cause.GATE);
        shop.act(UserAction.RESUME);
        assertCompletes(true);
    }

    @Test
    void schedule_completes() {
        service("app", 4, 0);
        shop.start(STEPS, false, Duration.ofMinutes(1));
        assertCompletes(true);
    }

    @Test
    void schedule_that_is_due_during_another_rollout_completes() {
        service("app", 4, 0);
        KeyWrite other = new KeyWrite(new ConfigKey("shop", "other"), new byte[1], WriteCondition.NONE);
        assertThat(shop.commit(
                        new RolloutWrite.Create("shop", List.of(other), shop.plan(STEPS, false, null), shop.wallMs())))
                .isTrue();
        shop.start(STEPS, false, Duration.ofMinutes(1));
        assertCompletes(true);
    }

    @Test
    void change_completes_while_cron_jobs_run() {
        shop.repeat("cron", 60_000, 10_000, job -> job.stop(true));
        service("app", 4, 0);
        shop.start(STEPS);
        assertCompletes(true);
    }

    @Test
    void scaling_in_during_the_last_step_completes() {
        service("app", 4, 0);
        shop.start(STEPS).runToHold(3);
        List.copyOf(shop.fleet.subList(0, 2)).forEach(each -> each.stop(true));
        assertCompletes(true);
    }

    @Test
    void canary_that_restarts_with_an_overriding_variable_completes() {
        service("app", 1, 0);
        shop.start(STEPS).runToHold(1);
        shop.fleet.get(0).stop(true);
        shop.add("app", "app0"); // It reports no override, because that property has not changed.
        assertCompletes(true);
    }

    @Test
    void service_that_is_scaled_to_zero_completes_unverified() {
        shop.start(STEPS);
        assertCompletes(false);
    }

    @Test
    void change_for_only_cron_jobs_completes_unverified() {
        shop.repeat("cron", 60_000, 10_000, job -> job.stop(true));
        shop.run(300_000);
        shop.start(STEPS);
        assertCompletes(false);
    }

    @Test
    void fix_for_a_crash_loop_completes_unverified() {
        shop.repeat("app", 20_000, 16_000, process -> {
            if (!process.startedWithNew) {
                process.stop(false);
            }
        });
        shop.run(300_000);
        shop.start(STEPS);
        assertCompletes(false);
    }

    @Test
    void change_for_only_stock_clients_completes_unverified() {
        service("nacos", 4, ConfigSubscriber.POLLING);
        shop.start(STEPS);
        assertCompletes(false);
    }

    @Test
    void constructor_value_completes_after_the_canary_is_restarted() {
        service("app", 4, 0);
        shop.reactions = subscriber -> Reaction.NEEDS_RESTART;
        assertThat(shop.start(STEPS).runToOutcome().awaiting()).isTrue();
        Instance canary = shop.canaries().get(0);
        canary.stop(true);
        shop.add("app", canary.subscriber.instance());
        shop.runToHold(1);
        assertCompletes(true);
    }

    @Test
    void unrelated_kill_during_the_last_step_completes_after_a_retry() {
        service("app", 4, 0);
        shop.start(STEPS).runToHold(3);
        shop.fleet.get(0).stop(false);
        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.ROLLED_BACK);
        shop.commit(new RolloutRetry("shop", 1, false, shop.wallMs()));
        assertCompletes(true);
    }
}
