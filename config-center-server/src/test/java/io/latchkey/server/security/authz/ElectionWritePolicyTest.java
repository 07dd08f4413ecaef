package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.security.account.AccessChange;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the {@code lock election:} permission allows and denies on the client port. */
class ElectionWritePolicyTest {
    private static final long ANN = 1;
    private static final long BEN = 2;
    private static final String ENTRY = "_c_0af3-lock-";

    private final Leader leader = new Leader(new ClientPortAuthorizer());

    @BeforeEach
    void joinTwoCandidates() {
        leader.open(ANN).open(BEN);
        grant("lock election:shop/");
        leader.in(ANN);
        assertThat(acquire("/elections/shop/a")).isTrue();
        leader.in(BEN);
        assertThat(acquire("/elections/shop/a")).isTrue();
    }

    private void grant(String rule) {
        change(change -> change.put(new User("root", "hash", null, List.of(Role.ADMIN), false)));
        change(change -> change.put(new Role(Role.ANONYMOUS, List.of())));
        change(change -> change.put(new Role("candidate", List.of(Permission.parse(rule)))));
        change(change -> change.put(new User("c", null, null, List.of("candidate"), false)));
        leader.as(ClientPortAuthorizer.withIdentity(Leader.ANONYMOUS_CALLER, Identity.user("c")));
    }

    private void change(AccessChange.Plan plan) {
        leader.in(0).as(Caller.SERVER);
        assertThat(succeeds(new Request.Multi(AccessChange.plan(leader.tree(), plan))))
                .isTrue();
    }

    private boolean acquire(String queue) {
        return succeeds(
                new Request.Acquire(List.of(new Request.NewEntry(queue, 3, ENTRY, null)), Acl.OPEN, false, false));
    }

    private boolean succeeds(Request request) {
        return !(leader.submit(request) instanceof Result.Failed);
    }

    private boolean creates(String path, CreateMode mode) {
        return succeeds(new Request.Create(path, null, Acl.OPEN, mode));
    }

    private boolean deletes(String path) {
        return succeeds(new Request.Delete(path, Request.ANY_VERSION));
    }

    private boolean writes(String path) {
        return succeeds(new Request.SetData(path, new byte[] {1}, Request.ANY_VERSION));
    }

    private static String entry(int number) {
        return "/elections/shop/a/" + ENTRY + String.format("%010d", number);
    }

    @Test
    void candidate_can_delete_only_its_own_entry() {
        leader.in(BEN);
        assertThat(deletes(entry(0))).as("Ann's").isFalse();
        assertThat(writes(entry(0))).isFalse();
        assertThat(succeeds(new Request.SetAcl(entry(0), Acl.OPEN, Request.ANY_VERSION)))
                .isFalse();
        assertThat(deletes("/elections/shop/a")).isFalse();
        assertThat(deletes(entry(1))).as("the caller's own entry").isTrue();
    }

    @Test
    void only_the_leader_can_write_the_election_znode() {
        leader.in(BEN);
        assertThat(writes("/elections/shop/a")).isFalse();
        leader.in(ANN);
        assertThat(writes("/elections/shop/a")).isTrue();
        assertThat(deletes(entry(0))).isTrue();
        assertThat(writes("/elections/shop/a")).isFalse();
        leader.in(BEN);
        assertThat(writes("/elections/shop/a")).isTrue();
    }

    @Test
    void candidate_cannot_jump_the_queue_with_a_chosen_sequence_number() {
        assertThat(creates("/elections/shop/a/0-lock--000000001", CreateMode.EPHEMERAL))
                .isFalse();
        assertThat(creates("/elections/shop/a/0-lock-0000000000", CreateMode.EPHEMERAL))
                .isFalse();
        assertThat(creates("/elections/shop/a/0-lock-0000000000", CreateMode.PERSISTENT))
                .isFalse();
        assertThat(creates("/elections/shop/a/0-lock-", CreateMode.PERSISTENT_SEQUENTIAL))
                .isFalse();
        assertThat(creates("/elections/shop/a/latch-", CreateMode.EPHEMERAL_SEQUENTIAL))
                .as("Curator's entry name")
                .isTrue();
    }

    @Test
    void other_elections_locks_and_paths_are_denied() {
        assertThat(acquire("/elections/shops")).isFalse();
        assertThat(acquire("/elections")).isFalse();
        assertThat(acquire("/locks/shop/a")).isFalse();
        assertThat(creates("/app", CreateMode.PERSISTENT)).isFalse();
        grant("lock election:shop/a*");
        leader.in(BEN);
        assertThat(creates("/elections/shop/a-lock-", CreateMode.EPHEMERAL_SEQUENTIAL))
                .as("an entry of election shop")
                .isFalse();
        assertThat(acquire("/elections/shop/ab")).isTrue();
    }

    @Test
    void path_rules_of_earlier_releases_keep_their_meaning() {
        grant("lock path:/elections");
        leader.in(BEN);
        assertThat(acquire("/elections/shop/a"))
                .as("the rule never granted a permission")
                .isFalse();
        grant("write path:/elections");
        leader.in(BEN);
        assertThat(deletes(entry(0))).as("the rule allows everything").isTrue();
    }

    @Test
    void election_rules_are_stored_separately_and_unknown_rules_are_ignored() {
        Role role = new Role("x", List.of(Permission.parse("lock election:shop"), Permission.parse("read orders/")));
        change(change -> change.put(role));
        assertThat(leader.tree().node(AccessStore.ROLES + "/x").data())
                .asString()
                .contains("\"rules\":[\"read config:orders\"]");
        assertThat(AccessStore.read(leader.tree()).role("x").rules()).containsExactlyInAnyOrderElementsOf(role.rules());
        leader.setData(AccessStore.ROLES + "/x", "{\"rules\":[\"dance hall:1\",\"read orders/\"]}");
        assertThat(AccessStore.read(leader.tree()).role("x").rules())
                .as("a later rule does not prevent loading the role")
                .containsExactly(Permission.parse("read orders/"));
    }
}
