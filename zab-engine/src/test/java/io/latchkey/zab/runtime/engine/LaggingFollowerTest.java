package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.peers.PeerCodec;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Uses the default history retention. */
@Tag("e2e")
class LaggingFollowerTest {
    private static final int WRITES = 100_000;
    private static final int PENDING = 5_000;

    private static EngineConfig withDefaultHistory(EngineConfig config) {
        ZabConfig base = config.zab();
        ZabConfig defaults = ZabConfig.of(base.self(), base.quorum());
        ZabConfig zab = new ZabConfig(
                base.self(),
                base.quorum(),
                base.electionQuietTicks(),
                base.discoveryLimitTicks(),
                base.initLimitTicks(),
                base.syncLimitTicks(),
                defaults.historyKeep(),
                defaults.diffBytesMax(),
                defaults.epochTxnsMax(),
                defaults.epochStart());
        return new EngineConfig(
                zab, 10, 10, 1_000, 10_000, 64 << 20, 60_000, 1 << 28, 3, 3_000, EngineConfig.SnapshotRates.DEFAULT);
    }

    @Test
    void follower_100000_transactions_behind_catches_up_without_a_snapshot() {
        try (TestEnsemble ensemble = new TestEnsemble(LaggingFollowerTest::withDefaultHistory)) {
            ensemble.start();
            int lagging = ensemble.follower().id();
            ensemble.kill(lagging);
            TestEnsemble.Member leader = ensemble.leader();
            leader.recorder().request(leader.server(), Requests.create("/n", "x".repeat(100)));
            Committed last = write(leader);
            assertThat(leader.server().status().lastSnapshotZxid()).isPositive();

            AtomicInteger snapshots = new AtomicInteger();
            ensemble.network.tap((from, to, frame) -> {
                if (frame[1] == PeerCodec.SNAPSHOT_START) {
                    snapshots.incrementAndGet();
                }
            });
            ensemble.start(lagging);
            ensemble.awaitEqualTrees(last.zxid());
            assertThat(snapshots).hasValue(0);
        }
    }

    private static Committed write(TestEnsemble.Member leader) {
        ArrayDeque<CompletableFuture<Committed>> pending = new ArrayDeque<>();
        Committed last = null;
        for (int i = 0; i < WRITES; i++) {
            if (pending.size() == PENDING) {
                last = Recorder.await(pending.remove());
            }
            Submission set = Submission.ofServer(Requests.set("/n", "x".repeat(94) + i));
            pending.add(leader.recorder().submit(leader.server(), set));
        }
        while (!pending.isEmpty()) {
            last = Recorder.await(pending.remove());
        }
        return last;
    }
}
