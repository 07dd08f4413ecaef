package io.latchkey.zab.sim;

/** A violation that a checker has detected. */
public final class SimFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    private final String checker;

    SimFailure(String checker, String description) {
        super(checker + ": " + description);
        this.checker = checker;
    }

    String checker() {
        return checker;
    }
}
