package io.latchkey.spring.internal.names;

import io.latchkey.client.session.MonotonicClock;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;

/** Holds the locks of both {@link LockNames}. An attempt that fails holds neither. */
public record LockPair(Lock first, Lock second) implements Lock {
    private interface Attempt<X extends Exception> {
        boolean acquire(Lock lock) throws X;
    }

    private <X extends Exception> boolean acquireBoth(Attempt<X> attempt) throws X {
        if (!attempt.acquire(first)) {
            return false;
        }
        boolean both = false;
        try {
            both = attempt.acquire(second);
            return both;
        } finally {
            if (!both) {
                first.unlock();
            }
        }
    }

    @Override
    public void lock() {
        acquireBoth(lock -> {
            lock.lock();
            return true;
        });
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquireBoth(lock -> {
            lock.lockInterruptibly();
            return true;
        });
    }

    @Override
    public boolean tryLock() {
        return acquireBoth(lock -> lock.tryLock());
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        MonotonicClock clock = MonotonicClock.system();
        long endNanos = clock.nanos() + Math.max(0, unit.toNanos(time));
        return acquireBoth(lock -> lock.tryLock(Math.max(0, endNanos - clock.nanos()), TimeUnit.NANOSECONDS));
    }

    @Override
    public void unlock() {
        try {
            second.unlock();
        } finally {
            first.unlock();
        }
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException("distributed locks do not support conditions");
    }
}
