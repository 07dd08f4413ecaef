package io.latchkey.client.internal.recipe;

import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.session.LockRequest;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes a session's node, retrying until a server confirms or the session ends. It also retries after a rejection,
 * because the ACL may change. Confined to the event loop.
 */
public final class NodeRemoval {
    private static final Logger LOG = LoggerFactory.getLogger(NodeRemoval.class);
    private static final long PAUSE_MILLIS = 50;
    private static final long REJECTED_PAUSE_MILLIS_MAX = 5_000;

    private final SharedClientState core;
    private final String path;
    private final ServerSession home;
    private final CompletableFuture<Boolean> result = new CompletableFuture<>();
    private long rejectedPauseMillis = PAUSE_MILLIS;
    private boolean maybeDone;

    private NodeRemoval(SharedClientState core, String path, ServerSession home, boolean maybeDone) {
        this.core = core;
        this.path = path;
        this.home = home;
        this.maybeDone = maybeDone;
    }

    /**
     * Deletes a node.
     *
     * @return a future that completes on the event loop with whether the node existed, or fails with {@link
     *     ServiceUnavailableException} on the first rejection
     */
    public static CompletableFuture<Boolean> of(SharedClientState core, String path, ServerSession home) {
        return begin(core, path, home, false);
    }

    private static CompletableFuture<Boolean> begin(
            SharedClientState core, String path, ServerSession home, boolean maybeDone) {
        NodeRemoval removal = new NodeRemoval(core, path, home, maybeDone);
        removal.sendDelete();
        return removal.result;
    }

    /**
     * Deletes several nodes in one transaction, or individually if some are already gone.
     *
     * @return a future as for one node, with whether all existed; false for an empty list
     */
    public static CompletableFuture<Boolean> ofAll(SharedClientState core, List<String> paths, ServerSession home) {
        if (paths.size() == 1) {
            return of(core, paths.get(0), home);
        }
        CompletableFuture<Boolean> all = new CompletableFuture<>();
        if (paths.isEmpty()) {
            all.complete(false);
            return all;
        }
        List<ZkRequest<?>> deletes = new ArrayList<>();
        paths.forEach(path -> deletes.add(ZkRequest.deleteNode(path, -1)));
        core.session().submit(Transaction.multi(deletes), home, outcome -> {
            if (outcome.ok() && outcome.get().code() == ResultCode.OK) {
                all.complete(true);
            } else {
                oneByOne(core, paths, home, outcome.code() == ResultCode.CONNECTION_LOST, all);
            }
        });
        return all;
    }

    private static void oneByOne(
            SharedClientState core,
            List<String> paths,
            ServerSession home,
            boolean maybeDone,
            CompletableFuture<Boolean> all) {
        List<Boolean> removed = new ArrayList<>();
        for (String path : paths) {
            var unused = begin(core, path, home, maybeDone).whenComplete((was, failure) -> {
                if (failure != null) {
                    all.completeExceptionally(failure);
                    return;
                }
                removed.add(was);
                if (removed.size() == paths.size()) {
                    all.complete(!removed.contains(false));
                }
            });
        }
    }

    /** Deletes the session's nodes whose paths have this prefix, even if the client may not list their parent. */
    public static void ofPrefix(SharedClientState core, String prefix, ServerSession home) {
        core.session().submit(LockRequest.ownedPaths(prefix), home, outcome -> {
            if (outcome.ok()) {
                var unused = ofAll(core, outcome.get(), home);
            } else {
                core.retryIfTransient(
                        outcome.code(),
                        () -> ofPrefix(core, prefix, home),
                        code -> LOG.debug("cannot list {}*, which is removed with the session: {}", prefix, code));
            }
        });
    }

    /**
     * Tries once to delete a session's node. Reports {@link ResultCode#NO_NODE} if it is already gone, which the delete
     * itself does not reveal to a client that has lost its permission.
     */
    public static void tryOnce(SharedClientState core, String path, ServerSession home, Consumer<ResultCode> done) {
        core.session().submit(ZkRequest.deleteNode(path, -1), home, outcome -> {
            if (outcome.code() == ResultCode.NO_AUTH) {
                core.session()
                        .submit(
                                LockRequest.ownedPaths(path),
                                home,
                                owned -> done.accept(
                                        owned.ok() && !owned.get().contains(path)
                                                ? ResultCode.NO_NODE
                                                : ResultCode.NO_AUTH));
            } else {
                done.accept(outcome.code());
            }
        });
    }

    private void sendDelete() {
        tryOnce(core, path, home, code -> {
            switch (code) {
                case OK -> end(true);
                case NO_NODE -> end(maybeDone);
                case SESSION_EXPIRED, CLOSED -> end(false);
                case CONNECTION_LOST -> {
                    maybeDone = true;
                    sendDelete();
                }
                case UNAVAILABLE, THROTTLED -> core.session().retryAfter(PAUSE_MILLIS, this::sendDelete);
                default -> onRejected(code);
            }
        });
    }

    private void end(boolean wasThere) {
        if (!result.complete(wasThere)) {
            LOG.info("{} was removed on retry", path);
        }
    }

    private void onRejected(ResultCode code) {
        String error = "cannot remove " + path + " yet: " + code.description();
        if (result.completeExceptionally(new ServiceUnavailableException(error))) {
            LOG.warn("{}; retrying until the session ends", error);
        }
        rejectedPauseMillis = Math.min(REJECTED_PAUSE_MILLIS_MAX, 2 * rejectedPauseMillis);
        core.session().retryAfter(rejectedPauseMillis, this::sendDelete);
    }
}
