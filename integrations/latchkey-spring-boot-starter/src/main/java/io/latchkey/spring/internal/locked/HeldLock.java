package io.latchkey.spring.internal.locked;

import io.latchkey.client.DLock;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockLease;
import io.latchkey.client.Registration;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.spring.Locked;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One share of a lock, held for a call of a {@link Locked} method or for the transaction of that call. */
record HeldLock(DLock lock, LockedMethod method, LockLease lease) {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);
    private static final long ABANDONED_WARNING_SECONDS = 60;

    boolean isValid() {
        return lease.isValid();
    }

    /** Runs the action if the lock is lost, on the thread that detects the loss. */
    void onLost(Runnable action) {
        lease.onLost(_ -> action.run(), Runnable::run);
    }

    /** Releases this share without waiting. */
    void close() {
        lease.close();
    }

    String name() {
        return lock.name();
    }

    /** Makes the lock reentrant for the current thread until the result is closed. */
    Registration attachToThread() {
        return lock.attachToCurrentThread(lease);
    }

    /** Returns another share, which keeps the lock held until it is released too. */
    HeldLock share() {
        return new HeldLock(lock, method, lease.reenter());
    }

    /**
     * Applies {@link Locked#ifLost} if the lock has been lost. Must be called before this share is released.
     *
     * @throws LeaseLostException unless the method only wants a warning
     */
    void checkNotLost() {
        if (isValid()) {
            return;
        }
        if (method.failsIfLost()) {
            throw lossException();
        }
        LOG.warn(lossMessage());
    }

    LeaseLostException lossException() {
        return new LeaseLostException(lossMessage());
    }

    private String lossMessage() {
        return "lock " + name() + " was lost during " + method + "; another client may have held it concurrently";
    }

    /** Releases this share and waits for the confirmation. A failure is logged, because the work itself is complete. */
    void release() {
        if (!lease.isValid()) {
            lease.close();
            return;
        }
        try {
            lease.release();
        } catch (ServiceUnavailableException e) {
            unconfirmed(e);
        }
    }

    /** Non-blocking form of {@link #release}. The result never fails. */
    CompletableFuture<Boolean> releaseAsync(Duration timeout) {
        if (!lease.isValid()) {
            lease.close();
            return CompletableFuture.completedFuture(false);
        }
        return lease.releaseAsync()
                .toCompletableFuture()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                // The application's callbacks must not run on the JVM's shared timer thread.
                .exceptionallyAsync(this::unconfirmed, Thread::startVirtualThread);
    }

    /** Reports work that still holds the lock long after its caller has stopped waiting, as nothing else would. */
    void warnUnlessEndsSoon(CompletableFuture<?> work) {
        var unused = work.handle((value, failure) -> true)
                .completeOnTimeout(false, ABANDONED_WARNING_SECONDS, TimeUnit.SECONDS)
                .thenAccept(ended -> {
                    if (!ended && isValid()) {
                        LOG.warn(
                                "{} still holds lock {}, because its work has not ended {} s after its caller stopped"
                                        + " waiting; give the work a timeout, or return a Flux if it is endless",
                                method,
                                name(),
                                ABANDONED_WARNING_SECONDS);
                    }
                });
    }

    private boolean unconfirmed(Throwable failure) {
        LOG.warn("The release of lock {} after {} is not confirmed yet: {}", name(), method, failure.toString());
        return false;
    }
}
