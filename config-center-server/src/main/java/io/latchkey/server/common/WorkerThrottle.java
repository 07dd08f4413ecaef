package io.latchkey.server.common;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;

/**
 * Limits how many responses workers have built, or are building, that an event loop has not yet charged. Workers would
 * otherwise outpace a busy loop and fill the heap. Confined to the event loop.
 */
public final class WorkerThrottle {
    private static final int ACTIVE_MAX = 4;

    private final Vertx vertx;
    private final Deque<Runnable> queued = new ArrayDeque<>();
    private int active;

    public WorkerThrottle(Vertx vertx) {
        this.vertx = vertx;
    }

    public <T> Future<T> run(Callable<T> work) {
        Promise<T> result = Promise.promise();
        queued.add(() -> vertx.executeBlocking(work, false).andThen(result).onComplete(done -> {
            active--;
            startQueued();
        }));
        startQueued();
        return result.future();
    }

    private void startQueued() {
        while (active < ACTIVE_MAX && !queued.isEmpty()) {
            active++;
            queued.remove().run();
        }
    }
}
