package io.latchkey.zab.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.dispatch.EngineThreads;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Clients that create znodes sequentially through any available server and record the acknowledged writes. */
final class Load implements AutoCloseable {
    private final TestEnsemble ensemble;
    private final List<Thread> threads = new ArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition progress = lock.newCondition();
    private final List<Committed> acknowledged = new ArrayList<>();
    private volatile boolean stopped;

    Load(TestEnsemble ensemble, int clients) {
        this.ensemble = ensemble;
        for (int i = 0; i < clients; i++) {
            int client = i;
            Thread thread = new Thread(() -> run(client), "load-" + i);
            threads.add(thread);
            thread.start();
        }
    }

    private void run(int client) {
        for (int i = 0; !stopped; i++) {
            Committed done = tryWrite(1 + (client + i / 50) % 3, Requests.create("/c" + client + "-" + i, "x"));
            if (done == null) {
                LockSupport.parkNanos(50_000);
                continue;
            }
            lock.lock();
            try {
                acknowledged.add(done);
                progress.signalAll();
            } finally {
                lock.unlock();
            }
        }
    }

    private @Nullable Committed tryWrite(int id, Request request) {
        TestEnsemble.Member member = ensemble.memberIfUp(id);
        if (member == null) {
            return null;
        }
        CompletableFuture<Committed> response =
                member.recorder().trySubmit(member.server(), Submission.ofServer(request));
        if (response == null) {
            return null;
        }
        try {
            return Recorder.await(response);
        } catch (CompletionException e) {
            assertThat(e).hasCauseInstanceOf(Recorder.Lost.class);
            return null;
        }
    }

    int acknowledged() {
        lock.lock();
        try {
            return acknowledged.size();
        } finally {
            lock.unlock();
        }
    }

    void awaitAcknowledged(int count) {
        lock.lock();
        try {
            long left = 60_000_000_000L;
            while (acknowledged.size() < count) {
                assertThat(left)
                        .as("time left, with %s of %s done", acknowledged.size(), count)
                        .isPositive();
                left = progress.awaitNanos(left);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        } finally {
            lock.unlock();
        }
    }

    /** Stops writing. */
    void pause() {
        stopped = true;
        threads.forEach(EngineThreads::join);
    }

    /** Stops writing, and asserts that all trees are equal and contain every acknowledged write. */
    void finish() {
        pause();
        long last = acknowledged.stream().mapToLong(Committed::zxid).max().orElseThrow();
        // every earlier proposal is committed before this request, on every server
        TestEnsemble.Member member = ensemble.awaitServing();
        Committed end = member.recorder().request(member.server(), new Request.Sync());
        assertThat(end.zxid()).isGreaterThan(last);
        ensemble.awaitEqualTrees(end.zxid());
        DataTree tree = member.recorder().tree();
        for (Committed one : acknowledged) {
            Result.Created created = (Result.Created) one.result();
            assertThat(tree.node(created.path())).as(created.path()).isNotNull();
            assertThat(tree.node(created.path()).stat().czxid()).isEqualTo(one.zxid());
        }
    }

    @Override
    public void close() {
        pause();
    }
}
