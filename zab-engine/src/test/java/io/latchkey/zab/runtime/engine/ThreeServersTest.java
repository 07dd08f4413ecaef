package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ThreeServersTest {
    private TestEnsemble ensemble = new TestEnsemble(UnaryOperator.identity());

    @AfterEach
    void close() {
        ensemble.close();
    }

    @Test
    void write_through_any_server_is_replicated_to_all() {
        ensemble.start();
        for (int id = 1; id <= 3; id++) {
            TestEnsemble.Member member = ensemble.member(id);
            Committed done = member.recorder().request(member.server(), Requests.create("/by-" + id, "x"));
            assertThat(done.result()).isInstanceOf(Result.Created.class);
            assertThat(done.txn().originServer()).isEqualTo(id);
            ensemble.awaitEqualTrees(done.zxid());
        }
        assertThat(ensemble.leader().recorder().tree().node("/by-3")).isNotNull();
    }

    @Test
    void writes_through_leader_and_follower_keep_their_submission_order() {
        ensemble.start();
        TestEnsemble.Member leader = ensemble.leader();
        leader.recorder().request(leader.server(), Requests.create("/leader", ""));
        leader.recorder().request(leader.server(), Requests.create("/follower", ""));
        TestEnsemble.Member follower = ensemble.follower();
        List<CompletableFuture<Committed>> leaderWrites = new ArrayList<>();
        List<CompletableFuture<Committed>> followerWrites = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            leaderWrites.add(submit(leader, Requests.set("/leader", "" + i)));
            followerWrites.add(submit(follower, Requests.set("/follower", "" + i)));
        }
        assertInOrder(leaderWrites);
        assertInOrder(followerWrites);
    }

    private static CompletableFuture<Committed> submit(TestEnsemble.Member member, Request request) {
        return member.recorder().submit(member.server(), Submission.ofServer(request));
    }

    private static void assertInOrder(List<CompletableFuture<Committed>> responses) {
        for (int i = 0; i < responses.size(); i++) {
            Committed committed = Recorder.await(responses.get(i));
            assertThat(((Result.Updated) committed.result()).stat().version()).isEqualTo(i + 1);
        }
    }

    @Test
    void restarted_follower_catches_up_by_diff() {
        ensemble.start();
        AtomicInteger snapshots = countSnapshots();
        int lagging = ensemble.follower().id();
        ensemble.kill(lagging);
        Committed last = writeThroughLeader(500);
        ensemble.start(lagging);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(snapshots).hasValue(0);
    }

    @Test
    void follower_behind_the_retained_history_catches_up_by_snapshot() {
        ensemble.close();
        ensemble = new TestEnsemble(config -> new EngineConfig(
                TestEnsemble.withHistoryKeep(config.zab(), 5),
                10,
                10,
                1_000,
                10_000,
                64 << 20,
                50,
                1 << 20,
                2,
                3_000,
                EngineConfig.SnapshotRates.DEFAULT));
        ensemble.start();
        AtomicInteger snapshots = countSnapshots();
        int lagging = ensemble.follower().id();
        ensemble.kill(lagging);
        Committed last = writeThroughLeader(100);
        TestEnsemble.Member leader = ensemble.leader();
        while (leader.server().status().lastSnapshotZxid() == 0) {
            last = leader.recorder().request(leader.server(), Requests.set("/n", "more"));
        }
        TestEnsemble.Member restarted = ensemble.start(lagging);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(snapshots).hasPositiveValue();
        Committed more = restarted.recorder().request(restarted.server(), Requests.set("/n", "last"));
        ensemble.awaitEqualTrees(more.zxid());

        ensemble.kill(lagging); // the leader's snapshot must be on its disk
        ensemble.start(lagging);
        ensemble.awaitEqualTrees(more.zxid());
    }

    @Test
    void follower_whose_diff_exceeds_the_size_limit_catches_up_by_snapshot() {
        ensemble.start(); // no snapshot is taken, so the leader's history has every proposal
        AtomicInteger snapshots = countSnapshots();
        int lagging = ensemble.follower().id();
        ensemble.kill(lagging);
        TestEnsemble.Member leader = ensemble.leader();
        String data = "x".repeat(100_000);
        Committed last = leader.recorder().request(leader.server(), Requests.create("/n", data));
        for (int i = 0; i < 20; i++) {
            last = leader.recorder().request(leader.server(), Requests.set("/n", data + i));
        }
        assertThat(leader.server().status().lastSnapshotZxid()).isZero();
        ensemble.start(lagging);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(snapshots).hasPositiveValue();
    }

    private AtomicInteger countSnapshots() {
        AtomicInteger snapshots = new AtomicInteger();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.SNAPSHOT_START) {
                snapshots.incrementAndGet();
            }
        });
        return snapshots;
    }

    private Committed writeThroughLeader(int writes) {
        TestEnsemble.Member leader = ensemble.leader();
        Committed last = leader.recorder().request(leader.server(), Requests.create("/n", ""));
        for (int i = 0; i < writes; i++) {
            last = leader.recorder().request(leader.server(), Requests.set("/n", "" + i));
        }
        return last;
    }

    @Test
    void link_failures_under_load_lose_no_acknowledged_write() {
        ensemble.start();
        try (Load load = new Load(ensemble, 4)) {
            for (int i = 0; i < 10; i++) {
                load.awaitAcknowledged(load.acknowledged() + 20);
                ensemble.network.flap(1 + i % 3, 1 + (i + 1) % 3);
            }
            load.finish();
        }
    }

    @Test
    void leader_crashes_under_load_lose_no_acknowledged_write() {
        ensemble.start();
        try (Load load = new Load(ensemble, 6)) {
            for (int i = 0; i < 3; i++) {
                load.awaitAcknowledged(load.acknowledged() + 100);
                int victim = ensemble.leader().id();
                ensemble.kill(victim);
                load.awaitAcknowledged(load.acknowledged() + 100);
                ensemble.start(victim);
            }
            load.awaitAcknowledged(load.acknowledged() + 100);
            load.finish();
        }
    }

    @Test
    void power_loss_on_all_servers_loses_no_acknowledged_write() {
        ensemble.start();
        try (Load load = new Load(ensemble, 4)) {
            load.awaitAcknowledged(200);
            load.pause();
            for (int id = 1; id <= 3; id++) {
                ensemble.kill(id);
            }
            ensemble.start();
            load.finish();
        }
    }
}
