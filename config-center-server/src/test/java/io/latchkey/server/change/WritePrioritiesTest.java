package io.latchkey.server.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.MinHoldRequest;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.draft.DraftRecords;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.leader.DataLimit;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WritePrioritiesTest {
    private static final int LARGE = 400_000;
    private static final long SESSION = 7;

    private final Preparer preparer = new Preparer(List.of());
    private DataTree tree = DataTree.empty();
    private long max = Long.MAX_VALUE;
    private DataLimit limit = newLeader();

    private DataLimit newLeader() {
        return new DataLimit(() -> max, new WritePriorities(new PendingStores(new DraftRecords())));
    }

    @BeforeEach
    void fill() {
        submit(new Request.OpenSession(SESSION, new byte[16], 10_000));
        submit(create("/a", CreateMode.PERSISTENT, LARGE));
        for (String directory : List.of("access", "drafts", "gray", "namespaces", "namespaces/app", "unknown")) {
            assertThat(submit(create("/latchkey/" + directory, CreateMode.PERSISTENT, 0)))
                    .isTrue();
        }
        for (String path : List.of("/b", "/locks/mail", "/locks/mail/a", "/locks/pay", "/locks/pay/a")) {
            submit(create(path, CreateMode.PERSISTENT, 0));
        }
        max = tree.memoryBytes();
    }

    /** Lowers the limit, as a server with a smaller heap does. */
    private void setUsage(int percent) {
        max = tree.memoryBytes() * 100 / percent - 100;
    }

    private long percentUsed() {
        return tree.memoryBytes() * 100 / max;
    }

    private int floodData(String parent) {
        return flood(_ -> create(parent + "/", CreateMode.PERSISTENT_SEQUENTIAL, 100));
    }

    private int floodLocks(String queue) {
        return flood(_ -> create(queue + "/lock-", CreateMode.EPHEMERAL_SEQUENTIAL, 100));
    }

    @Test
    void one_consumer_can_fill_the_cluster_and_stops_at_the_limit() {
        max *= 2;
        floodData("/b");
        assertThat(tree.memoryBytes()).isBetween(max - 1_000, max);
    }

    @Test
    void small_leak_stops_without_stopping_a_large_application_or_its_own_locks() {
        assertThat(floodData("/b")).isPositive();
        assertThat(percentUsed()).isLessThanOrEqualTo(102);

        assertThat(floodData("/a")).isPositive();
        assertThat(floodLocks("/b")).isPositive();
        assertThat(floodLocks("/locks/mail/a")).isPositive();
        assertThat(floodLocks("/locks/pay/a")).isPositive();
    }

    @Test
    void generated_names_share_two_allowances_and_leave_existing_consumers_theirs() {
        assertThat(flood(i -> create("/name" + i, CreateMode.PERSISTENT, 100))).isPositive();
        assertThat(percentUsed()).isBetween(103L, 104L);
        assertThat(floodData("/b")).isPositive();
    }

    @Test
    void generated_scopes_of_one_credential_leave_room_for_the_idle_scope_of_another() {
        String binding = ReservedPath.SESSION_BINDING_PREFIX + "0000000000000007";
        submit(create(binding, CreateMode.EPHEMERAL, 10));
        assertThat(flood(i -> lockInNewScope("/locks/scope" + i))).isPositive();

        submit(new Request.SetData(binding, "another".getBytes(StandardCharsets.UTF_8), Request.ANY_VERSION));
        assertThat(submit(lockInNewScope("/locks/idle-for-a-while"))).isTrue();
    }

    @Test
    void locks_that_leak_in_many_scopes_leave_room_for_writes_across_leaders() {
        List<String> queues =
                IntStream.range(0, 8).mapToObj(i -> "/locks/tenant" + i + "/a").toList();
        max *= 10;
        for (String queue : queues) {
            submit(create(ZPath.parent(queue), CreateMode.PERSISTENT, 0));
            submit(create(queue, CreateMode.PERSISTENT, 0));
        }
        floodLocks(queues.getFirst());
        for (int leader = 0; leader < 2; leader++) {
            limit = newLeader();
            queues.forEach(this::floodLocks);
            assertThat(submit(create("/b/", CreateMode.PERSISTENT_SEQUENTIAL, 100)))
                    .isTrue();
            assertThat(submit(create("/locks/pay/a/lock-", CreateMode.EPHEMERAL_SEQUENTIAL, 100)))
                    .isTrue();
        }
    }

    private static Request lockInNewScope(String scope) {
        return new Request.Multi(List.of(
                create(scope, CreateMode.CONTAINER, 0),
                create(scope + "/lock", CreateMode.CONTAINER, 0),
                create(scope + "/lock/entry", CreateMode.EPHEMERAL, 100)));
    }

    @Test
    void consumer_that_frees_what_it_adds_is_never_rejected() {
        for (int i = 0; i < 100; i++) {
            String scope = "/locks/scope" + i;
            assertThat(submit(lockInNewScope(scope))).isTrue();
            for (String path : List.of(scope + "/lock/entry", scope + "/lock", scope)) {
                submit(new Request.Delete(path, Request.ANY_VERSION));
            }
        }
    }

    @Test
    void leak_that_outlasts_many_leaders_leaves_room_for_others() {
        for (int leader = 0; leader < 10; leader++) {
            limit = newLeader();
            floodData("/b");
        }
        assertThat(percentUsed()).isBetween(108L, 109L);
        assertThat(floodData("/a")).isPositive();
    }

    @Test
    void only_writes_that_shrink_the_tree_are_admitted_above_the_ceiling() {
        setUsage(111);
        assertThat(submit(create("/d", CreateMode.PERSISTENT, 0))).isFalse();
        assertThat(submit(new Request.SetData("/a", new byte[LARGE + 1], Request.ANY_VERSION)))
                .isFalse();
        assertThat(submit(new Request.SetData("/a", new byte[LARGE - 1], Request.ANY_VERSION)))
                .isTrue();
        assertThat(submit(new Request.Multi(List.of(
                        new Request.Delete("/a", Request.ANY_VERSION),
                        create("/d", CreateMode.PERSISTENT, LARGE / 2)))))
                .isTrue();
    }

    @Test
    void discarding_part_of_a_review_request_may_use_the_reserve() {
        String head = "{\"v\":1,\"key\":\"kept\",";
        String path = "/latchkey/drafts/app/kept";
        max = Long.MAX_VALUE;
        submit(create("/latchkey/drafts/app", CreateMode.PERSISTENT, 0));
        submit(new Request.Create(
                path, (head + "\"version\":1}").getBytes(StandardCharsets.UTF_8), Acl.OPEN, CreateMode.PERSISTENT));
        setUsage(111);

        assertThat(submit(new Request.SetData(
                        path, (head + "\"version\":2}\na much longer value").getBytes(StandardCharsets.UTF_8), -1)))
                .isFalse();
        assertThat(submit(new Request.SetData(
                        path, (head + "\"version\":2,\"savedVersion\":1}").getBytes(StandardCharsets.UTF_8), -1)))
                .isTrue();
    }

    @Test
    void only_listed_requests_may_use_the_reserve() {
        setUsage(111);
        for (String path : List.of("drafts/app", "gray/app", "namespaces/app/formats", "unknown/feature")) {
            assertThat(submit(create("/latchkey/" + path, CreateMode.PERSISTENT, 1)))
                    .as(path)
                    .isFalse();
        }
        assertThat(submit(create("/locks/lock-", CreateMode.EPHEMERAL_SEQUENTIAL, 5_000)))
                .isFalse();
        assertThat(submit(new Request.SetAcl("/a", acl(100), Request.ANY_VERSION)))
                .isFalse();
        assertThat(submit(new Request.Multi(List.of(
                        create("/latchkey/access/one", CreateMode.PERSISTENT, 1),
                        create("/d", CreateMode.PERSISTENT, 1)))))
                .isFalse();
    }

    @Test
    void minimum_hold_is_admitted_at_the_data_limit() {
        setUsage(111);
        String prefix = "/locks/pay/a/_c_11111111-1111-8111-8111-111111111111-delay1-lock-";
        submit(create(prefix, CreateMode.EPHEMERAL_SEQUENTIAL, 10));
        submit(MinHold.request(prefix + "0000000000", new MinHoldRequest(60_000, "key")));
        submit(new Request.Delete(prefix + "0000000000", Request.ANY_VERSION));

        assertThat(tree.tombstones()).hasSize(1);
    }

    @Test
    void purge_marker_is_admitted_at_the_data_limit() {
        setUsage(111);
        assertThat(submit(create(ReservedPath.DELETED_KEYS, CreateMode.PERSISTENT, 10)))
                .isTrue();
        assertThat(submit(new Request.SetData(ReservedPath.DELETED_KEYS, new byte[40], Request.ANY_VERSION)))
                .isTrue();
    }

    @Test
    void flood_of_one_write_class_leaves_capacity_for_higher_priority_classes() {
        setUsage(109);
        assertThat(floodData("/b")).isPositive();
        assertThat(floodData("/latchkey/history")).isPositive();
        assertThat(floodLocks("/locks/pay/a")).isPositive();
        flood(i -> new Request.OpenSession(SESSION + 1 + i, new byte[16], 10_000));
        assertThat(tree.memoryBytes()).isLessThanOrEqualTo(max * 130 / 100);
    }

    @Test
    void history_access_and_lock_znodes_are_admitted_after_the_data_limit_is_halved() {
        max /= 2;
        assertThat(submit(create("/latchkey/history/x", CreateMode.PERSISTENT, 0)))
                .isTrue();
        assertThat(flood(i -> create("/latchkey/access/" + i, CreateMode.PERSISTENT, 100)))
                .isPositive();
        assertThat(floodLocks("/locks/pay/a")).isPositive();
        assertThat(tree.memoryBytes()).isLessThan(max * 211 / 100);
    }

    @Test
    void session_bindings_are_admitted_after_administration_records_have_used_their_reserve() {
        flood(i -> create("/latchkey/access/" + i, CreateMode.PERSISTENT, 0));
        String binding = ReservedPath.SESSION_BINDING_PREFIX + "0000000000000007";
        assertThat(submit(create(binding, CreateMode.EPHEMERAL, 5_000))).isFalse();
        assertThat(submit(create(binding, CreateMode.EPHEMERAL, 200))).isTrue();
        assertThat(submit(new Request.SetData(binding, new byte[400], Request.ANY_VERSION)))
                .isTrue();
    }

    @Test
    void acls_and_non_latin_paths_count_toward_tree_memory() {
        max = Long.MAX_VALUE;
        long before = tree.memoryBytes();
        submit(new Request.Create("/" + "\u4e2d".repeat(2_000), null, acl(50_000), CreateMode.PERSISTENT));
        assertThat(tree.memoryBytes() - before).isGreaterThan(54_000);
        submit(new Request.Delete("/" + "\u4e2d".repeat(2_000), Request.ANY_VERSION));
        assertThat(tree.memoryBytes()).isEqualTo(before);
    }

    private static List<Acl> acl(int length) {
        return List.of(new Acl(Acl.ALL, new Id("digest", "u".repeat(length) + ":x")));
    }

    private static Request create(String path, CreateMode mode, int bytes) {
        return new Request.Create(path, new byte[bytes], Acl.OPEN, mode);
    }

    /** Submits requests until one is rejected, and returns how many were admitted. */
    private int flood(IntFunction<Request> request) {
        int admitted = 0;
        while (submit(request.apply(admitted))) {
            assertThat(++admitted).isLessThan(10_000);
        }
        return admitted;
    }

    private boolean submit(Request request) {
        long zxid = Math.max(tree.zxid(), Zxid.of(1, 0)) + 1;
        Session session = tree.session(SESSION);
        Submission submission = session == null
                ? Submission.ofServer(request)
                : new Submission(SESSION, session.attachment(), Caller.SERVER, null, request);
        DataTree.Applied applied =
                preparer.prepare(tree, zxid, 1, 0, 1_000, submission).applied();
        assertThat(applied.result().error()).isEqualTo(ErrorCode.OK);
        boolean admitted = limit.admits(submission, tree, applied);
        tree = admitted ? applied.tree() : tree;
        return admitted;
    }
}
