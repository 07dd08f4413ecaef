package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.HOLD_MS;
import static io.latchkey.server.rollout.SimulatedRollout.NEW;
import static io.latchkey.server.rollout.SimulatedRollout.TICK_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.RolloutEvent.Cause;
import io.latchkey.server.api.rollout.RolloutState;
import org.junit.jupiter.api.Test;

/** Gates, and the actions that skip or repeat a step. */
class RolloutGateTest {
    private final SimulatedRollout shop = new SimulatedRollout(8);

    private void runToGate() {
        assertThat(shop.start("1,gate,all").runToOutcome().cause()).isEqualTo(Cause.GATE);
    }

    @Test
    void rollout_waits_at_a_gate_across_a_restart_until_it_is_resumed() {
        runToGate();
        shop.restartCluster();
        shop.fleet.forEach(shop::reconnect);
        shop.run(10 * HOLD_MS);
        assertThat(shop.canaries()).hasSize(1);
        assertThat(new RolloutIndex().alerts(shop.configTree().tree(), 0)).isEmpty();

        shop.act(UserAction.RESUME);

        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.COMPLETED);
    }

    @Test
    void canary_crash_at_a_gate_causes_a_rollback_before_the_next_step() {
        runToGate();
        shop.canaries().get(0).stop(false);
        shop.act(UserAction.RESUME);

        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.ROLLED_BACK);
        assertThat(shop.exposed).hasSize(1);
    }

    @Test
    void resuming_after_a_crash_at_a_gate_does_not_pass_the_gate() {
        assertThat(shop.start("2,gate,all", true, null).runToOutcome().cause()).isEqualTo(Cause.GATE);
        shop.canaries().get(0).stop(false);
        shop.run(10 * HOLD_MS);
        assertThat(shop.rollout().latest().cause()).isEqualTo(Cause.CRASHED);

        shop.act(UserAction.RESUME);
        assertThat(shop.runToOutcome().cause()).isEqualTo(Cause.GATE);
        assertThat(shop.exposed).hasSizeLessThan(8);

        shop.act(UserAction.RESUME);
        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.COMPLETED);
    }

    @Test
    void resuming_a_manual_pause_does_not_pass_the_gate() {
        runToGate();
        shop.act(UserAction.PAUSE);
        shop.act(UserAction.RESUME);

        assertThat(shop.runToOutcome().cause()).isEqualTo(Cause.GATE);
        assertThat(shop.exposed).hasSize(1);
    }

    @Test
    void repeated_step_ignores_an_earlier_crash_and_restarts_the_hold() {
        shop.start("1,all", true, null).runToHold(1);
        shop.canaries().get(0).stop(false);
        assertThat(shop.runToOutcome().cause()).isEqualTo(Cause.CRASHED);

        shop.act(UserAction.REPEAT);
        shop.run(HOLD_MS - TICK_MS);

        assertThat(shop.rollout().step()).isEqualTo(1);
        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.COMPLETED);
    }

    @Test
    void passing_a_gate_does_not_excuse_the_canary_of_a_repeated_step() {
        shop.reactions = subscriber -> SimulatedRollout.Reaction.HANGS;
        shop.failAfterMs = 0;
        assertThat(shop.start("1,gate,all").runToOutcome().cause()).isEqualTo(Cause.NO_EVIDENCE);
        String canary = shop.canaries().get(0).subscriber.instance();
        shop.reactions = subscriber -> SimulatedRollout.Reaction.APPLIES;
        shop.act(UserAction.REPEAT);
        assertThat(shop.runToOutcome().cause()).isEqualTo(Cause.GATE);

        shop.act(UserAction.RESUME);
        shop.reactions = subscriber -> subscriber.instance().equals(canary)
                ? SimulatedRollout.Reaction.REJECTS
                : SimulatedRollout.Reaction.APPLIES;

        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.ROLLED_BACK);
    }

    @Test
    void repeated_step_pauses_again_if_the_canary_crashes_again() {
        shop.reactions = subscriber -> SimulatedRollout.Reaction.CRASHES;
        shop.start("1,all", true, null).runToOutcome();

        shop.act(UserAction.REPEAT);

        assertThat(shop.runToOutcome().cause()).isEqualTo(Cause.CRASHED);
        assertThat(shop.exposed).hasSize(2);
    }

    @Test
    void resuming_after_a_hung_canary_does_not_skip_the_hold() {
        shop.reactions = subscriber ->
                shop.exposed.size() == 1 ? SimulatedRollout.Reaction.HANGS : SimulatedRollout.Reaction.APPLIES;
        assertThat(shop.start("1,all").runToOutcome().cause()).isEqualTo(Cause.NO_EVIDENCE);

        shop.act(UserAction.RESUME);
        shop.run(HOLD_MS);

        assertThat(shop.rollout().step()).isEqualTo(1);
        assertThat(shop.runToOutcome().type().state).isEqualTo(RolloutState.COMPLETED);
    }

    @Test
    void running_rollout_can_be_promoted_but_its_step_cannot_be_repeated() {
        shop.start("1,all").runToHold(1);

        assertThat(shop.act(UserAction.REPEAT)).isFalse();
        assertThat(shop.act(UserAction.PROMOTE)).isTrue();
        assertThat(shop.published()).isEqualTo(NEW);
    }
}
