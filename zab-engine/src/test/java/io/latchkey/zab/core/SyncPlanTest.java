package io.latchkey.zab.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class SyncPlanTest {
    private static final History LEADER =
            history(zxid(1, 2), zxid(1, 2), zxid(1, 3), zxid(1, 4), zxid(3, 1), zxid(3, 2));

    @Test
    void learner_with_a_prefix_of_the_leader_history_keeps_it() {
        assertThat(plan(zxid(1, 2), zxid(1, 3))).isEqualTo(new SyncPlan.Truncate(zxid(1, 3)));
        assertThat(plan(zxid(1, 3), zxid(3, 1), zxid(1, 4))).isEqualTo(new SyncPlan.Truncate(zxid(3, 1)));
    }

    @Test
    void learner_ahead_in_the_same_epoch_is_truncated() {
        assertThat(plan(zxid(1, 3), zxid(3, 9), zxid(1, 4))).isEqualTo(new SyncPlan.Truncate(zxid(3, 2)));
    }

    @Test
    void learner_with_an_unknown_epoch_is_truncated_to_the_divergence_point() {
        assertThat(plan(zxid(1, 3), zxid(2, 7), zxid(1, 9))).isEqualTo(new SyncPlan.Truncate(zxid(1, 4)));
        assertThat(plan(zxid(1, 3), zxid(2, 7))).isEqualTo(new SyncPlan.Truncate(zxid(1, 3)));
    }

    @Test
    void learner_without_uncommitted_proposals_syncs_from_its_commit_point() {
        assertThat(plan(zxid(3, 1))).isEqualTo(new SyncPlan.Truncate(zxid(3, 1)));
        assertThat(plan(zxid(1, 2))).isEqualTo(new SyncPlan.Truncate(zxid(1, 2)));
    }

    @Test
    void commit_point_that_the_leader_never_had_is_not_common() {
        assertThat(plan(zxid(2, 7))).isEqualTo(new SyncPlan.Truncate(zxid(1, 4)));
        assertThat(plan(zxid(9, 1))).isEqualTo(new SyncPlan.Truncate(zxid(3, 2)));
    }

    @Test
    void learner_below_the_history_floor_gets_a_snapshot() {
        assertThat(plan(zxid(1, 1))).isEqualTo(new SyncPlan.Snapshot());
        assertThat(plan(Zxid.NONE)).isEqualTo(new SyncPlan.Snapshot());
        // the learner's log ends before the leader's retained history starts
        assertThat(plan(Zxid.NONE, zxid(1, 1))).isEqualTo(new SyncPlan.Snapshot());
    }

    @Test
    void learner_whose_log_reaches_the_floor_needs_no_snapshot() {
        assertThat(plan(Zxid.NONE, zxid(1, 2))).isEqualTo(new SyncPlan.Truncate(zxid(1, 2)));
    }

    @Test
    void empty_leader_history_truncates_the_whole_learner_log() {
        History empty = history(Zxid.NONE, Zxid.NONE);
        assertThat(SyncPlan.of(List.of(), Zxid.NONE, empty, Long.MAX_VALUE))
                .isEqualTo(new SyncPlan.Truncate(Zxid.NONE));
        assertThat(SyncPlan.of(List.of(zxid(1, 1)), Zxid.NONE, empty, Long.MAX_VALUE))
                .isEqualTo(new SyncPlan.Truncate(Zxid.NONE));
    }

    @Test
    void large_diff_becomes_a_snapshot_unless_it_would_discard_newer_proposals() {
        History leader = new History(
                zxid(1, 0),
                List.of(tenBytes(1), tenBytes(2), tenBytes(3), tenBytes(4)),
                zxid(1, 0),
                new ConfigHistory(QuorumConfig.majorityOf(1), null));
        assertThat(SyncPlan.of(List.of(), zxid(1, 1), leader, 20)).isEqualTo(new SyncPlan.Truncate(zxid(1, 1)));
        leader.commitTo(zxid(1, 3), new Outbox(1)::deliver);
        assertThat(SyncPlan.of(List.of(), zxid(1, 1), leader, 20)).isEqualTo(new SyncPlan.Truncate(zxid(1, 1)));
        assertThat(SyncPlan.of(List.of(), zxid(1, 1), leader, 19)).isEqualTo(new SyncPlan.Snapshot());
        assertThat(SyncPlan.of(List.of(zxid(1, 2)), zxid(1, 0), leader, 10))
                .isEqualTo(new SyncPlan.Truncate(zxid(1, 2)));
        // beyond the leader's known commit point, so the learner may hold one of the few copies
        assertThat(SyncPlan.of(List.of(zxid(1, 4)), zxid(1, 0), leader, 0))
                .isEqualTo(new SyncPlan.Truncate(zxid(1, 4)));
    }

    private static Proposal tenBytes(long counter) {
        return new Proposal(zxid(1, counter), new byte[10]);
    }

    private static SyncPlan plan(long committed, Long... epochEnds) {
        return SyncPlan.of(List.of(epochEnds), committed, LEADER, Long.MAX_VALUE);
    }

    static History history(long floor, long snapshot, long... zxids) {
        return new History(
                floor,
                Arrays.stream(zxids).mapToObj(z -> new Proposal(z, new byte[0])).toList(),
                snapshot,
                new ConfigHistory(QuorumConfig.majorityOf(1), null));
    }

    private static long zxid(long epoch, long counter) {
        return Zxid.of(epoch, counter);
    }
}
