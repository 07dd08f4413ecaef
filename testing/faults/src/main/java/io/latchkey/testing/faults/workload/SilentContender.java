package io.latchkey.testing.faults.workload;

import io.latchkey.client.DLock;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockLease;
import io.latchkey.client.session.NetworkLoop;
import io.latchkey.testing.faults.history.History;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acquires a lock with {@code lock-client}, waits for an acknowledged renewal, and then blocks the client's event loop
 * until the lease is lost. No later request can therefore repair a renewal that the leader did not count.
 */
final class SilentContender implements Worker {
    private static final Logger log = LoggerFactory.getLogger(SilentContender.class);
    private static final int PAUSE_MS = 20;

    /** Distinguishes a renewal from the jitter between two readings of the same deadline. */
    private static final long EXTENSION_MIN = TimeUnit.MILLISECONDS.toNanos(100);

    private final String client;
    private final DLock lock;
    private final NetworkLoop loop;
    private final History history;

    /** @param loop the event loop of the lock's client, which must have no other users */
    SilentContender(String client, DLock lock, NetworkLoop loop, History history) {
        this.client = client;
        this.lock = lock;
        this.loop = loop;
        this.history = history;
    }

    @Override
    public boolean step() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        try (LockLease lease = lock.acquire()) {
            return hold(lease);
        } catch (LatchkeyException e) {
            log.info("{} did not acquire lock {}: {}", client, lock.name(), e.toString());
            return false;
        }
    }

    private boolean hold(LockLease lease) throws InterruptedException {
        ObservedHold hold =
                new ObservedHold(history, client, lock.name(), lease.token().zxid());
        Semaphore resumed = new Semaphore(0);
        boolean valid = hold.update(lease);
        try {
            long initial = hold.deadline();
            while (valid && hold.deadline() - initial < EXTENSION_MIN) {
                valid = hold.poll(lease);
            }
            loop.execute(resumed::acquireUninterruptibly);
            while (valid) {
                valid = hold.poll(lease);
            }
        } finally {
            hold.finish(!valid);
            resumed.release();
        }
        return true;
    }
}
