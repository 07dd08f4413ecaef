package io.latchkey.zab.sim;

import io.latchkey.zab.storage.JournalBytes;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Known kinds of bugs, planted deliberately to verify that the checkers detect them. */
enum Mutations {
    ACK_BEFORE_SYNC(1, "a follower acknowledges proposals before they are on disk", QuorumMutations.AckBeforeSync::new),
    NEWLEADER_ACK_BEFORE_SYNC(
            1, "NEWLEADER is acknowledged before the history is on disk", QuorumMutations.NewLeaderAckBeforeSync::new),
    EPOCH_BEFORE_LOG(1, "currentEpoch is persisted before the history", EpochMutations.EpochBeforeLog::new),
    PROMISE_BEFORE_SYNC(1, "an epoch is promised before the promise is on disk", EpochMutations.PromiseBeforeSync::new),
    PROMISE_TWICE(1, "an epoch promised before counts as promised again", EpochMutations.PromiseTwice::new),
    VOTE_WITHOUT_HISTORY(
            1, "votes and epoch acks ignore which history is more recent", EpochMutations.VoteWithoutHistory::new),
    LEADER_COUNTS_UNSYNCED(
            1, "the leader counts its own ack before its fsync", QuorumMutations.LeaderCountsUnsynced::new),
    ACK_COUNTED_TWICE(1, "one voter's ack is counted for two voters", QuorumMutations.AckCountedTwice::new),
    OBSERVER_COUNTED(2, "an observer's promises and acks count as a voter's", QuorumMutations.ObserverCounted::new),
    ONE_SIDE_OF_JOINT(19, "a joint quorum requires only the new members", QuorumMutations.OneSideOfJoint::new),
    COMMIT_OUT_OF_ORDER(1, "two transactions committed together are reordered", QuorumMutations.CommitOutOfOrder::new),
    TAIL_DROPPED(2, "a restarted server drops its uncommitted tail", DiskMutations.TailDropped::new),
    TRUNC_SKIPPED(1, "a follower ignores TRUNC", SyncMutations.TruncSkipped::new),
    TRUNC_NOT_ON_DISK(32, "a follower truncates in memory only", DiskMutations.TruncNotOnDisk::new),
    HOLE_IN_DIFF(1, "a proposal is missing from a DIFF", SyncMutations.HoleInDiff::new),
    GAP_AFTER_SNAP(12, "proposals between snapshot and NEWLEADER are not sent", SyncMutations.GapAfterSnap::new),
    COMMITS_BEFORE_UPTODATE_LOST(1, "commits during synchronization are not applied", SyncMutations.CommitsLost::new),
    OLD_ROLE_KEEPS_WRITING(
            76, "writes of a previous role land after those of the next", DiskMutations.OldRoleWrites::new),
    SNAP_NOT_ON_DISK(4, "a snapshot from the leader is kept in memory only", DiskMutations.SnapNotOnDisk::new),
    SNAPSHOT_MISLABELLED(3, "a snapshot is labeled with a later zxid", DiskMutations.SnapshotMislabelled::new),
    FAILED_SYNC_IGNORED(3, "a server continues after a failed fsync", DiskMutations.FailedSyncIgnored::new),
    IF_DURABLE_FORGOTTEN(
            1,
            "a follower commits the leader's durable proposals before its own fsync",
            QuorumMutations.IfDurableForgotten::new),
    QUORUM_OF_TWO(
            3,
            "a follower treats itself and the leader as a quorum when they are not",
            QuorumMutations.QuorumOfTwo::new),
    PROPOSALS_BEFORE_UPTODATE_DROPPED(
            1,
            "proposals between NEWLEADER and UPTODATE are dropped",
            SyncMutations.ProposalsBeforeUpToDateDropped::new),
    DIFF_INSTEAD_OF_SNAP(
            4, "proposals are sent without the snapshot before them", SyncMutations.DiffInsteadOfSnap::new),
    UNCOMMITTED_APPLIED(1, "a leader applies uncommitted proposals", QuorumMutations.UncommittedApplied::new),
    CLOSE_LEAVES_EPHEMERALS(
            1, "a replica keeps the ephemerals of a closed session", ReplicaMutations.CloseLeavesEphemerals::new),
    TRUNC_TOO_FAR(
            20,
            FaultProfile.CRASHES,
            "a history of another epoch is truncated to the follower's commit point",
            SyncMutations.TruncTooFar::new),
    TRUNC_TO_UNKNOWN(
            1,
            "TRUNC specifies the leader's last zxid regardless of the follower's history",
            SyncMutations.TruncToUnknown::new),
    HALF_A_MULTI(5, "a replica applies only part of a multi", ReplicaMutations.HalfAMulti::new),
    LEADER_PROMISE_BEFORE_SYNC(
            1, "a leader serves an epoch that it has not persisted", EpochMutations.LeaderPromiseBeforeSync::new),
    VOTE_BY_COUNTER(1, "votes compare counters and ignore epochs", EpochMutations.VoteByCounter::new),
    COUNTER_ROLLS_OVER(1, "the zxid counter overflows into the epoch", EpochMutations.CounterRollsOver::new),
    TRUNC_TO_UNKNOWN_IGNORED(
            1,
            "a TRUNC to a zxid that the follower does not have does nothing",
            SyncMutations.TruncToUnknownIgnored::new),
    SNAP_INSTEAD_OF_DIFF(
            1,
            "SNAP is sent to a follower that is ahead of the leader's commit point",
            SyncMutations.SnapInsteadOfDiff::new),
    DAMAGE_TAKEN_FOR_TORN(2, "recovery treats a corrupt record as a torn tail", DiskMutations.DamageTakenForTorn::new),
    EMPTY_DISK_VOTES(11, "a server with a replaced disk retains its vote", DiskMutations.EmptyDiskVotes::new),
    CHECKSUMS_IGNORED(2, "recovery accepts a torn record", DiskMutations.ChecksumsIgnored::new),
    SEGMENT_NAMES_NOT_SYNCED(
            5,
            "the directory is not fsynced after a journal segment is created",
            () -> new SectorMutations(JournalBytes.PlantedBug.NAMES_NOT_SYNCED)),
    SEGMENTS_ROLL_UNSYNCED(
            5,
            "a journal segment starts before the previous one is durable",
            () -> new SectorMutations(JournalBytes.PlantedBug.ROLLS_UNSYNCED)),
    RECOVERED_NOT_SYNCED(
            26,
            "recovery does not fsync the recovered data",
            () -> new SectorMutations(JournalBytes.PlantedBug.RECOVERED_UNSYNCED)),
    HOLES_SKIPPED(
            26,
            "recovery continues after an incomplete record",
            () -> new SectorMutations(JournalBytes.PlantedBug.HOLES_SKIPPED)),
    MARKS_IGNORED(
            26,
            "recovery accepts stale records of a recycled segment",
            () -> new SectorMutations(JournalBytes.PlantedBug.MARKS_IGNORED)),
    NEWEST_VERSION_SPOKEN(
            32, "a server uses its newest protocol version with all peers", VersionMutations.NewestSpoken::new),
    BOND_TAKEN_TWICE(
            153,
            FaultProfile.STALE,
            "a leader accepts a follower session from its previous term",
            FollowerSessionMutations.TakenTwice::new),
    HANDED_TO_LAGGARD(
            16,
            "leadership is transferred to the most lagging follower without comparing histories",
            FollowerSessionMutations.HandedToLaggard::new),
    CONFIG_WHEN_COMMITTED(
            6,
            FaultProfile.CHANGES,
            "a configuration takes effect only when committed",
            QuorumMutations.ConfigWhenCommitted::new),
    BOND_NUMBERS_IGNORED(8, "messages of an old follower session are accepted", SyncMutations.BondsIgnored::new);

    private static final int NODES = 3; // if a profile is specified

    private final int foundAt;
    private final @Nullable FaultProfile profile;
    private final String description;
    private final Supplier<Mutation> factory;

    /**
     * @param foundAt the first seed that detects the bug
     */
    Mutations(int foundAt, String description, Supplier<Mutation> factory) {
        this(foundAt, null, description, factory);
    }

    /**
     * @param profile the profile, with three servers, for a bug that rarely shows otherwise; null to derive it from the
     *     seed
     */
    Mutations(int foundAt, @Nullable FaultProfile profile, String description, Supplier<Mutation> factory) {
        this.foundAt = foundAt;
        this.profile = profile;
        this.description = description;
        this.factory = factory;
    }

    /** Returns the first seed that is known to detect the bug. */
    int foundAt() {
        return foundAt;
    }

    /** Returns the run for a seed, without lock clients, which would only slow down the search. */
    Plan plan(long seed) {
        Plan plan = Plan.of(profile == null ? Setup.of(seed) : new Setup(seed, NODES, profile));
        return plan.withLockers(List.of());
    }

    String description() {
        return description;
    }

    /** Returns a new instance for each run. */
    Mutation plant() {
        return factory.get();
    }
}
