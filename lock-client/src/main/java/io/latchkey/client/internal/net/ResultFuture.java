package io.latchkey.client.internal.net;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A future that reports when a thread is about to block on it, or on a stage that is derived from it. */
final class ResultFuture<T> extends CompletableFuture<T> {
    private final Runnable onWait;

    /** @param onWait runs on the waiting thread */
    ResultFuture(Runnable onWait) {
        this.onWait = onWait;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new ResultFuture<>(onWait);
    }

    @Override
    public T join() {
        onWait.run();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        onWait.run();
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        onWait.run();
        return super.get(timeout, unit);
    }
}
