package io.latchkey.client.internal.lock;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.session.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Waits for the confirmation of a release. Not interruptible, because releases run in {@code finally} blocks. */
final class ReleaseWait {
    private ReleaseWait() {}

    /**
     * Returns whether the lock was held until its release.
     *
     * @param lease identifies the lock in error messages
     * @throws ServiceUnavailableException if the release is rejected or not confirmed in time
     */
    static boolean await(CompletableFuture<Boolean> released, Duration timeout, Object lease) {
        MonotonicClock clock = MonotonicClock.system();
        long timeoutNanos = TimeUnit.NANOSECONDS.convert(timeout);
        long startNanos = clock.nanos();
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return released.get(timeoutNanos - (clock.nanos() - startNanos), TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        } catch (TimeoutException e) {
            throw new ServiceUnavailableException("no server confirmed the release of " + lease + " within "
                    + timeout.toMillis() + " ms; the client keeps retrying until its session ends");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof LatchkeyException known
                    ? known
                    : new LatchkeyException("cannot release " + lease, e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
