package io.latchkey.server.lock;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.lock.DeadlockRegistry.Deadlock;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.LocalTreeView.LoopObserver;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches over all locks of the tree on a thread of its own, a few times a second. To look for deadlocks among many
 * locks takes longer than an event loop may be held up. Any thread may read the last results.
 */
public final class LockMonitor extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(LockMonitor.class);

    /**
     * The time between two looks. It is short compared with the second within which people should see changes, and long
     * compared with the cost of a look.
     */
    static final long LOOK_MS = 250;

    private static final int SEARCH_SHARE = 20;
    /** The longest pause after a search. A search may have taken long only because the machine was busy. */
    private static final long PAUSE_NANOS_MAX = 2_000_000_000;

    private final ZabServer engine;
    private final LockTracker tracker = new LockTracker();
    private final DeadlockRegistry deadlocks = new DeadlockRegistry();
    private final KazooConflictDetector mixed = new KazooConflictDetector();
    private volatile LockStats figures = LockStats.NONE;
    private volatile long changes;
    /** Since when no transaction was missed, in ms since 1970; 0 before the first. */
    private volatile long knownSinceMs;

    private volatile DeadlockRegistry.State deadlocked = DeadlockRegistry.State.NONE;
    /** The state of the waits at the last search, and what it found. */
    private long lookedAt = -1;

    private List<Deadlock> cycles = List.of();
    private long nextSearchNanos = System.nanoTime();
    private @Nullable LocalTreeView view;
    private long timer;
    /** Transactions may have been missed, so the tracker has to start anew. */
    private boolean broken = true;

    private LockMonitor(ZabServer engine) {
        this.engine = engine;
    }

    /** Watches until {@code vertx} closes. */
    public static Future<LockMonitor> start(Vertx vertx, ZabServer engine) {
        LockMonitor made = new LockMonitor(engine);
        DeploymentOptions ownThread = new DeploymentOptions()
                .setThreadingModel(ThreadingModel.WORKER)
                .setWorkerPoolName("latchkey-locks")
                .setWorkerPoolSize(1);
        return vertx.deployVerticle(made, ownThread).map(made);
    }

    @Override
    public Future<?> start() {
        LocalTreeView attached = LocalTreeView.attach(context, engine);
        view = attached;
        attached.setEager(false);
        attached.addListener(this::onBatch);
        attached.addObserver(new Observer(attached));
        DeadlockBreaker breaker = new DeadlockBreaker(attached);
        timer = vertx.setPeriodic(LOOK_MS, ignored -> look(attached, breaker));
        return attached.started();
    }

    @Override
    public Future<?> stop() {
        vertx.cancelTimer(timer);
        if (view != null) {
            view.detach();
        }
        // its thread ends with it, and must not find work then
        Promise<Void> idle = Promise.promise();
        context.runOnContext(ignored -> idle.complete());
        return idle.future();
    }

    private void onBatch(Batch batch) {
        broken |= !batch.state().serving();
    }

    private void look(LocalTreeView attached, DeadlockBreaker breaker) {
        attached.catchUp();
        figures = tracker.figures();
        changes = tracker.changes();
        if (!broken) {
            search(attached);
        }
        if (!broken && tracker.waits.changes() == lookedAt) {
            deadlocks.see(cycles);
            deadlocked = deadlocks.state();
            breaker.end(deadlocks.confirmed());
        }
    }

    /** Searches only when something has changed. After a long search it pauses first. */
    private void search(LocalTreeView attached) {
        long begun = System.nanoTime();
        if (tracker.waits.changes() == lookedAt || begun - nextSearchNanos < 0) {
            return;
        }
        lookedAt = tracker.waits.changes();
        cycles = DeadlockFinder.find(attached.tree(), tracker.waits, tracker.contended());
        for (String path : mixed.fresh(attached.tree(), tracker.contended())) {
            LOG.warn(
                    "kazoo and other clients share lock {}; kazoo ignores their queue entries unless its lock is created"
                            + " with extra_lock_patterns=[\"-lock-\", \"__WRIT__\", \"__READ__\"]",
                    path);
        }
        long took = System.nanoTime() - begun;
        nextSearchNanos = begun + Math.min(SEARCH_SHARE * took, PAUSE_NANOS_MAX);
    }

    /** Deadlocks as of the last look. Any thread. */
    public DeadlockRegistry.State deadlocks() {
        return deadlocked;
    }

    /** A number that rises when anybody asks for a lock, gets it, or gives it up; as of the last look. Any thread. */
    public long changes() {
        return changes;
    }

    /** Since when this server sees who gets a lock, in ms since 1970 by its clock; 0 if it does not yet. Any thread. */
    public long knownSinceMs() {
        return knownSinceMs;
    }

    /** Figures as of the last look, at most some hundred milliseconds ago. Any thread. */
    public LockStats figures() {
        return figures;
    }

    /**
     * Since when an entry that holds its lock has held it. Any thread.
     *
     * @param entry its path
     * @param czxid of its node
     * @param ctimeMs of its node
     * @return ms since 1970 by the leader's clock; null if this server has not seen the grant
     */
    public @Nullable Long grantedMs(String entry, long czxid, long ctimeMs) {
        return tracker.grantedMs(entry, czxid, ctimeMs);
    }

    private final class Observer implements LoopObserver {
        private final LocalTreeView attached;

        Observer(LocalTreeView attached) {
            this.attached = attached;
        }

        @Override
        public void beforeReply(Committed committed) {
            if (!broken) {
                tracker.apply(attached.tree(), committed);
            }
        }

        @Override
        public void onLost() {
            broken = true;
        }

        @Override
        public void onCaughtUp(ServerState state) {
            if (broken && state.serving()) {
                tracker.reset(attached.tree());
                knownSinceMs = WallClock.nowMs();
                broken = false;
            }
        }
    }
}
