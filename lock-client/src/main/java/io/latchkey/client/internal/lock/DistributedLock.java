package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LockInfo;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockTracer;
import io.latchkey.client.Registration;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** A stateless handle to a named lock. */
public final class DistributedLock implements DLock {
    private final LockQueues queues;
    private final QueuePath path;
    private final EntryKind kind;
    private final AttemptRunner<LockLease> runner;

    DistributedLock(LockQueues queues, QueuePath path, EntryKind kind) {
        this(
                queues,
                path,
                kind,
                new AttemptRunner<>(
                        queues,
                        "lock " + path.name(),
                        new LockTracer.Subject(traceType(kind), path.name()),
                        SingleLease::holdsOf,
                        SingleLease::abandon,
                        false));
    }

    private DistributedLock(LockQueues queues, QueuePath path, EntryKind kind, AttemptRunner<LockLease> runner) {
        this.queues = queues;
        this.path = path;
        this.kind = kind;
        this.runner = runner;
    }

    private static LockTracer.Type traceType(EntryKind kind) {
        return kind.shared()
                ? LockTracer.Type.READ
                : kind == EntryKind.WRITER ? LockTracer.Type.WRITE : LockTracer.Type.LOCK;
    }

    @Override
    public String name() {
        return path.name();
    }

    @Override
    public LockLease acquire() throws InterruptedException {
        return runner.await(options -> attempt(options, () -> {}));
    }

    @Override
    public Optional<LockLease> tryAcquire() throws InterruptedException {
        return tryAcquire(Duration.ZERO);
    }

    @Override
    public Optional<LockLease> tryAcquire(Duration wait) throws InterruptedException {
        return tryAcquire(AcquireOptions.within(wait));
    }

    @Override
    public Optional<LockLease> tryAcquire(AcquireOptions options) throws InterruptedException {
        return runner.await(options, each -> attempt(each, () -> {}));
    }

    @Override
    public CompletionStage<LockLease> acquireAsync(AcquireOptions options) {
        return acquireAsync(options, () -> {});
    }

    /**
     * Like {@link #acquireAsync(AcquireOptions)}, with a notification when the request is queued.
     *
     * @param onQueued runs on the event loop once the entry exists, before the lock is granted
     */
    public CompletionStage<LockLease> acquireAsync(AcquireOptions options, Runnable onQueued) {
        return runner.async(options, each -> attempt(each, onQueued));
    }

    private AcquireAttempt<LockLease> attempt(AcquireOptions options, Runnable onQueued) {
        if (!options.minHold().isZero()) {
            return new MinHoldAttempt(queues, path, kind, options);
        }
        return queues.areElections()
                ? new CandidateAttempt(queues, path, options, onQueued)
                : new LockAttempt(queues, path, kind, options, null, onQueued);
    }

    @Override
    public DistributedLock throughOutages() {
        return new DistributedLock(queues, path, kind, runner.withRetries());
    }

    @Override
    public CompletionStage<LockInfo> inspectAsync() {
        return queues.core.callbacks().publish(inspection(Inspection.ENTRIES_MAX));
    }

    @Override
    public LockInfo inspect() throws InterruptedException {
        return queues.core.await(inspection(Inspection.ENTRIES_MAX));
    }

    @Override
    public CompletionStage<Optional<LockInfo.Entry>> holderAsync() {
        return queues.core.callbacks().publish(head()).thenApply(LockInfo::holder);
    }

    /** Describes only the head of the queue. Completes on the event loop. */
    public CompletableFuture<LockInfo> head() {
        return inspection(1);
    }

    /** Returns the path of the queue's parent znode. */
    public String path() {
        return path.path();
    }

    private CompletableFuture<LockInfo> inspection(int entriesMax) {
        Inspection inspection = new Inspection(queues, path, entriesMax);
        queues.core.onLoop(inspection::start);
        return inspection.result;
    }

    @Override
    public CompletionStage<Boolean> requestReleaseAsync() {
        return queues.core.callbacks().publish(releaseRequest());
    }

    @Override
    public boolean requestRelease() throws InterruptedException {
        return queues.core.await(releaseRequest());
    }

    private CompletableFuture<Boolean> releaseRequest() {
        RevocationRequest request = new RevocationRequest(queues, path);
        queues.core.onLoop(request::start);
        return request.result;
    }

    @Override
    public Lock asLock() {
        return view();
    }

    @Override
    public boolean isHeldByCurrentThread() {
        return view().isHeldByCurrentThread();
    }

    @Override
    public Optional<LockLease> reenterIfHeldByCurrentThread() {
        return view().share();
    }

    @Override
    public Registration attachToCurrentThread(LockLease lease) {
        if (!(lease instanceof SingleLease mine)
                || !mine.isOf(path, kind)
                || SingleLease.holdOf(lease).queues != queues) {
            throw new IllegalArgumentException(
                    lease + " must be a lease of lock " + path.name() + " from the same client");
        }
        return view().attach(lease);
    }

    private ThreadLock view() {
        return new ThreadLock(this, kind, queues.threadHolds);
    }

    @Override
    public String toString() {
        return "DLock[" + path.path() + "]";
    }

    /** Reads a queue in two round trips: the listing, then the entries. Restarts if the connection is lost. */
    private static final class Inspection {
        static final int ENTRIES_MAX = 1_000;
        private static final int ROUNDS_MAX = 16;

        private final LockQueues queues;
        private final QueuePath path;
        /** Completes on the event loop. */
        final CompletableFuture<LockInfo> result = new CompletableFuture<>();

        private final List<LockInfo.Entry> entries = new ArrayList<>();
        private final int entriesMax;
        private int awaited;
        private @Nullable ResultCode lastError;
        private int rounds;

        /** @param entriesMax the number of leading entries to describe */
        Inspection(LockQueues queues, QueuePath path, int entriesMax) {
            this.queues = queues;
            this.path = path;
            this.entriesMax = entriesMax;
        }

        void start() {
            queues.listings.list(path.path(), null, this::onListed);
        }

        private void onListed(RequestResult<QueueSnapshot> outcome) {
            if (outcome.code() == ResultCode.NO_NODE) {
                result.complete(new LockInfo(path.name(), List.of(), 0));
            } else if (!outcome.ok()) {
                retry(outcome.code());
            } else if (queues.areElections() && outcome.get().isPaused()) {
                // Applications use the leader's value, for example as an address, so there must be no leader.
                result.complete(new LockInfo(path.name(), List.of(), 0));
            } else {
                read(
                        queues.areElections()
                                ? outcome.get().asElection().names()
                                : outcome.get().entries.stream()
                                        .map(EntryName::name)
                                        .toList());
            }
        }

        private void read(List<String> queue) {
            List<String> described = queue.subList(0, Math.min(entriesMax, queue.size()));
            awaited = described.size();
            finishAt(queue.size());
            for (String entry : described) {
                queues.session().submit(ZkRequest.readNode(path.entry(entry), null), null, outcome -> {
                    awaited--;
                    if (outcome.ok()) {
                        entries.add(describe(outcome.get()));
                    } else if (outcome.code() != ResultCode.NO_NODE) {
                        lastError = outcome.code();
                    }
                    finishAt(queue.size());
                });
            }
        }

        private void finishAt(int size) {
            if (awaited > 0) {
                return;
            }
            if (lastError == null) {
                result.complete(new LockInfo(path.name(), entries, size));
            } else {
                retry(lastError);
            }
        }

        private void retry(ResultCode code) {
            if (code != ResultCode.CONNECTION_LOST || ++rounds > ROUNDS_MAX) {
                fail(code);
                return;
            }
            lastError = null;
            entries.clear();
            start();
        }

        private LockInfo.Entry describe(ZkRequest.NodeData node) {
            byte @Nullable [] data = node.data();
            return new LockInfo.Entry(
                    data == null ? "" : new String(data, StandardCharsets.UTF_8),
                    queues.token(path.name(), node.stat().czxid()),
                    Instant.ofEpochMilli(node.stat().ctimeMillis()),
                    node.stat().ephemeralOwner());
        }

        private void fail(ResultCode code) {
            result.completeExceptionally(
                    ClientExceptions.unavailable(queues.core, "cannot inspect lock " + path.name(), code));
        }
    }
}
