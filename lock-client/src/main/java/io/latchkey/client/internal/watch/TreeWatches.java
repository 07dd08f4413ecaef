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
 * Watches nodes and all below them, for all parts of a client. There is one lasting watch for each node, which is
 * removed from the server with the last listener. Loop only.
 */
public final class TreeWatches {
    private static final Logger LOG = LoggerFactory.getLogger(TreeWatches.class);

    private final SharedClientState core;
    private final Map<String, Tree> trees = new HashMap<>();

    /** Makes it. Any thread. */
    public TreeWatches(SharedClientState core) {
        this.core = core;
        core.onLoop(() -> core.session().addListener((state, serverSession) -> {
            if (state == ConnectionState.CONNECTED && serverSession != null) {
                List.copyOf(trees.values()).forEach(tree -> tree.connected(serverSession));
            }
        }));
    }

    /**
     * Calls the listener with each change, and with null when anything may have changed: at the beginning and with each
     * new connection. After that call the watch is set, so no change is missed that comes after a read.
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

    /** Stops calling the listener. */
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
        private final Watcher watcher = this::tell;
        private @Nullable ServerSession watchedIn;
        private int underWay;

        Tree(String path) {
            this.path = path;
        }

        void connected(ServerSession serverSession) {
            watch(serverSession);
            tell(null);
        }

        private void tell(@Nullable WatchEvent event) {
            List.copyOf(listeners).forEach(listener -> listener.accept(event));
        }

        private void watch(ServerSession serverSession) {
            if (watchedIn == serverSession) {
                return;
            }
            watchedIn = serverSession;
            underWay++;
            core.session().submit(ZkRequest.watchTree(path, watcher), serverSession, outcome -> {
                underWay--;
                if (!outcome.ok() && watchedIn == serverSession) {
                    watchedIn = null; // the next connection sets it again
                }
                if (!outcome.ok()
                        && outcome.code() != ResultCode.CONNECTION_LOST
                        && outcome.code() != ResultCode.CLOSED) {
                    LOG.warn("cannot watch {}: {}", path, outcome.code());
                }
                retireIfDone();
            });
        }

        private void retireIfDone() {
            if (!listeners.isEmpty() || underWay > 0 || trees.get(path) != this) {
                return;
            }
            trees.remove(path);
            core.session().unwatch(path, watcher);
            if (core.session().state() == ConnectionState.CONNECTED) {
                core.session().submit(ZkRequest.removeWatches(path), null, outcome -> {
                    // if the connection goes, the watch goes with it
                });
            }
        }
    }
}
