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
    EPOCH_BEFORE_LOG(1, "currentEpoch gets to disk before the history does", EpochMutations.EpochBeforeLog::new),
    PROMISE_BEFORE_SYNC(1, "an epoch is promised before the promise is on disk", EpochMutations.PromiseBeforeSync::new),
    PROMISE_TWICE(1, "an epoch promised before counts as promised again", EpochMutations.PromiseTwice::new),
    VOTE_WITHOUT_HISTORY(
            1, "votes and epoch acks ignore who has the more recent history", EpochMutations.VoteWithoutHistory::new),
    LEADER_COUNTS_UNSYNCED(
            1, "the leader counts itself before its own disk", QuorumMutations.LeaderCountsUnsynced::new),
    ACK_COUNTED_TWICE(1, "one voter's ack counts for another too", QuorumMutations.AckCountedTwice::new),
    OBSERVER_COUNTED(2, "an observer's promises and acks count as a voter's", QuorumMutations.ObserverCounted::new),
    ONE_SIDE_OF_JOINT(19, "a joint quorum is one of the new members only", QuorumMutations.OneSideOfJoint::new),
    COMMIT_OUT_OF_ORDER(1, "two transactions committed together change places", QuorumMutations.CommitOutOfOrder::new),
    TAIL_DROPPED(2, "a restarted server forgets what it does not know to be committed", DiskMutations.TailDropped::new),
    TRUNC_SKIPPED(1, "a follower does not truncate when told to", SyncMutations.TruncSkipped::new),
    TRUNC_NOT_ON_DISK(32, "a follower truncates in memory only", DiskMutations.TruncNotOnDisk::new),
    HOLE_IN_DIFF(1, "a proposal is missing from a DIFF", SyncMutations.HoleInDiff::new),
    GAP_AFTER_SNAP(12, "proposals between snapshot and NEWLEADER are not sent", SyncMutations.GapAfterSnap::new),
    COMMITS_BEFORE_UPTODATE_LOST(
            1, "what was committed during synchronization is not applied", SyncMutations.CommitsLost::new),
    OLD_ROLE_KEEPS_WRITING(
            76, "writes of a role that has ended land behind those of the next", DiskMutations.OldRoleWrites::new),
    SNAP_NOT_ON_DISK(4, "a snapshot from the leader is kept in memory only", DiskMutations.SnapNotOnDisk::new),
    SNAPSHOT_MISLABELLED(
            3, "a snapshot is said to be of a later zxid than it is", DiskMutations.SnapshotMislabelled::new),
    FAILED_SYNC_IGNORED(3, "a server goes on after a failed sync", DiskMutations.FailedSyncIgnored::new),
    IF_DURABLE_FORGOTTEN(
            1,
            "a follower commits what the leader has before its own disk does",
            QuorumMutations.IfDurableForgotten::new),
    QUORUM_OF_TWO(
            3,
            "a follower commits what it and the leader have, where that is no quorum",
            QuorumMutations.QuorumOfTwo::new),
    PROPOSALS_BEFORE_UPTODATE_DROPPED(
            1,
            "what is proposed between NEWLEADER and UPTODATE is dropped",
            SyncMutations.ProposalsBeforeUpToDateDropped::new),
    DIFF_INSTEAD_OF_SNAP(
            4, "proposals are sent without the snapshot before them", SyncMutations.DiffInsteadOfSnap::new),
    UNCOMMITTED_APPLIED(1, "a leader applies what is not committed yet", QuorumMutations.UncommittedApplied::new),
    CLOSE_LEAVES_EPHEMERALS(
            1, "a replica keeps the ephemerals of a closed session", ReplicaMutations.CloseLeavesEphemerals::new),
    TRUNC_TOO_FAR(
            20,
            FaultProfile.CRASHES,
            "a history of another epoch is truncated to what the follower knows committed",
            SyncMutations.TruncTooFar::new),
    TRUNC_TO_UNKNOWN(
            1,
            "TRUNC names the end of the leader's history, whatever the follower has",
            SyncMutations.TruncToUnknown::new),
    HALF_A_MULTI(5, "a replica does only a part of a multi", ReplicaMutations.HalfAMulti::new),
    LEADER_PROMISE_BEFORE_SYNC(
            1, "a leader serves an epoch that its own disk does not know", EpochMutations.LeaderPromiseBeforeSync::new),
    VOTE_BY_COUNTER(1, "votes compare counters and ignore epochs", EpochMutations.VoteByCounter::new),
    COUNTER_ROLLS_OVER(1, "a full counter runs over into the epoch", EpochMutations.CounterRollsOver::new),
    TRUNC_TO_UNKNOWN_IGNORED(
            1,
            "a TRUNC to a zxid that the follower does not have does nothing",
            SyncMutations.TruncToUnknownIgnored::new),
    SNAP_INSTEAD_OF_DIFF(
            1,
            "SNAP is sent to a follower that holds more than the leader knows committed",
            SyncMutations.SnapInsteadOfDiff::new),
    DAMAGE_TAKEN_FOR_TORN(
            2,
            "recovery takes a damaged record for the torn end of the journal",
            DiskMutations.DamageTakenForTorn::new),
    EMPTY_DISK_VOTES(11, "an empty disk votes as the one before it did", DiskMutations.EmptyDiskVotes::new),
    CHECKSUMS_IGNORED(2, "recovery takes a torn record for whole", DiskMutations.ChecksumsIgnored::new),
    SEGMENT_NAMES_NOT_SYNCED(
            5,
            "the directory is not synced when a segment of the journal has begun",
            () -> new SectorMutations(JournalBytes.PlantedBug.NAMES_NOT_SYNCED)),
    SEGMENTS_ROLL_UNSYNCED(
            5,
            "a segment of the journal begins before the one before it is durable",
            () -> new SectorMutations(JournalBytes.PlantedBug.ROLLS_UNSYNCED)),
    RECOVERED_NOT_SYNCED(
            26,
            "a start does not sync what it has read",
            () -> new SectorMutations(JournalBytes.PlantedBug.RECOVERED_UNSYNCED)),
    HOLES_SKIPPED(
            26,
            "recovery goes on behind a record that is not whole",
            () -> new SectorMutations(JournalBytes.PlantedBug.HOLES_SKIPPED)),
    MARKS_IGNORED(
            26,
            "recovery takes for its own what an older segment has left",
            () -> new SectorMutations(JournalBytes.PlantedBug.MARKS_IGNORED)),
    NEWEST_VERSION_SPOKEN(
            32, "a server speaks its own newest version with everybody", VersionMutations.NewestSpoken::new),
    BOND_TAKEN_TWICE(
            153,
            FaultProfile.STALE,
            "a leader takes a bond that it had when it led before",
            FollowerSessionMutations.TakenTwice::new),
    HANDED_TO_LAGGARD(
            16,
            "leadership is handed to who has least, and who is named compares no histories",
            FollowerSessionMutations.HandedToLaggard::new),
    CONFIG_WHEN_COMMITTED(
            6,
            FaultProfile.CHANGES,
            "a configuration holds from when it is committed on",
            QuorumMutations.ConfigWhenCommitted::new),
    BOND_NUMBERS_IGNORED(
            8, "messages of an old bond between leader and follower are taken", SyncMutations.BondsIgnored::new);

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
