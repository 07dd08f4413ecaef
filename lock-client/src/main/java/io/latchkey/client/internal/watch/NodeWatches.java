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
 * Multiplexes single-node watches for the whole client. Each node has one server watch, which is removed with its last
 * listener. Nothing else may watch the same nodes. Confined to the event loop.
 */
public final class NodeWatches {
    private final SharedClientState core;
    private final Map<String, NodeWatch> watches = new HashMap<>();

    /** Thread-safe. */
    public NodeWatches(SharedClientState core) {
        this.core = core;
        core.onLoop(() -> core.session().addListener((state, serverSession) -> {
            if (state == ConnectionState.CONNECTED || state == ConnectionState.CLOSED) {
                List.copyOf(watches.values()).forEach(NodeWatch::refresh);
            }
        }));
    }

    public SharedClientState core() {
        return core;
    }

    /**
     * Calls the listener with the node's state after all previously submitted requests, and whenever it may have
     * changed.
     */
    public void add(String path, Consumer<NodeState> listener) {
        watches.computeIfAbsent(path, p -> new NodeWatch(core, p, this)).add(listener);
    }

    /** Removes the listener. */
    public void remove(String path, Consumer<NodeState> listener) {
        NodeWatch watch = watches.get(path);
        if (watch != null) {
            watch.remove(listener);
        }
    }

    /**
     * Returns false if the watch was already retired. A caller that stopped waiting may have started again with a new
     * watch.
     */
    boolean retire(String path, NodeWatch watch) {
        return watches.remove(path, watch);
    }

    /** Watches one node until its last listener is removed. Confined to the event loop. */
    private static final class NodeWatch {
        private static final long RETRY_MILLIS = 100;

        private final SharedClientState core;
        private final String path;
        private final NodeWatches all;
        private final List<Consumer<NodeState>> listeners = new ArrayList<>(1);
        private final Watcher watcher = event -> refresh();
        /** Only the result of the latest read is used. */
        private int readGeneration;

        private int inFlight;

        NodeWatch(SharedClientState core, String path, NodeWatches all) {
            this.core = core;
            this.path = path;
            this.all = all;
        }

        void add(Consumer<NodeState> listener) {
            listeners.add(listener);
            refresh();
        }

        void remove(Consumer<NodeState> listener) {
            listeners.remove(listener);
            retireIfDone();
        }

        /** Reads the node and sets a watch. Does nothing while disconnected, since each new connection calls it. */
        void refresh() {
            ConnectionState state = core.session().state();
            if (listeners.isEmpty()) {
                return;
            } else if (state == ConnectionState.CLOSED) {
                notifyListeners(new NodeState(ResultCode.CLOSED, null));
                return;
            } else if (state != ConnectionState.CONNECTED) {
                return;
            }
            int mine = ++readGeneration;
            inFlight += 2;
            // Set the watch first, so that every change is either in the read or reported afterwards.
            core.session()
                    .submit(ZkRequest.nodeExists(path, watcher), core.session().serverSession(), outcome -> {
                        inFlight--;
                        retireIfDone();
                    });
            core.session().submit(ZkRequest.readNode(path, null), core.session().serverSession(), outcome -> {
                inFlight--;
                if (mine == readGeneration) {
                    onRead(outcome);
                }
                retireIfDone();
            });
        }

        private void onRead(RequestResult<ZkRequest.NodeData> outcome) {
            switch (outcome.code()) {
                case OK, NO_NODE, NO_AUTH, CLOSED -> notifyListeners(new NodeState(outcome.code(), outcome.reply()));
                case CONNECTION_LOST, SESSION_EXPIRED -> {
                    // The next connection starts with a read.
                }
                default -> core.loop().after(RETRY_MILLIS, this::refresh);
            }
        }

        private void notifyListeners(NodeState observed) {
            List.copyOf(listeners).forEach(listener -> listener.accept(observed));
        }

        /**
         * Removes an unused watch once all responses have arrived, because a watch that is still being set cannot be
         * removed.
         */
        private void retireIfDone() {
            if (!listeners.isEmpty() || inFlight > 0 || !all.retire(path, this)) {
                return;
            }
            core.session().unwatch(path, watcher);
            if (core.session().state() == ConnectionState.CONNECTED) {
                core.session().submit(ZkRequest.removeDataWatches(path), null, outcome -> {
                    // The watch has already fired.
                });
            }
        }
    }
}
