package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.HOLD_MS;
import static io.latchkey.server.rollout.SimulatedRollout.TICK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.OnCrash;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.rollout.SimulatedRollout.Instance;
import io.latchkey.server.rollout.SimulatedRollout.Reaction;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which applications must give evidence in a required rollout, and how a publisher continues without it. */
@Tag("e2e")
class RolloutCoverageTest {
    private final SimulatedRollout shop = new SimulatedRollout(0);

    @BeforeEach
    void requireRollouts() {
        shop.requireRollouts();
    }

    private void service(int instances) {
        IntStream.range(0, instances).forEach(i -> shop.add("app", "i" + i));
        shop.run(120_000);
    }

    private void assertOutcome(RolloutState state, boolean unverified) {
        assertThat(shop.runToOutcome().type().state)
                .as(shop.rollout().events()::toString)
                .isEqualTo(state);
        assertThat(shop.rollout().isUnverified()).isEqualTo(unverified);
    }

    private Treatment treatmentOf(String application) {
        return shop.rollout().canaries().coverage().of(application);
    }

    @Test
    void census_waits_for_the_subscribers_of_other_servers_but_a_rollback_does_not() {
        shop.allowUnverified = true;
        shop.gossipSynced = false;
        shop.start("1,all");
        shop.run(HOLD_MS);
        assertThat(shop.rollout().step()).isZero();

        service(1);
        shop.gossipSynced = true;
        shop.reactions = subscriber -> Reaction.REJECTS;
        shop.runUntil(rollout -> rollout.step() == 1);
        assertThat(treatmentOf("app")).isEqualTo(Treatment.REQUIRED);

        shop.gossipSynced = false;
        assertOutcome(RolloutState.ROLLED_BACK, false);
    }

    @Test
    void one_resume_runs_every_hold_for_stock_clients() {
        shop.add("nacos", "nacos-1", ConfigSubscriber.POLLING);
        shop.start("1,50%,all");
        assertOutcome(RolloutState.PAUSED, false);
        assertThat(shop.exposed).isEmpty();
        long pausedMs = shop.nowMs;
        shop.act(UserAction.RESUME);
        shop.failLeader(instance -> false);
        assertOutcome(RolloutState.COMPLETED, true);
        assertThat(shop.nowMs - pausedMs).isGreaterThan(3 * HOLD_MS);
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS", "EXITS", "NEEDS_RESTART", "UNREADY"})
    void only_a_resume_excuses_a_required_application(Reaction reaction) {
        service(1);
        shop.allowUnverified = true;
        shop.failAfterMs = 0;
        shop.reactions = subscriber -> reaction;
        shop.start("1,all").runUntil(rollout -> rollout.step() == 1);
        shop.run(TICK_MS);
        shop.restartCluster();
        shop.fleet.forEach(shop::reconnect);
        shop.run(20 * HOLD_MS);
        assertOutcome(RolloutState.PAUSED, false);
        shop.act(UserAction.RESUME);
        assertOutcome(RolloutState.COMPLETED, true);
        assertThat(treatmentOf("app")).isEqualTo(Treatment.OPTIONAL);
    }

    @Test
    void application_stays_required_after_an_older_leader_has_dropped_the_roles() {
        service(1);
        Rollout earlier = shop.start("1,all").runToHold(1).withCoverage(Coverage.NONE);
        shop.commit(new WritePlan(List.of(new RolloutStore(shop.configTree().tree(), "shop").update(earlier))));
        shop.fleet.get(0).stop(true);
        shop.restartCluster();
        assertOutcome(RolloutState.PAUSED, false);
        shop.act(UserAction.RESUME);
        assertOutcome(RolloutState.COMPLETED, true);
    }

    @Test
    void application_that_is_still_reconnecting_at_the_start_is_required() {
        Instance slow = shop.add("slow", "slow-1");
        service(2);
        shop.restartCluster();
        shop.fleet.stream().filter(each -> each != slow).forEach(shop::reconnect);
        shop.start("all").run(3 * TICK_MS);
        shop.reconnect(slow);
        shop.runToHold(1);
        assertThat(treatmentOf("slow")).isEqualTo(Treatment.REQUIRED);
    }

    @Test
    void job_that_runs_for_the_first_time_at_the_start_is_not_required() {
        service(2);
        Instance job = shop.add("job", "job-1");
        shop.start("all").run(20_000);
        assertThat(shop.exposed).isEmpty();
        job.stop(true);
        assertOutcome(RolloutState.COMPLETED, false);
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTS", "CRASHES"})
    void harm_to_a_short_job_rolls_back_an_unverified_rollout(Reaction reaction) {
        shop.repeat("job", 20_000, 10_000, job -> job.stop(true));
        shop.run(120_000);
        shop.allowUnverified = true;
        shop.reactions = subscriber -> reaction;
        shop.start("1,all");
        assertOutcome(RolloutState.ROLLED_BACK, true);
    }

    @Test
    void rerun_does_not_publish_a_value_that_has_killed_the_only_instance() {
        service(1);
        shop.allowUnverified = true;
        shop.reactions = subscriber -> Reaction.CRASHES;
        shop.start("1,all").runToOutcome();
        shop.start("1,all").run(20 * HOLD_MS);
        assertOutcome(RolloutState.PAUSED, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rerun_waits_for_an_application_that_exited_during_an_aborted_rollout(boolean anotherApplication) {
        if (anotherApplication) {
            shop.add("other", "other-1");
        }
        service(1);
        shop.allowUnverified = true;
        shop.reactions = subscriber -> subscriber.application().equals("app") ? Reaction.EXITS : Reaction.APPLIES;
        shop.start("1,all").runToOutcome();
        shop.act(UserAction.ABORT);

        shop.start("1,all").run(20 * HOLD_MS);
        assertOutcome(RolloutState.PAUSED, false);

        shop.act(UserAction.RESUME);
        assertOutcome(RolloutState.COMPLETED, true);
    }

    @Test
    void process_that_crashed_after_loading_but_is_still_listed_is_not_a_canary() {
        shop.run(120_000);
        Instance dead = shop.add("app", "dead", HttpSubscribers.FEED);
        dead.loader = true;
        shop.allowUnverified = true;
        shop.start("1,all").run(14_000);
        dead.stop(false);

        assertOutcome(RolloutState.COMPLETED, true);
    }

    @Test
    void application_that_keeps_crashing_pauses_the_rollout_once() {
        shop.repeat("broken", 10_000, 6_000, process -> process.stop(false));
        service(2);
        shop.start("1,all");
        assertOutcome(RolloutState.PAUSED, false);
        shop.act(UserAction.RESUME);
        assertOutcome(RolloutState.COMPLETED, true);
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTS", "UNHEALTHY", "CRASHES"})
    void pause_for_an_application_that_keeps_crashing_does_not_hide_harm_to_another(Reaction reaction) {
        shop.repeat("broken", 10_000, 6_000, process -> process.stop(false));
        service(2);
        shop.start("1,all");
        assertOutcome(RolloutState.PAUSED, false);
        int events = shop.rollout().eventCount();
        shop.run(HOLD_MS);
        assertThat(shop.rollout().eventCount()).isEqualTo(events);

        shop.reactions = subscriber -> subscriber.application().equals("app") ? reaction : Reaction.APPLIES;
        shop.run(HOLD_MS);

        assertOutcome(RolloutState.ROLLED_BACK, false);
    }

    @Test
    void overriding_canary_does_not_replace_a_witness_that_has_exited() {
        service(2);
        shop.reactions = subscriber -> subscriber.instance().equals("i0") ? Reaction.EXITS : Reaction.OVERRIDES;
        shop.start("1,all");
        assertOutcome(RolloutState.PAUSED, false);
        assertThat(shop.rollout().step()).isEqualTo(1);
    }

    @Test
    void exit_on_receipt_in_the_last_step_is_not_taken_for_scaling_in() {
        service(4);
        shop.start("1,all").runToHold(1);
        List<String> survivors = List.copyOf(shop.exposed);
        shop.failAfterMs = 0;
        shop.reactions = subscriber -> survivors.contains(subscriber.instance()) ? Reaction.APPLIES : Reaction.EXITS;
        assertOutcome(RolloutState.PAUSED, false);
    }

    @Test
    void pool_whose_workers_do_not_outlive_a_hold_pauses_until_it_is_excused() {
        IntStream.range(0, 4)
                .forEach(
                        i -> shop.repeat("tasks", 60_000 + i * TICK_MS, 58_000 + i * TICK_MS, each -> each.stop(true)));
        shop.run(240_000);
        shop.holdMs = 300_000;
        shop.start("1,all");
        assertOutcome(RolloutState.PAUSED, false);
        shop.act(UserAction.RESUME);
        assertOutcome(RolloutState.COMPLETED, true);
    }

    @Test
    void pool_of_short_lived_workers_is_required_beside_a_steady_application() {
        service(2);
        shop.repeat("tasks", 6_000, 18_000, each -> each.stop(true));
        shop.run(240_000);
        shop.start("1,all");
        assertOutcome(RolloutState.PAUSED, false);
    }

    /** Servers of both releases read and write the record during a rolling upgrade. */
    @ParameterizedTest
    @CsvSource({
        "required,       true,  ROLLBACK, required",
        "unsteady,       false, ROLLBACK, unsteady",
        "unobservable,   false, ROLLBACK, unsteady",
        "excluded,       false, ROLLBACK, unsteady",
        "excused,        false, ROLLBACK, unsteady",
        "crashing,       false, PAUSE,    crashing",
        "still-crashing, false, IGNORE,   still-crashing",
        "undecided,      true,  ROLLBACK,"
    })
    void every_stored_role_is_read_as_its_two_facts(String role, boolean required, OnCrash onCrash, String written) {
        Coverage coverage = Coverage.decode(JsonObject.of("roles", JsonObject.of("app", role)));

        assertThat(coverage.of("app")).isEqualTo(new Treatment(required, onCrash));
        assertThat(coverage.json().getJsonObject("roles").getString("app")).isEqualTo(written);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void successive_rollouts_select_different_canaries(int instances) {
        service(instances);
        for (int i = 0; i < 20; i++) {
            shop.start("1,all").runToHold(1);
            shop.act(UserAction.ABORT);
        }
        assertThat(shop.exposed).hasSize(instances);
    }
}
