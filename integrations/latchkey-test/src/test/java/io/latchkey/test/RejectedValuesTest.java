package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigDefault;
import io.latchkey.client.ConfigView;
import io.latchkey.client.UnusedReason;
import io.latchkey.client.WhyUnused;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A key is reported as rejected if any consumer in the application rejects it, even if another accepts it. */
@LatchkeyTest
class RejectedValuesTest {
    record Range(
            @ConfigDefault("0") int min,
            @ConfigDefault("99") int max) {}

    @Test
    void key_is_rejected_if_any_of_its_types_cannot_be_converted(ConfigClient admin, ConfigClient service)
            throws Exception {
        try (ConfigView view = service.view("types").ready(Waiting.DEADLINE)) {
            view.value("limit", Integer.class, 1);
            view.value("limit", Duration.class, Duration.ZERO);
            Waiting.get(admin.publish("types/limit", "5s"));
            Waiting.until(
                    "the value is rejected",
                    () -> view.refused().equals(Map.of("limit", "cannot be converted to Integer")));
            Waiting.get(admin.remove("types/limit"));
            Waiting.until("no value is rejected", () -> view.refused().isEmpty());
        }
    }

    @Test
    void listener_exception_rejects_all_changed_keys_of_the_record(ConfigClient admin, ConfigClient service)
            throws Exception {
        try (ConfigView view = service.view("told").ready(Waiting.DEADLINE)) {
            view.bind("range", Range.class).onChange((before, now) -> {
                if (now.min() == 7) {
                    throw new IllegalStateException("on purpose");
                }
            });
            Waiting.get(admin.release()
                    .put("told/range.min", "7")
                    .put("told/range.max", "9")
                    .put("told/other", "1")
                    .publish());
            Waiting.until("both values are rejected", () -> view.refused().size() == 2);
            assertThat(view.refused()).containsOnlyKeys("range.min", "range.max");
            Waiting.get(admin.publish("told/range.min", "6"));
            Waiting.until("both values are applied", () -> view.refused().isEmpty());
        }
    }

    @Test
    void manual_rejection_is_cleared_by_accept_or_by_a_new_value(ConfigClient admin, ConfigClient service)
            throws Exception {
        Waiting.get(admin.publish("own/pool.max", "20"));
        try (ConfigView view = service.view("own").ready(Waiting.DEADLINE)) {
            UnusedReason reason = WhyUnused.RESTART.because("the pool is made at the start");
            view.refuse("pool.max", reason);
            assertThat(view.refused()).isEqualTo(Map.of("pool.max", "needs a restart: the pool is made at the start"));
            assertThat(view.unused()).isEqualTo(Map.of("pool.max", reason));
            view.refuse("pool.max", "needs a restart policy");
            assertThat(view.unused().values()).extracting(UnusedReason::kind).containsExactly(WhyUnused.REFUSED);
            view.accept("pool.max");
            assertThat(view.refused()).isEmpty();
            view.refuse("pool.max", "more than the database takes");
            Waiting.get(admin.publish("own/pool.max", "10"));
            Waiting.until(
                    "a new value clears the rejection", () -> view.refused().isEmpty());
        }
    }

    @Test
    void rejection_does_not_return_with_its_value(ConfigClient admin, ConfigClient service) throws Exception {
        try (ConfigView view = service.view("again").ready(Waiting.DEADLINE)) {
            view.onChange(change -> {
                if (change.version() == 1 && change.key().equals("thrown")) {
                    throw new IllegalStateException("on purpose");
                } else if (change.version() == 1) {
                    view.refuse(change.key(), "the database is restarting");
                }
            });
            Waiting.get(admin.release()
                    .put("again/thrown", "new")
                    .put("again/refused", "new")
                    .publish());
            Waiting.until("both values are rejected", () -> view.refused().size() == 2);

            for (String value : List.of("old", "new")) {
                Waiting.get(admin.release()
                        .put("again/thrown", value)
                        .put("again/refused", value)
                        .publish());
            }
            Waiting.get(admin.publish("again/last", "1"));

            Waiting.until(
                    "the listener has seen all changes", () -> view.refused().containsKey("last"));
            assertThat(view.refused()).containsOnlyKeys("last");
        }
    }
}
