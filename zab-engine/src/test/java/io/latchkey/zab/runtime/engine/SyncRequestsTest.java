package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** After a sync, a server has every write that was acknowledged to any client before the sync. */
class SyncRequestsTest {
    private final TestEnsemble ensemble = new TestEnsemble(UnaryOperator.identity());

    @BeforeEach
    void start() {
        ensemble.start();
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    private static CompletableFuture<DataTree> sync(TestEnsemble.Member member) {
        return member.recorder().sync(member.server());
    }

    @Test
    void sync_on_any_server_sees_writes_acknowledged_by_any_other() {
        TestEnsemble.Member leader = ensemble.leader();
        leader.recorder().request(leader.server(), Requests.create("/n", ""));
        for (int i = 0; i < 200; i++) {
            TestEnsemble.Member writer = ensemble.member(1 + i % 3);
            TestEnsemble.Member reader = ensemble.member(1 + (i / 3) % 3);
            Committed done = writer.recorder().request(writer.server(), Requests.set("/n", "" + i));
            assertThat(Recorder.await(sync(reader)).zxid()).isGreaterThanOrEqualTo(done.zxid());
        }
    }

    @Test
    void syncs_consume_no_zxid_and_are_batched() {
        TestEnsemble.Member follower = ensemble.follower();
        Committed last = follower.recorder().request(follower.server(), Requests.create("/n", ""));
        AtomicInteger syncRequests = new AtomicInteger();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.SYNC_REQUEST) {
                syncRequests.incrementAndGet();
            }
        });
        List<CompletableFuture<DataTree>> responses = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            responses.add(sync(follower));
        }
        for (CompletableFuture<DataTree> response : responses) {
            assertThat(Recorder.await(response).zxid()).isEqualTo(last.zxid());
        }
        assertThat(syncRequests).hasValueLessThan(responses.size());
    }

    /** Otherwise it could take the leader's late response to its previous run for the response to a new request. */
    @Test
    void restarted_follower_does_not_reuse_the_number_of_a_sync_request() {
        int follower = ensemble.follower().id();
        List<byte[]> requests = new CopyOnWriteArrayList<>();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.SYNC_REQUEST) {
                requests.add(frame);
            }
        });
        Recorder.await(sync(ensemble.member(follower)));
        ensemble.kill(follower);
        ensemble.start(follower);
        ensemble.member(follower).recorder().awaitServing();
        Recorder.await(sync(ensemble.member(follower)));
        assertThat(requests.getLast()).isNotEqualTo(requests.get(0));
    }

    @Test
    void sync_on_a_deposed_leader_includes_the_writes_of_its_successor() {
        TestEnsemble.Member old = ensemble.leader();
        ensemble.network.isolate(old.id());
        CompletableFuture<DataTree> response = sync(old);
        TestEnsemble.Member other = ensemble.member(1 + old.id() % 3);
        other.recorder()
                .awaitBatch(
                        batch -> batch.state().inBroadcast() && batch.state().leader() != old.id());
        Committed done = other.recorder().request(other.server(), Requests.create("/n", ""));
        assertThat(response).isNotDone();
        ensemble.network.heal(old.id());
        assertThat(Recorder.await(response).zxid()).isGreaterThanOrEqualTo(done.zxid());
    }

    @Test
    void pending_sync_completes_under_the_next_leader() {
        List<TestEnsemble.Member> survivors = new ArrayList<>();
        TestEnsemble.Member leader = ensemble.leader();
        ensemble.forEach(member -> {
            if (member != leader) {
                survivors.add(member);
            }
        });
        Committed done = leader.recorder().request(leader.server(), Requests.create("/n", ""));
        ensemble.network.isolate(leader.id());
        List<CompletableFuture<DataTree>> responses =
                survivors.stream().map(SyncRequestsTest::sync).toList();
        ensemble.kill(leader.id());
        responses.forEach(
                response -> assertThat(Recorder.await(response).zxid()).isGreaterThanOrEqualTo(done.zxid()));
    }

    @Test
    void pending_sync_fails_when_the_server_stops() {
        TestEnsemble.Member follower = ensemble.follower();
        ensemble.network.isolate(follower.id());
        CompletableFuture<DataTree> response = sync(follower);
        ensemble.stop(follower.id());
        assertThatThrownBy(() -> Recorder.await(response)).hasCauseInstanceOf(Recorder.Lost.class);
    }
}
