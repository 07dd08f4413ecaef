package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.LearnerStatus;
import io.latchkey.zab.runtime.Waiting;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Submission;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** An fsync that neither completes nor fails. The simulator's test of the same name covers leadership in this case. */
class HungDiskTest {
    private static final int SYNC_LIMIT_TICKS = SingleServer.CONFIG.zab().syncLimitTicks();

    private final Map<Integer, FaultyStorage> disks = new HashMap<>();

    @Test
    void hung_fsync_is_reported_until_it_completes_and_the_write_succeeds() {
        FaultyStorage storage = new FaultyStorage();
        try (SingleServer single = new SingleServer(SingleServer.CONFIG, storage).serve()) {
            single.tick(1);
            assertThat(single.server.status().disk()).isEqualTo(DiskStatus.UNKNOWN);
            CountDownLatch gate = new CountDownLatch(1);
            storage.forceGate = gate;
            CompletableFuture<Committed> response =
                    single.recorder.submit(single.server, Submission.ofServer(Requests.create("/a", "x")));
            Waiting.until(() -> {
                single.tick(1);
                return single.server.status().disk().writingMs() > 0;
            });
            single.tick(SYNC_LIMIT_TICKS - 1);
            assertThat(single.server.status().disk().hangs()).isFalse();
            single.tick(1);
            assertThat(single.server.status().disk().hangs()).isTrue();
            assertThat(single.server.status().disk().writingMs()).isEqualTo(10L * (SYNC_LIMIT_TICKS + 1));
            assertThat(response).isNotDone();
            gate.countDown();
            Recorder.await(response);
            single.tick(1);
            assertThat(single.server.status().disk()).isEqualTo(DiskStatus.UNKNOWN);
        }
    }

    @Test
    void leader_reports_the_lag_of_a_follower_with_a_hung_disk() {
        try (TestEnsemble ensemble = new TestEnsemble(
                config -> config, TestEnsemble::ticker, id -> disks.computeIfAbsent(id, any -> new FaultyStorage()))) {
            ensemble.start();
            TestEnsemble.Member leader = ensemble.leader();
            TestEnsemble.Member follower = ensemble.follower();
            CountDownLatch gate = new CountDownLatch(1);
            disks.get(follower.id()).forceGate = gate;
            ensemble.requestUntilDone(leader, Requests.create("/a", "x"));
            Waiting.until(() -> follower.server().status().disk().hangs());
            LearnerStatus behind = learnerStatus(leader, follower.id());
            assertThat(behind.behindMs()).isPositive();
            assertThat(behind.ackedZxid()).isLessThan(leader.server().status().committedZxid());
            gate.countDown();
            Waiting.until(() -> learnerStatus(leader, follower.id()).behindMs() == 0);
            assertThat(follower.server().status().state().serving()).isTrue();
        }
    }

    private static LearnerStatus learnerStatus(TestEnsemble.Member leader, int follower) {
        return leader.server().status().learners().stream()
                .filter(l -> l.serverId() == follower)
                .findFirst()
                .orElseThrow();
    }
}
