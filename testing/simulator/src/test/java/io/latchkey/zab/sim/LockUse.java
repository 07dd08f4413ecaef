package io.latchkey.zab.sim;

import io.latchkey.client.LockLease;

/** Decides what a client does with a hold, and how the hold ends. */
final class LockUse {
    private static final int HOLD_ON_MS = 100;
    private static final int LONG_EVERY = 15; // holds

    private final SimLocker owner;
    private final SimRandom random;
    private final int holdMaxMs;
    private boolean ended;
    private boolean holdsOn;

    LockUse(SimLocker owner, SimRandom random, int holdMaxMs) {
        this.owner = owner;
        this.random = random;
        this.holdMaxMs = holdMaxMs;
    }

    /** Sets whether the client keeps all its locks instead of releasing them. */
    void holdOn(boolean on) {
        holdsOn = on;
    }

    boolean holdsOn() {
        return holdsOn;
    }

    /** Ends the long holds. */
    void endFaults() {
        ended = true;
    }

    /** Returns a random maximum hold time. */
    int limitMs() {
        return random.between(1, 2 * holdMaxMs);
    }

    void begin(SimHold hold) {
        boolean isLong = !ended && random.oneIn(LONG_EVERY);
        int ms = isLong ? random.between(1_000, 6_000) : random.between(1, holdMaxMs);
        LockLease lease = hold.lease();
        if (lease != null && !hold.isShared() && random.oneIn(4)) {
            owner.process().later(random.between(1, ms), () -> {
                if (hold.isValid()) {
                    new GuardedWrite(owner.process(), random, owner::config, lease).write();
                }
            });
        }
        endLater(hold, ms);
    }

    private void endLater(SimHold hold, int ms) {
        owner.process().later(ms, () -> {
            if (holdsOn && !ended) {
                endLater(hold, HOLD_ON_MS);
            } else if (hold.isWriteLock() && hold.isValid() && random.oneIn(2)) {
                owner.downgrade(hold);
            } else {
                owner.release(hold);
            }
        });
    }
}
