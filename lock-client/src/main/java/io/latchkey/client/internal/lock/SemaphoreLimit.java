package io.latchkey.client.internal.lock;

import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads, watches and writes the shared permit limit of a semaphore. Confined to the event loop. */
final class SemaphoreLimit {
    private static final int ROUNDS_MAX = 16;

    private final LockQueues queues;
    private final PermitPath path;
    final int initial;

    /** @param initial the limit until one is set */
    SemaphoreLimit(LockQueues queues, PermitPath path, int initial) {
        this.queues = queues;
        this.path = path;
        this.initial = initial;
    }

    /**
     * Reads the limit. A given watcher is set even if the node does not exist.
     *
     * @param response receives {@link ResultCode#OK} and the limit, or {@link ResultCode#BAD_ARGUMENTS} if the node does
     *     not contain a number
     */
    void read(@Nullable Watcher watcher, @Nullable ServerSession session, BiConsumer<ResultCode, Integer> response) {
        queues.session().submit(ZkRequest.readNode(path.max(), watcher), session, outcome -> {
            if (outcome.ok()) {
                Integer max = PermitPath.decode(outcome.get().data());
                response.accept(max == null ? ResultCode.BAD_ARGUMENTS : ResultCode.OK, max == null ? initial : max);
            } else if (outcome.code() == ResultCode.NO_NODE && watcher != null) {
                watchMissing(watcher, session, response);
            } else {
                response.accept(outcome.code() == ResultCode.NO_NODE ? ResultCode.OK : outcome.code(), initial);
            }
        });
    }

    private void watchMissing(
            Watcher watcher, @Nullable ServerSession session, BiConsumer<ResultCode, Integer> response) {
        queues.session().submit(ZkRequest.nodeExists(path.max(), watcher), session, outcome -> {
            if (outcome.ok()) {
                read(watcher, session, response); // It was set concurrently.
            } else {
                response.accept(outcome.code() == ResultCode.NO_NODE ? ResultCode.OK : outcome.code(), initial);
            }
        });
    }

    /** Sets the limit. */
    CompletableFuture<Void> write(int max) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        write(max, 1, done);
        return done;
    }

    /** Writes the limit. Idempotent, so it is retried after a lost response. */
    private void write(int max, int round, CompletableFuture<Void> done) {
        byte[] data = PermitPath.encode(max);
        queues.session().submit(ZkRequest.writeNode(path.max(), data, -1), null, written -> {
            boolean again = written.code() == ResultCode.CONNECTION_LOST && round < ROUNDS_MAX;
            if (written.code() == ResultCode.NO_NODE && round < ROUNDS_MAX) {
                queues.createParents(path.queue(), result -> {
                    if (result == ResultCode.NO_AUTH) {
                        end(result, done);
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
        queues.session()
                .submit(ZkRequest.createNode(path.max(), data, ZkRequest.NodeMode.PERSISTENT), null, created -> {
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
            done.completeExceptionally(ClientExceptions.unavailable(
                    queues.core, "cannot set the maximum of semaphore " + path.name(), code));
        }
    }
}
