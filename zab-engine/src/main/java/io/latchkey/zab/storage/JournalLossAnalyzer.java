package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines which proposals a journal has lost when durable records are missing. Records are numbered, so the count is
 * known. If the history continues with exactly the zxid that follows that many proposals, the missing records were
 * those proposals, because no other record advances the history by one. Only a snapshot from the leader can advance it
 * further. With such a snapshot, an epoch promise that no later record repeats may be missing too; {@link
 * #mayHidePromise} checks for that.
 *
 * <p>Used during replay, record by record. Anything uncertain is a {@link CorruptDataException}.
 */
final class JournalLossAnalyzer {
    /** A disk with more gaps is not trustworthy. */
    static final int GAPS_MAX = 64;

    static final int PROPOSALS_MAX = 1 << 16;

    final List<CorruptRange> gaps = new ArrayList<>();
    private final byte[] lost = {}; // A placeholder for lost transactions.
    private long proposals;
    private @Nullable CorruptDataException firstCorruption;
    private @Nullable CorruptDataException unconfirmed; // The last gap, until later records confirm it.
    private int gapsBeforeEpochs; // The number of gaps that are followed by an epochs record.

    /** Assumes that the missing records were the epoch's next proposals. Later records must confirm this. */
    void add(CorruptRange gap, CorruptDataException reason, JournalReplayer fold) throws CorruptDataException {
        proposals += gap.count();
        boolean fits = Zxid.counter(gap.after()) + gap.count() <= Zxid.COUNTER_MAX;
        if (unconfirmed != null || gaps.size() == GAPS_MAX || proposals > PROPOSALS_MAX || !fits) {
            throw reason;
        }
        gaps.add(gap);
        firstCorruption = firstCorruption == null ? reason : firstCorruption;
        unconfirmed = gap.count() == 0 ? null : reason;
        for (int i = 1; i <= gap.count(); i++) {
            fold.apply(new JournalRecord.Append(new Proposal(gap.after() + i, lost)));
        }
    }

    /** Validates the next record before it is replayed. */
    void check(JournalRecord next, JournalReplayer fold) throws CorruptDataException {
        if (next instanceof JournalRecord.Epochs) {
            gapsBeforeEpochs = gaps.size();
        } else if (unconfirmed != null) {
            boolean goesOn = next instanceof JournalRecord.Append append
                    && append.proposal().zxid() == fold.last() + 1;
            if (!goesOn) {
                throw unconfirmed;
            }
            unconfirmed = null;
        }
    }

    /** Validates against the next segment's header, which records where this segment's history ends. */
    void checkHeader(SegmentHeader next, JournalReplayer fold) throws CorruptDataException {
        boolean same = fold.last() == next.base() && fold.epochs().equals(next.epochs());
        if (!same && firstCorruption != null) {
            throw firstCorruption;
        }
        unconfirmed = null;
    }

    /**
     * Validates the end of the journal.
     *
     * @param segment the last segment
     * @param durable the number of its records known to be durable. Later missing records were never acknowledged and
     *     may exist on no other server
     */
    void checkEnd(int segment, int durable) throws CorruptDataException {
        if (unconfirmed != null) {
            throw unconfirmed;
        }
        for (CorruptRange gap : gaps) {
            if (gap.segment() == segment && gap.end() > durable && firstCorruption != null) {
                throw firstCorruption;
            }
        }
    }

    /** Returns the first gap and the evidence for it, or null if nothing is missing. */
    @Nullable
    CorruptDataException firstCorruption() {
        return firstCorruption;
    }

    /** Returns whether the proposal is a placeholder for a lost one. */
    @SuppressWarnings("ReferenceEquality")
    boolean isLost(Proposal proposal) {
        return !proposal.isExternal() && proposal.txn() == lost;
    }

    /**
     * Returns whether one of these snapshots may have been installed within a gap, together with an epoch promise
     * recorded nowhere else. That snapshot would still be in the list, because later ones are taken only after entering
     * the epoch, which is also journaled.
     */
    boolean mayHidePromise(List<Long> snapshots) {
        return gaps.stream()
                .skip(gapsBeforeEpochs)
                .anyMatch(gap -> snapshots.stream().anyMatch(zxid -> zxid > gap.after() + 1 && zxid <= gap.last()));
    }
}
