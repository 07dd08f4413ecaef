package io.latchkey.server.security.account;

import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.replica.NotServingException;
import io.latchkey.server.replica.OverloadedException;
import io.latchkey.server.replica.ReadOnlyException;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.RequestAttribution;
import io.latchkey.server.security.authz.Role;
import io.latchkey.server.security.authz.User;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the first administrator of a cluster that has no users. The last administrator cannot be removed, so such a
 * cluster has never had a user, and no marker is needed to avoid re-creating a deleted one. If several servers try
 * concurrently, {@link AccessChange} commits only one attempt. Confined to the event loop.
 */
public final class AdminBootstrap {
    private static final Logger log = LoggerFactory.getLogger(AdminBootstrap.class);
    private static final int RETRY_MS = 50;

    private final RateLimitedLogger delays = new RateLimitedLogger(AdminBootstrap.class);
    private final Promise<Void> result = Promise.promise();
    private final Vertx vertx;
    private final LocalTreeView view;
    private final Account account;
    private final Function<String, Future<String>> hashing;
    private @Nullable Future<String> hash;

    /** The administrator to create. */
    public record Account(String name, String password) {
        /** Omits the password. */
        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * @param view a dedicated view, which is detached at the end
     * @param hashing returns the hash to store for a password
     */
    public AdminBootstrap(Vertx vertx, LocalTreeView view, Account account, Function<String, Future<String>> hashing) {
        this.vertx = vertx;
        this.view = view;
        this.account = account;
        this.hashing = hashing;
    }

    /**
     * Completes once this server's committed tree contains a user. Waits indefinitely for a leader, unless the local
     * data already contains one.
     */
    public Future<Void> run() {
        view.started().onSuccess(ignored -> attempt());
        return result.future().onComplete(ignored -> view.runLater(view::detach));
    }

    /** Fails {@link #run}, unless it has completed. Thread-safe. */
    public void abort(Throwable cause) {
        result.tryFail(cause);
    }

    private void attempt() {
        if (result.future().isComplete()) {
            return;
        } else if (!AccessStore.read(view.tree()).isOpen()) {
            result.tryComplete();
            return;
        } else if (!view.state().serving()) {
            retry("this server has no leader");
            return;
        }
        if (hash == null) {
            hash = hashing.apply(account.password());
        }
        hash.compose(this::create).onSuccess(ignored -> result.tryComplete()).onFailure(this::onFailure);
    }

    private Future<DataTree> create(String passwordHash) {
        User administrator = new User(account.name(), passwordHash, null, List.of(Role.ADMIN), false);
        return new AccessWriter(view)
                .perform(RequestAttribution.SERVER, change -> plan(change, administrator))
                .onSuccess(tree -> {
                    if (administrator.equals(AccessStore.read(tree).user(account.name()))) {
                        log.info("created the first administrator, '{}'", account.name());
                    }
                });
    }

    private static void plan(AccessChange change, User administrator) {
        if (change.policy().isOpen()) {
            change.put(administrator);
        }
    }

    private void onFailure(Throwable problem) {
        if (problem instanceof NotServingException
                || problem instanceof OverloadedException
                || problem instanceof ReadOnlyException) {
            retry(String.valueOf(problem.getMessage()));
        } else {
            abort(new IllegalStateException(
                    "cannot create the first administrator, '" + account.name() + "': " + problem.getMessage(),
                    problem));
        }
    }

    private void retry(String obstacle) {
        delays.warnIfPersistent(
                "delay", "the client and HTTP ports stay closed until the first administrator exists: " + obstacle);
        vertx.setTimer(RETRY_MS, timer -> attempt());
    }
}
