package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An engine whose turn takes longer than its peers' heartbeat timeout. */
@Tag("e2e")
class KeepAliveTest {
    private static final int SYNC_LIMIT_TICKS = 100; // ticks of 10 ms
    private static final int TURN_MS = 2_500;

    private final TestEnsemble ensemble = new TestEnsemble(config -> new EngineConfig(
            withSyncLimit(config.zab()),
            config.tickMs(),
            config.sessionBucketTicks(),
            config.electionGraceTicks(),
            config.pendingMax(),
            config.pendingBytesMax(),
            config.snapshotTxns(),
            config.snapshotBytes(),
            config.snapshotsKept(),
            config.containerCheckTicks(),
            EngineConfig.SnapshotRates.DEFAULT));

    private static ZabConfig withSyncLimit(ZabConfig c) {
        return new ZabConfig(
                c.self(),
                c.quorum(),
                c.electionQuietTicks(),
                c.discoveryLimitTicks(),
                c.initLimitTicks(),
                SYNC_LIMIT_TICKS,
                c.historyKeep(),
                c.diffBytesMax(),
                c.epochTxnsMax(),
                c.epochStart());
    }

    @BeforeEach
    void start() {
        ensemble.start();
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void long_engine_turn_does_not_trigger_a_peer_timeout(boolean leads) throws InterruptedException {
        TestEnsemble.Member busy = leads ? ensemble.leader() : ensemble.follower();
        List<ServerState> states = new CopyOnWriteArrayList<>();
        ensemble.forEach(member -> member.server().subscribe(batch -> states.add(batch.state())));
        CountDownLatch turnFinished = new CountDownLatch(1);
        busy.server().subscribe(batch -> {
            if (!batch.committed().isEmpty() && turnFinished.getCount() > 0) {
                sleep();
                turnFinished.countDown();
            }
        });
        Request request = new Request.Create("/long", null, Acl.OPEN, CreateMode.PERSISTENT);
        var unused = busy.recorder().request(busy.server(), request);
        assertThat(turnFinished.await(1, TimeUnit.MINUTES)).isTrue();
        long last = busy.recorder()
                .request(busy.server(), new Request.Delete("/long", Request.ANY_VERSION))
                .zxid();
        ensemble.awaitEqualTrees(last);
        assertThat(states).allMatch(ServerState::inBroadcast);
    }

    private static void sleep() {
        try {
            Thread.sleep(TURN_MS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
