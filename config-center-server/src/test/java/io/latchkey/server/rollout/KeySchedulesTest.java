package io.latchkey.server.rollout;

import static io.latchkey.server.rollout.SimulatedRollout.KEY;
import static io.latchkey.server.rollout.SimulatedRollout.OLD;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.WriteCondition;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeySchedulesTest {
    private static final long MINUTE_MS = 60_000;

    private final SimulatedRollout shop = new SimulatedRollout(2);

    private boolean schedule(ConfigKey key, @Nullable String value, int minutes, String steps) {
        byte[] bytes = value == null ? null : value.getBytes(StandardCharsets.UTF_8);
        RolloutPlan plan = shop.plan(steps, false, Duration.ofMinutes(minutes));
        return shop.commit(new RolloutWrite.Create(
                "shop", List.of(new KeyWrite(key, bytes, WriteCondition.NONE)), plan, shop.wallMs()));
    }

    private void schedule(String value, int minutes) {
        assertThat(schedule(KEY, value, minutes, "")).isTrue();
    }

    private boolean resume(int number) {
        return shop.commit(new RolloutWrite.Control("shop", number, UserAction.RESUME, -1, shop.wallMs()));
    }

    private List<RolloutState> states() {
        return new RolloutStore(shop.configTree().tree(), "shop")
                .all().stream().map(Rollout::state).toList();
    }

    @Test
    void each_change_is_published_at_its_time() {
        schedule(OLD, 30);
        schedule("on", 10);
        assertThat(schedule(KEY, "stepwise", 20, "1,all")).isTrue();

        shop.run(5 * MINUTE_MS);
        for (String expected : List.of("on", "stepwise", OLD)) {
            shop.run(10 * MINUTE_MS);
            assertThat(shop.published()).isEqualTo(expected);
        }
    }

    @Test
    void changes_that_are_due_together_are_published_in_order() {
        schedule("last", 3);
        schedule("first", 1);
        schedule("second", 2);
        shop.nowMs += 5 * MINUTE_MS;

        shop.run(MINUTE_MS);

        assertThat(states()).containsOnly(RolloutState.COMPLETED);
        assertThat(shop.published()).isEqualTo("last");
    }

    @Test
    void schedules_paused_by_a_backup_restore_must_be_resumed_in_order() {
        schedule("on", 1);
        schedule(OLD, 2);
        shop.restoreBackup();
        shop.run(3 * MINUTE_MS);

        assertThat(resume(2)).isFalse();
        assertThat(resume(1)).isTrue();
        assertThat(resume(2)).isTrue();
        shop.run(MINUTE_MS);

        assertThat(states()).containsOnly(RolloutState.COMPLETED);
        assertThat(shop.published()).isEqualTo(OLD);
    }

    @Test
    void later_scheduled_change_supersedes_an_unfinished_rollout() {
        schedule(KEY, "on", 1, "1,gate,all");
        schedule(KEY, "off", 5, "1,all");

        shop.run(10 * MINUTE_MS);

        assertThat(states()).containsExactly(RolloutState.COMPLETED, RolloutState.SUPERSEDED);
        assertThat(shop.published()).isEqualTo("off");
    }

    @Test
    void scheduled_deletion_supersedes_the_unfinished_rollout_that_creates_its_key() {
        ConfigKey banner = new ConfigKey("shop", "banner");
        schedule(banner, "sale", 1, "1,gate,all");
        schedule(banner, null, 5, "");

        shop.run(10 * MINUTE_MS);

        assertThat(states()).containsExactly(RolloutState.COMPLETED, RolloutState.SUPERSEDED);
    }

    @Test
    void direct_publish_cancels_the_remaining_scheduled_changes() {
        schedule("on", 1);
        schedule("off", 10);
        shop.run(2 * MINUTE_MS);

        shop.publish("manual");
        shop.run(10 * MINUTE_MS);

        assertThat(states()).containsExactly(RolloutState.CANCELLED, RolloutState.COMPLETED);
        assertThat(shop.published()).isEqualTo("manual");
    }

    @Test
    void scheduled_changes_can_create_delete_and_recreate_a_key() {
        ConfigKey banner = new ConfigKey("shop", "banner");
        assertThat(schedule(banner, null, 2, "")).isFalse();
        schedule(banner, "sale", 1, "");
        schedule(banner, null, 2, "");
        schedule(banner, "again", 3, "");

        shop.run(4 * MINUTE_MS);

        assertThat(states()).hasSize(3).containsOnly(RolloutState.COMPLETED);
        assertThat(shop.configTree().liveVersion(banner)).isEqualTo(3);
    }

    @Test
    void promotion_is_rejected_after_the_key_was_created_and_deleted_again() {
        ConfigKey banner = new ConfigKey("shop", "banner");
        schedule(banner, "sale", 10, "");
        shop.commit(new KeyWrite(banner, "draft".getBytes(StandardCharsets.UTF_8), WriteCondition.NONE));
        shop.commit(new KeyWrite(banner, null, WriteCondition.NONE));

        assertThat(shop.commit(new RolloutWrite.Control("shop", 1, UserAction.PROMOTE, -1, shop.wallMs())))
                .isFalse();
        assertThat(shop.configTree().has(banner)).isFalse();
    }

    @Test
    void due_changes_wait_in_order_for_an_unrelated_rollout() {
        schedule(new ConfigKey("shop", "banner"), "sale", 1, "1,gate,all");
        schedule(KEY, "on", 2, "1,all");
        schedule("off", 3);

        shop.run(20 * MINUTE_MS);
        assertThat(states()).containsExactly(RolloutState.SCHEDULED, RolloutState.SCHEDULED, RolloutState.PAUSED);
        shop.commit(new RolloutWrite.Control("shop", 1, UserAction.ABORT, -1, shop.wallMs()));
        shop.run(5 * MINUTE_MS);

        assertThat(states()).doesNotContain(RolloutState.CANCELLED);
        assertThat(shop.published()).isEqualTo("off");
    }

    @Test
    void wait_for_another_rollout_ends_after_a_day_with_the_values_retained() {
        schedule(new ConfigKey("shop", "banner"), "sale", 1, "1,gate,all");
        schedule(KEY, "on", 1, "1,all");
        shop.run(5 * MINUTE_MS);
        assertThat(states().get(0)).isEqualTo(RolloutState.SCHEDULED);

        shop.nowMs += RolloutPolicy.WAIT_MS_MAX;
        shop.run(MINUTE_MS);
        assertThat(states().get(0)).isEqualTo(RolloutState.CANCELLED);
        shop.commit(new RolloutWrite.Control("shop", 1, UserAction.ABORT, -1, shop.wallMs()));

        assertThat(retry(2, false)).isTrue();
        shop.run(5 * MINUTE_MS);
        assertThat(shop.published()).isEqualTo("on");
    }

    private boolean retry(int number, boolean overwrite) {
        return shop.commit(new RolloutRetry("shop", number, overwrite, shop.wallMs()));
    }

    @Test
    void retry_of_a_cancelled_change_keeps_a_future_time_and_overwrites_only_on_request() {
        schedule("on", 1);
        schedule("off", 10);
        shop.publish("manual");
        shop.run(2 * MINUTE_MS);

        assertThat(retry(1, false)).isFalse();
        assertThat(retry(1, true)).isTrue();
        assertThat(retry(2, true)).isTrue();

        shop.run(MINUTE_MS);
        assertThat(shop.published()).isEqualTo("on");
        shop.run(10 * MINUTE_MS);
        assertThat(shop.published()).isEqualTo("off");
    }

    @Test
    void only_the_latest_cancelled_changes_retain_their_values() {
        for (int i = 0; i <= RolloutWrite.SCHEDULED_MAX; i++) {
            schedule("on", 10);
            shop.publish("manual " + i);
            shop.run(5_000);
        }

        assertThat(retry(1, true)).isFalse();
        assertThat(retry(2, true)).isTrue();
    }

    @Test
    void immediate_rollout_cannot_delete_a_key_that_only_a_schedule_creates() {
        ConfigKey banner = new ConfigKey("shop", "banner");
        schedule(banner, "sale", 10, "");
        List<KeyWrite> deletion = List.of(new KeyWrite(banner, null, WriteCondition.NONE));
        RolloutPlan now = shop.plan("1,all", false, Duration.ofMinutes(1)).startingAt(null);

        assertThat(shop.commit(new RolloutWrite.Create("shop", deletion, now, shop.wallMs())))
                .isFalse();
    }
}
