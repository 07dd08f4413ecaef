package io.latchkey.zab.storage;

import io.latchkey.zab.core.DurableState;
import io.latchkey.zab.core.Proposal;

/** One durable step of a server's history. Recovery replays them in order. */
public sealed interface JournalRecord {
    record Append(Proposal proposal) implements JournalRecord {}

    /** Invalidates all proposals above {@code keepTo}. */
    record Truncate(long keepTo) implements JournalRecord {}

    /** Invalidates all earlier proposals. The history starts after the snapshot at {@code zxid}. */
    record Install(long zxid) implements JournalRecord {}

    /** @param disk the disk label; see {@link DurableState#disk} */
    record Epochs(long acceptedEpoch, long currentEpoch, long disk) implements JournalRecord {
        /** The initial state of an empty journal. */
        static final Epochs NONE = new Epochs(0, 0, DurableState.UNLABELLED);

        /**
         * The state after quarantining a disk's data. Having promised the first epoch signals that the cluster is
         * not new, so that several such disks cannot become its initial voters and lose the data.
         */
        static final Epochs QUARANTINED = new Epochs(1, 0, DurableState.UNLABELLED);
    }
}
