package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the outcome of pending submissions when their server loses its leader. */
class ElectionGraceTest {
    private static final int WRITES = 500;

    private TestEnsemble ensemble = new TestEnsemble(UnaryOperator.identity());

    @AfterEach
    void close() {
        ensemble.close();
    }

    private List<TestEnsemble.Member> followers() {
        int leader = ensemble.leader().id();
        List<TestEnsemble.Member> followers = new ArrayList<>();
        ensemble.forEach(member -> {
            if (member.id() != leader) {
                followers.add(member);
            }
        });
        return followers;
    }

    private void assertAllCounted(List<Counter> counters) {
        long last = counters.stream().mapToLong(Counter::awaitAll).max().orElseThrow();
        ensemble.awaitEqualTrees(last);
        counters.forEach(counter -> ensemble.forEach(counter::assertCounted));
    }

    @Test
    void follower_submissions_are_applied_once_after_a_leader_crash() {
        ensemble.start();
        List<Counter> counters = followers().stream().map(Counter::new).toList();
        counters.forEach(counter -> counter.count(WRITES));
        ensemble.kill(ensemble.leader().id());
        counters.forEach(counter -> counter.count(WRITES));
        assertAllCounted(counters);
    }

    @Test
    void deposed_leader_resubmits_its_uncommitted_proposals_to_the_new_leader() {
        ensemble.start();
        TestEnsemble.Member old = ensemble.leader();
        Counter counter = new Counter(old);
        ensemble.network.isolate(old.id());
        counter.count(WRITES);
        int successor = 1 + old.id() % 3;
        ensemble.member(successor)
                .recorder()
                .awaitBatch(
                        batch -> batch.state().inBroadcast() && batch.state().leader() != old.id());
        counter.count(WRITES);
        ensemble.network.heal(old.id());
        assertAllCounted(List.of(counter));
    }

    @Test
    void submissions_are_applied_once_across_a_leadership_transfer() {
        ensemble.start();
        TestEnsemble.Member old = ensemble.leader();
        TestEnsemble.Member successor = ensemble.follower();
        List<Counter> counters = new ArrayList<>();
        ensemble.forEach(member -> counters.add(new Counter(member).count(WRITES)));
        old.recorder().submit(old.server(), Submission.ofServer(new Request.TransferLeadership(successor.id())));
        counters.forEach(counter -> counter.count(WRITES));
        successor.recorder().awaitBatch(batch -> batch.state().leading());
        counters.forEach(counter -> counter.count(WRITES));
        assertAllCounted(counters);
    }

    @Test
    void follower_that_reconnects_to_the_same_leader_submits_nothing_twice() {
        ensemble.start();
        TestEnsemble.Member follower = ensemble.follower();
        int leader = ensemble.leader().id();
        long epoch = follower.server().status().state().epoch();
        Counter counter = new Counter(follower);
        for (int i = 0; i < 20; i++) {
            counter.count(WRITES / 5);
            ensemble.network.flap(follower.id(), leader);
        }
        assertAllCounted(List.of(counter));
        assertThat(follower.server().status().state().epoch()).isEqualTo(epoch);
    }

    /**
     * A follower that loses the link before it receives the commit may or may not resend the request, depending on
     * timing.
     */
    @Test
    void leader_does_not_propose_a_resent_request_again() {
        ensemble.start();
        TestEnsemble.Member follower = ensemble.follower();
        int leader = ensemble.leader().id();
        int third = 6 - follower.id() - leader;
        Counter counter = new Counter(follower);
        ensemble.stop(third); // the follower is now required for a quorum
        AtomicReference<byte[]> forwarded = new AtomicReference<>();
        AtomicBoolean cut = new AtomicBoolean();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.FORWARDED) {
                forwarded.set(frame);
            } else if (frame[1] == PeerCodec.PROPOSED && to == follower.id() && cut.compareAndSet(false, true)) {
                ensemble.network.flap(leader, follower.id()); // the proposal is lost
            }
        });
        counter.count(1).awaitAll();
        assertThat(cut).isTrue();
        ensemble.network.inject(follower.id(), leader, forwarded.get());
        counter.count(1);
        assertAllCounted(List.of(counter));
    }

    @Test
    void pending_submissions_fail_after_a_snapshot_sync() {
        ensemble.close();
        ensemble = new TestEnsemble(config -> new EngineConfig(
                TestEnsemble.withHistoryKeep(config.zab(), 5),
                10,
                10,
                10_000,
                10_000,
                64 << 20,
                50,
                1 << 20,
                2,
                3_000,
                EngineConfig.SnapshotRates.DEFAULT));
        ensemble.start();
        TestEnsemble.Member leader = ensemble.leader();
        TestEnsemble.Member follower = ensemble.follower();
        Counter counter = new Counter(follower);
        ensemble.network.isolate(follower.id());
        follower.recorder().awaitBatch(batch -> batch.state().electionGrace());
        counter.count(1);
        Committed last = leader.recorder().request(leader.server(), Requests.create("/n", "x"));
        while (last.zxid() % 1_000 < 200 || leader.server().status().lastSnapshotZxid() < last.zxid() - 100) {
            last = leader.recorder().request(leader.server(), Requests.set("/n", "y"));
        }
        ensemble.network.heal(follower.id());
        assertThatThrownBy(counter::awaitAll).hasCauseInstanceOf(Recorder.Lost.class);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(follower.recorder()
                        .tree()
                        .node("/by-" + follower.id())
                        .stat()
                        .version())
                .isZero();
    }

    @Test
    void submissions_fail_when_the_election_grace_period_elapses() {
        ensemble.close();
        ensemble = new TestEnsemble(config -> new EngineConfig(
                config.zab(),
                10,
                10,
                5,
                10_000,
                64 << 20,
                100_000,
                1 << 28,
                3,
                3_000,
                EngineConfig.SnapshotRates.DEFAULT));
        ensemble.start();
        TestEnsemble.Member follower = ensemble.follower();
        Counter counter = new Counter(follower);
        ensemble.network.isolate(follower.id());
        follower.recorder().awaitBatch(batch -> !batch.state().inBroadcast());
        CompletableFuture<Committed> waiting =
                follower.recorder().trySubmit(follower.server(), Submission.ofServer(Requests.set("/n", "")));
        if (waiting != null) {
            assertThatThrownBy(() -> Recorder.await(waiting))
                    .isInstanceOf(CompletionException.class)
                    .hasCauseInstanceOf(Recorder.Lost.class);
        }
        follower.recorder().awaitBatch(batch -> !batch.state().serving());
        assertThat(follower.recorder().trySubmit(follower.server(), Submission.ofServer(Requests.set("/n", ""))))
                .isNull();
        ensemble.network.heal(follower.id());
        follower.recorder().awaitServing();
        counter.count(1).awaitAll();
    }
}
