package io.latchkey.spring.internal.locked;

import io.latchkey.client.DLock;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockLease;
import io.latchkey.client.Registration;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.spring.Locked;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One share of a lock, held for a call of a {@link Locked} method or for the transaction of that call.
 *
 * @param legacy a share of the lock that earlier releases use for the call, if that is another one
 */
record HeldLock(
        DLock lock,
        LockedMethod method,
        LockLease lease,
        @Nullable HeldLock legacy) {
    private static final Logger LOG = LoggerFactory.getLogger(HeldLock.class);

    HeldLock(DLock lock, LockedMethod method, LockLease lease) {
        this(lock, method, lease, null);
    }

    HeldLock withLegacy(HeldLock other) {
        return new HeldLock(lock, method, lease, other);
    }

    /** Returns this share and any legacy one. */
    List<HeldLock> parts() {
        return legacy == null ? List.of(this) : List.of(this, legacy);
    }

    boolean isValid() {
        return lease.isValid() && (legacy == null || legacy.isValid());
    }

    /** Runs the action for each part that is lost, on the thread that detects the loss. */
    void onLost(Runnable action) {
        parts().forEach(part -> part.lease.onLost(reason -> action.run(), Runnable::run));
    }

    /** Releases this share without waiting. */
    void close() {
        closeLegacy();
        lease.close();
    }

    /** Requests of a session are ordered, so the confirmation of the next release covers this one. */
    private void closeLegacy() {
        if (legacy != null) {
            legacy.close();
        }
    }

    String name() {
        return lock.name();
    }

    /** Makes the lock reentrant for the current thread until the result is closed. */
    Registration attachToThread() {
        List<Registration> attachments = parts().stream()
                .map(part -> part.lock.attachToCurrentThread(part.lease))
                .toList();
        return () -> attachments.forEach(Registration::close);
    }

    /** Returns another share, which keeps the lock held until it is released too. */
    HeldLock share() {
        LockLease share = lease.reenter();
        try {
            return new HeldLock(lock, method, share, legacy == null ? null : legacy.share());
        } catch (RuntimeException e) {
            share.close();
            throw e;
        }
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
        closeLegacy();
        if (!lease.isValid()) {
            lease.close();
            return;
        }
        try {
            lease.release();
        } catch (ServiceUnavailableException e) {
            logUnconfirmed(e);
        }
    }

    /** Non-blocking form of {@link #release}. The result never fails. */
    CompletableFuture<Boolean> releaseAsync(Duration timeout) {
        closeLegacy();
        if (!lease.isValid()) {
            lease.close();
            return CompletableFuture.completedFuture(false);
        }
        return lease.releaseAsync()
                .toCompletableFuture()
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> {
                    logUnconfirmed(failure);
                    return false;
                });
    }

    private void logUnconfirmed(Throwable failure) {
        LOG.warn("The release of lock {} after {} is not confirmed yet: {}", name(), method, failure.toString());
    }
}
