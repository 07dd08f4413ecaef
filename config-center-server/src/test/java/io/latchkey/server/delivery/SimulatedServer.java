package io.latchkey.server.delivery;

import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.zab.core.Phase;
import io.latchkey.zab.core.Role;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * A server that has applied a prefix of the log, and the event loop of its subscribers. The schedule drives each step.
 */
final class SimulatedServer {
    private static final ServerState SERVING = new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 1, 2);
    private static final ServerState LOOKING = ServerState.isolated(1, 1);

    private final ChangeLog log;
    private final SubscriptionMutation mutation;
    private final Source source = new Source();
    private final SubscriptionDispatcher hub = new SubscriptionDispatcher(source, new NoHost());
    private final List<Runnable> workerTasks = new ArrayList<>();
    private final List<Sync> syncs = new ArrayList<>();
    /** Two tasks fill a turn, so the schedule also decides when subscribers are served. */
    private final FanOutScheduler fanOut =
            new FanOutScheduler(() -> this.nanos += TimeUnit.MILLISECONDS.toNanos(3), workerTasks::add);

    private long nanos;
    private int position;
    private boolean serving = true;

    private record Sync(int position, Promise<DataTree> done) {}

    SimulatedServer(ChangeLog log, SubscriptionMutation mutation) {
        this.log = log;
        this.mutation = mutation;
        position = log.size();
    }

    SubscriptionDispatcher hub() {
        return hub;
    }

    boolean isServing() {
        return serving;
    }

    long zxid() {
        return source.tree().zxid();
    }

    /** Applies up to this many committed transactions. */
    void applyUpTo(int count) {
        if (!serving) {
            return;
        }
        int end = Math.min(log.size(), position + count);
        while (position < end) {
            Committed next = log.get(position);
            hub.beforeReply(next);
            if (mutation == SubscriptionMutation.DISPATCHED_TWICE && next.zxid() % 16 == 0) {
                hub.beforeReply(next);
            }
            position++;
        }
        for (Sync sync : List.copyOf(syncs)) {
            if (sync.position() <= position) {
                syncs.remove(sync);
                sync.done().complete(source.tree());
            }
        }
        hub.onCaughtUp(SERVING);
    }

    /** Stops serving, as when the server loses its leader or the event loop falls behind. */
    void stopServing() {
        if (!serving) {
            return;
        }
        serving = false;
        if (mutation != SubscriptionMutation.LOSS_NOT_REPORTED) {
            hub.onLost();
        }
        List<Sync> pendingSyncs = List.copyOf(syncs);
        syncs.clear();
        pendingSyncs.forEach(sync -> sync.done().fail("the server is not serving"));
        hub.onCaughtUp(LOOKING);
    }

    /** Resumes serving, with a tree that may be much newer. */
    void resumeServing(Random random) {
        if (!serving) {
            position += random.nextInt(log.size() - position + 1);
            serving = true;
            hub.onCaughtUp(SERVING);
        }
    }

    /** Completes one random worker thread task. */
    void work(Random random) {
        if (!workerTasks.isEmpty()) {
            workerTasks.remove(random.nextInt(workerTasks.size())).run();
        }
    }

    /** Completes all pending worker thread tasks. */
    void finishWork() {
        List<Runnable> now = List.copyOf(workerTasks);
        workerTasks.clear();
        now.forEach(Runnable::run);
    }

    private static final class NoHost implements SubscriptionDispatcher.Host {
        @Override
        public void onFeedAdded() {
            // every transaction is dispatched anyway
        }

        @Override
        public void release() {
            // every transaction is dispatched anyway
        }

        @Override
        public void beforeExpose(long zxid) {
            // other readers do not matter here
        }
    }

    private final class Source implements SubscriptionDispatcher.FeedSource {

        @Override
        public DataTree tree() {
            return log.tree(position);
        }

        @Override
        public FanOutScheduler fanOut() {
            return fanOut;
        }

        @Override
        public boolean isServing() {
            return serving;
        }

        @Override
        public void catchUp() {
            // the schedule controls catching up
        }

        @Override
        public Future<DataTree> sync() {
            if (!serving) {
                return Future.failedFuture("the server does not serve");
            } else if (mutation == SubscriptionMutation.SYNC_WITHOUT_LEADER) {
                return Future.succeededFuture(tree());
            }
            Promise<DataTree> done = Promise.promise();
            syncs.add(new Sync(log.size(), done));
            return done.future();
        }

        @Override
        public Future<Optional<List<KeyChange>>> missedChanges(
                DataTree tree, String namespace, long afterZxid, int max) {
            Promise<Optional<List<KeyChange>>> done = Promise.promise();
            workerTasks.add(() -> {
                DataTree read = mutation == SubscriptionMutation.HISTORY_TOO_NEW ? tree() : tree;
                Optional<List<KeyChange>> missed =
                        KeyChangeIndex.changesAfter(new ConfigTree(read), namespace, afterZxid, max);
                boolean loses = mutation == SubscriptionMutation.HISTORY_INCOMPLETE;
                done.complete(loses ? missed.map(all -> all.subList(Math.min(1, all.size()), all.size())) : missed);
            });
            return done.future();
        }
    }
}
