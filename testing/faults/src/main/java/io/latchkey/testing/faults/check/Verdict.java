package io.latchkey.testing.faults.check;

import java.util.Locale;

/** The result of a check, a run or several runs, from best to worst. */
public enum Verdict {
    VALID,
    /** No violation was found, but too little was verified. */
    UNKNOWN,
    INVALID;

    /** Returns the worse of the two verdicts. */
    public Verdict and(Verdict other) {
        return compareTo(other) >= 0 ? this : other;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
