package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Leader;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.RestoredTreeFactory;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaderDutiesTest {
    private static final long SESSION = 0x100;
    private static final int TIMEOUT_MS = 100;
    /** Includes two spare ticks, and is rounded up to the end of a one-tick expiry bucket. */
    private static final int TIMEOUT_TICKS = TIMEOUT_MS / 10 + 3;

    private final MemoryStorage disk = MemoryStorage.empty();
    private final AtomicLong wallClockMs = new AtomicLong(1_000);
    private SingleServer single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs);

    @AfterEach
    void close() {
        single.close();
        assertThat(single.fatal).isEmpty();
    }

    private Committed openSession() {
        return single.request(new Request.OpenSession(SESSION, new byte[16], TIMEOUT_MS));
    }

    private boolean isOpen() {
        single.request(new Request.Sync()); // ordered after the last tick's proposals
        return single.recorder.tree().session(SESSION) != null;
    }

    @Test
    void idle_session_expires_with_its_ephemerals_exactly_at_its_timeout() {
        single.serve();
        long attachment = openSession().zxid();
        Request create = Requests.create("/e", CreateMode.EPHEMERAL);
        Caller anonymous = new Caller(List.of(), false);
        Recorder.await(
                single.recorder.submit(single.server, new Submission(SESSION, attachment, anonymous, null, create)));
        single.tick(TIMEOUT_TICKS - 1);
        assertThat(isOpen()).isTrue();
        single.tick(1);
        assertThat(isOpen()).isFalse();
        assertThat(single.recorder.tree().node("/e")).isNull();
        assertThat(single.recorder.committed())
                .flatExtracting(Committed::changes)
                .contains(new Change.SessionClosed(SESSION, true));
    }

    @Test
    void session_expires_even_if_write_rules_make_the_transaction_too_large() {
        Leader.Adding oversizedRule = (before, op, context) ->
                op instanceof Txn.Delete ? List.of(new Txn.SetData("/config", new byte[3 << 20], 1)) : List.of();
        single.close();
        single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs, oversizedRule).serve();
        single.request(Requests.create("/config", ""));
        long attachment = openSession().zxid();
        Caller anonymous = new Caller(List.of(), false);
        for (String path : List.of("/config/a", "/config/b")) {
            Request create = Requests.create(path, CreateMode.EPHEMERAL);
            Recorder.await(single.recorder.submit(
                    single.server, new Submission(SESSION, attachment, anonymous, null, create)));
        }
        single.tick(TIMEOUT_TICKS);
        assertThat(isOpen()).isFalse();
        assertThat(single.recorder.tree().node("/config/a")).isNull();
    }

    /** Otherwise a client could mistake the write for part of the data that the backup replaced. */
    @Test
    void restore_marker_is_committed_before_the_first_write_to_restored_data() throws IOException {
        DataTree tree = new RestoredTreeFactory(List.of()).of(DataTree.empty(), Zxid.of(70_000, 1), List.of());
        disk.recover();
        disk.snapshots().write(tree.zxid(), out -> TreeFormat.write(tree, out));
        disk.journal().append(new JournalRecord.Epochs(80_000, 70_000, 0));
        disk.journal().append(new JournalRecord.Install(tree.zxid()));
        disk.journal().force();
        single.serve();
        CompletableFuture<Committed> write =
                single.recorder.submit(single.server, Submission.ofServer(Requests.create("/a", "x")));
        single.tick(1);
        assertThat(Recorder.await(write).zxid()).isEqualTo(Zxid.of(80_001, 2));
        assertThat(RestoreMarker.firstRequest(tree)).isNotNull();
        assertThat(RestoreMarker.firstRequest(single.recorder.committed().get(0).tree()))
                .isNull();
    }

    @Test
    void touch_restarts_the_session_timeout() {
        single.serve();
        openSession();
        for (int i = 0; i < 5; i++) {
            single.tick(TIMEOUT_TICKS - 2);
            single.server.touch(new long[] {SESSION, 4711});
            single.tick(1);
            assertThat(isOpen()).isTrue();
        }
        single.tick(TIMEOUT_TICKS + 1);
        assertThat(isOpen()).isFalse();
    }

    @Test
    void request_restarts_the_session_timeout() {
        single.serve();
        long attachment = openSession().zxid();
        Caller anonymous = new Caller(List.of(), false);
        for (int i = 0; i < 5; i++) {
            single.tick(TIMEOUT_TICKS - 1);
            Recorder.await(single.recorder.submit(
                    single.server, new Submission(SESSION, attachment, anonymous, null, new Request.Sync())));
            assertThat(isOpen()).isTrue();
        }
    }

    @Test
    void new_leader_restarts_all_session_timeouts() {
        single.serve();
        openSession();
        single.tick(TIMEOUT_TICKS - 1);
        single.close();
        single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs).serve();
        single.tick(TIMEOUT_TICKS - 1);
        assertThat(isOpen()).isTrue();
        single.tick(2);
        assertThat(isOpen()).isFalse();
    }

    @Test
    void container_is_reaped_after_its_last_child_is_deleted() {
        single.serve();
        single.request(Requests.create("/c", CreateMode.CONTAINER));
        single.tick(20);
        assertThat(node("/c")).as("a container that never had a child").isNotNull();
        single.request(Requests.create("/c/child", "x"));
        single.request(new Request.Delete("/c/child", Request.ANY_VERSION));
        single.tick(SingleServer.CONFIG.containerCheckTicks());
        single.request(new Request.Sync());
        assertThat(single.recorder.tree().node("/c")).isNull();
    }

    @Test
    void expired_ttl_node_is_reaped_unless_it_has_children() {
        single.serve();
        single.request(
                new Request.Create("/t", Requests.bytes(""), TimeToLive.with(Acl.OPEN, 500), CreateMode.PERSISTENT));
        wallClockMs.addAndGet(400);
        single.request(Requests.set("/t", "counts anew"));
        wallClockMs.addAndGet(400);
        runReaper();
        assertThat(node("/t")).isNotNull();

        single.request(Requests.create("/t/child", "x"));
        wallClockMs.addAndGet(400);
        runReaper();
        assertThat(node("/t")).as("a znode with a child").isNotNull();

        single.request(new Request.Delete("/t/child", Request.ANY_VERSION));
        runReaper();
        assertThat(single.recorder.tree().node("/t")).isNull();
    }

    private void runReaper() {
        single.tick(SingleServer.CONFIG.containerCheckTicks());
        single.request(new Request.Sync());
    }

    @Test
    void empty_containers_are_reaped_within_one_round_spread_over_its_ticks() {
        int roundTicks = 50;
        single = new SingleServer(
                        new EngineConfig(
                                SingleServer.CONFIG.zab(),
                                10,
                                1,
                                0,
                                1_000,
                                64 << 20,
                                100_000,
                                1 << 28,
                                3,
                                roundTicks,
                                EngineConfig.SnapshotRates.DEFAULT),
                        disk,
                        wallClockMs)
                .serve();
        int containers = 3_000; // more than the former limit per round
        int before = single.recorder.tree().nodeCount();
        for (int i = 0; i < containers; i++) {
            Request container = Requests.create("/c" + i, CreateMode.CONTAINER);
            Request child = Requests.create("/c" + i + "/child", "x");
            Request deleteChild = new Request.Delete("/c" + i + "/child", Request.ANY_VERSION);
            single.request(new Request.Multi(List.of(container, child, deleteChild)));
        }
        single.tick(roundTicks - 1);
        single.request(new Request.Sync());
        assertThat(single.recorder.tree().nodeCount()).isEqualTo(before + containers);
        single.request(Requests.create("/c42/child", "x")); // in use again
        for (int tick = 1; tick <= roundTicks; tick++) {
            int left = single.recorder.tree().nodeCount();
            single.tick(1);
            single.request(new Request.Sync());
            assertThat(left - single.recorder.tree().nodeCount()).isBetween(0, containers / roundTicks);
        }
        assertThat(single.recorder.tree().nodeCount()).isEqualTo(before + 2);
        assertThat(node("/c42/child")).isNotNull();
    }

    private static final String ENTRY = "/locks/_c_11111111-1111-8111-8111-111111111111-delay200-lock-";
    private static final String TOMBSTONE = ENTRY.replace("_c_", "_d_") + "0000000000";
    /** Two ticks are added, so that the delay is never too short. */
    private static final int DELAY_TICKS = 200 / 10 + 2;

    /** Expires the session of a lock holder that has a lock-delay of 200 ms. */
    private void loseLock() {
        long attachment = openSession().zxid();
        Request create = Requests.create(ENTRY, CreateMode.EPHEMERAL_SEQUENTIAL);
        Caller anonymous = new Caller(List.of(), false);
        Recorder.await(
                single.recorder.submit(single.server, new Submission(SESSION, attachment, anonymous, null, create)));
        single.request(new Request.ExpireSession(SESSION));
        assertThat(isDelayed()).isTrue();
    }

    private boolean isDelayed() {
        single.request(new Request.Sync()); // ordered after the last tick's proposals
        return single.recorder.tree().node(TOMBSTONE) != null;
    }

    @Test
    void lock_delay_ends_exactly_at_its_deadline() {
        single.serve();
        loseLock();
        single.tick(DELAY_TICKS - 1);
        assertThat(isDelayed()).isTrue();
        single.tick(1);
        assertThat(isDelayed()).isFalse();
    }

    @Test
    void new_leader_restarts_a_lock_delay() {
        single.serve();
        loseLock();
        single.tick(DELAY_TICKS - 1);
        single.close();
        single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs).serve();
        single.tick(DELAY_TICKS - 1);
        assertThat(isDelayed()).isTrue();
        single.tick(2);
        assertThat(isDelayed()).isFalse();
    }

    @Test
    void deleting_the_tombstone_ends_the_lock_delay() {
        single.serve();
        loseLock();
        single.request(new Request.Delete(TOMBSTONE, Request.ANY_VERSION));
        int committed = single.recorder.committed().size();
        single.tick(2 * DELAY_TICKS);
        assertThat(isDelayed()).isFalse();
        assertThat(single.recorder.committed())
                .as("only the probe request is committed")
                .hasSize(committed + 1);
    }

    private ZNode node(String path) {
        return Objects.requireNonNull(single.recorder.tree().node(path), path);
    }

    @Test
    void transaction_time_is_monotonic_across_clock_changes_and_restarts() {
        EngineConfig snapshotEveryTxn = new EngineConfig(
                SingleServer.CONFIG.zab(),
                10,
                1,
                0,
                1_000,
                64 << 20,
                1,
                1 << 28,
                3,
                5,
                EngineConfig.SnapshotRates.DEFAULT);
        single = new SingleServer(snapshotEveryTxn, disk, wallClockMs).serve();
        single.request(Requests.create("/a", "x"));
        wallClockMs.set(500);
        Committed last = single.request(Requests.create("/b", "x"));
        assertThat(node("/b").stat().ctime()).isEqualTo(1_000);
        while (single.server.status().lastSnapshotZxid() < last.zxid()) { // so that nothing is replayed
            single.tick(1);
        }
        single.close();
        single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs).serve();
        single.request(Requests.create("/c", "x"));
        assertThat(node("/c").stat().ctime()).isEqualTo(1_000);
        wallClockMs.set(2_000);
        single.request(Requests.create("/d", "x"));
        assertThat(node("/d").stat().ctime()).isEqualTo(2_000);
    }

    @Test
    void request_larger_than_a_frame_fails_with_bad_arguments() {
        single.serve();
        byte[] huge = new byte[PeerTransport.FRAME_BYTES_MAX];
        Request create = new Request.Create("/huge", huge, Acl.OPEN, CreateMode.PERSISTENT);
        assertThat(single.request(create).result()).isEqualTo(new Result.Failed(ErrorCode.BAD_ARGUMENTS));
        single.request(Requests.create("/a", "x"));
    }

    @Test
    void transaction_too_large_for_the_journal_fails_with_bad_arguments() {
        single = new SingleServer(SingleServer.CONFIG, new FaultyStorage(), wallClockMs).serve();
        List<Request> ops = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            ops.add(new Request.Create(
                    "/n" + i, new byte[FaultyStorage.TXN_BYTES_MAX / 4], Acl.OPEN, CreateMode.PERSISTENT));
        }
        assertThat(single.request(new Request.Multi(ops)).result())
                .isEqualTo(new Result.Failed(ErrorCode.BAD_ARGUMENTS));
        ops.remove(0);
        assertThat(single.request(new Request.Multi(ops)).result()).isInstanceOf(Result.Multi.class);
    }

    @Test
    void throwing_write_rule_fails_only_that_request() {
        Leader.Adding faulty = (before, op, context) -> {
            if (before.node("/armed") != null) {
                throw new IllegalStateException("a rule with a bug");
            }
            return List.of();
        };
        single = new SingleServer(SingleServer.CONFIG, disk, wallClockMs, faulty).serve();
        single.request(Requests.create("/armed", "x"));
        assertThat(single.request(Requests.create("/a", "x")).result())
                .isEqualTo(new Result.Failed(ErrorCode.SYSTEM_ERROR));
        DataTree tree = single.recorder.tree();
        assertThat(tree.node("/a")).isNull();
        assertThat(single.request(new Request.Sync()).result()).isEqualTo(new Result.Done());
    }
}
