package io.latchkey.server.config.validation;

import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.replica.OverloadedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Runs schema validations on their own threads, one at a time per namespace. An expensive schema therefore delays only
 * the writes to its own namespace. Thread-safe.
 */
public final class ValidationQueue implements Shareable {
    /** Half of the time after which an HTTP write reports an unknown outcome. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /**
     * How long a namespace keeps its thread while more of its validations wait. Returning to the event loop after each
     * one would space out concurrent writes, so that they could not share a round of replication.
     */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /**
     * The unfinished validations of each namespace whose turn is scheduled or running. Adding to a queue and removing an
     * empty one are atomic operations of the map, so that no validation is left in a removed queue.
     */
    private final Map<String, Queue<Validation<?>>> queues = new ConcurrentHashMap<>();

    private ValidationQueue() {}

    /** The queue that all ports of this Vert.x instance share. */
    public static ValidationQueue of(Vertx vertx) {
        String name = ValidationQueue.class.getName();
        return vertx.sharedData()
                .<String, ValidationQueue>getLocalMap(name)
                .computeIfAbsent(name, absent -> new ValidationQueue());
    }

    /**
     * Queues a validation. The future completes on the calling context, and fails with {@link OverloadedException} if the
     * validation has waited too long to start.
     */
    public <T extends @Nullable Object> Future<T> run(Vertx vertx, String namespace, Callable<T> validation) {
        long queuedNanos = System.nanoTime();
        Callable<T> task = () -> {
            if (System.nanoTime() - queuedNanos > WAIT_NANOS_MAX) {
                throw new OverloadedException(
                        "too many values of namespace '" + namespace + "' are waiting for validation");
            }
            return validation.call();
        };
        Promise<T> result = Promise.promise();
        if (enqueue(namespace, new Validation<>(task, vertx.getOrCreateContext(), result))) {
            scheduleTurn(namespace);
        }
        return result.future();
    }

    /** Returns whether the namespace was idle. */
    private boolean enqueue(String namespace, Validation<?> validation) {
        AtomicBoolean idle = new AtomicBoolean();
        queues.compute(namespace, (name, waiting) -> {
            idle.set(waiting == null);
            Queue<Validation<?>> queue = waiting == null ? new ConcurrentLinkedQueue<>() : waiting;
            queue.add(validation);
            return queue;
        });
        return idle.get();
    }

    private void scheduleTurn(String namespace) {
        Queue<Validation<?>> queue =
                queues.computeIfPresent(namespace, (name, waiting) -> waiting.isEmpty() ? null : waiting);
        if (queue == null) {
            return;
        }
        Context context = queue.element().context();
        context.runOnContext(start -> Future.succeededFuture()
                .compose(now -> WorkerPool.VALIDATION.run(context.owner(), () -> runTurn(queue)))
                .onComplete(turn -> {
                    if (turn.failed()) {
                        queue.remove().fail(turn.cause());
                    }
                    scheduleTurn(namespace);
                }));
    }

    /** A validation that throws ends the turn and stays at the head of the queue. */
    private static Void runTurn(Queue<Validation<?>> queue) throws Exception {
        long startNanos = System.nanoTime();
        do {
            queue.element().run();
            queue.remove();
        } while (!queue.isEmpty() && System.nanoTime() - startNanos < TURN_NANOS);
        return null;
    }

    private record Validation<T extends @Nullable Object>(Callable<T> task, Context context, Promise<T> result) {
        void run() throws Exception {
            T value = task.call();
            context.runOnContext(done -> result.complete(value));
        }

        void fail(Throwable cause) {
            context.runOnContext(done -> result.fail(cause));
        }
    }
}
