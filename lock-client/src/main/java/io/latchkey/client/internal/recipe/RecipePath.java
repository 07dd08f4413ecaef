package io.latchkey.client.internal.recipe;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.protocol.ZPath;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The location of a named recipe.
 *
 * @param root the lock root
 * @param kind the node under the root for this recipe type, which starts with an underscore, unlike any lock name
 * @param name the name, in which / separates levels
 */
public record RecipePath(String root, String kind, String name) {
    private static final int NAME_CHARACTERS_MAX = 512;
    private static final int ROUNDS_MAX = 100;

    /** Validates the name. */
    public RecipePath {
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a name must have 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        ZPath.requireBelow(root + "/" + kind, name);
    }

    /** Returns the znode path. */
    public String path() {
        return root + "/" + kind + "/" + name;
    }

    /** Creates the ancestors, as containers under the root, and reports the result of the last. */
    public void createParents(ZkSession session, Consumer<ResultCode> done) {
        create(session, path().lastIndexOf('/'), done);
    }

    /** Creates the ancestors and the node itself as containers. */
    public void createContainer(ZkSession session, Consumer<ResultCode> done) {
        create(session, path().length(), done);
    }

    private void create(ZkSession session, int length, Consumer<ResultCode> done) {
        String top = PathCreation.persistentPart(root);
        String below = path().substring(top.length(), length);
        PathCreation.create(session, PathCreation.levels("", top), PathCreation.levels(top, below), done);
    }

    /** Creates the persistent node if it is absent. Completes on the event loop. Thread-safe. */
    public CompletableFuture<Void> create(SharedClientState core, String what) {
        return write(
                core, what, ZkRequest.createNode(path(), null, ZkRequest.NodeMode.PERSISTENT), ResultCode.NODE_EXISTS);
    }

    /** Deletes the node if it exists. Completes on the event loop. Thread-safe. */
    public CompletableFuture<Void> remove(SharedClientState core, String what) {
        return write(core, what, ZkRequest.deleteNode(path(), -1), ResultCode.NO_NODE);
    }

    /** @param settled the code that means the write is already in effect, which makes retries safe */
    private CompletableFuture<Void> write(SharedClientState core, String what, ZkRequest<?> write, ResultCode settled) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        core.onLoop(() -> write(core, write, settled, ROUNDS_MAX, code -> {
            if (code == settled) {
                done.complete(null);
            } else {
                done.completeExceptionally(ClientExceptions.of(core, what, code));
            }
        }));
        return done;
    }

    private void write(
            SharedClientState core, ZkRequest<?> write, ResultCode settled, int rounds, Consumer<ResultCode> end) {
        Consumer<ResultCode> again = code -> {
            if ((code == ResultCode.OK || code == ResultCode.CONNECTION_LOST) && rounds > 0) {
                write(core, write, settled, rounds - 1, end);
            } else {
                end.accept(code);
            }
        };
        core.session().submit(write, null, outcome -> {
            if (outcome.ok() || outcome.code() == settled) {
                end.accept(settled);
            } else if (outcome.code() == ResultCode.NO_NODE) {
                createParents(core.session(), again);
            } else {
                again.accept(outcome.code());
            }
        });
    }
}
