package io.latchkey.server.replica;

import io.latchkey.server.common.EventLoopTurnRunner;
import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.ZabServer.Subscriber;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One event loop's view of the committed tree. The event loop is serial, so readers need no lock, and the view changes
 * only between their tasks or when they call {@link #catchUp}.
 *
 * <p>Transactions are applied in zxid order. For each, the observers first queue their watch events, then {@link #tree}
 * exposes it, and then its submitter receives the response. A connection sends its queued events before any response, so
 * none exposes a change before its event.
 *
 * <p>All methods except those of {@link Subscriber} must be called on the event loop.
 */
public final class LocalTreeView implements Subscriber {
    private static final Logger log = LoggerFactory.getLogger(LocalTreeView.class);

    /**
     * If more transactions or bytes are queued, the event loop is too far behind to apply them and skips to the latest
     * tree.
     */
    static final int WAITING_MAX = 100_000;
    /** Even a lazy event loop is woken when this many transactions are queued, so that old trees can be freed. */
    private static final int LAZY_MAX = 512;

    private static final long LAZY_BYTES_MAX = 1 << 20;

    private static final long WAITING_BYTES_MAX = MemoryBudget.ofProcess().unseen();

    private final Context loop;
    private final ZabServer engine;
    private final int waitingMax;
    private final FanOutScheduler fanOut;

    /** The batches queued from the engine, at most {@code waitingMax} transactions. */
    private final Queue<Batch> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicInteger waitingTxns = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();
    /**
     * The latest batch that did not fit in the queue. Once set, each later batch replaces it until the event loop takes
     * it.
     */
    private final AtomicReference<Batch> overrun = new AtomicReference<>();

    private final AtomicBoolean woken = new AtomicBoolean();
    /** Whether the last batch must wake the event loop. Confined to the engine's turn. */
    private boolean wakeDue;

    private volatile boolean eager = true;
    private volatile boolean hasClients;

    /** The size of {@link #tree}, which retains deleted data until the event loop catches up. */
    private volatile long treeBytes;

    // Iterated for nearly every request, and rarely modified.
    private final List<LoopObserver> observers = new CopyOnWriteArrayList<>();
    private final List<Consumer<Batch>> listeners = new CopyOnWriteArrayList<>();
    private final Set<Promise<?>> promises = new LinkedHashSet<>();
    private final Promise<Void> started = Promise.promise();
    private DataTree tree = DataTree.empty();
    private ServerState state = new ServerState(0, Role.LOOKING, Phase.ELECTION, 0, -1);
    private boolean catchingUp;
    private boolean hasServed;

    private LocalTreeView(Context loop, ZabServer engine, int waitingMax) {
        this.loop = loop;
        this.engine = engine;
        this.waitingMax = waitingMax;
        this.fanOut = FanOutScheduler.on(loop);
    }

    /**
     * Subscribes to {@code engine} on {@code loop}. {@link #started} signals when the tree is available. Thread-safe.
     */
    public static LocalTreeView attach(Context loop, ZabServer engine) {
        return attach(loop, engine, WAITING_MAX);
    }

    static LocalTreeView attach(Context loop, ZabServer engine, int waitingMax) {
        LocalTreeView view = new LocalTreeView(loop, engine, waitingMax);
        engine.subscribe(view);
        return view;
    }

    /** Unsubscribes from the engine. In-flight submissions receive no response. */
    public void detach() {
        engine.unsubscribe(this);
        failPromises();
    }

    /** Completes on the event loop after the first batch, when {@link #tree} and {@link #state} become valid. */
    public Future<Void> started() {
        return started.future();
    }

    public Vertx vertx() {
        return loop.owner();
    }

    /** Returns the scheduler through which observers notify this event loop's clients. */
    public FanOutScheduler fanOut() {
        return fanOut;
    }

    /** Returns the tree that this event loop's clients may currently see. */
    public DataTree tree() {
        return tree;
    }

    /** Returns the server state, which is not serving until {@link #started}. */
    public ServerState state() {
        return state;
    }

    /** Returns whether this view has ever been serving. Until then, its tree may lack any of the cluster's data. */
    public boolean hasServed() {
        return hasServed;
    }

    /**
     * Submits a request that does not come from a client protocol connection.
     *
     * @return a future completed on the event loop once {@link #tree} contains the transaction. If the leader rejects
     *     the request, its result is {@link io.latchkey.zab.tree.Result.Failed}. Fails with {@link
     *     NotServingException}, {@link ReadOnlyException} or {@link OverloadedException}.
     */
    public Future<Committed> submit(Submission submission) {
        return submit(submission, () -> false);
    }

    /**
     * Like {@link #submit(Submission)}.
     *
     * @param isUrgent whether the request withdraws harmful data, and is therefore accepted on a nearly full disk
     */
    public Future<Committed> submit(Submission submission, BooleanSupplier isUrgent) {
        if (!state.serving()) {
            return Future.failedFuture(new NotServingException(false));
        }
        if (rejectsForLowDisk(submission.request()) && !isUrgent.getAsBoolean()) {
            return Future.failedFuture(new ReadOnlyException());
        }
        Promise<Committed> promise = Promise.promise();
        ReplyHandle handle = committed -> {
            if (promises.remove(promise)) {
                promise.complete(committed);
            }
        };
        promises.add(promise);
        if (!submit(submission, handle)) {
            promises.remove(promise);
            return Future.failedFuture(new OverloadedException());
        }
        return promise.future();
    }

    /**
     * Returns whether the request is rejected for lack of disk space. This applies to requests that add data.
     * Requests that close a session, delete data or only order a read are accepted for as long as possible, so that
     * locks can be released.
     */
    public boolean rejectsForLowDisk(Request request) {
        return engine.isOutOfDiskSpace() && addsData(request);
    }

    private static boolean addsData(Request request) {
        return switch (request) {
            // Part of opening or resuming a session.
            case Request.OfNode write when write.path().startsWith(ReservedPath.SESSION_BINDING_PREFIX) -> false;
            case Request.Create _, Request.SetData _, Request.Acquire _, Request.TakePermits _ -> true;
            case Request.Multi multi -> multi.ops().stream().anyMatch(LocalTreeView::addsData);
            // A release may have to shorten its minimum hold.
            case Request.SetAcl _ -> MinHold.requestedBy(request) == null;
            case Request.Delete _,
                    Request.Check _,
                    Request.Sync _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> false;
        };
    }

    /**
     * Waits for everything committed in the cluster so far.
     *
     * @return a future completed on the event loop with the resulting {@link #tree}. Fails with {@link
     *     NotServingException} or {@link OverloadedException}.
     */
    public Future<DataTree> sync() {
        return await(done -> sync(() -> done.accept(tree)));
    }

    /**
     * Like {@link #renew(long, RenewalHandle)}.
     *
     * @return a future completed on the event loop with whether the session was renewed. Fails with {@link
     *     NotServingException} or {@link OverloadedException}.
     */
    public Future<Boolean> renew(long sessionId) {
        return await(done -> renew(sessionId, done::accept));
    }

    /** @param request passes the result to its argument later, or returns false if the engine did not accept it */
    private <T> Future<T> await(Predicate<Consumer<T>> request) {
        if (!state.serving()) {
            return Future.failedFuture(new NotServingException(false));
        }
        Promise<T> promise = Promise.promise();
        promises.add(promise);
        boolean accepted = request.test(result -> {
            if (promises.remove(promise)) {
                promise.complete(result);
            }
        });
        if (!accepted) {
            promises.remove(promise);
            return Future.failedFuture(new OverloadedException());
        }
        return promise.future();
    }

    /**
     * Restarts a session's timeout, syncs, and then calls {@code handle}. Apart from a transaction of the session, only
     * this entitles a client to extend its leases. If the server stops serving first, {@code handle} is never called and
     * observers receive {@link LoopObserver#onLost}.
     *
     * @return false if the engine did not accept the request
     */
    public boolean renew(long sessionId, RenewalHandle handle) {
        SyncHandle check = () -> handle.onRenewal(tree.session(sessionId) != null);
        return engine.renew(sessionId, new ReplyTo(this, check));
    }

    /**
     * Syncs and then calls {@code handle}. If the server stops serving first, {@code handle} is never called and
     * observers receive {@link LoopObserver#onLost}.
     *
     * @return false if the engine did not accept the request
     */
    public boolean sync(SyncHandle handle) {
        return engine.sync(new ReplyTo(this, handle));
    }

    /**
     * Submits a request and calls {@code handle} when it is committed. If the server stops serving first, {@code
     * handle} is never called and observers receive {@link LoopObserver#onLost}.
     *
     * @return false if the engine did not accept the request
     */
    public boolean submit(Submission submission, ReplyHandle handle) {
        return engine.submit(submission, new ReplyTo(this, handle));
    }

    /** Returns a future with the same result that completes on this view's event loop. */
    public <T> Future<T> onThisLoop(Future<T> future) {
        Promise<T> back = Promise.promise();
        future.onComplete(done -> loop.runOnContext(ignored -> future.onComplete(back)));
        return back.future();
    }

    /** Runs a task in a later turn of this view's event loop. */
    public void runLater(Runnable task) {
        loop.runOnContext(ignored -> task.run());
    }

    public void addObserver(LoopObserver observer) {
        observers.add(observer);
    }

    public void removeObserver(LoopObserver observer) {
        observers.remove(observer);
    }

    /**
     * Calls {@code listener} for each batch in order, after its responses, while {@link #tree} is the batch's tree. A
     * batch whose state is not serving marks a gap: any number of transactions may be missing before the next one.
     */
    public void addListener(Consumer<Batch> listener) {
        listeners.add(listener);
    }

    public void removeListener(Consumer<Batch> listener) {
        listeners.remove(listener);
    }

    /**
     * Sets whether the event loop is woken for transactions that none of its clients await. A lazy loop must call
     * {@link #catchUp} before it reads. This saves a wakeup per batch on loops without watches.
     */
    public void setEager(boolean eager) {
        boolean before = this.eager;
        this.eager = eager;
        if (eager && !before && waitingTxns.get() > 0) {
            wake();
        }
    }

    /** Sets whether the event loop has clients, which may at any time read what other clients have just written. */
    public void setHasClients(boolean hasClients) {
        this.hasClients = hasClients;
    }

    @Override
    public boolean isAwaited() {
        return eager || hasClients;
    }

    /** Lets this event loop run the engine's turn when it submits a request. */
    @Override
    public boolean defer(Runnable turn) {
        return EventLoopTurnRunner.defer(loop, turn);
    }

    @Override
    public void onBatch(Batch batch) {
        offer(batch);
        signal();
    }

    @Override
    public void offer(Batch batch) {
        int txns = batch.committed().size();
        boolean late = waitingTxns.get() + txns > waitingMax || waitingBytes.get() > WAITING_BYTES_MAX;
        if (late || overrun.get() != null) {
            overrun.set(batch);
            wakeDue = true;
            return;
        }
        int now = waitingTxns.addAndGet(txns);
        long deletedBytes = Math.max(0, treeBytes - batch.tree().memoryBytes());
        long bytes = waitingBytes.addAndGet(batch.bytes()) + deletedBytes;
        waiting.add(batch);
        wakeDue = eager || txns == 0 || now > LAZY_MAX || bytes > LAZY_BYTES_MAX || isRelevant(batch);
    }

    @Override
    public void signal() {
        if (wakeDue) {
            wake();
        }
    }

    /**
     * Returns whether anything on this event loop may be waiting for the batch: a submitter, a sync, or a connection
     * whose session has moved.
     */
    private boolean isRelevant(Batch batch) {
        // Avoid iterators, because this runs for every write on every event loop.
        List<ReplyTo> synced = batch.synced();
        for (int i = 0; i < synced.size(); i++) {
            if (synced.get(i).owner() == this) {
                return true;
            }
        }
        List<Committed> all = batch.committed();
        for (int i = 0; i < all.size(); i++) {
            ReplyTo replyTo = all.get(i).replyTo();
            if (replyTo != null && replyTo.owner() == this) {
                return true;
            }
            List<Change> changes = all.get(i).changes();
            for (int j = 0; j < changes.size(); j++) {
                Change change = changes.get(j);
                if (change instanceof Change.SessionAttached || change instanceof Change.SessionClosed) {
                    return true;
                }
            }
        }
        return false;
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            loop.runOnContext(ignored -> {
                woken.set(false);
                catchUp();
            });
        }
    }

    /**
     * Applies the queued batches. Does nothing when called from an observer or a handle, for which the tree must not
     * change.
     */
    public void catchUp() {
        if (catchingUp || (waiting.isEmpty() && overrun.get() == null)) {
            return;
        }
        catchingUp = true;
        try {
            Batch batch;
            while ((batch = waiting.poll()) != null) {
                waitingTxns.addAndGet(-batch.committed().size());
                waitingBytes.addAndGet(-batch.bytes());
                applyOrSkip(batch);
            }
            Batch newest = overrun.getAndSet(null);
            if (newest != null) {
                skipTo(newest);
            }
        } finally {
            catchingUp = false;
        }
        for (LoopObserver observer : observers) {
            observer.onCaughtUp(state);
        }
    }

    /** If a bug makes a batch fail, this event loop's clients are disconnected rather than served wrong data. */
    private void applyOrSkip(Batch batch) {
        try {
            applyBatch(batch);
        } catch (RuntimeException e) {
            log.error("cannot deliver a transaction to the clients of this event loop; they must reconnect", e);
            skipTo(batch);
        }
    }

    private void applyBatch(Batch batch) {
        for (Committed committed : batch.committed()) {
            for (int i = 0; i < observers.size(); i++) {
                observers.get(i).beforeReply(committed);
            }
            tree = committed.tree();
            ReplyTo replyTo = committed.replyTo();
            if (replyTo != null && replyTo.owner() == this) {
                ((ReplyHandle) replyTo.handle()).onCommitted(committed);
            }
        }
        tree = batch.tree();
        for (ReplyTo replyTo : batch.synced()) {
            if (replyTo.owner() == this) {
                ((SyncHandle) replyTo.handle()).onSynced();
            }
        }
        takeOver(batch);
    }

    /** Skips the intervening transactions, so clients must resynchronize as after the loss of a leader. */
    private void skipTo(Batch newest) {
        ServerState was = state;
        takeOver(new Batch(
                tree, List.of(), new ServerState(was.serverId(), was.role(), Phase.ELECTION, was.epoch(), -1)));
        takeOver(new Batch(newest.tree(), List.of(), newest.state()));
    }

    private void takeOver(Batch batch) {
        boolean lost = state.serving() && !batch.state().serving();
        tree = batch.tree();
        treeBytes = tree.memoryBytes();
        state = batch.state();
        hasServed |= state.serving();
        if (lost) {
            failPromises();
        }
        for (Consumer<Batch> listener : listeners) {
            listener.accept(batch);
        }
        started.tryComplete();
    }

    private void failPromises() {
        for (LoopObserver observer : observers) {
            observer.onLost();
        }
        List<Promise<?>> waitingForAnswer = List.copyOf(promises);
        promises.clear();
        for (Promise<?> promise : waitingForAnswer) {
            promise.fail(new NotServingException(true));
        }
    }
}
