package io.latchkey.server.common;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Thread pools that are separate from Vert.x's general worker pool, which client requests can occupy. Monitoring and the
 * audit log therefore keep working under any load.
 */
public enum WorkerPool {
    /** Metrics, self-checks and ZooKeeper's monitoring commands. */
    MONITORING("latchkey-monitoring", 2),
    /** Reading the audit log and delivering it to a file or a collector. */
    AUDIT("latchkey-audit", 2),
    /** Evaluating rollouts, so that load on the server cannot delay a rollback. */
    ROLLOUTS("latchkey-rollouts", 1),
    /** Writing the lock history, in the order of submission. */
    LOCK_HISTORY_WRITES("latchkey-lock-history-writer", 1),
    /** Querying the lock history. */
    LOCK_HISTORY_READS("latchkey-lock-history-reader", 1),
    /** Resolving the host names of webhook receivers. */
    WEBHOOKS("latchkey-webhooks", 4),

    /** Waiting for garbage collections that shrink the heap. */
    HEAP("latchkey-heap", 1),
    /** Computing the TLS handshakes of clients. */
    TLS("latchkey-tls", Math.min(8, Runtime.getRuntime().availableProcessors())),
    /** Validating values against user-supplied schemas. */
    VALIDATION("latchkey-validation", 2);

    private final String threadName;
    private final int threads;

    WorkerPool(String threadName, int threads) {
        this.threadName = threadName;
        this.threads = threads;
    }

    public int threads() {
        return threads;
    }

    /** Keeps the threads of all pools alive between tasks, until the calling verticle is undeployed. */
    public static void retainAll(Vertx vertx) {
        // Vert.x closes an executor that becomes unreachable, after which every task would start a thread.
        vertx.getOrCreateContext()
                .put(
                        WorkerPool.class,
                        Stream.of(values()).map(pool -> pool.open(vertx)).toList());
    }

    private WorkerExecutor open(Vertx vertx) {
        return vertx.createSharedWorkerExecutor(threadName, threads);
    }

    /** Runs a blocking task. The future completes on the calling context. */
    public <T extends @Nullable Object> Future<T> run(Vertx vertx, Callable<T> task) {
        WorkerExecutor executor = open(vertx);
        return executor.executeBlocking(task, false).andThen(done -> executor.close());
    }
}
