package io.latchkey.client.internal.watch;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Watches single nodes for all parts of a client. There is one watch for each node, however many listeners it has. It
 * is removed from the server with the last listener. Nothing else may watch the same nodes. Loop only.
 */
public final class NodeWatches {
    private final SharedClientState core;
    private final Map<String, NodeWatch> watches = new HashMap<>();

    /** Makes it. Any thread. */
    public NodeWatches(SharedClientState core) {
        this.core = core;
        core.onLoop(() -> core.session().addListener((state, serverSession) -> {
            if (state == ConnectionState.CONNECTED || state == ConnectionState.CLOSED) {
                List.copyOf(watches.values()).forEach(NodeWatch::look);
            }
        }));
    }

    /** Whose watches these are. */
    public SharedClientState core() {
        return core;
    }

    /**
     * Calls the listener with the state of the node: after all requests that were submitted before, and again whenever
     * the node may have changed.
     */
    public void add(String path, Consumer<NodeState> listener) {
        watches.computeIfAbsent(path, p -> new NodeWatch(core, p, this)).add(listener);
    }

    /** Stops calling the listener. */
    public void remove(String path, Consumer<NodeState> listener) {
        NodeWatch watch = watches.get(path);
        if (watch != null) {
            watch.remove(listener);
        }
    }

    /** False if it was retired before: who stops waiting may begin again at once, with another watch. */
    boolean retire(String path, NodeWatch watch) {
        return watches.remove(path, watch);
    }

    /** Watches one node until the last listener is gone. Loop only. */
    private static final class NodeWatch {
        private static final long AGAIN_MILLIS = 100;

        private final SharedClientState core;
        private final String path;
        private final NodeWatches all;
        private final List<Consumer<NodeState>> listeners = new ArrayList<>(1);
        private final Watcher watcher = event -> look();
        /** Only the newest look counts. */
        private int looks;

        private int underWay;

        NodeWatch(SharedClientState core, String path, NodeWatches all) {
            this.core = core;
            this.path = path;
            this.all = all;
        }

        void add(Consumer<NodeState> listener) {
            listeners.add(listener);
            look();
        }

        void remove(Consumer<NodeState> listener) {
            listeners.remove(listener);
            retireIfDone();
        }

        /**
         * Reads the node and sets a watch. Without a connection it does nothing: the next connection begins with this.
         */
        void look() {
            ConnectionState state = core.session().state();
            if (listeners.isEmpty()) {
                return;
            } else if (state == ConnectionState.CLOSED) {
                tell(new NodeState(ResultCode.CLOSED, null));
                return;
            } else if (state != ConnectionState.CONNECTED) {
                return;
            }
            int mine = ++looks;
            underWay += 2;
            // the watch first: on one connection a change is then either in what is read or told afterwards
            core.session()
                    .submit(ZkRequest.nodeExists(path, watcher), core.session().serverSession(), outcome -> {
                        underWay--;
                        retireIfDone();
                    });
            core.session().submit(ZkRequest.readNode(path, null), core.session().serverSession(), outcome -> {
                underWay--;
                if (mine == looks) {
                    onRead(outcome);
                }
                retireIfDone();
            });
        }

        private void onRead(RequestResult<ZkRequest.NodeData> outcome) {
            switch (outcome.code()) {
                case OK, NO_NODE, NO_AUTH, CLOSED -> tell(new NodeState(outcome.code(), outcome.reply()));
                case CONNECTION_LOST, SESSION_EXPIRED -> {
                    // the next connection begins with a look
                }
                default -> core.loop().after(AGAIN_MILLIS, this::look);
            }
        }

        private void tell(NodeState sight) {
            List.copyOf(listeners).forEach(listener -> listener.accept(sight));
        }

        /**
         * Removes the watch if nobody needs it any more, but not before all answers have come: a watch that is still
         * being set can't be removed.
         */
        private void retireIfDone() {
            if (!listeners.isEmpty() || underWay > 0 || !all.retire(path, this)) {
                return;
            }
            core.session().unwatch(path, watcher);
            if (core.session().state() == ConnectionState.CONNECTED) {
                core.session().submit(ZkRequest.removeDataWatches(path), null, outcome -> {
                    // no watch is there: the event of a change has used it up
                });
            }
        }
    }
}
