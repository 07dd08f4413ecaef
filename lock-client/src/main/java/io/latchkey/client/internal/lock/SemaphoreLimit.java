package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** How many permits a semaphore has: read, watched and written where everybody can see it. Loop only. */
final class SemaphoreLimit {
    private static final int ROUNDS_MAX = 16;

    private final LockQueues queues;
    private final PermitPath path;
    final int initial;

    /** @param initial what it is as long as nobody has set it */
    SemaphoreLimit(LockQueues queues, PermitPath path, int initial) {
        this.queues = queues;
        this.path = path;
        this.initial = initial;
    }

    /**
     * Reads it, and watches it if a watcher is given: also while it does not exist.
     *
     * @param answer gets {@link ResultCode#OK} and the number; {@link ResultCode#BAD_ARGUMENTS} if the node holds no number
     */
    void read(@Nullable Watcher watcher, @Nullable ServerSession session, BiConsumer<ResultCode, Integer> answer) {
        queues.session().submit(ZkRequest.readNode(path.max(), watcher), session, outcome -> {
            if (outcome.ok()) {
                Integer max = PermitPath.decode(outcome.get().data());
                answer.accept(max == null ? ResultCode.BAD_ARGUMENTS : ResultCode.OK, max == null ? initial : max);
            } else if (outcome.code() == ResultCode.NO_NODE && watcher != null) {
                watchMissing(watcher, session, answer);
            } else {
                answer.accept(outcome.code() == ResultCode.NO_NODE ? ResultCode.OK : outcome.code(), initial);
            }
        });
    }

    private void watchMissing(
            Watcher watcher, @Nullable ServerSession session, BiConsumer<ResultCode, Integer> answer) {
        queues.session().submit(ZkRequest.nodeExists(path.max(), watcher), session, outcome -> {
            if (outcome.ok()) {
                read(watcher, session, answer); // somebody has set it in between
            } else {
                answer.accept(outcome.code() == ResultCode.NO_NODE ? ResultCode.OK : outcome.code(), initial);
            }
        });
    }

    /** Sets the number; completes when that is done. */
    CompletableFuture<Void> write(int max) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        write(max, 1, done);
        return done;
    }

    /** Writing the same number again when an answer was lost does no harm. */
    private void write(int max, int round, CompletableFuture<Void> done) {
        byte[] data = PermitPath.encode(max);
        queues.session().submit(ZkRequest.writeNode(path.max(), data, -1), null, written -> {
            boolean again = written.code() == ResultCode.CONNECTION_LOST && round < ROUNDS_MAX;
            if (written.code() == ResultCode.NO_NODE && round < ROUNDS_MAX) {
                queues.makeParents(path.queue(), made -> {
                    if (made == ResultCode.NO_AUTH) {
                        end(made, done);
                    } else {
                        create(data, () -> write(max, round + 1, done), done);
                    }
                });
            } else if (again) {
                write(max, round + 1, done);
            } else {
                end(written.code(), done);
            }
        });
    }

    private void create(byte[] data, Runnable again, CompletableFuture<Void> done) {
        queues.session().submit(ZkRequest.createNode(path.max(), data, ZkRequest.Mode.PERSISTENT), null, created -> {
            switch (created.code()) {
                case NODE_EXISTS, NO_NODE, CONNECTION_LOST -> again.run();
                default -> end(created.code(), done);
            }
        });
    }

    private void end(ResultCode code, CompletableFuture<Void> done) {
        if (code == ResultCode.OK) {
            done.complete(null);
        } else {
            done.completeExceptionally(
                    ClientExceptions.noAnswer(queues.core, "cannot set the maximum of semaphore " + path.name(), code));
        }
    }
}
