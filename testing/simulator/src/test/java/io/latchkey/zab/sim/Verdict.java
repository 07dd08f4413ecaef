package io.latchkey.zab.sim;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Reports a violation with its checker and the virtual time. */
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

    void that(boolean holds, String checker, String description) {
        if (!holds) {
            throw new SimFailure(checker, description + " at " + nowMs.getAsLong() + " ms");
        }
    }

    /** Builds the message lazily, because building it for every check would take half of the run time. */
    void that(boolean holds, String checker, Supplier<String> description) {
        if (!holds) {
            that(false, checker, description.get());
        }
    }
}
