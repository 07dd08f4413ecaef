package io.latchkey.server.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleaseCrashTest {
    private final Leader leader = new Leader(new RevisionRule(HistoryLimits.DEFAULT), new ReleaseRule(10));
    private long elapsedMs;
    private final DeliveryTable table = new DeliveryTable(this::nowMs);

    private long nowMs() {
        return leader.timeMs() + elapsedMs;
    }

    @BeforeEach
    void publishTwoReleases() {
        leader.submit(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
        for (String key : List.of("min", "max")) {
            leader.submit(new Request.Create("/config/app/" + key, Leader.bytes("1"), Acl.OPEN, CreateMode.PERSISTENT));
        }
    }

    private void publish(String key, String value) {
        leader.submit(new Request.SetData("/config/app/" + key, Leader.bytes(value), -1));
    }

    private ConfigSubscriber connect(long client) {
        ConfigSubscriber subscriber = new ConfigSubscriber(client, 1, "app", "", "shop", "shop-1", "::1", Map.of());
        table.joined(subscriber, client);
        table.acknowledge(subscriber, leader.tree().zxid(), 0, List.of());
        return subscriber;
    }

    private List<Integer> releasesAfter(long ms) {
        elapsedMs += ms;
        table.evictExpired();
        return ReleaseCrash.find(table, leader.tree(), "app", nowMs()).stream()
                .map(crash -> crash.release().number())
                .toList();
    }

    @Test
    void a_crash_outlasts_a_restart_and_an_unrelated_release_but_not_a_correction() {
        table.unregister(connect(1), false);
        connect(2);
        assertThat(releasesAfter(ReleaseCrash.RECONNECT_MS)).containsExactly(2);

        publish("min", "2");
        assertThat(releasesAfter(0)).containsExactly(2);

        publish("max", "2");
        assertThat(releasesAfter(0)).isEmpty();
    }

    @Test
    void clean_exits_reconnections_and_late_crashes_are_not_listed() {
        table.unregister(connect(1), true);
        table.unregister(connect(2), false);
        assertThat(releasesAfter(ReleaseCrash.RECONNECT_MS - 1)).isEmpty();
        ConfigSubscriber reconnected = connect(2);
        assertThat(releasesAfter(ReleaseCrash.WINDOW_MS)).isEmpty();

        table.unregister(reconnected, false);

        assertThat(releasesAfter(ReleaseCrash.RECONNECT_MS)).isEmpty();
    }

    @Test
    void a_crash_that_is_noticed_after_the_rollback_is_not_attributed_to_it() {
        ConfigSubscriber instance = connect(1);
        publish("max", "0");
        publish("max", "1");

        table.unregister(instance, false);

        assertThat(releasesAfter(ReleaseCrash.RECONNECT_MS)).isEmpty();
    }

    @Test
    void an_old_crash_is_listed_until_its_application_returns() {
        table.unregister(connect(1), false);
        assertThat(releasesAfter(2 * DeliveryTable.LOST_MS)).containsExactly(2);
        assertThat(table.namespacesWithLost()).containsExactly("app");

        connect(2);

        assertThat(releasesAfter(0)).isEmpty();
    }

    @Test
    void old_crashes_are_bounded_in_number_and_age() {
        for (int client = 0; client <= UnreplacedSubscribers.RETAINED_MAX; client++) {
            table.unregister(connect(client), false);
        }
        assertThat(releasesAfter(2 * DeliveryTable.LOST_MS)).hasSize(UnreplacedSubscribers.RETAINED_MAX);
        assertThat(releasesAfter(UnreplacedSubscribers.RETAINED_MS)).isEmpty();
    }
}
