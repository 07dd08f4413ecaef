package io.latchkey.client.internal.watch;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.WatchEvent;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Multiplexes subtree watches for the whole client. Each node has one persistent server watch, which is removed with
 * its last listener. Confined to the event loop.
 */
public final class TreeWatches {
    private static final Logger LOG = LoggerFactory.getLogger(TreeWatches.class);

    private final SharedClientState core;
    private final Map<String, Tree> trees = new HashMap<>();

    /** Thread-safe. */
    public TreeWatches(SharedClientState core) {
        this.core = core;
        core.onLoop(() -> core.session().addListener((state, serverSession) -> {
            if (state == ConnectionState.CONNECTED && serverSession != null) {
                List.copyOf(trees.values()).forEach(tree -> tree.connected(serverSession));
            }
        }));
    }

    /**
     * Calls the listener with each change, and with null when anything may have changed: initially and on each new
     * connection. The watch is set by then, so no change after a subsequent read is missed.
     */
    public void add(String path, Consumer<@Nullable WatchEvent> listener) {
        Tree tree = trees.computeIfAbsent(path, Tree::new);
        tree.listeners.add(listener);
        ServerSession serverSession = core.session().serverSession();
        if (core.session().state() == ConnectionState.CONNECTED && serverSession != null) {
            tree.watch(serverSession);
            listener.accept(null);
        }
    }

    /** Sets the watch of a path again, because the server may have denied it. */
    public void renew(String path, ServerSession serverSession) {
        Tree tree = trees.get(path);
        if (tree != null) {
            tree.watchedIn = null;
            tree.watch(serverSession);
        }
    }

    /** Removes the listener. */
    public void remove(String path, Consumer<@Nullable WatchEvent> listener) {
        Tree tree = trees.get(path);
        if (tree != null) {
            tree.listeners.remove(listener);
            tree.retireIfDone();
        }
    }

    private final class Tree {
        private final String path;
        private final List<Consumer<@Nullable WatchEvent>> listeners = new ArrayList<>(1);
        private final Watcher watcher = this::notifyListeners;
        private @Nullable ServerSession watchedIn;
        private int inFlight;
        private ResultCode lastResult = ResultCode.OK;

        Tree(String path) {
            this.path = path;
        }

        void connected(ServerSession serverSession) {
            watch(serverSession);
            notifyListeners(null);
        }

        private void notifyListeners(@Nullable WatchEvent event) {
            List.copyOf(listeners).forEach(listener -> listener.accept(event));
        }

        private void watch(ServerSession serverSession) {
            if (watchedIn == serverSession) {
                return;
            }
            watchedIn = serverSession;
            inFlight++;
            core.session().submit(ZkRequest.watchTree(path, watcher), serverSession, outcome -> {
                inFlight--;
                if (!outcome.ok() && watchedIn == serverSession) {
                    watchedIn = null; // The next connection sets it again.
                }
                boolean repeated = outcome.code() == lastResult;
                lastResult = outcome.code();
                if (!outcome.ok()
                        && !repeated
                        && outcome.code() != ResultCode.CONNECTION_LOST
                        && outcome.code() != ResultCode.CLOSED) {
                    LOG.warn("cannot watch {}: {}", path, outcome.code());
                }
                retireIfDone();
            });
        }

        private void retireIfDone() {
            if (!listeners.isEmpty() || inFlight > 0 || trees.get(path) != this) {
                return;
            }
            trees.remove(path);
            core.session().unwatch(path, watcher);
            if (core.session().state() == ConnectionState.CONNECTED) {
                core.session().submit(ZkRequest.removeWatches(path), null, outcome -> {
                    // If the connection is lost, so is the watch.
                });
            }
        }
    }
}
