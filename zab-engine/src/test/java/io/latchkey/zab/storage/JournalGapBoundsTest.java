package io.latchkey.zab.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.core.Proposal;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The size of a gap comes from the ordinal of the next record, so it can be any number. */
class JournalGapBoundsTest {
    private final CorruptDataException reason = new CorruptDataException("a record is missing");
    private final JournalLossAnalyzer losses = new JournalLossAnalyzer();

    @Test
    void gaps_whose_sum_overflows_an_int_are_corruption() throws IOException {
        JournalReplayer fold = new JournalReplayer(Disk.z(1), JournalRecord.Epochs.NONE);
        losses.add(new CorruptRange(1, 1, fold.last(), 10), reason, fold);
        losses.check(new JournalRecord.Append(Disk.proposal(Disk.z(12), 8)), fold);

        assertThatThrownBy(() -> losses.add(new CorruptRange(2, 1, fold.last(), Integer.MAX_VALUE - 1), reason, fold))
                .isSameAs(reason);
    }

    @Test
    void gap_that_ends_at_the_highest_zxid_has_only_its_own_proposals() throws IOException {
        JournalReplayer fold = new JournalReplayer(Long.MAX_VALUE - 2, JournalRecord.Epochs.NONE);
        losses.add(new CorruptRange(1, 1, fold.last(), 2), reason, fold);

        assertThat(fold.log()).extracting(Proposal::zxid).containsExactly(Long.MAX_VALUE - 1, Long.MAX_VALUE);
    }
}
