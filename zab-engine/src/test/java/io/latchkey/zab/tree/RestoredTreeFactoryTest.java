package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.Zxid;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the initial tree of a cluster that is restored from another cluster's tree. */
class RestoredTreeFactoryTest {
    private static final long RESTORE_ZXID = Zxid.of(1_000, 1);

    private final Leader leader = new Leader();

    private static DataTree restored(DataTree old, String... without) {
        return new RestoredTreeFactory(List.of()).of(old, RESTORE_ZXID, List.of(without));
    }

    @Test
    void restore_drops_sessions_and_membership_and_keeps_other_znodes() {
        leader.open(8).open(9);
        leader.in(8).create("/app", CreateMode.PERSISTENT);
        leader.in(8).create("/app/me", CreateMode.EPHEMERAL);
        leader.in(9).create("/locks/lock-", CreateMode.EPHEMERAL_SEQUENTIAL);
        leader.submit(Submission.ofServer(
                new Request.Create(Request.StoreMembers.PATH, new byte[] {1}, Acl.OPEN, CreateMode.PERSISTENT)));
        leader.submit(Submission.ofServer(
                new Request.SetData(Request.StoreMembers.ZOOKEEPER_PATH, new byte[] {2}, Request.ANY_VERSION)));
        DataTree old = leader.tree();
        assertThat(old.node(Request.StoreMembers.PATH)).isNotNull();

        DataTree tree = restored(old);

        assertThat(tree.sessions()).containsExactly(LockPause.session(tree));
        assertThat(tree.ephemeralCount()).isZero();
        assertThat(tree.queue("/locks").names()).isEmpty();
        assertThat(tree.node(Request.StoreMembers.PATH)).isNull();
        assertThat(tree.node(Request.StoreMembers.ZOOKEEPER_PATH).dataLength()).isZero();
        assertThat(tree.node("/app").stat().czxid())
                .isEqualTo(old.node("/app").stat().czxid());
        assertThat(Zxid.epoch(tree.zxid())).isEqualTo(Zxid.epoch(RESTORE_ZXID));
        assertThat(restored(old).digest()).as("on another server").isEqualTo(tree.digest());
    }

    @Test
    void restored_empty_tree_also_gets_a_zxid_in_the_new_epoch() {
        assertThat(restored(DataTree.empty()).zxid()).isEqualTo(RESTORE_ZXID);
    }

    @Test
    void excluded_paths_are_removed_with_their_subtrees() {
        leader.open(8);
        leader.in(8).create("/secret", CreateMode.PERSISTENT);
        leader.in(8).create("/secret/a", CreateMode.PERSISTENT);
        leader.in(8).create("/secret/a/b", CreateMode.PERSISTENT);

        DataTree tree = restored(leader.tree(), "/secret", "/never-was");

        assertThat(tree.node("/secret")).isNull();
        assertThat(tree.nodeCount())
                .as("including the restore marker")
                .isEqualTo(DataTree.empty().nodeCount() + 1);
    }
}
