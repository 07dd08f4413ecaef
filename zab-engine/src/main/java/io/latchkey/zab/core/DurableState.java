package io.latchkey.zab.core;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The persistent state recovered at startup.
 *
 * @param disk the disk label: 0 for an initial voter, otherwise a unique positive number; {@link #UNLABELLED} for a
 *     disk that was never written
 * @param snapshotZxid the zxid of the newest usable snapshot, or {@link Zxid#NONE}
 * @param snapshotConfig the configuration as of that snapshot, or null if it never changed
 * @param log the accepted proposals above {@code floor}, in zxid order
 * @param floor the zxid after which the history starts, at most {@code snapshotZxid}. Proposals between the two are
 *     retained only so that slightly lagging followers can be synchronized with DIFF
 */
public record DurableState(
        long acceptedEpoch,
        long currentEpoch,
        long disk,
        long snapshotZxid,
        @Nullable QuorumConfig snapshotConfig,
        long floor,
        List<Proposal> log) {
    public static final long UNLABELLED = -1;

    /** The state of a disk that was never written. */
    public static final DurableState EMPTY = new DurableState(0, 0, UNLABELLED, Zxid.NONE, null, Zxid.NONE, List.of());

    /** Returns a copy with the given label, unless this state already has one. */
    public DurableState labelled(long freshLabel) {
        long label = disk == UNLABELLED ? freshLabel : disk;
        return new DurableState(acceptedEpoch, currentEpoch, label, snapshotZxid, snapshotConfig, floor, log);
    }

    /** Returns a copy with the given snapshot configuration. */
    public DurableState withConfig(@Nullable QuorumConfig config) {
        return new DurableState(acceptedEpoch, currentEpoch, disk, snapshotZxid, config, floor, log);
    }
}
