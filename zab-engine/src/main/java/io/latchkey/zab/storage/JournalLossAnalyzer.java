package io.latchkey.zab.storage;

import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.Journal.JournalRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which proposals a journal has lost, where records are missing that were durable. Records are numbered, so
 * their count is certain. If the history goes on behind them with exactly the zxid that follows that many proposals,
 * the missing records were the proposals between: no other record raises the end of a history by one. Only a snapshot
 * from the leader can raise it by more. Beside such a snapshot, the promise of an epoch may be missing too, which no
 * later record repeats; {@link #mayHidePromise} looks for that.
 *
 * <p>Used while a journal is folded, record by record. Whatever is not certain is a {@link CorruptDataException}.
 */
final class JournalLossAnalyzer {
    /** A disk with more gaps than this can't be trusted at all. */
    static final int GAPS_MAX = 64;

    static final int PROPOSALS_MAX = 1 << 16;

    final List<CorruptRange> gaps = new ArrayList<>();
    private final byte[] lost = {}; // instead of their transactions
    private int proposals;
    private @Nullable CorruptDataException damage;
    private @Nullable CorruptDataException unconfirmed; // the last one, until the history is seen to go on behind it
    private int gapsBeforeEpochs; // so many are followed by a record of the epochs

    /**
     * Assumes that the missing records were the next proposals of the epoch; what follows in the journal must confirm
     * it.
     */
    void add(CorruptRange gap, CorruptDataException why, JournalReplayer fold) throws CorruptDataException {
        proposals += gap.count();
        boolean fits = Zxid.counter(gap.after()) + gap.count() <= Zxid.COUNTER_MAX;
        if (unconfirmed != null || gaps.size() == GAPS_MAX || proposals > PROPOSALS_MAX || !fits) {
            throw why;
        }
        gaps.add(gap);
        damage = damage == null ? why : damage;
        unconfirmed = gap.count() == 0 ? null : why;
        for (long zxid = gap.after() + 1; zxid <= gap.last(); zxid++) {
            fold.apply(new JournalRecord.Append(new Proposal(zxid, lost)));
        }
    }

    /** What follows in the journal, before it is folded. */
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

    /** The next segment says where the history of this one ends. */
    void checkHead(SegmentHeader next, JournalReplayer fold) throws CorruptDataException {
        boolean same = fold.last() == next.base() && fold.epochs().equals(next.epochs());
        if (!same && damage != null) {
            throw damage;
        }
        unconfirmed = null;
    }

    /**
     * Nothing follows.
     *
     * @param segment the last one
     * @param durable how many of its records were so for sure: of what is missing behind that, nothing was promised to
     *     anybody, and perhaps nobody else has it
     */
    void checkEnd(int segment, int durable) throws CorruptDataException {
        if (unconfirmed != null) {
            throw unconfirmed;
        }
        for (CorruptRange gap : gaps) {
            if (gap.segment() == segment && gap.end() > durable && damage != null) {
                throw damage;
            }
        }
    }

    /** The first place where something is missing, and how that is known; null if nothing is. */
    @Nullable
    CorruptDataException damage() {
        return damage;
    }

    /** Whether this proposal only takes the place of a lost one. */
    boolean isLost(Proposal proposal) {
        return !proposal.isElsewhere() && proposal.txn() == lost;
    }

    /**
     * Whether one of these snapshots may have been taken over in a gap, and an epoch promised there that is named
     * nowhere else. It would still be one of them: others are taken only when the epoch has been entered, which is a
     * record too.
     */
    boolean mayHidePromise(List<Long> snapshots) {
        return gaps.stream()
                .skip(gapsBeforeEpochs)
                .anyMatch(gap -> snapshots.stream().anyMatch(zxid -> zxid > gap.after() + 1 && zxid <= gap.last()));
    }
}
