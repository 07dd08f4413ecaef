package io.latchkey.server.config.validation;

import io.latchkey.server.common.WorkerPool;
import io.latchkey.server.replica.OverloadedException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.Shareable;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs schema validations on their own threads, one at a time per namespace. An expensive schema therefore delays only
 * the writes to its own namespace. Thread-safe.
 */
public final class ValidationQueue implements Shareable {
    /** Half of the time after which an HTTP write reports an unknown outcome. */
    private static final long WAIT_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);

    /** The last queued validation of each namespace that has any. */
    private final Map<String, Future<Void>> last = new ConcurrentHashMap<>();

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
        Context context = vertx.getOrCreateContext();
        Promise<T> result = Promise.promise();
        Promise<Void> finished = Promise.promise();
        Future<Void> previous =
                Objects.requireNonNullElse(last.put(namespace, finished.future()), Future.succeededFuture());
        previous.onComplete(turn -> context.runOnContext(start -> Future.succeededFuture()
                .compose(now -> WorkerPool.VALIDATION.run(vertx, task))
                .onComplete(done -> {
                    last.remove(namespace, finished.future());
                    finished.complete();
                    result.handle(done);
                })));
        return result.future();
    }
}
