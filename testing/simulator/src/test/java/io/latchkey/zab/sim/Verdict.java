package io.latchkey.zab.sim;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Says which checker found what, and when in simulated time. */
public final class Verdict {
    private final LongSupplier nowMs;

    Verdict(SimClock clock) {
        this(clock::nowMs);
    }

    public Verdict(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Fails if production code has logged an error. */
    static void checkLog() {
        String error = LoggedErrors.take();
        if (error != null) {
            throw new SimFailure("LoggedErrors", error);
        }
    }

    void that(boolean holds, String checker, String what) {
        if (!holds) {
            throw new SimFailure(checker, what + " at " + nowMs.getAsLong() + " ms");
        }
    }

    /** What to say is put together only when it has to be said: that would be half of the work otherwise. */
    void that(boolean holds, String checker, Supplier<String> what) {
        if (!holds) {
            that(false, checker, what.get());
        }
    }
}
