package io.latchkey.testing.faults.workload;

import io.latchkey.client.DLock;
import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockLease;
import io.latchkey.testing.faults.history.History;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Acquires an exclusive lock with {@code lock-client}, and holds it for a random time or until the lease is lost. */
final class LockContender implements Worker {
    private static final Logger log = LoggerFactory.getLogger(LockContender.class);
    private static final int PAUSE_MS = 20;

    private final String client;
    private final DLock lock;
    private final Duration holdMax;
    private final History history;
    private final Random random;

    LockContender(String client, DLock lock, Duration holdMax, History history, Random random) {
        this.client = client;
        this.lock = lock;
        this.holdMax = holdMax;
        this.history = history;
        this.random = random;
    }

    @Override
    public boolean step() throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        try (LockLease lease = lock.acquire()) {
            return hold(lease, random.nextLong(holdMax.toNanos()));
        } catch (LatchkeyException e) {
            log.info("{} did not acquire lock {}: {}", client, lock.name(), e.toString());
            return false;
        }
    }

    private boolean hold(LockLease lease, long nanos) throws InterruptedException {
        ObservedHold hold =
                new ObservedHold(history, client, lock.name(), lease.token().zxid());
        if (!hold.update(lease)) {
            return false;
        }
        boolean valid = true;
        try {
            while (valid && hold.age() < nanos) {
                valid = hold.poll(lease);
            }
        } finally {
            hold.finish(!valid);
        }
        return true;
    }
}
