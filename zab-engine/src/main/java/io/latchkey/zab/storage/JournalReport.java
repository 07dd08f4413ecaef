package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a journal, as far as it is readable.
 *
 * @param floor the zxid after which the history starts
 * @param log the accepted proposals above {@code floor}, in zxid order, up to the first problem
 * @param problem the first problem, or null
 */
public record JournalReport(
        List<SegmentReport> segments,
        JournalRecord.Epochs epochs,
        long floor,
        List<Proposal> log,
        @Nullable String problem) {
    /** Returns the last zxid of the history. */
    public long last() {
        return log.isEmpty() ? floor : log.getLast().zxid();
    }
}
