package io.latchkey.client.internal.recipe;

import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.protocol.ZPath;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Where something with a name lives.
 *
 * @param root the node under which locks live
 * @param kind the node below that for all of its kind, begins with an underscore as no lock's name does
 * @param name a / in it makes levels
 */
public record RecipePath(String root, String kind, String name) {
    private static final int NAME_CHARACTERS_MAX = 512;
    private static final int ROUNDS_MAX = 100;

    /** Checks the name. */
    public RecipePath {
        if (name.isEmpty() || name.length() > NAME_CHARACTERS_MAX) {
            throw new IllegalArgumentException("a name must have 1 to " + NAME_CHARACTERS_MAX + " characters");
        }
        ZPath.requireBelow(root + "/" + kind, name);
    }

    /** The node itself. */
    public String path() {
        return root + "/" + kind + "/" + name;
    }

    /** Makes the nodes above, as containers below the root, and gives the outcome of the last. */
    public void makeParents(ZkSession session, Consumer<ResultCode> done) {
        make(session, path().lastIndexOf('/'), done);
    }

    /** Makes the node itself too, as a container. */
    public void makeContainer(ZkSession session, Consumer<ResultCode> done) {
        make(session, path().length(), done);
    }

    private void make(ZkSession session, int length, Consumer<ResultCode> done) {
        String below = path().substring(root.length(), length);
        PathCreation.make(session, PathCreation.levels("", root), PathCreation.levels(root, below), done);
    }

    /** Makes the node, to stay, unless it is there; completes on the loop. Any thread. */
    public CompletableFuture<Void> make(SharedClientState core, String what) {
        return write(core, what, ZkRequest.createNode(path(), null, ZkRequest.Mode.PERSISTENT), ResultCode.NODE_EXISTS);
    }

    /** Removes the node, if it is there; completes on the loop. Any thread. */
    public CompletableFuture<Void> remove(SharedClientState core, String what) {
        return write(core, what, ZkRequest.deleteNode(path(), -1), ResultCode.NO_NODE);
    }

    /** @param settled what servers answer when there is nothing left to do; so the write may be sent again */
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
                makeParents(core.session(), again);
            } else {
                again.accept(outcome.code());
            }
        });
    }
}
