package io.latchkey.server.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ActiveAlertsTest {
    private long nanos;
    private final ActiveAlerts attention = new ActiveAlerts(() -> nanos);

    @Test
    void what_lasts_stands_there_until_it_is_over() {
        assertThat(attention.raise("disk", "full")).isTrue();
        assertThat(attention.raise("disk", "full")).as("the same again").isFalse();
        nanos += TimeUnit.DAYS.toNanos(1);
        assertThat(attention.active()).containsExactly("full");
        assertThat(attention.clear("disk")).isTrue();
        assertThat(attention.clear("disk")).isFalse();
        assertThat(attention.active()).isEmpty();
    }

    @Test
    void what_happens_again_and_again_is_over_when_it_has_not_for_a_while() {
        attention.raiseTransient("clients", "one too many");
        nanos += TimeUnit.MINUTES.toNanos(4);
        attention.raiseTransient("clients", "one too many");
        nanos += TimeUnit.MINUTES.toNanos(4);
        assertThat(attention.active()).containsExactly("one too many");
        nanos += TimeUnit.MINUTES.toNanos(2);
        assertThat(attention.active()).isEmpty();
    }

    @Test
    void others_who_know_by_themselves_are_asked_and_nothing_stands_there_twice() {
        attention.raise("a", "same");
        attention.addSource(() -> List.of("same", "other"));
        assertThat(attention.active()).containsExactly("same", "other");
    }
}
