package io.latchkey.zab.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests quorum membership and commit tracking. */
class QuorumTest {
    private final QuorumConfig three = QuorumConfig.majorityOf(7, 2, 200);

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3"})
    void quorum_is_a_strict_majority(int voters, int needed) {
        int[] ids = new int[voters];
        for (int i = 0; i < voters; i++) {
            ids[i] = i + 1;
        }
        QuorumConfig quorum = QuorumConfig.majorityOf(ids);
        assertThat(quorum.isQuorum(m -> m.id() <= needed)).isTrue();
        assertThat(quorum.isQuorum(m -> m.id() < needed)).isFalse();
    }

    @Test
    void voter_is_identified_by_server_id_and_disk() {
        assertThat(three.ids()).containsExactly(2, 7, 200);
        assertThat(three.isVoter(7)).isTrue();
        assertThat(three.isVoter(8)).isFalse();
        assertThat(three.isVoter(7, 0)).isTrue();
        assertThat(three.isVoter(7, 1)).as("a different disk label").isFalse();
        QuorumConfig withObserver = QuorumConfig.of(List.of(Member.voter(1, "a"), Member.observer(2, "b")));
        assertThat(withObserver.isVoter(2)).isFalse();
        assertThat(withObserver.member(2)).isEqualTo(Member.observer(2, "b"));
        assertThat(withObserver.member(3)).isNull();
    }

    @Test
    void a_server_that_joined_later_is_not_described_as_having_lost_a_disk() {
        assertThat(QuorumConfig.of(
                        List.of(Member.voter(1, ""), Member.voter(4, "").withDisk(77))))
                .hasToString("[1, 4 with disk label 77]");
    }

    @Test
    void quorum_uses_weights_and_ignores_observers() {
        QuorumConfig weighted = QuorumConfig.of(List.of(
                Member.voter(1, ""),
                Member.voter(2, ""),
                new Member(3, Member.MemberType.VOTER, 3, 0, ""),
                Member.observer(4, "")));
        assertThat(weighted.isQuorum(m -> m.id() == 3)).as("3 of 5").isTrue();
        assertThat(weighted.isQuorum(m -> m.id() != 3)).as("2 of 5").isFalse();
        assertThat(weighted.reachedByQuorum(m -> m.id() == 3 ? 5 : 9)).isEqualTo(5);
    }

    @Test
    void joint_quorum_requires_a_majority_of_both_configurations() {
        QuorumConfig joint = three.jointWith(List.of(Member.voter(1, ""), Member.voter(2, ""), Member.voter(3, "")));
        assertThat(joint.isJoint()).isTrue();
        assertThat(joint.isQuorum(m -> m.id() <= 2))
                .as("only one member of the old configuration")
                .isFalse();
        assertThat(joint.isQuorum(m -> m.id() == 2 || m.id() >= 7))
                .as("only one member of the new configuration")
                .isFalse();
        assertThat(joint.isQuorum(m -> m.id() == 2 || m.id() == 3 || m.id() == 7))
                .isTrue();
        assertThat(joint.reachedByQuorum(m -> m.id())).isEqualTo(2);
        assertThat(joint.settled().isJoint()).isFalse();
        assertThat(joint.settled().ids()).containsExactly(1, 2, 3);
        assertThatThrownBy(() -> joint.jointWith(three.members()))
                .isInstanceOf(InvariantViolationError.class)
                .hasMessageContaining("membership change");
    }

    @Test
    void empty_out_of_range_and_duplicate_server_ids_are_rejected() {
        assertThatThrownBy(QuorumConfig::majorityOf)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("voter");
        assertThatThrownBy(() -> QuorumConfig.majorityOf(1, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("server ID", "0");
        assertThatThrownBy(() -> QuorumConfig.majorityOf(255))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("server ID", "255");
        assertThatThrownBy(() -> QuorumConfig.majorityOf(3, 1, 3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("duplicate", "3");
    }

    @Test
    void highest_value_acknowledged_by_a_quorum_is_the_median() {
        assertThat(three.reachedByQuorum(m -> m.id() == 2 ? 5 : m.id() == 7 ? 9 : 1))
                .isEqualTo(5);
        assertThat(three.reachedByQuorum(m -> m.id() == 7 ? 9 : -1)).isEqualTo(-1);
    }

    @Test
    void acks_are_cumulative_and_each_voter_counts_once() {
        CommitTracker tracker = new CommitTracker(three);
        assertThat(tracker.commitPoint()).isNegative();
        assertThat(tracker.ack(2, 0, 5)).isFalse();
        assertThat(tracker.ack(2, 0, 7)).as("the same voter again").isFalse();
        assertThat(tracker.ack(200, 0, 6)).isTrue();
        assertThat(tracker.commitPoint()).isEqualTo(6);
        assertThat(tracker.ack(200, 0, 6)).isFalse();
        assertThat(tracker.ack(200, 0, 4)).as("a late ack").isFalse();
        assertThat(tracker.acked(200)).isEqualTo(6);
        assertThat(tracker.ack(7, 0, 3)).as("an ack below the commit point").isFalse();
        assertThat(tracker.ack(7, 0, 7)).isTrue();
        assertThat(tracker.commitPoint()).isEqualTo(7);
    }

    @Test
    void forgetting_a_voter_drops_its_ack_but_keeps_the_commit_point() {
        CommitTracker tracker = new CommitTracker(three);
        tracker.ack(2, 0, 5);
        tracker.ack(7, 0, 5);
        tracker.forget(7);
        assertThat(tracker.commitPoint()).isEqualTo(5);
        assertThat(tracker.ack(2, 0, 9)).isFalse();
        assertThat(tracker.ack(200, 0, 8)).isTrue();
        assertThat(tracker.commitPoint()).isEqualTo(8);
    }

    @Test
    void ack_from_a_non_voter_or_a_replaced_disk_does_not_count() {
        CommitTracker tracker = new CommitTracker(three);
        tracker.ack(2, 0, 5);
        assertThat(tracker.ack(3, 0, 5)).as("a non-member").isFalse();
        assertThat(tracker.ack(7, 1, 5)).as("a different disk label").isFalse();
        assertThat(tracker.acked(7)).isEqualTo(5);
        assertThat(tracker.ack(7, 0, 4))
                .as("the matching disk label discards acks of the other disk")
                .isTrue();
        assertThat(tracker.commitPoint()).isEqualTo(4);
    }

    @Test
    void commit_needs_both_quorums_after_a_change_to_a_joint_configuration() {
        CommitTracker tracker = new CommitTracker(three);
        tracker.ack(2, 0, 5);
        tracker.ack(7, 0, 5);
        tracker.changeTo(three.jointWith(QuorumConfig.majorityOf(1, 2, 3).members()));
        assertThat(tracker.ack(2, 0, 6)).isFalse();
        assertThat(tracker.ack(7, 0, 6)).as("a quorum of the old configuration").isFalse();
        assertThat(tracker.ack(3, 0, 6)).as("a quorum of both configurations").isTrue();
        assertThat(tracker.commitPoint()).isEqualTo(6);
    }

    @Test
    void votes_are_ordered_by_epoch_then_zxid_then_id() {
        Vote vote = new Vote(2, 20, 2);
        assertThat(vote)
                .isLessThan(new Vote(3, 1, 1))
                .isLessThan(new Vote(2, 21, 1))
                .isLessThan(new Vote(2, 20, 3));
        assertThat(vote).isEqualByComparingTo(new Vote(2, 20, 2));
    }

    @Test
    void invalid_zab_config_values_are_rejected() {
        assertThatThrownBy(() -> ZabConfig.of(0, three))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("server ID");
        assertThatThrownBy(() -> new ZabConfig(7, three, 0, 2, 2, 2, 0, 0, 1, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("electionQuietTicks");
        assertThatThrownBy(() -> new ZabConfig(7, three, 1, 2, 2, 2, -1, 0, 1, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("historyKeep");
        assertThatThrownBy(() -> new ZabConfig(7, three, 1, 2, 2, 2, 0, 0, 0, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("epochTxnsMax");
        assertThatThrownBy(() -> new ZabConfig(7, three, 1, 2, 2, 2, 0, 0, Zxid.COUNTER_MAX + 1, 0))
                .hasMessageContaining("between 1 and 4294967295");
        assertThatThrownBy(() -> new ZabConfig(7, three, 1, 2, 2, 2, 0, 0, 256, Zxid.LATE_START))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("epochTxnsMax", "255");
        assertThatThrownBy(() -> new ZabConfig(7, three, 1, 2, 2, 2, 0, 0, 1, 7))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("epochStart");
    }
}
