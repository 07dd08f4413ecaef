package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Subscribers move between servers, read slowly and reconnect, while servers lag, lose their leader, skip transactions
 * or restart from a backup. A seed determines the schedule, so that every failure is reproducible.
 */
@Tag("e2e")
class SubscriptionScheduleTest {
    private static final int SCHEDULES = 400;
    private static final int STEPS = 250;
    private static final int SERVERS = 3;
    private static final int RESTORED_ONE_IN = 120;
    /** The rounds after the last change, each of which completes all pending work. */
    private static final int LAST_ROUNDS = 40;

    private static void run(long seed, SubscriptionMutation mutation) {
        Random random = new Random(seed);
        ChangeLog log = new ChangeLog();
        List<SimulatedServer> servers = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            servers.add(new SimulatedServer(log, mutation));
        }
        List<SimulatedSubscriber> subscribers = new ArrayList<>();
        for (String prefix : List.of("", "", "d/", "d/g/")) {
            SimulatedSubscriber subscriber = new SimulatedSubscriber(log, mutation, prefix);
            subscriber.connect(servers.get(random.nextInt(SERVERS)));
            subscribers.add(subscriber);
        }
        for (int i = 0; i < STEPS; i++) {
            SimulatedServer server = servers.get(random.nextInt(SERVERS));
            SimulatedSubscriber subscriber = subscribers.get(random.nextInt(subscribers.size()));
            if (random.nextInt(RESTORED_ONE_IN) == 0) {
                log.restore(random, mutation == SubscriptionMutation.RESTORED_WITHOUT_MARKER);
                subscribers.forEach(SimulatedSubscriber::reset);
                servers.replaceAll(stopped -> new SimulatedServer(log, mutation));
                continue;
            }
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> log.change(random);
                case 3, 4, 5 -> server.applyUpTo(1 + random.nextInt(4));
                case 6, 7, 8 -> server.work(random);
                case 9 -> server.hub().heartbeat();
                case 10 -> subscriber.fill();
                case 11, 12, 13 -> subscriber.read();
                case 14 -> subscriber.connect(server);
                default -> {
                    if (server.isServing()) {
                        server.stopServing();
                    } else {
                        server.resumeServing(random);
                    }
                }
            }
        }
        for (int i = 0; i < LAST_ROUNDS; i++) {
            for (SimulatedServer server : servers) {
                server.resumeServing(random);
                server.applyUpTo(log.size());
                server.hub().heartbeat();
                server.finishWork();
            }
            subscribers.forEach(subscriber -> subscriber.reconnect(servers.get(0)));
            subscribers.forEach(SimulatedSubscriber::read);
        }
        subscribers.forEach(SimulatedSubscriber::checkEnd);
    }

    @Test
    void subscribers_receive_changes_in_order_and_see_only_consistent_states() {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            try {
                run(seed, SubscriptionMutation.NONE);
            } catch (AssertionError e) {
                throw new AssertionError("schedule " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    @Test
    @Tag("long")
    void subscribers_see_only_consistent_states_for_new_seeds(TestInfo test) {
        Seeds.forLongRun(5_000).check(test, seed -> run(seed, SubscriptionMutation.NONE));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void injected_subscription_bug_is_detected(SubscriptionMutation mutation) {
        int detected = 0;
        for (long seed = 0; seed < SCHEDULES && detected == 0; seed++) {
            try {
                run(seed, mutation);
            } catch (AssertionError e) {
                detected++;
            }
        }
        assertThat(detected).isPositive();
    }
}
