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

/** What {@code lock election:} allows by the client port, and what not. */
class ElectionWritePolicyTest {
    private static final long ANN = 1;
    private static final long BEN = 2;
    private static final String ENTRY = "_c_0af3-lock-";

    private final Leader leader = new Leader(new ClientPortAuthorizer());

    @BeforeEach
    void two_candidates_who_may_join_elections_of_the_shop() {
        leader.open(ANN).open(BEN);
        rights("lock election:shop/");
        leader.in(ANN);
        assertThat(acquire("/elections/shop/a")).isTrue();
        leader.in(BEN);
        assertThat(acquire("/elections/shop/a")).isTrue();
    }

    private void rights(String rule) {
        change(change -> change.put(new User("root", "hash", null, List.of(Role.ADMIN), false)));
        change(change -> change.put(new Role(Role.ANONYMOUS, List.of())));
        change(change -> change.put(new Role("candidate", List.of(Permission.parse(rule)))));
        change(change -> change.put(new User("c", null, null, List.of("candidate"), false)));
        leader.as(ClientPortAuthorizer.withIdentity(Leader.NOBODY, Identity.user("c")));
    }

    private void change(AccessChange.Plan plan) {
        leader.in(0).as(Caller.SERVER);
        assertThat(isDone(new Request.Multi(AccessChange.plan(leader.tree(), plan))))
                .isTrue();
    }

    private boolean acquire(String queue) {
        return isDone(
                new Request.Acquire(List.of(new Request.NewEntry(queue, 3, ENTRY, null)), Acl.OPEN, false, false));
    }

    private boolean isDone(Request request) {
        return !(leader.submit(request) instanceof Result.Failed);
    }

    private boolean creates(String path, CreateMode mode) {
        return isDone(new Request.Create(path, null, Acl.OPEN, mode));
    }

    private boolean deletes(String path) {
        return isDone(new Request.Delete(path, Request.ANY_VERSION));
    }

    private boolean writes(String path) {
        return isDone(new Request.SetData(path, new byte[] {1}, Request.ANY_VERSION));
    }

    private static String entry(int number) {
        return "/elections/shop/a/" + ENTRY + String.format("%010d", number);
    }

    @Test
    void a_candidate_removes_its_own_entry_and_no_other() {
        leader.in(BEN);
        assertThat(deletes(entry(0))).as("Ann's").isFalse();
        assertThat(writes(entry(0))).isFalse();
        assertThat(isDone(new Request.SetAcl(entry(0), Acl.OPEN, Request.ANY_VERSION)))
                .isFalse();
        assertThat(deletes("/elections/shop/a")).isFalse();
        assertThat(deletes(entry(1))).as("his own").isTrue();
    }

    @Test
    void only_who_leads_proclaims() {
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
    void nobody_gets_before_others_by_a_name_of_his_own() {
        assertThat(creates("/elections/shop/a/0-lock--000000001", CreateMode.EPHEMERAL))
                .isFalse();
        assertThat(creates("/elections/shop/a/0-lock-0000000000", CreateMode.EPHEMERAL))
                .isFalse();
        assertThat(creates("/elections/shop/a/0-lock-0000000000", CreateMode.PERSISTENT))
                .isFalse();
        assertThat(creates("/elections/shop/a/0-lock-", CreateMode.PERSISTENT_SEQUENTIAL))
                .isFalse();
        assertThat(creates("/elections/shop/a/latch-", CreateMode.EPHEMERAL_SEQUENTIAL))
                .as("as Curator does it")
                .isTrue();
    }

    @Test
    void other_elections_locks_and_paths_are_closed() {
        assertThat(acquire("/elections/shops")).isFalse();
        assertThat(acquire("/elections")).isFalse();
        assertThat(acquire("/locks/shop/a")).isFalse();
        assertThat(creates("/app", CreateMode.PERSISTENT)).isFalse();
        rights("lock election:shop/a*");
        leader.in(BEN);
        assertThat(creates("/elections/shop/a-lock-", CreateMode.EPHEMERAL_SEQUENTIAL))
                .as("an entry of election shop")
                .isFalse();
        assertThat(acquire("/elections/shop/ab")).isTrue();
    }

    @Test
    void rules_of_earlier_releases_mean_what_they_did() {
        rights("lock path:/elections");
        leader.in(BEN);
        assertThat(acquire("/elections/shop/a")).as("never allowed anything").isFalse();
        rights("write path:/elections");
        leader.in(BEN);
        assertThat(deletes(entry(0))).as("allows all").isTrue();
    }

    /** They stop at a rule that they don't know, so they must not find it among the others. */
    @Test
    void servers_of_earlier_releases_see_only_rules_that_they_know() {
        Role role = new Role("x", List.of(Permission.parse("lock election:shop"), Permission.parse("read orders/")));
        change(change -> change.put(role));
        assertThat(leader.tree().node(AccessStore.ROLES + "/x").data())
                .asString()
                .contains("\"rules\":[\"read config:orders\"]");
        assertThat(AccessStore.read(leader.tree()).role("x").rules()).containsExactlyInAnyOrderElementsOf(role.rules());
        leader.setData(AccessStore.ROLES + "/x", "{\"rules\":[\"dance hall:1\",\"read orders/\"]}");
        assertThat(AccessStore.read(leader.tree()).role("x").rules())
                .as("nor does a later one stop this")
                .containsExactly(Permission.parse("read orders/"));
    }
}
