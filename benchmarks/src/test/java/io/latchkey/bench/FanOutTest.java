package io.latchkey.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FanOutTest {
    @Test
    void completion_mode_counts_every_receiver_or_only_the_last() {
        FanOut each = new FanOut(2, FanOut.CompletionMode.EACH_HAS_IT);
        each.begin();
        assertThat(each.receive()).isTrue();
        assertThat(each.receive()).isTrue();

        FanOut last = new FanOut(2, FanOut.CompletionMode.LAST_HAS_IT);
        last.begin();
        assertThat(last.receive()).isFalse();
        assertThat(last.receive()).isTrue();
    }

    @Test
    void write_completes_when_received_by_all_and_acknowledged() {
        FanOut fanOut = new FanOut(1, FanOut.CompletionMode.EACH_HAS_IT);
        assertThat(fanOut.isOver()).isTrue();
        fanOut.begin();
        fanOut.receive();
        assertThat(fanOut.isAwaited()).isFalse();
        assertThat(fanOut.isOver()).isFalse();
        fanOut.acknowledge();
        assertThat(fanOut.isOver()).isTrue();

        fanOut.begin();
        fanOut.acknowledge();
        assertThat(fanOut.isAwaited()).isTrue();
        assertThat(fanOut.isOver()).isFalse();
    }
}
