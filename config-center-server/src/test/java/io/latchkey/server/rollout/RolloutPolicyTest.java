package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.GRACE_MS;
import static io.latchkey.server.rollout.SimulatedRollout.HOLD_MS;
import static io.latchkey.server.rollout.SimulatedRollout.NEW;
import static io.latchkey.server.rollout.SimulatedRollout.OLD;
import static io.latchkey.server.rollout.SimulatedRollout.TICK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Cause;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.rollout.SimulatedRollout.Instance;
import io.latchkey.server.rollout.SimulatedRollout.Reaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of a rollout, including the situations in which other progressive delivery tools have had bugs. */
@Tag("e2e")
class RolloutPolicyTest {
    private SimulatedRollout shop = new SimulatedRollout(20);

    private void assertOutcome(Transition type, @Nullable Cause cause, int step) {
        RolloutEvent outcome = shop.runToOutcome();
        assertThat(Arrays.<Object>asList(outcome.type(), outcome.cause(), outcome.step()))
                .as(shop.rollout().events()::toString)
                .containsExactly(type, cause, step);
    }

    @ParameterizedTest
    @CsvSource({"CRASHES,same", "CRASHES,new", "CRASHES,none", "EXITS,same", "EXITS,new", "EXITS,none"})
    void crash_looping_canaries_cause_a_rollback(Reaction reaction, String nameAfterRestart) {
        shop.reactions = subscriber -> reaction;
        if (!nameAfterRestart.equals("none")) {
            shop.restarter = subscriber -> shop.add(
                    subscriber.application(), subscriber.instance() + (nameAfterRestart.equals("new") ? "+" : ""));
        }
        shop.start("1,50%,all");
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
        assertThat(shop.exposed).hasSizeLessThanOrEqualTo(reaction == Reaction.CRASHES ? 1 : 3);
        assertThat(shop.canaries()).isEmpty();
    }

    @Test
    void aborting_while_paused_ends_the_rollout_once() {
        shop.start("1,all").runToHold(1);
        shop.act(UserAction.PAUSE);
        shop.act(UserAction.ABORT);
        int events = shop.rollout().eventCount();
        shop.run(2 * HOLD_MS);
        assertThat(shop.rollout().state()).isEqualTo(RolloutState.ABORTED);
        assertThat(shop.rollout().eventCount()).isEqualTo(events);
        assertThat(shop.canaries()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"HANGS", "NEEDS_RESTART", "REJECTS", "CRASHES"})
    void resuming_after_an_automatic_pause_does_not_pause_for_the_same_instance_again(Reaction reaction) {
        shop.start("1,50%,all", true, null).runUntil(rollout -> rollout.step() == 1);
        String first = shop.canaries().get(0).subscriber.instance();
        shop.reactions = subscriber -> subscriber.instance().equals(first) ? reaction : Reaction.APPLIES;
        shop.restarter = subscriber -> shop.add(subscriber.application(), first);
        assertThat(shop.runToOutcome().type()).isEqualTo(Transition.PAUSED);
        shop.act(UserAction.RESUME);
        assertOutcome(Transition.COMPLETED, null, 3);
    }

    @Test
    void paused_time_counts_neither_toward_the_hold_nor_toward_a_deadline() {
        shop.start("1,all").runToHold(1);
        shop.run(HOLD_MS / 2);
        shop.act(UserAction.PAUSE);
        shop.run(10 * HOLD_MS);
        shop.act(UserAction.RESUME);
        long resumedMs = shop.nowMs;
        shop.runUntil(rollout -> rollout.step() == 2);
        assertThat(shop.nowMs - resumedMs).isGreaterThanOrEqualTo(HOLD_MS);
        assertOutcome(Transition.COMPLETED, null, 2);
    }

    @Test
    void rollout_without_instances_pauses_for_lack_of_evidence() {
        shop = new SimulatedRollout(0).start("25%,all");
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 0);
        shop.act(UserAction.RESUME);
        shop.runToHold(1);
        assertThat(shop.rollout().events()).extracting(RolloutEvent::summary).contains("0 of 0 selected");
        assertThat(shop.add("app", "late").value()).isEqualTo(OLD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"abort", OLD, "urgent"})
    void in_flight_promotion_fails_after_a_concurrent_abort_or_publish(String intervention) {
        shop.start("all").runToHold(1);
        List<RolloutWrite.Commit> proposed = List.of();
        while (proposed.stream().noneMatch(each -> each.decision().next().state() == RolloutState.COMPLETED)) {
            proposed.forEach(shop::commit);
            proposed = shop.propose();
        }
        WritePlan inFlight = proposed.get(0).plan(shop.configTree(), Provenance.SERVER);
        if (intervention.equals("abort")) {
            shop.act(UserAction.ABORT);
        } else {
            shop.publish(intervention);
        }
        assertThat(shop.commit(inFlight)).isFalse();
        assertThat(shop.commit(proposed.get(0))).as("planned again").isFalse();
        shop.run(TICK_MS);
        assertThat(shop.canaries()).isEmpty();
    }

    @Test
    void direct_publish_supersedes_the_rollout_and_reaches_all_instances() {
        shop.start("50%,all").runToHold(1);
        shop.publish("urgent");
        shop.run(TICK_MS);
        assertThat(shop.rollout().state()).isEqualTo(RolloutState.SUPERSEDED);
        assertThat(shop.fleet).extracting(Instance::value).containsOnly("urgent");
    }

    @Test
    void on_harm_pause_keeps_the_canaries_instead_of_rolling_back() {
        shop.reactions = subscriber -> Reaction.REJECTS;
        shop.start("2,all", true, null);
        assertOutcome(Transition.PAUSED, Cause.REJECTED, 1);
        int events = shop.rollout().eventCount();
        shop.run(10 * HOLD_MS);
        assertThat(shop.canaries()).hasSize(2);
        assertThat(shop.rollout().eventCount()).isEqualTo(events);
    }

    @Test
    void rejection_during_a_manual_pause_still_causes_a_rollback() {
        shop.start("2,all").runToHold(1);
        shop.act(UserAction.PAUSE);
        shop.reactions = subscriber -> Reaction.REJECTS;
        shop.run(2 * TICK_MS);
        assertOutcome(Transition.ROLLED_BACK, Cause.REJECTED, 1);
    }

    @Test
    void canary_crash_at_the_end_of_the_hold_causes_a_rollback() {
        shop.start("50%,all").runToHold(1);
        shop.run(HOLD_MS - TICK_MS);
        Instance canary = shop.canaries().get(0);
        canary.stop(false);
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
        shop.run(GRACE_MS);
        assertThat(shop.rollout().canaries().exposed()).containsExactly(canary.subscriber.instance());
    }

    @Test
    void canary_crash_detected_just_after_the_hold_causes_a_rollback() {
        shop.start("50%,all").runToHold(1);
        Instance canary = shop.canaries().get(0);
        canary.alive = false;
        shop.run(HOLD_MS + 10 * TICK_MS);

        canary.stop(false);

        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
    }

    @Test
    void canary_that_crashes_before_the_next_evaluation_still_causes_a_rollback() {
        shop.reactions = subscriber -> Reaction.CRASHES;
        shop.failAfterMs = 0;
        shop.start("1,all");

        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
        assertThat(shop.exposed).hasSize(1);
    }

    @Test
    void hung_canary_that_later_crashes_causes_a_rollback_and_is_not_replaced() {
        shop.reactions = subscriber -> Reaction.HANGS;
        shop.start("1,all").runUntil(rollout -> rollout.step() == 1);
        shop.run(GRACE_MS + 3 * TICK_MS);

        shop.canaries().get(0).stop(false);

        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
        assertThat(shop.exposed).hasSize(1);
    }

    @Test
    void canary_crash_causes_a_rollback_even_if_other_instances_also_crash() {
        Instance other = shop.add("reports", "reports-1");
        shop.start("1,all").runUntil(rollout -> rollout.step() == 1);
        shop.canaries().get(0).stop(false);
        other.stop(false);
        List.copyOf(shop.fleet.subList(0, 10)).forEach(instance -> instance.stop(false));
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"CRASHES", "EXITS"})
    void crashes_confined_to_one_small_application_cause_a_rollback(Reaction reaction) {
        shop = new SimulatedRollout(100);
        IntStream.range(0, 4).forEach(i -> shop.add("small", "small-" + i));
        shop.reactions = subscriber -> subscriber.application().equals("small") ? reaction : Reaction.APPLIES;
        shop.restarter = subscriber -> shop.add("small", subscriber.instance() + "+");
        shop.start("50%,all");
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
    }

    @Test
    void rollout_pauses_if_a_canary_does_not_reconnect_after_a_cluster_restart() {
        shop.start("all").runToHold(1);
        Instance canary = shop.canaries().get(0);
        shop.restartCluster();
        shop.fleet.stream().filter(each -> each != canary).forEach(shop::reconnect);
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
        shop.reconnect(canary);
        shop.runToHold(1);
        assertOutcome(Transition.COMPLETED, null, 1);
    }

    @Test
    void clients_that_cannot_report_are_selected_last_and_provide_no_evidence() {
        shop = new SimulatedRollout(1);
        IntStream.range(0, 5).forEach(i -> shop.add("nacos", "nacos-" + i, ConfigSubscriber.POLLING));
        shop.start("1,all").runToHold(1);
        assertThat(shop.exposed).containsExactly("i0");
        shop.runToHold(2);
        shop.fleet.get(0).stop(true);
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 2);
    }

    @Test
    void step_with_too_many_instance_names_selects_by_percentage() {
        shop = new SimulatedRollout(2_100).start("50%,all");
        IntStream.range(0, 4).forEach(i -> shop.add("small", "small-" + i));
        shop.runToHold(1);
        assertThat(canariesOf("app")).hasSizeBetween(900, 1_200);
        assertThat(canariesOf("small")).hasSize(2);
        assertThat(shop.rollout().canaries().exposed()).hasSizeLessThanOrEqualTo(1_000);
    }

    @Test
    void a_scheduled_change_waits_for_a_trusted_clock_and_is_cancelled_if_late() {
        shop.start("", false, Duration.ofSeconds(100)).run(100_000 - TICK_MS);
        assertThat(shop.published()).isEqualTo(OLD);
        shop.run(TICK_MS);
        assertThat(shop.published()).isEqualTo(NEW);

        shop = new SimulatedRollout(0).start("", false, Duration.ofSeconds(100));
        shop.clockTrusted = false;
        shop.run(101_000 + RolloutPolicy.LATE_MS_MAX);
        shop.clockTrusted = true;
        assertOutcome(Transition.CANCELLED, null, 0);
        assertThat(shop.published()).isEqualTo(OLD);
    }

    @Test
    void only_the_newest_ended_rollouts_are_retained() {
        for (int i = 0; i < RolloutWrite.RETAINED + 5; i++) {
            shop.start("all").act(UserAction.ABORT);
        }
        assertThat(new RolloutStore(shop.configTree().tree(), "shop").all()).hasSize(RolloutWrite.RETAINED);
        assertThat(shop.rollout().number()).isEqualTo(RolloutWrite.RETAINED + 5);
    }

    private List<Instance> canariesOf(String application) {
        return shop.canaries().stream()
                .filter(each -> each.subscriber.application().equals(application))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"1,1,1", "8,7,1", "25%,5,1", "50%,10,2"})
    void a_step_selects_canaries_in_every_application(String step, int ofLarge, int ofSmall) {
        IntStream.range(0, 3).forEach(i -> shop.add("small", "small-" + i));
        shop.start(step + ",all").runToHold(1);
        assertThat(canariesOf("app")).hasSize(ofLarge);
        assertThat(canariesOf("small")).hasSize(ofSmall);
    }

    @Test
    void single_instance_application_is_not_exposed_if_a_larger_one_crashes_first() {
        shop.add("single", "single-1");
        shop.reactions = subscriber -> Reaction.CRASHES;
        shop.failAfterMs = 2 * TICK_MS;
        shop.start("1,all");
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 1);
        assertThat(shop.exposed).hasSize(1).doesNotContain("single-1");
    }

    @Test
    void application_that_stops_before_it_is_selected_is_still_required() {
        Instance single = shop.add("single", "single-1");
        shop.start("1,all").runUntil(rollout -> rollout.step() == 1);
        shop.run(GRACE_MS);
        single.stop(false);
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
    }

    @Test
    void crash_of_an_application_that_joins_during_the_hold_causes_a_rollback() {
        shop.start("1,all").runToHold(1);
        shop.run(HOLD_MS - TICK_MS);
        shop.add("late", "late-1");
        shop.reactions = subscriber -> subscriber.application().equals("late") ? Reaction.CRASHES : Reaction.APPLIES;
        shop.failAfterMs = HOLD_MS;
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 2);
    }

    @Test
    void an_excluded_application_is_not_selected_and_its_crashes_are_ignored() {
        IntStream.range(0, 3).forEach(i -> shop.add("jobs", "job-" + i));
        shop.excluded = List.of("jobs");
        shop.reactions = subscriber -> subscriber.application().equals("jobs") ? Reaction.CRASHES : Reaction.APPLIES;
        shop.start("50%,all").runToHold(1);
        assertThat(canariesOf("jobs")).isEmpty();
        assertOutcome(Transition.COMPLETED, null, 2);
    }

    @Test
    void rollout_pauses_if_a_canary_hangs_during_the_hold() {
        shop.start("2,all").runToHold(1);
        shop.canaries().get(0).alive = false;
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
        assertThat(shop.rollout().latest().summary()).endsWith("did not respond");
        assertThat(shop.rollout().latest().awaiting()).isFalse();
    }

    @Test
    void clean_exit_in_the_only_step_pauses_until_a_replacement_starts() {
        shop.start("all").runToHold(1);
        shop.fleet.get(0).stop(true);
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
        assertThat(shop.rollout().latest().instances()).containsExactly("i0");

        shop.add("app", "successor");
        shop.runToHold(1);
        assertOutcome(Transition.COMPLETED, null, 1);
    }

    @Test
    void rollout_completes_if_a_canary_exits_cleanly() {
        shop.start("3,all").runToHold(1);
        shop.canaries().get(0).stop(true);
        assertOutcome(Transition.COMPLETED, null, 2);
    }

    /** Replaces an instance every 12 seconds until the rollout ends, at most nine times, and returns the elapsed time. */
    private long replaceInstances(boolean successorFirst) {
        long startMs = shop.nowMs;
        for (Instance old : List.copyOf(shop.fleet.subList(0, 9))) {
            Runnable start = () -> shop.add("app", old.subscriber.instance() + "-next", HttpSubscribers.FEED);
            Runnable stop = () -> old.stop(true);
            for (Runnable action : successorFirst ? List.of(start, stop) : List.of(stop, start)) {
                if (shop.rollout().state().isActive()) {
                    action.run();
                    shop.run(3 * TICK_MS);
                }
            }
        }
        return shop.nowMs - startMs;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replaced_instances_do_not_restart_the_last_hold(boolean successorFirst) {
        shop.start("1,all").runToHold(2);
        assertThat(replaceInstances(successorFirst)).isBetween(HOLD_MS, 2 * HOLD_MS);
        assertThat(shop.published()).isEqualTo(NEW);
    }

    /** Stops an instance every 12 seconds and starts its successor 30 seconds later, so two or three are always missing. */
    private void overlapReplacements() {
        long startMs = shop.nowMs;
        shop.onTick = () -> {
            long elapsedMs = shop.nowMs - startMs;
            if (elapsedMs % 12_000 == 0) {
                shop.fleet.get(0).stop(true);
            } else if (elapsedMs > 30_000 && elapsedMs % 12_000 == 6_000) {
                shop.add("app", "successor-" + elapsedMs);
            }
        };
    }

    @Test
    void fleet_that_is_never_at_full_size_passes_the_last_hold() {
        shop = new SimulatedRollout(60);
        shop.holdMs = 4 * HOLD_MS;
        overlapReplacements();
        shop.run(60_000);
        shop.start("1,all");
        assertOutcome(Transition.COMPLETED, null, 2);
    }

    @Test
    void fleet_that_stays_smaller_after_the_last_hold_has_started_passes_a_repeated_step() {
        shop = new SimulatedRollout(60);
        shop.holdMs = 4 * HOLD_MS;
        shop.start("1,all").runToHold(2);
        overlapReplacements();
        shop.run(2 * shop.holdMs);
        assertThat(shop.published()).isEqualTo(OLD);

        shop.act(UserAction.PAUSE);
        shop.act(UserAction.REPEAT);
        assertOutcome(Transition.COMPLETED, null, 2);
    }

    @Test
    void successor_may_start_before_the_last_hold() {
        shop.start("1,all").runUntil(rollout -> rollout.step() == 2);
        shop.add("app", "successor");
        shop.runToHold(2);
        shop.fleet.get(0).stop(true);
        shop.run(HOLD_MS + 3 * TICK_MS);
        assertThat(shop.published()).isEqualTo(NEW);
    }

    @Test
    void replaced_instances_restart_the_hold_of_the_first_step() {
        shop.start("all").runToHold(1);
        replaceInstances(true);
        assertThat(shop.published()).isEqualTo(OLD);
    }

    /** Instances that were added long ago are not successors. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void exit_without_a_successor_restarts_the_last_hold(boolean scaledOut) {
        shop.holdMs = 3 * HOLD_MS;
        shop.start("1,all").runToHold(1);
        if (scaledOut) {
            shop.add("app", "additional");
        }
        shop.runToHold(2);
        shop.run(shop.holdMs - TICK_MS);
        shop.fleet.get(0).stop(true);
        long exitMs = shop.nowMs;

        assertOutcome(Transition.COMPLETED, null, 2);
        assertThat(shop.nowMs - exitMs).isGreaterThan(shop.holdMs);
    }

    @Test
    void successor_that_exits_soon_after_its_start_restarts_the_last_hold() {
        shop.start("1,all").runToHold(2);
        shop.run(2 * TICK_MS);
        Instance successor = shop.add("app", "successor");
        shop.run(2 * TICK_MS);
        successor.stop(true);
        shop.run(TICK_MS);
        assertThat(shop.rollout().latest().type()).isEqualTo(Transition.HOLD_RESTARTED);
    }

    @Test
    void last_hold_restarts_if_every_instance_is_replaced() {
        shop = new SimulatedRollout(2).start("1,all");
        shop.runToHold(2);
        shop.run(2 * TICK_MS);
        for (Instance old : List.copyOf(shop.fleet)) {
            shop.add("app", old.subscriber.instance() + "-next");
            old.stop(true);
        }
        shop.run(TICK_MS);
        assertThat(shop.rollout().latest().type()).isEqualTo(Transition.HOLD_RESTARTED);
    }

    @Test
    void crash_in_the_last_step_causes_a_rollback_despite_a_successor() {
        shop.start("1,all").runToHold(2);
        shop.add("app", "successor");
        shop.fleet.get(0).stop(false);
        assertOutcome(Transition.ROLLED_BACK, Cause.CRASHED, 2);
    }

    @Test
    void manual_pause_prevents_an_automatic_resume() {
        shop = new SimulatedRollout(0).start("1,all");
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 0);
        shop.act(UserAction.PAUSE);
        shop.add("app", "late");
        shop.run(10 * HOLD_MS);
        assertThat(shop.exposed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CRASHES,ROLLED_BACK", "EXITS,PAUSED"})
    void healthy_parent_process_does_not_mask_failing_workers(Reaction reaction, RolloutState outcome) {
        List<Long> workers = new ArrayList<>();
        Consumer<String> fork = name -> workers.add(
                shop.add("app", name, HttpSubscribers.FEED).subscriber.client());
        List.copyOf(shop.fleet).forEach(parent -> fork.accept(parent.subscriber.instance()));
        shop.reactions = subscriber -> workers.contains(subscriber.client()) ? reaction : Reaction.APPLIES;
        // The new instances fill the vacancies, so that only the count of each name reveals the exits.
        shop.restarter = subscriber -> fork.accept(shop.add("app", "new-" + subscriber.client(), HttpSubscribers.FEED)
                .subscriber
                .instance());
        shop.start("1,all").runToOutcome();
        assertThat(shop.rollout().state()).isEqualTo(outcome);
        assertThat(shop.rollout().step()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"NEEDS_RESTART,''", "NEEDS_RESTART,-new", "UNCONFIRMED,''", "UNCONFIRMED,-new"})
    void canary_that_needs_a_restart_pauses_the_rollout_until_its_successor_starts(Reaction reaction, String suffix) {
        shop.reactions = subscriber -> reaction;
        shop.start("1,50%,all");
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
        Instance canary = shop.canaries().get(0);
        assertThat(shop.rollout().latest().summary()).startsWith("restart " + canary.subscriber.instance());

        canary.stop(true);
        shop.run(10 * HOLD_MS);
        assertThat(shop.add("app", canary.subscriber.instance() + suffix).value())
                .isEqualTo(NEW);
        shop.runToHold(1);

        assertThat(shop.add("app", "another").value()).isEqualTo(OLD);
        assertThat(shop.canaries()).hasSize(1);
        assertOutcome(Transition.COMPLETED, null, 3);
    }

    /** Earlier Spring Boot starters load their values without an application name. */
    private void load(String instance) {
        Instance loader = shop.add(instance, instance);
        loader.loader = true;
        shop.run(TICK_MS);
        loader.stop(true);
        shop.run(TICK_MS);
    }

    @Test
    void startup_loader_disconnect_is_not_counted_as_an_instance_exit() {
        shop.start("all").runToHold(1);
        for (Instance old : List.copyOf(shop.fleet)) {
            old.stop(true);
            load(old.subscriber.instance());
            shop.add("app", old.subscriber.instance());
            shop.run(TICK_MS);
        }
        assertOutcome(Transition.COMPLETED, null, 1);
    }

    @Test
    void an_instance_that_loads_the_values_and_never_starts_pauses_the_rollout() {
        shop.start("all").runToHold(1);
        load("scaled-out");
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
        assertThat(shop.rollout().latest().instances()).containsExactly("scaled-out");
    }

    @Test
    void labelled_parent_process_is_selected_last() {
        shop = new SimulatedRollout(1);
        IntStream.range(0, 20)
                .forEach(i -> shop.add(
                        "app", "master-" + i, HttpSubscribers.FEED, Map.of(ProcessReport.PARENT_LABEL, "true")));
        shop.start("1,all").runToHold(1);
        assertThat(shop.exposed).containsExactly("i0");
    }

    @Test
    void overriding_canaries_are_witnesses_once_the_replacements_also_override() {
        shop.reactions = subscriber -> Reaction.OVERRIDES;
        assertThat(shop.start("1,all").runToHold(1).latest().summary()).contains("overridden in");
        assertThat(shop.exposed).hasSize(1 + Roster.REPLACEMENTS_MAX);
    }

    @Test
    void leader_change_does_not_reset_the_canary_replacement_limit() {
        shop.reactions = subscriber -> Reaction.EXITS;
        shop.restarter = subscriber -> shop.failLeader(instance -> false);
        shop.start("1,all");
        assertOutcome(Transition.PAUSED, Cause.NO_EVIDENCE, 1);
        assertThat(shop.exposed).hasSize(1 + Roster.REPLACEMENTS_MAX);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3,all", "all"})
    void restored_rollout_has_no_canaries_until_it_is_resumed(String steps) {
        shop.start(steps).runToHold(1);
        shop.restoreBackup();
        assertThat(shop.canaries()).isEmpty();
        shop.run(10 * HOLD_MS);
        assertThat(shop.rollout().state()).isEqualTo(RolloutState.PAUSED);
        assertThat(shop.canaries()).isEmpty();

        shop.act(UserAction.RESUME);
        shop.runToHold(1);
        assertThat(shop.canaries()).isNotEmpty();
        assertThat(shop.runToOutcome().type()).isEqualTo(Transition.COMPLETED);
    }

    @Test
    void a_restored_schedule_is_paused_and_publishes_when_it_is_resumed() {
        shop.start("", false, Duration.ofSeconds(100)).restoreBackup();
        shop.run(2 * RolloutPolicy.LATE_MS_MAX);
        assertThat(shop.rollout().state()).isEqualTo(RolloutState.PAUSED);
        assertThat(shop.published()).isEqualTo(OLD);

        shop.act(UserAction.RESUME);
        shop.run(TICK_MS);
        assertThat(shop.published()).isEqualTo(NEW);
    }
}
