package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work that is too large for a borrowed turn runs on the engine thread, on both leader and followers. */
class SharedTurnsTest {
    private static final String ENGINE = "latchkey-engine-";
    private static final long SESSION = 0x2_0000_0001L;
    private static final int OPS = 500;
    private static final Request SYNC = new Request.Sync();

    private final TestEnsemble ensemble = new TestEnsemble(config -> config);

    @BeforeEach
    void start() {
        ensemble.start();
    }

    @AfterEach
    void close() {
        ensemble.close();
    }

    private static Submission sessionSubmission(long attachment, Request request) {
        return new Submission(SESSION, attachment, Caller.SERVER, null, request);
    }

    private static Request manyEphemerals(int round) {
        List<Request> ops = new ArrayList<>();
        for (int i = 0; i < OPS; i++) {
            String path = "/e-" + round + "-" + i;
            ops.add(new Request.Create(path, new byte[0], Acl.OPEN, CreateMode.EPHEMERAL));
        }
        return new Request.Multi(ops);
    }

    @Test
    void closing_a_session_with_many_ephemerals_runs_on_the_engine_threads() throws InterruptedException {
        BlockingQueue<String> applyingThreads = new LinkedBlockingQueue<>();
        ensemble.forEach(member -> member.server().subscribe(batch -> {
            boolean closesSession = batch.committed().stream()
                    .flatMap(one -> one.changes().stream())
                    .anyMatch(change -> change instanceof Change.SessionClosed);
            if (closesSession) {
                applyingThreads.add(Thread.currentThread().getName());
            }
        }));
        TestEnsemble.Member follower = ensemble.follower();
        Recorder client = follower.recorder();
        for (int i = 0; i < 10; i++) {
            Request open = new Request.OpenSession(SESSION, new byte[16], 30_000);
            long attachment = client.request(follower.server(), open).zxid();
            Recorder.await(client.submit(follower.server(), sessionSubmission(attachment, manyEphemerals(i))));
            Request close = new Request.CloseSession(SESSION);
            CompletableFuture<Committed> before = client.submit(follower.server(), Submission.ofServer(SYNC));
            CompletableFuture<Committed> closed =
                    client.submit(follower.server(), sessionSubmission(attachment, close));
            CompletableFuture<Committed> after = client.submit(follower.server(), Submission.ofServer(SYNC));
            assertThat(Recorder.await(before).zxid())
                    .isLessThan(Recorder.await(closed).zxid());
            assertThat(Recorder.await(after).zxid())
                    .isGreaterThan(Recorder.await(closed).zxid());
            for (int id = 1; id <= 3; id++) {
                assertThat(applyingThreads.poll(300, TimeUnit.SECONDS)).startsWith(ENGINE);
            }
        }
        ensemble.awaitEqualTrees(client.tree().zxid());
    }
}
