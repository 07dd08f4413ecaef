package io.latchkey.server.delivery;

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

/** A server that has a part of the log, and the event loop of its followers. It does a step when it is told to. */
final class SimulatedServer {
    private static final ServerState SERVING = new ServerState(1, Role.FOLLOWING, Phase.BROADCAST, 1, 2);
    private static final ServerState LOOKING = ServerState.isolated(1, 1);

    private final ChangeLog log;
    private final SubscriptionMutation mistake;
    private final Source source = new Source();
    private final SubscriptionDispatcher hub = new SubscriptionDispatcher(source, new NoHost());
    private final List<Runnable> working = new ArrayList<>();
    private final List<Sync> syncs = new ArrayList<>();
    private int position;
    private boolean serving = true;

    private record Sync(int position, Promise<DataTree> done) {}

    SimulatedServer(ChangeLog log, SubscriptionMutation mistake) {
        this.log = log;
        this.mistake = mistake;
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

    /** Applies what was committed, up to so many transactions. */
    void play(int most) {
        if (!serving) {
            return;
        }
        int end = Math.min(log.size(), position + most);
        while (position < end) {
            Committed next = log.get(position);
            hub.beforeReply(next);
            if (mistake == SubscriptionMutation.PLAYED_TWICE && next.zxid() % 16 == 0) {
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

    /** The server has lost its leader, or this loop could not keep up. */
    void lose() {
        if (!serving) {
            return;
        }
        serving = false;
        if (mistake != SubscriptionMutation.LOSS_NOT_TOLD) {
            hub.onLost();
        }
        List<Sync> unanswered = List.copyOf(syncs);
        syncs.clear();
        unanswered.forEach(sync -> sync.done().fail("the server does not serve"));
        hub.onCaughtUp(LOOKING);
    }

    /** The server serves again, with a tree that may be much newer. */
    void find(Random random) {
        if (!serving) {
            position += random.nextInt(log.size() - position + 1);
            serving = true;
            hub.onCaughtUp(SERVING);
        }
    }

    /** Ends one of the tasks that other threads do. */
    void work(Random random) {
        if (!working.isEmpty()) {
            working.remove(random.nextInt(working.size())).run();
        }
    }

    /** Ends all that other threads do now. */
    void finishWork() {
        List<Runnable> now = List.copyOf(working);
        working.clear();
        now.forEach(Runnable::run);
    }

    private static final class NoHost implements SubscriptionDispatcher.Host {
        @Override
        public void onFeedAdded() {
            // plays each transaction anyhow
        }

        @Override
        public void release() {
            // the same
        }

        @Override
        public void beforeExpose(long zxid) {
            // other readers do not matter here
        }
    }

    private final class Source implements SubscriptionDispatcher.FeedSource {
        private final KeyChangeIndex history = new KeyChangeIndex();

        @Override
        public DataTree tree() {
            return log.tree(position);
        }

        @Override
        public boolean isServing() {
            return serving;
        }

        @Override
        public void catchUp() {
            // the schedule says when
        }

        @Override
        public Future<DataTree> sync() {
            if (!serving) {
                return Future.failedFuture("the server does not serve");
            } else if (mistake == SubscriptionMutation.SYNCED_ALONE) {
                return Future.succeededFuture(tree());
            }
            Promise<DataTree> done = Promise.promise();
            syncs.add(new Sync(log.size(), done));
            return done.future();
        }

        @Override
        public Future<Optional<List<KeyChange>>> missedChanges(DataTree tree, String namespace, long told, int max) {
            Promise<Optional<List<KeyChange>>> done = Promise.promise();
            working.add(() -> {
                DataTree read = mistake == SubscriptionMutation.HISTORY_TOO_NEW ? tree() : tree;
                Optional<List<KeyChange>> missed = history.changesAfter(new ConfigTree(read), namespace, told, max);
                boolean loses = mistake == SubscriptionMutation.HISTORY_INCOMPLETE;
                done.complete(loses ? missed.map(all -> all.subList(Math.min(1, all.size()), all.size())) : missed);
            });
            return done.future();
        }
    }
}
