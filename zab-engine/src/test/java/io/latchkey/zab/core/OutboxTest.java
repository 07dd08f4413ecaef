package io.latchkey.zab.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.core.Message.Ack;
import io.latchkey.zab.core.Message.Commit;
import io.latchkey.zab.core.Message.Ping;
import io.latchkey.zab.core.Outbox.Effect;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A message that depends on a disk write must not be sent before that write is durable. */
class OutboxTest {
    private static final int SELF = 1;

    private final Outbox out = new Outbox(SELF);
    private final EffectsText effects = new EffectsText();

    @Test
    void deferred_message_is_sent_once_its_write_is_durable() {
        long first = append(1);
        long second = append(2);
        out.sendAfter(first, 2, new Ping(1, 0));
        out.sendAfter(second, 3, new Ping(2, 0));
        assertThat(drain()).containsExactly("write 1: append 1:1", "write 2: append 1:2");
        out.onDurable(first);
        assertThat(drain()).containsExactly("to 2: PING bond 1");
        out.onDurable(second);
        assertThat(drain()).containsExactly("to 3: PING bond 2");
        out.sendAfter(second, 2, new Ping(3, 0));
        assertThat(drain()).containsExactly("to 2: PING bond 3");
        assertThat(out.isEmpty()).isTrue();
    }

    @Test
    void durable_notification_covers_all_earlier_tickets() {
        append(1);
        long last = append(2);
        out.sendAfter(1, 2, new Ping(1, 0));
        drain();
        out.onDurable(last);
        assertThat(drain()).containsExactly("to 2: PING bond 1");
    }

    @Test
    void consecutive_acks_of_one_follower_session_are_coalesced() {
        out.sendAfter(append(1), 2, new Ack(1, Zxid.of(1, 1)));
        out.sendAfter(append(2), 2, new Ack(1, Zxid.of(1, 2)));
        out.sendAfter(append(3), 2, new Ack(2, Zxid.of(1, 3)));
        out.sendAfter(append(4), 3, new Ack(2, Zxid.of(1, 4)));
        out.sendAfter(append(5), 3, new Ping(2, 0));
        out.sendAfter(append(6), 3, new Ack(2, Zxid.of(1, 6)));
        drain();
        out.onDurable(5);
        assertThat(drain())
                .containsExactly(
                        "to 2: ACK bond 1 zxid 1:2",
                        "to 2: ACK bond 2 zxid 1:3",
                        "to 3: ACK bond 2 zxid 1:4",
                        "to 3: PING bond 2");
    }

    @Test
    void later_commit_replaces_an_unsent_one_and_is_sent_last() {
        out.sendCommit(2, new Commit(1, Zxid.of(1, 1)));
        out.send(2, new Ping(1, 0));
        out.sendCommit(2, new Commit(1, Zxid.of(1, 2)));
        assertThat(drain()).containsExactly("to 2: PING bond 1", "to 2: COMMIT bond 1 zxid 1:2");
        out.sendCommit(2, new Commit(1, Zxid.of(1, 3)));
        assertThat(drain()).containsExactly("to 2: COMMIT bond 1 zxid 1:3");
    }

    @Test
    void loopback_messages_also_wait_for_durability() {
        out.sendAfter(append(1), SELF, new Ack(0, Zxid.of(1, 1)));
        drain();
        assertThat(out.pollLoopback()).isNull();
        out.onDurable(1);
        assertThat(out.pollLoopback()).isEqualTo(new Ack(0, Zxid.of(1, 1)));
    }

    @Test
    void dropped_deferred_messages_are_never_sent() {
        out.sendAfter(append(1), 2, new Ping(1, 0));
        out.sendAfter(append(2), SELF, new Ping(1, 0));
        drain();
        out.dropGated();
        out.onDurable(2);
        assertThat(drain()).isEmpty();
        assertThat(out.pollLoopback()).isNull();
    }

    @Test
    void interrupted_drain_resumes_where_it_stopped() {
        append(1);
        out.deliver(new Proposal(Zxid.of(1, 1), new byte[0]));
        out.sendCommit(2, new Message.Commit(1, Zxid.of(1, 1)));
        List<String> all = out.pending().stream().map(Effect::toString).toList();
        out.drainTo(effects, committed -> false);
        assertThat(effects.take()).hasSize(1);
        assertThat(out.isEmpty()).isFalse();
        assertThat(out.pending()).hasSize(2).extracting(Effect::toString).isEqualTo(all.subList(1, 3));
        assertThat(drain()).hasSize(2);
        assertThat(out.isEmpty()).isTrue();
        append(2);
        assertThat(drain()).as("the outbox starts empty after a drain").hasSize(1);
    }

    @Test
    void unknown_or_out_of_order_tickets_violate_an_invariant() {
        assertThatThrownBy(() -> out.sendAfter(1, 2, new Ping(1, 0)))
                .isInstanceOf(InvariantViolationError.class)
                .hasMessageContaining("requested write");
        append(1);
        append(2);
        out.sendAfter(2, 2, new Ping(1, 0));
        assertThatThrownBy(() -> out.sendAfter(1, 2, new Ping(1, 0)))
                .isInstanceOf(InvariantViolationError.class)
                .hasMessageContaining("ticket order");
        assertThatThrownBy(() -> out.onDurable(3))
                .isInstanceOf(InvariantViolationError.class)
                .hasMessageContaining("durable");
    }

    @Test
    void epoch_is_accepted_once_and_only_the_accepted_epoch_is_entered() {
        Epochs epochs = new Epochs(out, 3, 2, 0);
        assertThatThrownBy(() -> epochs.promise(3))
                .isInstanceOf(InvariantViolationError.class)
                .hasMessageContaining("once");
        epochs.promise(4);
        assertThatThrownBy(() -> epochs.enter(3))
                .isInstanceOf(InvariantViolationError.class)
                .hasMessageContaining("last accepted");
        assertThat(epochs.enter(4)).isEqualTo(epochs.ticket()).isEqualTo(2);
        assertThat(epochs.current()).isEqualTo(4);
    }

    private long append(long counter) {
        return out.append(new Proposal(Zxid.of(1, counter), new byte[0]));
    }

    private List<String> drain() {
        out.drainTo(effects);
        return effects.take();
    }
}
