package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.codec.Encoder;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.tree.Submission;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MisbehavingPeersTest {
    private final TestEnsemble ensemble = new TestEnsemble(UnaryOperator.identity());

    @BeforeEach
    void start() {
        ensemble.start();
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    /** Asserts that all servers accept a write and converge. */
    private void assertClusterHealthy() {
        Committed last = null;
        for (int id = 1; id <= 3; id++) {
            TestEnsemble.Member member = ensemble.member(id);
            last = ensemble.requestUntilDone(member, Requests.create("/unharmed-" + id, "x"));
        }
        ensemble.awaitEqualTrees(last.zxid());
    }

    @Test
    void malformed_frame_only_resets_the_link() {
        Random random = new Random(3);
        List<byte[]> bad = List.of(
                new byte[0],
                new byte[] {1},
                new byte[1_000],
                PeerCodec.numbers(99, 1),
                PeerCodec.proposed(new Proposal(1, new byte[] {1})),
                PeerCodec.chunk(new byte[] {1}),
                PeerCodec.forwarded(new PeerFrame.Forwarded(1, 1, Long.MAX_VALUE, new byte[33])),
                PeerCodec.numbers(PeerCodec.SNAPSHOT_END, 3));
        for (byte[] frame : bad) {
            long links = ensemble.network.linkCount();
            int from = 1 + random.nextInt(3);
            ensemble.network.inject(from, 1 + from % 3, frame);
            assertClusterHealthy();
            assertThat(ensemble.network.linkCount()).isGreaterThan(links);
        }
    }

    @Test
    void request_forwarded_twice_is_proposed_once() {
        int leader = ensemble.leader().id();
        TestEnsemble.Member follower = ensemble.follower();
        ConcurrentLinkedQueue<byte[]> forwarded = new ConcurrentLinkedQueue<>();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.FORWARDED && from == follower.id()) {
                forwarded.add(frame);
            }
        });
        Committed once = follower.recorder().request(follower.server(), Requests.create("/once-", "x"));
        byte[] frame = forwarded.remove();
        ensemble.network.inject(follower.id(), leader, frame);
        assertClusterHealthy();
        assertThat(ensemble.member(1).recorder().committed())
                .filteredOn(c -> c.txn().originServer() == follower.id()
                        && c.txn().originNumber() == once.txn().originNumber())
                .hasSize(1);
    }

    @Test
    void request_forwarded_in_another_epoch_is_not_proposed() {
        int leader = ensemble.leader().id();
        int follower = ensemble.follower().id();
        Submission stale = Submission.ofServer(Requests.create("/stale", "x"));
        long epoch = ensemble.leader().server().status().state().epoch();
        ensemble.network.inject(follower, leader, forwarded(epoch - 1, 1, stale));
        ensemble.network.inject(follower, leader, forwarded(epoch + 1, 2, stale));
        assertClusterHealthy();
        assertThat(ensemble.member(1).recorder().tree().node("/stale")).isNull();
    }

    private static byte[] forwarded(long epoch, long number, Submission submission) {
        byte[] frame = new Encoder().encode(PeerCodec.FORWARDED_HEADER_BYTES, submission);
        return PeerCodec.forwarded(new PeerFrame.Forwarded(epoch, 1, number, frame));
    }
}
