package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test drives time manually. The core's timeouts are long enough to tolerate the fast ticks. */
class SessionsOnThreeServersTest {
    private static final long SESSION = 0x2_0000_0001L;
    private static final int TIMEOUT_TICKS = 20;
    /** A lock-delay of 200 ms plus two ticks, so that it is never too short. */
    private static final int DELAY_TICKS = 22;

    private static final int TRANSFER_TICKS = 100;

    private TestEnsemble ensemble = new TestEnsemble(c -> config(c, 1_000_000), config -> new ManualTicker());

    private static EngineConfig config(EngineConfig c, int syncLimitTicks) {
        return new EngineConfig(
                new ZabConfig(
                        c.zab().self(),
                        QuorumConfig.majorityOf(1, 2, 3),
                        3,
                        1_000_000,
                        1_000_000,
                        syncLimitTicks,
                        100,
                        1 << 20,
                        Zxid.COUNTER_MAX,
                        0),
                10,
                1,
                1_000,
                1_000,
                64 << 20,
                100_000,
                1 << 28,
                3,
                3_000,
                EngineConfig.SnapshotRates.DEFAULT);
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    private static void tick(TestEnsemble.Member member) {
        ((ManualTicker) member.ticker()).tick(member.server());
    }

    private void tickUntilServing() {
        while (!ensemble.allServe()) {
            ensemble.forEach(SessionsOnThreeServersTest::tick);
        }
    }

    private TestEnsemble.Member tickUntilOneLeads() {
        for (int id = 1; ; id = 1 + id % 3) {
            TestEnsemble.Member member = ensemble.memberIfUp(id);
            if (member != null) {
                if (member.server().status().state().leading()) {
                    return member;
                }
                tick(member);
            }
        }
    }

    private void serve() {
        for (int id = 1; id <= 3; id++) {
            ensemble.start(id);
        }
        tickUntilServing();
    }

    /** When this returns, the leader has received all of the member's earlier messages. */
    private static void sync(TestEnsemble.Member member) {
        member.recorder().request(member.server(), new Request.Sync());
    }

    private boolean isOpen(TestEnsemble.Member member) {
        sync(member);
        return member.recorder().tree().session(SESSION) != null;
    }

    private void open(TestEnsemble.Member member) {
        member.recorder().request(member.server(), new Request.OpenSession(SESSION, new byte[16], TIMEOUT_TICKS * 10));
    }

    @Test
    void session_stays_alive_while_it_is_touched_at_a_follower() {
        serve();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member follower = ensemble.follower();
        open(follower);
        for (int i = 0; i < 5 * TIMEOUT_TICKS; i++) {
            follower.server().touch(new long[] {SESSION});
            tick(follower);
            sync(follower);
            tick(leader);
        }
        assertThat(isOpen(follower)).isTrue();
        for (int i = 0; i < TIMEOUT_TICKS + 4; i++) {
            tick(leader);
        }
        assertThat(isOpen(follower)).isFalse();
    }

    @Test
    void renewal_at_a_follower_reaches_the_leader_before_it_completes() {
        serve();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member follower = ensemble.follower();
        open(follower);
        for (int i = 0; i < 3 * TIMEOUT_TICKS; i++) { // only the leader ticks
            assertThat(Recorder.await(follower.recorder().renew(follower.server(), SESSION)))
                    .isTrue();
            tick(leader);
        }
        assertThat(isOpen(follower)).isTrue();
    }

    @Test
    void renewal_waits_for_the_proposed_expiry_of_its_own_session_only() {
        Map<Integer, FaultyStorage> disks = new HashMap<>();
        ensemble.close();
        ensemble = new TestEnsemble(
                c -> config(c, 1_000_000),
                config -> new ManualTicker(),
                id -> disks.computeIfAbsent(id, any -> new FaultyStorage()));
        serve();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member follower = ensemble.follower();
        long other = SESSION + 1;
        open(follower);
        follower.recorder().request(follower.server(), new Request.OpenSession(other, new byte[16], 60_000));
        sync(leader);
        CountDownLatch fsyncs = new CountDownLatch(1);
        disks.values().forEach(disk -> disk.forceGate = fsyncs);
        CompletableFuture<Boolean> late;
        try {
            for (int i = 0; i < TIMEOUT_TICKS + 4; i++) {
                tick(leader);
            }
            assertThat(Recorder.await(follower.recorder().renew(follower.server(), other)))
                    .isTrue();
            late = leader.recorder().renew(leader.server(), SESSION);
            tick(leader);
            tick(follower);
        } finally {
            fsyncs.countDown();
        }
        assertThat(Recorder.await(late)).isFalse();
    }

    /**
     * Nothing can be proposed during a leadership transfer, and a leader that aborts one does not restart the timeouts.
     */
    @Test
    void session_due_during_a_failed_leadership_transfer_still_expires() {
        Map<Integer, FaultyStorage> disks = new HashMap<>();
        ensemble.close();
        ensemble = new TestEnsemble(
                c -> config(c, TRANSFER_TICKS),
                config -> new ManualTicker(),
                id -> disks.computeIfAbsent(id, any -> new FaultyStorage()));
        serve();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member successor = ensemble.follower();
        open(leader);
        CountDownLatch gate = new CountDownLatch(1);
        disks.get(successor.id()).forceGate = gate;
        leader.recorder().request(leader.server(), new Request.TransferLeadership(successor.id()));
        CompletableFuture<Committed> write =
                leader.recorder().submit(leader.server(), Submission.ofServer(new Request.Sync()));
        while (!write.isDone()) { // blocked until the transfer is aborted
            ensemble.forEach(SessionsOnThreeServersTest::tick);
        }
        gate.countDown();
        assertThat(leader.server().status().state().leading()).isTrue();
        for (int i = 0; i < TIMEOUT_TICKS + 4; i++) {
            tick(leader);
        }
        assertThat(isOpen(leader)).isFalse();
    }

    @Test
    void new_leader_restarts_the_session_timeout() {
        serve();
        TestEnsemble.Member old = ensemble.leader();
        open(old);
        for (int i = 0; i < TIMEOUT_TICKS - 1; i++) {
            tick(old);
        }
        ensemble.kill(old.id());
        TestEnsemble.Member newLeader = tickUntilOneLeads();
        for (int i = 0; i < TIMEOUT_TICKS - 2; i++) { // one tick may precede the leadership check
            tick(newLeader);
        }
        assertThat(isOpen(newLeader)).isTrue();
        for (int i = 0; i < TIMEOUT_TICKS; i++) {
            tick(newLeader);
        }
        assertThat(isOpen(newLeader)).isFalse();
    }

    @Test
    void lock_delay_survives_a_leader_change_and_is_never_shortened() {
        serve();
        String entry = "/locks/_c_11111111-1111-8111-8111-111111111111-delay200-lock-";
        String tombstone = entry.replace("_c_", "_d_") + "0000000000";
        TestEnsemble.Member old = ensemble.leader();
        open(old);
        long attachment = old.recorder().tree().session(SESSION).attachment();
        Request create = Requests.create(entry, CreateMode.EPHEMERAL_SEQUENTIAL);
        Caller anonymous = new Caller(List.of(), false);
        Recorder.await(
                old.recorder().submit(old.server(), new Submission(SESSION, attachment, anonymous, null, create)));
        old.recorder().request(old.server(), new Request.ExpireSession(SESSION));
        for (int i = 0; i < DELAY_TICKS - 1; i++) {
            tick(old);
        }
        TestEnsemble.Member follower = ensemble.follower();
        sync(follower);
        assertThat(follower.recorder().tree().tombstones()).containsExactly(tombstone);
        ensemble.kill(old.id());
        TestEnsemble.Member newLeader = tickUntilOneLeads();
        for (int i = 0; i < DELAY_TICKS - 2; i++) { // one tick may precede the leadership check
            tick(newLeader);
        }
        sync(newLeader);
        assertThat(newLeader.recorder().tree().tombstones()).containsExactly(tombstone);
        for (int i = 0; i < 3; i++) {
            tick(newLeader);
        }
        sync(newLeader);
        assertThat(newLeader.recorder().tree().node(tombstone)).isNull();
        ensemble.start(old.id());
        tickUntilServing();
        ensemble.awaitEqualTrees(newLeader.recorder().tree().zxid());
    }

    @Test
    void partitioned_leader_does_not_acknowledge_and_fails_pending_writes_on_stop() {
        serve();
        TestEnsemble.Member old = ensemble.leader();
        ensemble.network.isolate(old.id());
        CompletableFuture<Committed> response =
                old.recorder().submit(old.server(), Submission.ofServer(Requests.create("/lost", "x")));
        TestEnsemble.Member other = ensemble.member(1 + old.id() % 3);
        tick(other);
        assertThat(response).isNotDone();
        ensemble.stop(old.id());
        assertThat(response).isCompletedExceptionally();
    }
}
