package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Followers go from server to server, read slowly and come back, while servers fall behind, lose their leader and skip
 * transactions, or all start anew from a backup. All of it in an order that a number decides, so that each finding can
 * be repeated.
 */
@Tag("e2e")
class SubscriptionScheduleTest {
    private static final int SCHEDULES = 400;
    private static final int STEPS = 250;
    private static final int SERVERS = 3;
    private static final int RESTORED_ONE_IN = 120;
    /** After the last change, each round lets everything go on that waits. */
    private static final int LAST_ROUNDS = 40;

    private static void run(long seed, SubscriptionMutation mistake) {
        Random random = new Random(seed);
        ChangeLog log = new ChangeLog();
        List<SimulatedServer> servers = new ArrayList<>();
        for (int i = 0; i < SERVERS; i++) {
            servers.add(new SimulatedServer(log, mistake));
        }
        List<SimulatedSubscriber> followers = new ArrayList<>();
        for (String prefix : List.of("", "", "d/", "d/g/")) {
            SimulatedSubscriber follower = new SimulatedSubscriber(log, mistake, prefix);
            follower.connect(servers.get(random.nextInt(SERVERS)));
            followers.add(follower);
        }
        for (int i = 0; i < STEPS; i++) {
            SimulatedServer server = servers.get(random.nextInt(SERVERS));
            SimulatedSubscriber follower = followers.get(random.nextInt(followers.size()));
            if (random.nextInt(RESTORED_ONE_IN) == 0) {
                log.restore(random, mistake == SubscriptionMutation.RESTORED_IN_SILENCE);
                followers.forEach(SimulatedSubscriber::lose);
                servers.replaceAll(stopped -> new SimulatedServer(log, mistake));
                continue;
            }
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> log.change(random);
                case 3, 4, 5 -> server.play(1 + random.nextInt(4));
                case 6, 7, 8 -> server.work(random);
                case 9 -> server.hub().heartbeat();
                case 10 -> follower.fill();
                case 11, 12, 13 -> follower.read();
                case 14 -> follower.connect(server);
                default -> {
                    if (server.isServing()) {
                        server.lose();
                    } else {
                        server.find(random);
                    }
                }
            }
        }
        for (int i = 0; i < LAST_ROUNDS; i++) {
            for (SimulatedServer server : servers) {
                server.find(random);
                server.play(log.size());
                server.hub().heartbeat();
                server.finishWork();
            }
            followers.forEach(follower -> follower.comeBack(servers.get(0)));
            followers.forEach(SimulatedSubscriber::read);
        }
        followers.forEach(SimulatedSubscriber::checkEnd);
    }

    @Test
    void each_follower_has_all_changes_in_order_and_only_values_that_were_true_together() {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            try {
                run(seed, SubscriptionMutation.NONE);
            } catch (AssertionError e) {
                throw new AssertionError("schedule " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void mistakes_are_noticed(SubscriptionMutation mistake) {
        int noticed = 0;
        for (long seed = 0; seed < SCHEDULES && noticed == 0; seed++) {
            try {
                run(seed, mistake);
            } catch (AssertionError e) {
                noticed++;
            }
        }
        assertThat(noticed).isPositive();
    }
}
