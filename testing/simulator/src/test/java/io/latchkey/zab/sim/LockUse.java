package io.latchkey.zab.sim;

import io.latchkey.client.LockLease;

/** What a client does with what it holds, and how that ends. */
final class LockUse {
    private static final int HOLD_ON_MS = 100;
    private static final int LONG_EVERY = 15; // holds

    private final SimLocker owner;
    private final SimRandom dice;
    private final int holdMaxMs;
    private boolean ended;
    private boolean holdsOn;

    LockUse(SimLocker owner, SimRandom dice, int holdMaxMs) {
        this.owner = owner;
        this.dice = dice;
        this.holdMaxMs = holdMaxMs;
    }

    /** Whether it gives nothing back. */
    void holdOn(boolean on) {
        holdsOn = on;
    }

    boolean holdsOn() {
        return holdsOn;
    }

    /** From now on it holds nothing for long. */
    void endFaults() {
        ended = true;
    }

    /** After how long a hold is to end by itself, at most. */
    int limitMs() {
        return dice.between(1, 2 * holdMaxMs);
    }

    void begin(SimHold hold) {
        boolean isLong = !ended && dice.oneIn(LONG_EVERY);
        int ms = isLong ? dice.between(1_000, 6_000) : dice.between(1, holdMaxMs);
        LockLease lease = hold.lease();
        if (lease != null && !hold.isShared() && dice.oneIn(4)) {
            owner.process().later(dice.between(1, ms), () -> {
                if (hold.isValid()) {
                    new GuardedWrite(owner.process(), dice, owner::config, lease).write();
                }
            });
        }
        endLater(hold, ms);
    }

    private void endLater(SimHold hold, int ms) {
        owner.process().later(ms, () -> {
            if (holdsOn && !ended) {
                endLater(hold, HOLD_ON_MS);
            } else if (hold.isOfWriter() && hold.isValid() && dice.oneIn(2)) {
                owner.downgrade(hold);
            } else {
                owner.release(hold);
            }
        });
    }
}
