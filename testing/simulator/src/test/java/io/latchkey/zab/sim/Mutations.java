package io.latchkey.zab.sim;

import io.latchkey.zab.storage.JournalBytes;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Known kinds of bugs, planted deliberately to verify that the checkers detect them. */
enum Mutations {
    ACK_BEFORE_SYNC("a follower acknowledges proposals before they are on disk", QuorumMutations.AckBeforeSync::new),
    NEWLEADER_ACK_BEFORE_SYNC(
            "NEWLEADER is acknowledged before the history is on disk", QuorumMutations.NewLeaderAckBeforeSync::new),
    EPOCH_BEFORE_LOG("currentEpoch is persisted before the history", EpochMutations.EpochBeforeLog::new),
    PROMISE_BEFORE_SYNC("an epoch is promised before the promise is on disk", EpochMutations.PromiseBeforeSync::new),
    PROMISE_TWICE("an epoch promised before counts as promised again", EpochMutations.PromiseTwice::new),
    VOTE_WITHOUT_HISTORY(
            "votes and epoch acks ignore which history is more recent", EpochMutations.VoteWithoutHistory::new),
    LEADER_COUNTS_UNSYNCED("the leader counts its own ack before its fsync", QuorumMutations.LeaderCountsUnsynced::new),
    ACK_COUNTED_TWICE("one voter's ack is counted for two voters", QuorumMutations.AckCountedTwice::new),
    OBSERVER_COUNTED("an observer's promises and acks count as a voter's", QuorumMutations.ObserverCounted::new),
    ONE_SIDE_OF_JOINT("a joint quorum requires only the new members", QuorumMutations.OneSideOfJoint::new),
    COMMIT_OUT_OF_ORDER("two transactions committed together are reordered", QuorumMutations.CommitOutOfOrder::new),
    TAIL_DROPPED("a restarted server drops its uncommitted tail", DiskMutations.TailDropped::new),
    TRUNC_SKIPPED("a follower ignores TRUNC", SyncMutations.TruncSkipped::new),
    TRUNC_NOT_ON_DISK("a follower truncates in memory only", DiskMutations.TruncNotOnDisk::new),
    HOLE_IN_DIFF("a proposal is missing from a DIFF", SyncMutations.HoleInDiff::new),
    GAP_AFTER_SNAP("proposals between snapshot and NEWLEADER are not sent", SyncMutations.GapAfterSnap::new),
    COMMITS_BEFORE_UPTODATE_LOST("commits during synchronization are not applied", SyncMutations.CommitsLost::new),
    OLD_ROLE_KEEPS_WRITING("writes of a previous role land after those of the next", DiskMutations.OldRoleWrites::new),
    SNAP_NOT_ON_DISK("a snapshot from the leader is kept in memory only", DiskMutations.SnapNotOnDisk::new),
    SNAPSHOT_MISLABELLED("a snapshot is labeled with a later zxid", DiskMutations.SnapshotMislabelled::new),
    FAILED_SYNC_IGNORED("a server continues after a failed fsync", DiskMutations.FailedSyncIgnored::new),
    IF_DURABLE_FORGOTTEN(
            "a follower commits the leader's durable proposals before its own fsync",
            QuorumMutations.IfDurableForgotten::new),
    QUORUM_OF_TWO(
            "a follower treats itself and the leader as a quorum when they are not", QuorumMutations.QuorumOfTwo::new),
    PROPOSALS_BEFORE_UPTODATE_DROPPED(
            "proposals between NEWLEADER and UPTODATE are dropped", SyncMutations.ProposalsBeforeUpToDateDropped::new),
    DIFF_INSTEAD_OF_SNAP("proposals are sent without the snapshot before them", SyncMutations.DiffInsteadOfSnap::new),
    UNCOMMITTED_APPLIED("a leader applies uncommitted proposals", QuorumMutations.UncommittedApplied::new),
    CLOSE_LEAVES_EPHEMERALS(
            "a replica keeps the ephemerals of a closed session", ReplicaMutations.CloseLeavesEphemerals::new),
    TRUNC_TOO_FAR(
            FaultProfile.CRASHES,
            "a history of another epoch is truncated to the follower's commit point",
            SyncMutations.TruncTooFar::new),
    TRUNC_TO_UNKNOWN(
            "TRUNC specifies the leader's last zxid regardless of the follower's history",
            SyncMutations.TruncToUnknown::new),
    HALF_A_MULTI("a replica applies only part of a multi", ReplicaMutations.HalfAMulti::new),
    LEADER_PROMISE_BEFORE_SYNC(
            "a leader serves an epoch that it has not persisted", EpochMutations.LeaderPromiseBeforeSync::new),
    VOTE_BY_COUNTER("votes compare counters and ignore epochs", EpochMutations.VoteByCounter::new),
    COUNTER_ROLLS_OVER("the zxid counter overflows into the epoch", EpochMutations.CounterRollsOver::new),
    TRUNC_TO_UNKNOWN_IGNORED(
            "a TRUNC to a zxid that the follower does not have does nothing", SyncMutations.TruncToUnknownIgnored::new),
    SNAP_INSTEAD_OF_DIFF(
            "SNAP is sent to a follower that is ahead of the leader's commit point",
            SyncMutations.SnapInsteadOfDiff::new),
    DAMAGE_TAKEN_FOR_TORN("recovery treats a corrupt record as a torn tail", DiskMutations.DamageTakenForTorn::new),
    EMPTY_DISK_VOTES("a server with a replaced disk retains its vote", DiskMutations.EmptyDiskVotes::new),
    CHECKSUMS_IGNORED("recovery accepts a torn record", DiskMutations.ChecksumsIgnored::new),
    SEGMENT_NAMES_NOT_SYNCED(
            "the directory is not fsynced after a journal segment is created",
            () -> new SectorMutations(JournalBytes.PlantedBug.NAMES_NOT_SYNCED)),
    SEGMENTS_ROLL_UNSYNCED(
            "a journal segment starts before the previous one is durable",
            () -> new SectorMutations(JournalBytes.PlantedBug.ROLLS_UNSYNCED)),
    RECOVERED_NOT_SYNCED(
            "recovery does not fsync the recovered data",
            () -> new SectorMutations(JournalBytes.PlantedBug.RECOVERED_UNSYNCED)),
    HOLES_SKIPPED(
            "recovery continues after an incomplete record",
            () -> new SectorMutations(JournalBytes.PlantedBug.HOLES_SKIPPED)),
    MARKS_IGNORED(
            "recovery accepts stale records of a recycled segment",
            () -> new SectorMutations(JournalBytes.PlantedBug.MARKS_IGNORED)),
    NEWEST_VERSION_SPOKEN(
            "a server uses its newest protocol version with all peers", VersionMutations.NewestSpoken::new),
    BOND_TAKEN_TWICE(
            FaultProfile.STALE,
            "a leader accepts a follower session from its previous term",
            FollowerSessionMutations.TakenTwice::new),
    HANDED_TO_LAGGARD(
            "leadership is transferred to the most lagging follower without comparing histories",
            FollowerSessionMutations.HandedToLaggard::new),
    CONFIG_WHEN_COMMITTED(
            FaultProfile.CHANGES,
            "a configuration takes effect only when committed",
            QuorumMutations.ConfigWhenCommitted::new),
    BOND_NUMBERS_IGNORED("messages of an old follower session are accepted", SyncMutations.BondsIgnored::new);

    private static final int NODES = 3; // if a profile is specified

    private final @Nullable FaultProfile profile;
    private final String description;
    private final Supplier<Mutation> factory;

    Mutations(String description, Supplier<Mutation> factory) {
        this(null, description, factory);
    }

    /**
     * @param profile the profile, with three servers, for a bug that rarely shows otherwise; null to derive it from the
     *     seed
     */
    Mutations(@Nullable FaultProfile profile, String description, Supplier<Mutation> factory) {
        this.profile = profile;
        this.description = description;
        this.factory = factory;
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
