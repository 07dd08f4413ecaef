package io.latchkey.server.lock;

import io.latchkey.server.common.Timeouts;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.lock.history.HoldLog;
import io.latchkey.server.lock.history.HoldQuery;
import io.latchkey.server.lock.history.HoldSearch;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LoopObserver;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.replica.OverloadedException;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors all locks a few times per second on a dedicated thread, because deadlock detection over many locks is too
 * slow for an event loop. Any thread may read the latest results.
 */
public final class LockMonitor extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(LockMonitor.class);

    /**
     * The check interval: short relative to the one second within which users should see changes, and long relative to
     * the cost of a check.
     */
    static final long CHECK_INTERVAL_MS = 250;

    private static final int SEARCH_SHARE = 20;
    /** The maximum pause after a search, which may have been slow only because the host was busy. */
    private static final long PAUSE_NANOS_MAX = 2_000_000_000;

    /** How long a stalled disk may delay shutdown. */
    private static final long SAVE_TIMEOUT_MS = 3_000;

    private static final long QUERY_TIMEOUT_SECONDS = 10;

    private final ZabServer engine;
    private final LongSupplier nanoClock;
    private final HoldRecorder recorder;
    private final LockTracker tracker;
    private final DeadlockRegistry deadlocks = new DeadlockRegistry();
    private final SequenceWrapDetector sequences = new SequenceWrapDetector();
    private volatile LockStats stats = LockStats.NONE;
    private volatile long changes;
    /** The time since which no transaction was missed, in epoch milliseconds, or 0 before the first. */
    private volatile long knownSinceMs;

    private volatile DeadlockSnapshot deadlocked = DeadlockSnapshot.NONE;
    /** The state of the waits at the last search, and its result. */
    private long changesAtLastSearch = -1;

    private List<Deadlock> cycles = List.of();
    private long nextSearchNanos;
    private @Nullable LocalTreeView view;
    private long timer;
    /** Set if transactions may have been missed, until the server serves again. */
    private boolean needsReset = true;

    private LockMonitor(ZabServer engine, LongSupplier nanoClock, HoldLog history) {
        recorder = new HoldRecorder(history, nanoClock);
        tracker = recorder.tracker;
        this.nanoClock = nanoClock;
        nextSearchNanos = nanoClock.getAsLong();
        this.engine = engine;
    }

    /** Monitors locks until {@code vertx} closes, with a history in memory. */
    public static Future<LockMonitor> start(Vertx vertx, ZabServer engine) {
        return start(vertx, engine, System::nanoTime);
    }

    /** @param nanoClock a monotonic clock that paces the deadlock searches */
    public static Future<LockMonitor> start(Vertx vertx, ZabServer engine, LongSupplier nanoClock) {
        return start(vertx, engine, nanoClock, HoldLog.inMemory())
                .compose(monitor ->
                        Objects.requireNonNull(monitor.view).started().map(monitor));
    }

    /** Starts without waiting for the engine. If the engine starts later, the history includes what it replays. */
    public static Future<LockMonitor> start(Vertx vertx, ZabServer engine, LongSupplier nanoClock, HoldLog history) {
        LockMonitor created = new LockMonitor(engine, nanoClock, history);
        DeploymentOptions ownThread = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("latchkey-locks")
                .setWorkerPoolSize(1);
        return vertx.deployVerticle(created, ownThread).map(created);
    }

    @Override
    public Future<?> start() {
        LocalTreeView attached = LocalTreeView.attach(context, engine);
        view = attached;
        attached.setEager(false);
        attached.addListener(this::onBatch);
        attached.addObserver(new Observer(attached));
        DeadlockBreaker breaker = new DeadlockBreaker(attached);
        timer = vertx.setPeriodic(CHECK_INTERVAL_MS, ignored -> check(attached, breaker));
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        vertx.cancelTimer(timer);
        if (view != null) {
            view.detach();
            view.catchUp();
        }
        // The thread ends with this verticle and must have no work left.
        Promise<Void> idle = Promise.promise();
        Timeouts.within(vertx, SAVE_TIMEOUT_MS, Future.fromCompletionStage(recorder.save(), context))
                .onFailure(e -> LOG.warn("cannot save the lock history before stopping", e))
                .onComplete(saved -> context.runOnContext(ignored -> idle.complete()));
        return idle.future();
    }

    private void onBatch(Batch batch) {
        needsReset |= !batch.state().serving();
        if (batch.state().serving()) {
            recorder.onServing(batch.tree(), WallClock::nowMs);
        } else {
            recorder.onTree(batch.tree());
        }
    }

    /**
     * Queries the history, which includes all transactions that this server has applied. Thread-safe; blocks.
     *
     * @throws NotServingException if the server is catching up or stopping
     */
    public HoldSearch.Page history(HoldQuery query) {
        FutureTask<Optional<HoldSearch>> prepared = new FutureTask<>(() -> {
            Objects.requireNonNull(view).catchUp();
            return recorder.search(query);
        });
        context.runOnContext(ignored -> prepared.run());
        try {
            return prepared.get(QUERY_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                    .orElseThrow(() -> new NotServingException(false))
                    .run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotServingException(false);
        } catch (TimeoutException e) {
            throw new OverloadedException("the lock monitor is busy");
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot query the lock history", e);
        }
    }

    private void check(LocalTreeView attached, DeadlockBreaker breaker) {
        attached.catchUp();
        recorder.tick();
        sequences.forgetDeleted(attached.tree());
        if (knownSinceMs != 0) {
            stats = tracker.stats(attached.tree());
        }
        changes = tracker.changes();
        if (!needsReset) {
            search(attached);
        }
        if (!needsReset && tracker.waits.changes() == changesAtLastSearch) {
            deadlocks.update(cycles);
            deadlocked = deadlocks.state();
            breaker.breakDeadlocks(deadlocks.confirmed());
        }
    }

    /** Searches only if something has changed, and pauses after a slow search. */
    private void search(LocalTreeView attached) {
        long begun = nanoClock.getAsLong();
        if (tracker.waits.changes() == changesAtLastSearch || begun - nextSearchNanos < 0) {
            return;
        }
        changesAtLastSearch = tracker.waits.changes();
        cycles = DeadlockFinder.find(attached.tree(), tracker.waits, tracker.contended());
        long took = nanoClock.getAsLong() - begun;
        nextSearchNanos = begun + Math.min(SEARCH_SHARE * took, PAUSE_NANOS_MAX);
    }

    public SequenceWrapDetector sequences() {
        return sequences;
    }

    /** Returns the deadlocks as of the last check. Thread-safe. */
    public DeadlockSnapshot deadlocks() {
        return deadlocked;
    }

    /**
     * Returns a counter that increases whenever a lock is requested, granted or released, as of the last check.
     * Thread-safe.
     */
    public long changes() {
        return changes;
    }

    /**
     * Returns the time since which this server has observed grants, in epoch milliseconds on its own clock, or 0 if it
     * has not started. Thread-safe.
     */
    public long knownSinceMs() {
        return knownSinceMs;
    }

    /** Returns the metrics as of the last check, at most a few hundred milliseconds ago. Thread-safe. */
    public LockStats stats() {
        return stats;
    }

    /**
     * Returns when a holder was granted its lock. Thread-safe.
     *
     * @param entry the entry's path
     * @param czxid the entry's czxid
     * @param ctimeMs the entry's creation time
     * @return epoch milliseconds on the leader's clock, or null if this server did not observe the grant
     */
    public @Nullable Long grantedMs(String entry, long czxid, long ctimeMs) {
        return tracker.grantedMs(entry, czxid, ctimeMs);
    }

    /** Returns the owner from an earlier lock request of a session, or an empty string if unknown. Thread-safe. */
    public String ownerOf(long session) {
        return tracker.ownerOf(session);
    }

    private final class Observer implements LoopObserver {
        private final LocalTreeView attached;

        Observer(LocalTreeView attached) {
            this.attached = attached;
        }

        @Override
        public void beforeReply(Committed committed) {
            recorder.apply(attached.tree(), committed);
            sequences.observe(committed.tree(), committed.changes());
        }

        @Override
        public void onLost() {
            needsReset = true;
        }

        @Override
        public void onCaughtUp(ServerState state) {
            if (needsReset && state.serving()) {
                knownSinceMs = WallClock.nowMs();
                needsReset = false;
            }
        }
    }
}
