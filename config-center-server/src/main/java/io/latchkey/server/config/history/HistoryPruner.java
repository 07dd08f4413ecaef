package io.latchkey.server.config.history;

import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes revisions and releases that exceed their namespace's age limit, even if nothing new is written. The leader
 * deletes them in a transaction, so that all servers agree regardless of their clocks. Confined to the event loop.
 */
public final class HistoryPruner {
    private static final Logger log = LoggerFactory.getLogger(HistoryPruner.class);
    private static final long PRUNE_INTERVAL_MS = TimeUnit.MINUTES.toMillis(2);
    /** The maximum number of deletions per transaction. */
    private static final int DELETED_MAX = 1_000;

    private static final long STEP_MS_MAX = TimeUnit.MINUTES.toMillis(1);
    private static final long JUMP_GRACE_NANOS = TimeUnit.DAYS.toNanos(1);

    private final LocalTreeView view;
    private final Context loop;
    private final LongSupplier wallMs;
    private final LongSupplier nanos;
    /** Wall-clock time minus monotonic time. */
    private long offsetMs;
    /** Set after a wall-clock jump, which may be an error. Deletions cannot be undone. */
    private boolean jumpSuspected;

    private long jumpSuspectedSinceNanos;
    private boolean deleting;

    /**
     * Nothing is deleted until {@link #prune} is called.
     *
     * @param wallMs the wall clock, in epoch milliseconds
     * @param nanos a clock like {@link System#nanoTime}
     */
    public HistoryPruner(LocalTreeView view, Context loop, LongSupplier wallMs, LongSupplier nanos) {
        this.view = view;
        this.loop = loop;
        this.wallMs = wallMs;
        this.nanos = nanos;
        offsetMs = offsetNowMs();
    }

    /** Calls {@link #prune} every few minutes on the given event loop, until Vert.x closes. */
    public static void schedule(Vertx vertx, Context loop, LocalTreeView view) {
        HistoryPruner old = new HistoryPruner(view, loop, WallClock::nowMs, System::nanoTime);
        vertx.setPeriodic(PRUNE_INTERVAL_MS, timer -> old.prune());
    }

    private long offsetNowMs() {
        return wallMs.getAsLong() - TimeUnit.NANOSECONDS.toMillis(nanos.getAsLong());
    }

    /** The clock is distrusted for a day after a jump. */
    private boolean isClockTrusted() {
        long offsetNowMs = offsetNowMs();
        if (Math.abs(offsetNowMs - offsetMs) > STEP_MS_MAX) {
            jumpSuspected = true;
            jumpSuspectedSinceNanos = nanos.getAsLong();
            log.warn(
                    "the system clock jumped by {} s; age-based history cleanup is suspended for one day",
                    TimeUnit.MILLISECONDS.toSeconds(offsetNowMs - offsetMs));
        }
        offsetMs = offsetNowMs;
        jumpSuspected = jumpSuspected && nanos.getAsLong() - jumpSuspectedSinceNanos < JUMP_GRACE_NANOS;
        return !jumpSuspected;
    }

    /** Deletes all expired history if this server is the leader. */
    public Future<?> prune() {
        boolean trusted = isClockTrusted();
        view.catchUp();
        if (deleting || !trusted || !view.state().serving() || !view.state().leading()) {
            return Future.succeededFuture();
        }
        deleting = true;
        return deleteBatch(wallMs.getAsLong()).onComplete(done -> {
            deleting = false;
            if (done.failed()) {
                log.warn(
                        "cannot delete expired history; will retry: {}",
                        done.cause().toString());
            }
        });
    }

    /** Scans off the event loop, because a namespace may have very many keys. */
    private Future<?> deleteBatch(long nowMs) {
        DataTree tree = view.tree();
        return loop.executeBlocking(() -> ExpiredHistoryFinder.due(tree, nowMs, DELETED_MAX), false)
                .compose(requests -> requests.isEmpty() ? Future.succeededFuture() : delete(requests, nowMs));
    }

    private Future<?> delete(List<Request> requests, long nowMs) {
        return view.submit(Submission.ofServer(new Request.Multi(requests))).compose(done -> {
            // A concurrent publish evicts the same entries and fails this transaction. The next run deletes the rest.
            boolean goesOn = requests.size() == DELETED_MAX && !(done.result() instanceof Result.Failed);
            return goesOn ? deleteBatch(nowMs) : Future.succeededFuture();
        });
    }

    /**
     * Finds the history that exceeds each namespace's age or count limits. Thread-safe.
     *
     * @param maxRequests the maximum number of requests
     */
    record ExpiredHistoryFinder(DataTree tree, long nowMs, int maxRequests, List<Request> requests) {
        /**
         * Returns requests that delete history that is too old or exceeds lowered limits. The oldest entries are
         * deleted first, so that no gap remains. The latest revision of each key and the latest release are always
         * retained.
         *
         * @param maxRequests the maximum number of requests; call again if it is reached
         */
        static List<Request> due(DataTree tree, long nowMs, int maxRequests) {
            ExpiredHistoryFinder limits = new ExpiredHistoryFinder(tree, nowMs, maxRequests, new ArrayList<>());
            ZNode root = tree.node(NamespaceSettings.ROOT);
            for (String namespace : root == null ? List.<String>of() : root.childNames()) {
                NamespaceSettings settings = NamespaceSettings.of(tree, namespace);
                if (settings.releaseDays() > 0) {
                    limits.removeReleases(namespace, nowMs - TimeUnit.DAYS.toMillis(settings.releaseDays()));
                }
                ZNode histories = tree.node(ConfigKey.historyPath(namespace));
                if (histories != null && (settings.revisionDays() > 0 || settings.revisions() > 0)) {
                    for (String name : histories.childNames()) {
                        limits.removeRevisions(
                                ConfigKey.historyPath(namespace) + "/" + name, histories.child(name), settings);
                    }
                }
            }
            return limits.requests;
        }

        private void removeReleases(String namespace, long fromMs) {
            ReleaseStore releases = ReleaseStore.of(tree, namespace);
            for (int number = releases.oldest();
                    number < releases.newest() && requests.size() < maxRequests;
                    number++) {
                String path = ReleaseStore.path(namespace) + "/" + number;
                ZNode release = tree.node(path);
                if (release == null || release.ctime() >= fromMs) {
                    return;
                }
                requests.add(new Request.Delete(path, Request.ANY_VERSION));
            }
        }

        /** Deletes the revisions that the namespace no longer retains, although no new revision has evicted them. */
        private void removeRevisions(String path, @Nullable ZNode history, NamespaceSettings settings) {
            int newest = history == null ? 0 : HistoryLayout.versionOf(history);
            int version = history == null ? 0 : HistoryLayout.oldest(newest, history.childCount());
            long ageMs = TimeUnit.DAYS.toMillis(settings.revisionDays());
            for (; history != null && version < newest && requests.size() < maxRequests; version++) {
                ZNode next = history.child(Integer.toString(version + 1));
                boolean tooMany = settings.revisions() > 0 && newest - version >= settings.revisions();
                boolean tooOld = ageMs > 0 && next != null && nowMs - next.ctime() > ageMs;
                if (!tooMany && !tooOld) {
                    return;
                }
                requests.add(new Request.Delete(path + "/" + version, Request.ANY_VERSION));
            }
        }
    }
}
