package io.latchkey.zab.core;

import static io.latchkey.zab.core.SyncPlanTest.history;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.core.Outbox.Effect;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private final Outbox out = new Outbox(1);
    private final History history = history(0, 0, zxid(1, 1), zxid(1, 2), zxid(2, 1), zxid(2, 2), zxid(4, 1));

    @Test
    void commits_deliver_each_proposal_once_and_in_order() {
        history.commitTo(zxid(1, 2), out::deliver);
        history.commitTo(zxid(1, 2), out::deliver);
        history.commitTo(zxid(2, 1), out::deliver);
        assertThat(out.pending())
                .extracting(output -> ((Effect.Deliver) output).committed().zxid())
                .containsExactly(zxid(1, 1), zxid(1, 2), zxid(2, 1));
        assertThat(history.committed()).isEqualTo(zxid(2, 1));
        assertThat(history.between(0, history.committed())).hasSize(3);
    }

    @Test
    void commit_at_the_start_of_a_later_epoch_commits_everything_before_it() {
        history.commitTo(zxid(9, 0), out::deliver);
        assertThat(history.committed()).isEqualTo(history.last()).isEqualTo(zxid(4, 1));
    }

    @Test
    void epoch_ends_list_uncommitted_epochs_in_descending_order() {
        assertThat(history.epochEnds()).containsExactly(zxid(4, 1), zxid(2, 2), zxid(1, 2));
        history.commitTo(zxid(2, 1), out::deliver);
        assertThat(history.epochEnds()).containsExactly(zxid(4, 1), zxid(2, 2));
        history.commitTo(zxid(4, 1), out::deliver);
        assertThat(history.epochEnds()).isEmpty();
    }

    @Test
    void truncation_rejects_committed_and_unknown_zxids() {
        history.commitTo(zxid(1, 2), out::deliver);
        history.truncateAfter(zxid(2, 1));
        assertThat(history.last()).isEqualTo(zxid(2, 1));
        assertViolates("a committed proposal is never truncated", () -> history.truncateAfter(zxid(1, 1)));
        assertViolates("TRUNC refers to a zxid in this history", () -> history.truncateAfter(zxid(2, 9)));
    }

    @Test
    void compaction_limits_the_retained_bytes() {
        History tens = new History(
                zxid(1, 0),
                List.of(
                        new Proposal(zxid(1, 1), new byte[10]),
                        new Proposal(zxid(1, 2), new byte[10]),
                        new Proposal(zxid(1, 3), new byte[10])),
                zxid(1, 0),
                new ConfigHistory(QuorumConfig.majorityOf(1), null));
        tens.commitTo(zxid(1, 3), out::deliver);
        tens.compact(zxid(1, 2), 5, 19);
        assertThat(tens.floor()).isEqualTo(zxid(1, 1));
        tens.compact(zxid(1, 3), 5, 9);
        assertThat(tens.floor()).isEqualTo(zxid(1, 3));
        assertThat(tens.size()).isZero();
    }

    @Test
    void memory_limit_evicts_only_committed_proposals() {
        History large = history(0, 0);
        for (int i = 1; i <= 10; i++) {
            large.append(new Proposal(zxid(1, i), new byte[1 << 20]));
        }
        large.commitTo(zxid(1, 8), out::deliver);
        large.limitMemory(3 << 20);
        assertThat(large.floor()).isEqualTo(zxid(1, 5));
        large.limitMemory(0);
        assertThat(large.floor()).isEqualTo(large.committed()).isEqualTo(zxid(1, 8));
        assertThat(large.last()).as("uncommitted proposals are retained").isEqualTo(zxid(1, 10));
    }

    @Test
    void compaction_drops_covered_proposals_except_the_retained_count() {
        history.commitTo(zxid(2, 2), out::deliver);
        history.compact(zxid(2, 1), 1, Long.MAX_VALUE);
        assertThat(history.floor()).isEqualTo(zxid(1, 2));
        assertThat(history.committed()).isEqualTo(zxid(2, 2));
        assertThat(history.between(zxid(2, 1), history.last())).hasSize(2);
        assertThat(history.floorOf(zxid(1, 1))).isNegative();
        assertThat(history.floorOf(zxid(1, 9))).isEqualTo(zxid(1, 2));
        history.compact(zxid(1, 1), 0, Long.MAX_VALUE);
        assertThat(history.floor()).as("a zxid below the floor is ignored").isEqualTo(zxid(1, 2));
        assertViolates(
                "a snapshot covers committed proposals only", () -> history.compact(zxid(4, 1), 0, Long.MAX_VALUE));
        assertViolates(
                "only proposals above the floor are retained", () -> history.between(zxid(1, 1), history.last()));
    }

    @Test
    void reset_to_a_snapshot_replaces_the_history() {
        history.commitTo(zxid(2, 1), out::deliver);
        assertViolates("a snapshot is never older than the previous one", () -> history.reset(zxid(1, 2), null));
        history.reset(zxid(3, 7), null);
        assertThat(history.floor()).isEqualTo(zxid(3, 7));
        assertThat(history.last()).isEqualTo(history.committed()).isEqualTo(zxid(3, 7));
        assertThat(history.size()).isZero();
    }

    @Test
    void recovery_with_a_snapshot_beyond_the_log_end_gives_an_empty_history() {
        History recovered = history(0, zxid(1, 9), zxid(1, 1), zxid(1, 2));
        assertThat(recovered.floor()).isEqualTo(zxid(1, 9));
        assertThat(recovered.size()).isZero();
    }

    @Test
    void append_rejects_gaps_duplicates_and_counter_zero() {
        assertViolates("a history has no gap", () -> history.append(new Proposal(zxid(4, 3), new byte[0])));
        assertViolates("a history has no gap", () -> history.append(new Proposal(zxid(5, 2), new byte[0])));
        assertViolates("a history has no gap", () -> history.append(new Proposal(zxid(4, 1), new byte[0])));
        assertViolates("a history has no gap", () -> history.append(new Proposal(zxid(3, 1), new byte[0])));
        History full = history(zxid(1, Zxid.COUNTER_MAX), zxid(1, Zxid.COUNTER_MAX));
        assertViolates("a history has no gap", () -> full.append(new Proposal(zxid(2, 0), new byte[0])));
    }

    @Test
    void epoch_starts_at_counter_one_or_at_the_late_start_counter() {
        History late = history(0, 0, zxid(1, 1), zxid(2, Zxid.LATE_START + 1), zxid(2, Zxid.LATE_START + 2));
        late.append(new Proposal(zxid(4, 1), new byte[0]));
        late.append(new Proposal(zxid(5, Zxid.LATE_START + 1), new byte[0]));
        assertThat(late.epochEnds())
                .containsExactly(zxid(5, 0xffff_ff01L), zxid(4, 1), zxid(2, 0xffff_ff02L), zxid(1, 1));
        assertThat(late.floorOf(zxid(2, Zxid.COUNTER_MAX))).isEqualTo(zxid(2, Zxid.LATE_START + 2));
        assertViolates("a history has no gap", () -> late.append(new Proposal(zxid(6, Zxid.LATE_START), new byte[0])));
        assertViolates(
                "a history has no gap", () -> late.append(new Proposal(zxid(6, Zxid.LATE_START + 2), new byte[0])));
        assertViolates(
                "a history has no gap", () -> late.append(new Proposal(zxid(5, Zxid.LATE_START + 1), new byte[0])));
    }

    private static void assertViolates(String invariant, ThrowingCallable step) {
        assertThatThrownBy(step).isInstanceOf(InvariantViolationError.class).hasMessage(invariant);
    }

    private static long zxid(long epoch, long counter) {
        return Zxid.of(epoch, counter);
    }
}
