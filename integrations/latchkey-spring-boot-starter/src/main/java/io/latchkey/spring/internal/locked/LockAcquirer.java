package io.latchkey.spring.internal.locked;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.session.MonotonicClock;
import io.latchkey.spring.Locked;
import io.latchkey.spring.internal.connection.LockClientSource;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Acquires the lock for one call of a blocking {@link Locked} method. Thread-safe. */
final class LockAcquirer {
    private static final Logger LOG = LoggerFactory.getLogger(LockAcquirer.class);

    private final LockClientSource clients;
    private final LockWaits waits;

    LockAcquirer(LockClientSource clients, LockWaits waits) {
        this.clients = clients;
        this.waits = waits;
    }

    /**
     * Acquires the lock, or reenters it if the current thread holds it.
     *
     * @return empty if the method must be skipped
     * @throws LockHeldException if the wait elapses and the method must not be skipped
     */
    Optional<HeldLock> acquire(LockedMethod method, LockedMethod.Request request) throws InterruptedException {
        long startNanos = MonotonicClock.system().nanos();
        DLock lock = null;
        Optional<LockLease> lease = Optional.empty();
        boolean stopping;
        InterruptibleTask waiting = new InterruptibleTask();
        try (LockWaits.Wait wait = waits.begin(waiting::interrupt)) {
            stopping = wait.isEnded();
            try {
                LockClient client = LockClientSource.await(clients.client(
                        stopping ? Duration.ZERO : request.options().waitAtMost(), method.skips()));
                lock = client.lock(request.name());
                lease = lock.reenterIfHeldByCurrentThread();
                if (lease.isEmpty() && !stopping) {
                    lease = awaitGrant(client, lock.throughOutages(), request.remainingSince(startNanos));
                }
            } catch (InterruptedException e) {
                if (!wait.isEnded()) {
                    throw e;
                }
                stopping = true;
            }
        } finally {
            waiting.end();
        }
        if (lock == null) {
            throw method.stoppingException();
        }
        if (stopping && lease.isEmpty()) {
            // A task that the shutdown waits for still gets a free lock.
            lease = lock.tryAcquire(request.options().withWaitAtMost(Duration.ZERO));
        }
        if (lease.isPresent()) {
            return Optional.of(new HeldLock(lock, method, lease.get()));
        } else if (method.skips()) {
            LOG.debug("Skipping {} because lock {} is held", method, lock.name());
            return Optional.empty();
        }
        throw stopping
                ? method.stoppingException()
                : method.heldException(
                        lock.name(),
                        request.options().waitAtMost(),
                        HolderLookup.describe(lock).join());
    }

    private Optional<LockLease> awaitGrant(LockClient client, DLock lock, AcquireOptions options)
            throws InterruptedException {
        try {
            return lock.tryAcquire(options);
        } catch (LockUnavailableException e) {
            if (e.rejection().isPresent() || !retriesAfterOutage(options) || clients.isLongOutage(client)) {
                throw e;
            }
            try {
                lock.inspect(); // Returns when a server responds.
            } catch (ServiceUnavailableException outage) {
                throw LockClientSource.unavailable(outage);
            }
            return lock.tryAcquire(options);
        }
    }

    /** A timed wait can end during a server election, which must not make every instance skip a job. */
    static boolean retriesAfterOutage(AcquireOptions options) {
        return options.waitAtMost() != null && !options.waitAtMost().isZero();
    }
}
