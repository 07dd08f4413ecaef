package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.runtime.peers.PeerFrame;
import io.latchkey.zab.runtime.peers.SnapshotOffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A lagging follower receives a snapshot of about 80 chunks while writes continue. */
class SnapshotTransferTest {
    private static final int NODES = 20;

    private final TestEnsemble ensemble = new TestEnsemble(config -> new EngineConfig(
            TestEnsemble.withHistoryKeep(config.zab(), 1_000),
            10,
            10,
            1_000,
            10_000,
            64 << 20,
            10,
            1 << 28,
            2,
            3_000,
            EngineConfig.SnapshotRates.DEFAULT));
    private final AtomicInteger chunks = new AtomicInteger();
    private final AtomicInteger windowMax = new AtomicInteger();
    private final ConcurrentLinkedQueue<PeerFrame.SnapshotStart> offers = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<PeerFrame.SnapshotResume> resumes = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        ensemble.close();
    }

    /** Leaves one follower down and too far behind for a DIFF, and returns its ID. */
    private int startAndLeaveOneBehind() {
        ensemble.start();
        int lagging = ensemble.follower().id();
        ensemble.kill(lagging);
        TestEnsemble.Member leader = ensemble.leader();
        for (int i = 0; i < NODES; i++) {
            leader.recorder().request(leader.server(), Requests.create("/large-" + i, incompressible(i)));
        }
        AtomicInteger credits = new AtomicInteger();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.SNAPSHOT_CHUNK) {
                windowMax.accumulateAndGet(chunks.incrementAndGet() - credits.get(), Math::max);
            } else if (frame[1] == PeerCodec.SNAPSHOT_CREDIT) {
                credits.incrementAndGet();
            } else if (frame[1] == PeerCodec.SNAPSHOT_START) {
                offers.add((PeerFrame.SnapshotStart) PeerCodec.decode(frame));
            } else if (frame[1] == PeerCodec.SNAPSHOT_RESUME) {
                resumes.add((PeerFrame.SnapshotResume) PeerCodec.decode(frame));
            }
        });
        return lagging;
    }

    private static String incompressible(long seed) {
        byte[] bytes = new byte[3 << 18]; // 1 MiB in Base64
        new Random(seed).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private Committed write(int count) {
        TestEnsemble.Member leader = ensemble.leader();
        Committed last = leader.recorder().request(leader.server(), Requests.set("/large-1", "first"));
        for (int i = 0; i < count; i++) {
            last = leader.recorder().request(leader.server(), Requests.set("/large-1", "" + i));
        }
        return last;
    }

    @Test
    void snapshot_is_sent_in_windowed_chunks_while_writes_continue() {
        int lagging = startAndLeaveOneBehind();
        ensemble.start(lagging);
        ensemble.awaitEqualTrees(write(100).zxid());
        assertThat(offers).hasSize(1);
        assertThat(offers.element().tailCount()).isZero();
        assertThat(chunks).hasValueGreaterThan(60);
        assertThat(windowMax).hasValueLessThanOrEqualTo(SnapshotOffer.WINDOW_CHUNKS);
    }

    @Test
    void snapshot_transfer_resumes_after_a_broken_link() {
        int lagging = startAndLeaveOneBehind();
        int leader = ensemble.leader().id();
        AtomicInteger breaks = new AtomicInteger();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.SNAPSHOT_CHUNK && chunks.get() >= 20 * (breaks.get() + 1) && breaks.get() < 2) {
                breaks.incrementAndGet();
                ensemble.network.flap(leader, lagging);
            }
        });
        ensemble.start(lagging);
        Committed last = write(100);
        ensemble.awaitEqualTrees(last.zxid());
        assertThat(breaks).hasValue(2);

        List<PeerFrame.SnapshotStart> offered = List.copyOf(offers);
        assertThat(offered).hasSizeGreaterThanOrEqualTo(3);
        assertThat(offered)
                .extracting(PeerFrame.SnapshotStart::base)
                .containsOnly(offered.get(0).base());
        PeerFrame.SnapshotResume second = List.copyOf(resumes).get(1);
        assertThat(second.chunks()).isGreaterThanOrEqualTo(20 - SnapshotOffer.WINDOW_CHUNKS);
        assertThat(chunks).hasValueLessThan(20 * 4 + 10 + 2 * SnapshotOffer.WINDOW_CHUNKS);

        ensemble.kill(lagging); // the assembled snapshot must be on its disk
        ensemble.start(lagging);
        ensemble.awaitEqualTrees(write(1).zxid());
    }

    @Test
    void corrupt_snapshot_is_transferred_again_from_the_start() {
        int lagging = startAndLeaveOneBehind();
        AtomicInteger corrupted = new AtomicInteger();
        ensemble.network.tap((from, to, frame) -> {
            if (frame[1] == PeerCodec.SNAPSHOT_CHUNK && chunks.get() == 30 && corrupted.getAndIncrement() == 0) {
                byte[] chunk = Arrays.copyOfRange(frame, 6, frame.length);
                chunk[chunk.length / 2] ^= 1;
                byte[] wrong = PeerCodec.chunk(chunk); // the frame's own checksum is valid
                System.arraycopy(wrong, 0, frame, 0, frame.length);
            }
        });
        ensemble.start(lagging);
        ensemble.awaitEqualTrees(write(10).zxid());
        assertThat(corrupted).hasPositiveValue();
        assertThat(offers).hasSizeGreaterThanOrEqualTo(2);
        assertThat(List.copyOf(resumes).get(1).chunks()).isZero();
    }
}
