package io.latchkey.server.security.account;

import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The users, roles and tokens on the disk of a server that has not served since it started. Such a server has applied
 * only its snapshot, which lacks the later credentials and revocations. Confined to the view's event loop.
 */
public final class JournaledAccess {
    private static final Logger log = LoggerFactory.getLogger(JournaledAccess.class);

    private final LocalTreeView view;
    private final ZabServer engine;
    private @Nullable Future<DataTree> replayed;

    public JournaledAccess(LocalTreeView view, ZabServer engine) {
        this.view = view;
        this.engine = engine;
        view.addListener(batch -> {
            if (view.hasServed()) {
                replayed = null; // It retains the snapshot's tree.
            }
        });
    }

    /** Completes when {@link #newest} includes the journal, which the first call reads. */
    public Future<?> load() {
        if (view.hasServed()) {
            return Future.succeededFuture();
        }
        Future<DataTree> loading = replayed;
        if (loading == null || loading.failed()) {
            loading = view.onThisLoop(Future.fromCompletionStage(engine.acceptedState()))
                    .compose(
                            state -> view.vertx().executeBlocking(() -> state.replay(AccessStore::isPolicyPath), false))
                    .onFailure(e -> log.warn("cannot read the credentials in the journal: {}", e.toString()));
            replayed = loading;
        }
        return loading;
    }

    /** Returns the tree to authenticate against, which is the argument once the server has served. */
    public DataTree newest(DataTree committed) {
        DataTree journaled = replayed == null || view.hasServed() ? null : replayed.result();
        return journaled != null && journaled.zxid() > committed.zxid() ? journaled : committed;
    }
}
