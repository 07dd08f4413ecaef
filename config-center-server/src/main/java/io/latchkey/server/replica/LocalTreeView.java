package io.latchkey.server.replica;

import io.latchkey.server.common.EventLoopTurnRunner;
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
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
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
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The committed tree as one event loop sees it. Everything on the loop is serial, so a reader needs no lock, and what
 * it sees changes only between its turns (or in {@link #catchUp}, which it calls itself).
 *
 * <p>Transactions are played in zxid order. For each of them, first the observers are told (they write watch events),
 * then {@link #tree} shows it, then its submitter is answered. So no reply and no read on this loop shows a change
 * before the event about it has been written.
 *
 * <p>All methods but {@link #onBatch} must be called on the loop.
 */
public final class LocalTreeView implements Subscriber {
    private static final Logger log = LoggerFactory.getLogger(LocalTreeView.class);

    /**
     * If more transactions wait, or more bytes, the loop is too late to play them all, and starts afresh with the
     * newest tree.
     */
    static final int WAITING_MAX = 100_000;
    /** Even a lazy loop is woken when this many transactions wait, so that old trees can be freed. */
    private static final int LAZY_MAX = 512;

    private static final long LAZY_BYTES_MAX = 1 << 20;

    private static final long WAITING_BYTES_MAX = MemoryBudget.ofProcess().unseen();

    private final Context loop;
    private final ZabServer engine;
    private final int waitingMax;

    /** Batches on their way from the engine to the loop, at most {@code waitingMax} transactions. */
    private final Queue<Batch> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicInteger waitingTxns = new AtomicInteger();
    private final AtomicLong waitingBytes = new AtomicLong();
    /**
     * The newest batch that found no room. Once there is one, all later batches replace it here, until the loop has
     * taken it.
     */
    private final AtomicReference<Batch> overrun = new AtomicReference<>();

    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile boolean eager = true;
    private volatile boolean hasClients;

    // nearly every request goes through them, and they hardly ever change
    private final List<LoopObserver> observers = new CopyOnWriteArrayList<>();
    private final List<Consumer<Batch>> listeners = new CopyOnWriteArrayList<>();
    private final Set<Promise<?>> promises = new LinkedHashSet<>();
    private final Promise<Void> started = Promise.promise();
    private DataTree tree = DataTree.empty();
    private ServerState state = new ServerState(0, Role.LOOKING, Phase.ELECTION, 0, -1);
    private boolean catchingUp;

    private LocalTreeView(Context loop, ZabServer engine, int waitingMax) {
        this.loop = loop;
        this.engine = engine;
        this.waitingMax = waitingMax;
    }

    /** Starts to follow {@code engine} on {@code loop}; {@link #started} tells when the tree is there. Any thread. */
    public static LocalTreeView attach(Context loop, ZabServer engine) {
        return attach(loop, engine, WAITING_MAX);
    }

    static LocalTreeView attach(Context loop, ZabServer engine, int waitingMax) {
        LocalTreeView view = new LocalTreeView(loop, engine, waitingMax);
        engine.subscribe(view);
        return view;
    }

    /** Stops following the engine. Submissions that are under way are not answered any more. */
    public void detach() {
        engine.unsubscribe(this);
        failPromises();
    }

    /** Completed on the loop when the first batch is in: {@link #tree} and {@link #state} are the server's own then. */
    public Future<Void> started() {
        return started.future();
    }

    /** The tree that clients of this loop may be shown now. */
    public DataTree tree() {
        return tree;
    }

    /** The state of the server; not serving until {@link #started}. */
    public ServerState state() {
        return state;
    }

    /**
     * Submits a request that does not come from a connection of the client protocol.
     *
     * @return completed on the loop, when {@link #tree} shows the transaction; if the leader refuses the request, the
     *         result in it is {@link io.latchkey.zab.tree.Result.Failed}. Fails with {@link NotServingException},
     *         {@link ReadOnlyException} or {@link OverloadedException}.
     */
    public Future<Committed> submit(Submission submission) {
        if (!state.serving()) {
            return Future.failedFuture(new NotServingException(false));
        }
        if (refuses(submission.request())) {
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
     * Whether this request is refused because the disk is nearly full. That is so for requests that add data to the
     * tree. Requests that end a session, delete something, or only order a read are accepted as long as possible, so
     * that locks can be given back.
     */
    public boolean refuses(Request request) {
        return engine.status().disk().low() && addsData(request);
    }

    private static boolean addsData(Request request) {
        if (request instanceof Request.Multi multi) {
            return multi.ops().stream().anyMatch(LocalTreeView::addsData);
        }
        return request instanceof Request.Create
                || request instanceof Request.Acquire
                || request instanceof Request.TakePermits
                || request instanceof Request.SetData
                || request instanceof Request.SetAcl;
    }

    /**
     * Waits for everything that was committed anywhere until now.
     *
     * @return completed on the loop, with {@link #tree} when it has that. Fails with {@link NotServingException} or
     *     {@link OverloadedException}.
     */
    public Future<DataTree> sync() {
        if (!state.serving()) {
            return Future.failedFuture(new NotServingException(false));
        }
        Promise<DataTree> promise = Promise.promise();
        SyncHandle handle = () -> {
            if (promises.remove(promise)) {
                promise.complete(tree);
            }
        };
        promises.add(promise);
        if (!sync(handle)) {
            promises.remove(promise);
            return Future.failedFuture(new OverloadedException());
        }
        return promise.future();
    }

    /**
     * The same, but calls {@code handle} at the end. If the server stops serving first, {@code handle} is never called,
     * and observers are told by {@link LoopObserver#onLost}.
     *
     * @return false if the engine has not accepted it
     */
    public boolean sync(SyncHandle handle) {
        return engine.sync(new ReplyTo(this, handle));
    }

    /**
     * Submits; {@code handle} is called when the request is committed. If the server stops serving first,
     * {@code handle} is never called, and observers are told by {@link LoopObserver#onLost}.
     *
     * @return false if the engine has not accepted it
     */
    public boolean submit(Submission submission, ReplyHandle handle) {
        return engine.submit(submission, new ReplyTo(this, handle));
    }

    /** The same result, completed on this view's loop, whatever thread completes the original. */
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
     * Calls {@code listener} for each batch, in order, after its replies, when {@link #tree} is the batch's. A batch
     * whose state is not serving means that the sequence is broken: any number of transactions may be missing before
     * the next one.
     */
    public void addListener(Consumer<Batch> listener) {
        listeners.add(listener);
    }

    public void removeListener(Consumer<Batch> listener) {
        listeners.remove(listener);
    }

    /**
     * A loop that isn't eager is not woken for transactions that none of its own clients wait for; it must call
     * {@link #catchUp} before it reads. Saves a wake-up for each batch on loops that have no watches.
     */
    public void setEager(boolean eager) {
        boolean before = this.eager;
        this.eager = eager;
        if (eager && !before && waitingTxns.get() > 0) {
            wake();
        }
    }

    /** Whether the loop has clients, which may read at any time what others have just written. */
    public void setHasClients(boolean hasClients) {
        this.hasClients = hasClients;
    }

    @Override
    public boolean isAwaited() {
        return eager || hasClients;
    }

    /** When this loop submits something, it may do the engine's turn itself. */
    @Override
    public boolean defer(Runnable turn) {
        return EventLoopTurnRunner.defer(loop, turn);
    }

    @Override
    public void onBatch(Batch batch) {
        int txns = batch.committed().size();
        boolean late = waitingTxns.get() + txns > waitingMax || waitingBytes.get() > WAITING_BYTES_MAX;
        if (late || overrun.get() != null) {
            overrun.set(batch);
            wake();
            return;
        }
        int now = waitingTxns.addAndGet(txns);
        long bytes = waitingBytes.addAndGet(batch.bytes());
        waiting.add(batch);
        if (eager || txns == 0 || now > LAZY_MAX || bytes > LAZY_BYTES_MAX || concerns(batch)) {
            wake();
        }
    }

    /**
     * Whether somebody on this loop may wait for this batch: the submitter of a request, the caller of a sync, or a
     * connection whose session was taken up elsewhere.
     */
    private boolean concerns(Batch batch) {
        // without iterators, since each write passes here on each loop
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
     * Plays the batches that wait. Does nothing when it is called from an observer or a handle, for which the tree must
     * not change.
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
                playOrSkip(batch);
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

    /**
     * If playing a batch fails because of a bug, the clients of this loop lose their connections, but never get wrong
     * data.
     */
    private void playOrSkip(Batch batch) {
        try {
            play(batch);
        } catch (RuntimeException e) {
            log.error("cannot deliver a transaction to the clients of this event loop; they must reconnect", e);
            skipTo(batch);
        }
    }

    private void play(Batch batch) {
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

    /**
     * The loop does not know the transactions in between. So its clients start afresh, as after the loss of a leader.
     */
    private void skipTo(Batch newest) {
        ServerState was = state;
        takeOver(new Batch(
                tree, List.of(), new ServerState(was.serverId(), was.role(), Phase.ELECTION, was.epoch(), -1)));
        takeOver(new Batch(newest.tree(), List.of(), newest.state()));
    }

    private void takeOver(Batch batch) {
        boolean lost = state.serving() && !batch.state().serving();
        tree = batch.tree();
        state = batch.state();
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

    /** Waits for the result of a submission of this loop. Called on the loop, at most once. */
    public interface ReplyHandle {
        /**
         * The submission is committed. The loop's tree is the one just after it, and its watch events have been
         * written.
         */
        void onCommitted(Committed committed);
    }

    /** Follows a {@link LocalTreeView} transaction by transaction. All methods are called on the loop. */
    public interface LoopObserver {
        /**
         * Called before the view's tree shows the transaction, and before its submitter is answered: the place to send
         * watch events.
         */
        default void beforeReply(Committed committed) {}

        /**
         * The server stopped serving, or this loop has missed transactions: from now on, clients may miss changes
         * between what they were told and the next tree. Submissions that are under way are never answered.
         */
        default void onLost() {}

        /** All waiting batches are done: the place to flush, once for all of them. */
        void onCaughtUp(ServerState state);
    }

    /** Waits for a sync of this loop. Called on the loop, at most once. */
    public interface SyncHandle {
        /** The loop's tree has everything that was committed anywhere before the sync was asked for. */
        void onSynced();
    }
}
