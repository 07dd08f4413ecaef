package io.latchkey.server.http;

import io.latchkey.server.config.history.HistoryLimits;
import io.latchkey.server.config.history.ReleaseRule;
import io.latchkey.server.config.history.RevisionRule;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.delivery.GrayHistoryRule;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.EngineStatus;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.WriteRule;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An engine without a cluster. The test controls when it has a leader and what happens to submissions. */
public final class ScriptedEngine implements ZabServer {
    /** The outcome of a submission. */
    enum SubmissionOutcome {
        COMMITTED,
        NO_RESPONSE,
        /** Syncs complete, but submissions get no response. */
        ONLY_SYNCS,
        REJECTED
    }

    private record Hook<R extends Request>(Class<R> type, Consumer<R> action) {
        void run(Request request) {
            action.accept(type.cast(request));
        }
    }

    private final Preparer preparer;
    private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();
    private DataTree tree = DataTree.empty();
    private long zxid = 1L << 32;
    private ServerState state = new ServerState(1, Role.LOOKING, Phase.ELECTION, 0, -1);
    private final Semaphore accepted = new Semaphore(0);
    private volatile SubmissionOutcome outcome = SubmissionOutcome.COMMITTED;
    private @Nullable Hook<?> hook;
    private final List<Runnable> delayedBatches = new ArrayList<>();
    private boolean delaying;
    private @Nullable Subscriber firstSubmitter;
    private volatile DiskStatus disk = DiskStatus.UNKNOWN;

    public ScriptedEngine() {
        this(HistoryLimits.DEFAULT);
    }

    /** @param more write rules in addition to those that maintain the history */
    public ScriptedEngine(HistoryLimits history, WriteRule... more) {
        preparer = new Preparer(Stream.concat(
                        Stream.of(more),
                        Stream.of(
                                new RevisionRule(history),
                                new ReleaseRule(ReleaseStore.DEFAULT_RETAINED),
                                new GrayHistoryRule()))
                .toList());
    }

    /** Returns an engine that is already the leader. */
    public static ScriptedEngine serving() {
        ScriptedEngine engine = new ScriptedEngine();
        engine.serve();
        return engine;
    }

    /** Applies to later submissions. {@link #awaitSubmission} then waits for the next one. */
    void setOutcome(SubmissionOutcome next) {
        outcome = next;
        accepted.drainPermits();
    }

    public void setDisk(DiskStatus next) {
        disk = next;
    }

    void awaitSubmission() {
        accepted.acquireUninterruptibly();
    }

    /** Becomes the leader of a new epoch. */
    public synchronized void serve() {
        zxid = ((zxid >> 32) + 1) << 32;
        state = new ServerState(1, Role.LEADING, Phase.BROADCAST, zxid >> 32, 1);
        publish(List.of());
    }

    public synchronized void loseLeader() {
        state = new ServerState(1, Role.LOOKING, Phase.ELECTION, zxid >> 32, -1);
        publish(List.of());
    }

    /** Commits without notifying subscribers, as other servers do while this one is partitioned. */
    public synchronized void commitElsewhere(Request request) {
        prepare(Submission.ofServer(request), null);
    }

    /** Commits a request just before the next submission, as another server would while this one lags. */
    public synchronized void commitBeforeNextSubmission(Request request) {
        beforeNext(Request.class, next -> commit(Submission.ofServer(request)));
    }

    /** Runs an action once, after the next request of this type is accepted and before its outcome is decided. */
    public synchronized <R extends Request> void beforeNext(Class<R> type, Consumer<R> action) {
        hook = new Hook<>(type, action);
    }

    /** Commits another server's submission, regardless of {@link #setOutcome}. */
    public synchronized void commit(Submission submission) {
        publish(List.of(prepare(submission, null)));
    }

    /** Accepts the next request of this type without committing it, and then elects a new leader. */
    public void failOverDuringNext(Class<? extends Request> type) {
        beforeNext(type, request -> {
            outcome = SubmissionOutcome.NO_RESPONSE;
            new Thread(this::failOver, "failover").start(); // It waits for the monitor until the submission returns.
        });
    }

    private synchronized void failOver() {
        loseLeader();
        outcome = SubmissionOutcome.COMMITTED;
        serve();
    }

    private Committed prepare(Submission submission, @Nullable ReplyTo pending) {
        Preparer.Prepared prepared = preparer.prepare(tree, ++zxid, 1, 0, 1_000, submission);
        tree = prepared.applied().tree();
        return new Committed(
                zxid,
                prepared.txn(),
                tree,
                prepared.applied().result(),
                prepared.applied().changes(),
                pending);
    }

    private void publish(List<Committed> committed) {
        deliver(new Batch(tree, committed, state));
    }

    private void deliver(Batch batch) {
        for (Subscriber subscriber : subscribers) {
            if (firstSubmitter == null || firstSubmitter == subscriber) {
                subscriber.onBatch(batch);
            } else {
                delayedBatches.add(() -> subscriber.onBatch(batch));
            }
        }
    }

    /** Notifies only the next submitter, as if the engine's thread were preempted between two subscribers. */
    public synchronized void delayOtherSubscribers() {
        delaying = true;
    }

    public synchronized void stopDelaying() {
        firstSubmitter = null;
        deliverDelayedBatches();
    }

    /** Later batches are still delayed. */
    public synchronized void deliverDelayedBatches() {
        delayedBatches.forEach(Runnable::run);
        delayedBatches.clear();
    }

    @Override
    public synchronized boolean submit(Submission submission, ReplyTo pending) {
        if (outcome == SubmissionOutcome.REJECTED || !state.serving()) {
            return false;
        }
        accepted.release();
        if (delaying) {
            delaying = false;
            firstSubmitter = pending.owner();
        }
        Hook<?> due = hook;
        if (due != null && due.type().isInstance(submission.request())) {
            hook = null;
            due.run(submission.request());
        }
        if (outcome == SubmissionOutcome.COMMITTED) {
            publish(List.of(prepare(submission, pending)));
        }
        return true;
    }

    @Override
    public synchronized boolean sync(ReplyTo pending) {
        if (outcome == SubmissionOutcome.REJECTED || !state.serving()) {
            return false;
        }
        if (outcome == SubmissionOutcome.NO_RESPONSE) {
            accepted.release();
        } else {
            deliver(new Batch(tree, List.of(), List.of(pending), state));
        }
        return true;
    }

    @Override
    public synchronized void subscribe(Subscriber subscriber) {
        subscribers.add(subscriber);
        subscriber.onBatch(new Batch(tree, List.of(), state));
    }

    @Override
    public void unsubscribe(Subscriber subscriber) {
        subscribers.remove(subscriber);
    }

    @Override
    public synchronized EngineStatus status() {
        return EngineStatus.unmeasured(state, zxid, List.of(), disk, PastDivergences.NONE, null);
    }

    @Override
    public void start() {
        // it has nothing to recover
    }

    @Override
    public boolean renew(long sessionId, ReplyTo pending) {
        return sync(pending);
    }

    @Override
    public void touch(long[] sessionIds) {
        // its sessions never expire
    }

    @Override
    public void close() {
        // it has no threads
    }
}
