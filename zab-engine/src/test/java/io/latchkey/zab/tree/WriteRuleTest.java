package io.latchkey.zab.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.tree.Submission.Note;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteRuleTest {
    private final List<String> invocations = new ArrayList<>();

    /** Creates a new znode under /latchkey/history for each write under /config. */
    private List<Txn> record(DataTree before, Txn op, WriteRule.Context context) {
        invocations.add(op.getClass().getSimpleName());
        String path = path(op);
        if (!path.startsWith("/config/")) {
            return List.of();
        }
        ZNode history = before.node("/latchkey/history");
        String name = "/latchkey/history/" + history.createCount() + "-"
                + path.substring(8).replace('/', '.');
        return List.of(new Txn.Create(name, data(op), Acl.OPEN, NodeKind.PERSISTENT, 0));
    }

    private static String path(Txn op) {
        return switch (op) {
            case Txn.Create t -> t.path();
            case Txn.SetData t -> t.path();
            case Txn.SetAcl t -> t.path();
            case Txn.Delete t -> t.path();
            case Txn.Noop _,
                    Txn.Multi _,
                    Txn.Extended _,
                    Txn.OpenSession _,
                    Txn.AttachSession _,
                    Txn.CloseSession _,
                    Txn.CloseCrowdedSession _,
                    Txn.Failed _ -> throw new AssertionError("not an operation on a znode: " + op);
        };
    }

    private static byte[] data(Txn op) {
        return op instanceof Txn.Create t && t.data() != null ? t.data() : new byte[0];
    }

    private final Leader leader = new Leader((Leader.Adding) this::record);

    private List<String> history() {
        return leader.tree().node("/latchkey/history").childNames().stream()
                .sorted()
                .toList();
    }

    @Test
    void rule_additions_commit_with_the_op_and_are_hidden_from_its_result() {
        Result result = leader.create("/config/a");
        assertThat(result).isInstanceOf(Result.Created.class).extracting("path").isEqualTo("/config/a");
        assertThat(leader.txn()).isInstanceOf(Txn.Extended.class);
        assertThat(history()).containsExactly("0-a");
        assertThat(leader.stat("/latchkey/history/0-a").czxid())
                .isEqualTo(leader.tree().zxid());
        assertThat(leader.stat("/config/a").czxid()).isEqualTo(leader.tree().zxid());
        assertThat(leader.changes()).hasSize(2);
    }

    @Test
    void rule_is_not_invoked_for_transactions_that_rules_add() {
        leader.create("/config/a");
        assertThat(invocations).containsExactly("Create");
    }

    @Test
    void rule_that_adds_nothing_leaves_the_transaction_unchanged() {
        leader.create("/a");
        assertThat(leader.txn()).isInstanceOf(Txn.Create.class);
    }

    @Test
    void rule_sees_each_op_of_a_multi_with_the_intermediate_tree() {
        Result result = leader.multi(
                new Request.Create("/config/a", null, Acl.OPEN, CreateMode.PERSISTENT),
                new Request.Check("/config/a", -1),
                new Request.SetData("/config/a", null, 0),
                new Request.Delete("/config/a", -1));
        assertThat(((Result.Multi) result).ops()).hasSize(4);
        assertThat(history()).containsExactly("0-a", "1-a", "2-a");
        assertThat(invocations).containsExactly("Create", "SetData", "Delete");
    }

    @Test
    void rule_additions_are_rolled_back_with_a_failed_multi() {
        leader.multi(
                new Request.Create("/config/a", null, Acl.OPEN, CreateMode.PERSISTENT), new Request.Check("/none", -1));
        assertThat(history()).isEmpty();
    }

    @Test
    void rule_is_not_invoked_for_failed_or_no_op_requests() {
        leader.delete("/config/none");
        leader.submit(new Request.Sync());
        leader.submit(new Request.Check("/config", -1));
        assertThat(invocations).isEmpty();
    }

    @Test
    void rule_is_invoked_for_set_acl_and_container_reaping() {
        leader.create("/config/c", CreateMode.CONTAINER);
        leader.create("/config/c/x");
        leader.delete("/config/c/x");
        leader.submit(new Request.SetAcl("/config/c", Acl.OPEN, -1));
        leader.submit(Submission.ofServer(new Request.ReapContainer("/config/c")));
        assertThat(invocations).containsExactly("Create", "Create", "Delete", "SetAcl", "Delete");
        assertThat(history()).containsExactly("0-c", "1-c.x", "2-c.x", "3-c", "4-c");
    }

    @Test
    void session_close_invokes_rules_only_for_config_ephemerals() {
        leader.open(5).create("/e", CreateMode.EPHEMERAL);
        leader.create("/config/a", CreateMode.EPHEMERAL);
        leader.create("/config/b", CreateMode.EPHEMERAL);
        invocations.clear();
        assertThat(leader.submit(new Request.CloseSession(5))).isEqualTo(new Result.Done());
        assertThat(invocations).containsExactly("Delete", "Delete");
        assertThat(history()).containsExactly("0-a", "1-b", "2-a", "3-b");
        assertThat(leader.tree().node("/config").childCount()).isZero();
        assertThat(((Txn.Extended) leader.txn()).main()).isInstanceOf(Txn.CloseSession.class);
    }

    @Test
    void session_close_without_config_ephemerals_is_a_plain_transaction() {
        leader.open(5).create("/e", CreateMode.EPHEMERAL);
        leader.submit(new Request.CloseSession(5));
        assertThat(leader.txn()).isInstanceOf(Txn.CloseSession.class);
    }

    @Test
    void rule_context_contains_the_caller_and_the_note() {
        List<WriteRule.Context> contexts = new ArrayList<>();
        Leader other = new Leader((Leader.Adding) (before, op, context) -> {
            contexts.add(context);
            return List.of();
        });
        Note note = new Note("ann", "half a pair: \ud800");
        Caller ann = new Caller(List.of(new Id("digest", "ann:hash")), false);
        Request create = new Request.Create("/a", null, Acl.OPEN, CreateMode.PERSISTENT);
        other.submit(new Submission(0, 0, ann, note, create));
        assertThat(contexts).containsExactly(new WriteRule.Context(other.tree().zxid(), other.timeMs(), 0, ann, note));
    }

    @Test
    void rules_are_applied_in_order() {
        Leader.Adding first =
                (b, op, c) -> op instanceof Txn.SetAcl ? List.of() : List.of(create("/latchkey/history/first"));
        Leader.Adding second = (b, op, c) -> List.of(create("/latchkey/history/first/second"));
        Leader other = new Leader(first, second);
        other.create("/a");
        assertThat(other.tree().node("/latchkey/history/first/second")).isNotNull();
    }

    private static Txn create(String path) {
        return new Txn.Create(path, null, Acl.OPEN, NodeKind.PERSISTENT, 0);
    }

    @Test
    void inapplicable_rule_addition_is_an_inconsistency() {
        Leader other = new Leader((Leader.Adding) (b, op, c) -> List.of(new Txn.Delete("/none")));
        assertThatThrownBy(() -> other.create("/a")).isInstanceOf(InconsistentStateException.class);
    }
}
