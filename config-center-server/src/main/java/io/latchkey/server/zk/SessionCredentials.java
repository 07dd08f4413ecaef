package io.latchkey.server.zk;

import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.zk.codec.ClientRequest;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Maintains the {@link SessionBinding} of one connection's session, and closes the connection when one of the session's
 * credentials is revoked. Exists only once the session is bound or the client authenticates. Confined to the event loop.
 */
final class SessionCredentials {
    private final ZkConnection connection;
    private final ZkLoop loop;
    private final Set<Authentication> presented = new LinkedHashSet<>(2);
    private final Map<Authentication, Runnable> unbindActions = new HashMap<>(2);
    private boolean awaitingOwner;

    private Future<Void> lastWrite = Future.succeededFuture();

    /** @param resumed whether the session is already bound */
    SessionCredentials(ZkConnection connection, ZkLoop loop, boolean resumed) {
        this.connection = connection;
        this.loop = loop;
        this.awaitingOwner = resumed;
    }

    /** Returns whether the client has resumed a bound session and not yet authenticated as its user or token. */
    boolean isAwaitingOwner() {
        return awaitingOwner;
    }

    /** Adds a verified credential. Completes when the session is bound to it, and fails if that is impossible now. */
    Future<Void> add(Authentication credential) {
        if (!connection.isOpen() || presented.stream().anyMatch(one -> one.supersedes(credential))) {
            return Future.succeededFuture();
        }
        dropSecretsBefore(credential);
        if (presented.add(credential) && presented.size() > SessionBinding.CREDENTIALS_MAX) {
            return tooMany();
        }
        watch(credential);
        return write();
    }

    /** A token's new secret replaces its earlier ones, so that the session outlasts them. */
    private void dropSecretsBefore(Authentication credential) {
        presented.removeIf(credential::supersedes);
        unbindActions.forEach((earlier, unbind) -> {
            if (credential.supersedes(earlier)) {
                unbind.run();
            }
        });
        unbindActions.keySet().removeIf(credential::supersedes);
    }

    private static Future<Void> tooMany() {
        return Future.failedFuture(
                "a session must not use more than " + SessionBinding.CREDENTIALS_MAX + " credentials");
    }

    /** Writes the binding after any write in progress. */
    private Future<Void> write() {
        lastWrite = lastWrite.transform(previous -> connection.isOpen() ? writeNow() : Future.succeededFuture());
        return lastWrite;
    }

    private Future<Void> writeNow() {
        RequestProcessor processor = connection.processor;
        DataTree tree = loop.view().tree();
        SessionBinding binding = SessionBinding.of(tree, loop.policy(), processor.sessionId());
        if (processor.isReadOnly()) {
            return Future.succeededFuture();
        } else if (binding == null) {
            return submit(SessionBinding.create(processor.sessionId(), processor.attachment(), presented));
        } else if (binding.isRevoked(tree, loop.policy())) {
            return Future.failedFuture("the session has been revoked");
        } else if (presented.stream().noneMatch(one -> binding.belongsTo(one.identity()))) {
            return Future.succeededFuture(); // A client with several credentials may send the owner's next.
        }
        Set<Authentication> all = binding.credentialsWith(presented);
        if (all.size() > SessionBinding.CREDENTIALS_MAX) {
            return tooMany();
        }
        all.forEach(this::watch);
        return binding.confirmed() && !awaitingOwner && binding.credentials().containsAll(all)
                ? Future.succeededFuture()
                : submit(binding.confirm(processor.attachment(), presented));
    }

    private Future<Void> submit(Submission write) {
        return loop.view().submit(write).compose(committed -> {
            if (committed.result() instanceof Result.Failed failed) {
                return Future.failedFuture("the leader rejected the session's binding: " + failed.why());
            }
            awaitingOwner = false;
            return Future.succeededFuture();
        });
    }

    private void watch(Authentication credential) {
        if (connection.isOpen() && !unbindActions.containsKey(credential)) {
            unbindActions.put(credential, loop.credentials().bind(credential, this::onRevoked));
        }
    }

    private void onRevoked(String reason) {
        connection.close("the credentials are no longer valid: " + reason);
    }

    /** Called when the connection closes. */
    void release() {
        unbindActions.values().forEach(Runnable::run);
    }

    /** Returns whether a client may send the request before it has authenticated as the session's owner. */
    static boolean mayPrecedeOwner(ClientRequest request) {
        return request instanceof ClientRequest.SetWatches || request instanceof ClientRequest.CloseSession;
    }
}
