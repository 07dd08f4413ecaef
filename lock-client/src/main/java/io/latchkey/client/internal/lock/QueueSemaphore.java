package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DSemaphore;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockTracer;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ZkRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A stateless handle to a named semaphore. */
final class QueueSemaphore implements DSemaphore {
    private static final int PERMITS_MAX = 128;

    private final LockQueues queues;
    private final PermitPath path;
    private final SemaphoreLimit max;
    private final AttemptRunner<LockLease> runner;

    QueueSemaphore(LockQueues queues, PermitPath path, int initialMax) {
        this(
                queues,
                path,
                new SemaphoreLimit(queues, path, checkMax(initialMax)),
                new AttemptRunner<>(
                        queues,
                        "semaphore " + path.name(),
                        new LockTracer.Subject(LockTracer.Type.SEMAPHORE, path.name()),
                        SingleLease::holdsOf,
                        LockLease::close,
                        false));
    }

    private QueueSemaphore(LockQueues queues, PermitPath path, SemaphoreLimit max, AttemptRunner<LockLease> runner) {
        this.queues = queues;
        this.path = path;
        this.max = max;
        this.runner = runner;
    }

    private static int checkMax(int max) {
        if (max < 0) {
            throw new IllegalArgumentException("the maximum number of permits must not be negative, but is " + max);
        }
        return max;
    }

    @Override
    public String name() {
        return path.name();
    }

    @Override
    public LockLease acquire(int permits) throws InterruptedException {
        return runner.await(attempts(permits, AcquireOptions.waitForever()));
    }

    @Override
    public Optional<LockLease> tryAcquire(int permits) throws InterruptedException {
        return tryAcquire(permits, Duration.ZERO);
    }

    @Override
    public Optional<LockLease> tryAcquire(int permits, Duration wait) throws InterruptedException {
        AcquireOptions options = AcquireOptions.within(wait);
        return runner.await(options, attempts(permits, options));
    }

    @Override
    public CompletionStage<LockLease> acquireAsync(int permits, AcquireOptions options) {
        return runner.async(options, attempts(permits, options));
    }

    @Override
    public DSemaphore throughOutages() {
        return new QueueSemaphore(queues, path, max, runner.withRetries());
    }

    /** Validates the request and returns a factory for its attempts. */
    private Function<AcquireOptions, AcquireAttempt<LockLease>> attempts(int permits, AcquireOptions options) {
        if (permits < 1 || permits > PERMITS_MAX) {
            throw new IllegalArgumentException(
                    "the number of permits must be between 1 and " + PERMITS_MAX + ", but is " + permits);
        }
        if (!options.lockDelay().isZero()
                || options.revocable()
                || options.victim()
                || !options.minHold().isZero()) {
            throw new IllegalArgumentException(
                    "semaphores do not support lock-delay, minimum hold, revocation or deadlock failure");
        }
        return each -> new PermitAttempt(queues, path, max, permits, each);
    }

    @Override
    public CompletionStage<Integer> maxAsync() {
        return queues.core.callbacks().publish(readMax());
    }

    @Override
    public int max() throws InterruptedException {
        return queues.core.await(readMax());
    }

    private CompletableFuture<Integer> readMax() {
        CompletableFuture<Integer> response = new CompletableFuture<>();
        queues.core.onLoop(() -> max.read(null, null, (code, most) -> {
            if (code == ResultCode.OK) {
                response.complete(most);
            } else {
                response.completeExceptionally(cannotRead(code));
            }
        }));
        return response;
    }

    @Override
    public CompletionStage<Void> setMaxAsync(int newMax) {
        return queues.core.callbacks().publish(writeMax(newMax));
    }

    @Override
    public void setMax(int newMax) throws InterruptedException {
        queues.core.await(writeMax(newMax));
    }

    private CompletableFuture<Void> writeMax(int newMax) {
        int checked = checkMax(newMax);
        CompletableFuture<Void> response = new CompletableFuture<>();
        queues.core.onLoop(() -> {
            var unused = max.write(checked).whenComplete((done, failure) -> {
                if (failure == null) {
                    response.complete(null);
                } else {
                    response.completeExceptionally(failure);
                }
            });
        });
        return response;
    }

    @Override
    public CompletionStage<Integer> availablePermitsAsync() {
        return queues.core.callbacks().publish(readAvailable());
    }

    @Override
    public int availablePermits() throws InterruptedException {
        return queues.core.await(readAvailable());
    }

    private CompletableFuture<Integer> readAvailable() {
        return readMax().thenCompose(most -> {
            CompletableFuture<Integer> response = new CompletableFuture<>();
            queues.session().submit(ZkRequest.listChildren(path.leases().path(), null), null, listed -> {
                if (listed.ok() || listed.code() == ResultCode.NO_NODE) {
                    response.complete(most - (listed.ok() ? PermitPath.count(listed.get()) : 0));
                } else {
                    response.completeExceptionally(cannotRead(listed.code()));
                }
            });
            return response;
        });
    }

    private ServiceUnavailableException cannotRead(ResultCode code) {
        return ClientExceptions.unavailable(queues.core, "cannot read semaphore " + path.name(), code);
    }

    @Override
    public String toString() {
        return "DSemaphore[" + path.name() + "]";
    }
}
