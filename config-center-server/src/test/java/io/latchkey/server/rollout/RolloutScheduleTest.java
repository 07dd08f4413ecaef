package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.HOLD_MS;
import static io.latchkey.server.rollout.SimulatedRollout.NEW;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.zab.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Seeded schedules of faults, deployments and user actions. {@code -Drollout.seeds=N} runs more of them. */
@Tag("e2e")
class RolloutScheduleTest {
    private static final int SEEDS = Integer.getInteger("rollout.seeds", 60);
    private static final int TICKS = 100;

    /** One run, which checks the invariants of every schedule after each tick. */
    private static final class Schedule {
        final Random random;
        final SimulatedRollout shop;
        private final List<RolloutWrite.Commit> delayed = new ArrayList<>();
        private long holdFromMs;

        Schedule(long seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            shop = new SimulatedRollout(4 + random.nextInt(20));
            shop.start(pick(List.of("1,25%,all", "2,all", "50%,all", "all")));
        }

        <T> T pick(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        boolean oneIn(int n) {
            return random.nextInt(n) == 0;
        }

        void injectClusterFault() {
            int kind = random.nextInt(45);
            if (kind == 0) {
                shop.restartCluster();
            } else if (kind == 1) {
                shop.failLeader(instance -> oneIn(3));
            } else if (kind == 2) {
                shop.loseFollower(instance -> false);
            } else {
                return;
            }
            holdFromMs = shop.nowMs;
        }

        void tick() {
            shop.fleet.stream().filter(instance -> oneIn(2)).forEach(shop::reconnect);
            Rollout before = shop.rollout();
            for (RolloutWrite.Commit commit : shop.propose()) {
                shop.commit(commit);
                delayed.add(commit);
            }
            Rollout after = shop.rollout();
            if (!delayed.isEmpty() && oneIn(5)) {
                assertThat(shop.commit(pick(delayed))).as("a stale decision").isFalse();
            }
            boolean passed = after.step() > before.step()
                    || (after.state() == RolloutState.COMPLETED
                            && before.state().isActive());
            if (passed && before.step() > 0) {
                assertThat(shop.nowMs - holdFromMs).as("an uninterrupted hold").isGreaterThanOrEqualTo(HOLD_MS);
            }
            if (after.isHolding() && after.eventCount() != before.eventCount()) {
                holdFromMs = shop.nowMs;
            }
            if (!after.state().isActive()) {
                assertThat(GrayReleaseStore.read(shop.configTree().tree(), "shop"))
                        .isEmpty();
            }
            assertThat(shop.published().equals(NEW)).isEqualTo(after.state() == RolloutState.COMPLETED);
        }

        /** Stops injecting faults. Whichever server leads now must drive the rollout to an outcome. */
        RolloutEvent finish() {
            shop.fleet.forEach(shop::reconnect);
            RolloutEvent outcome = shop.runToOutcome();
            if (!outcome.type().state.isActive()) {
                assertThat(shop.fleet).allMatch(instance -> instance.value().equals(shop.published()));
            }
            return outcome;
        }
    }

    private static void check(long seed, Consumer<Schedule> test) {
        Schedule schedule = new Schedule(seed);
        try {
            test.accept(schedule);
        } catch (AssertionError e) {
            List<String> events = schedule.shop.rollout().events().stream()
                    .map(event -> event.step() + " " + event.summary())
                    .toList();
            throw new AssertionError("seed " + seed + ": " + e.getMessage() + " after " + events, e);
        }
    }

    @Test
    void healthy_rollout_completes_despite_cluster_faults() {
        LongStream.range(0, SEEDS).forEach(seed -> check(seed, RolloutScheduleTest::completeDespiteClusterFaults));
    }

    @Test
    void rollout_converges_on_the_published_value_under_random_events() {
        LongStream.range(0, SEEDS).forEach(seed -> check(seed, RolloutScheduleTest::convergeUnderRandomEvents));
    }

    @Test
    @Tag("long")
    void rollouts_complete_and_converge_for_new_seeds(TestInfo test) {
        Seeds.forLongRun(Integer.getInteger("rollout.seeds", 1_000)).check(test, seed -> {
            check(seed, RolloutScheduleTest::completeDespiteClusterFaults);
            check(seed, RolloutScheduleTest::convergeUnderRandomEvents);
        });
    }

    private static void completeDespiteClusterFaults(Schedule run) {
        for (int i = 0; i < TICKS; i++) {
            run.injectClusterFault();
            run.tick();
        }
        assertThat(run.finish().type()).isEqualTo(RolloutEvent.Transition.COMPLETED);
    }

    private static void convergeUnderRandomEvents(Schedule run) {
        for (int i = 0; i < TICKS; i++) {
            run.injectClusterFault();
            int event = run.random.nextInt(300);
            if (event < 12) {
                run.shop.act(event < 4 ? UserAction.PAUSE : UserAction.RESUME);
            } else if (event < 22 && !run.shop.fleet.isEmpty()) {
                run.pick(run.shop.fleet).stop(event < 20);
            } else if (event < 30) {
                run.shop.add("app", "added-" + i);
            } else if (event == 30) {
                run.shop.act(UserAction.ABORT);
            } else if (event == 31 && run.shop.rollout().state().isActive()) {
                run.shop.publish("urgent");
            }
            run.tick();
        }
        while (run.finish().type() == RolloutEvent.Transition.PAUSED) {
            assertThat(run.shop.act(run.oneIn(3) ? UserAction.ABORT : UserAction.RESUME))
                    .isTrue();
        }
    }
}
