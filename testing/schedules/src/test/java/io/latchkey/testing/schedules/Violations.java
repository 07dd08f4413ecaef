package io.latchkey.testing.schedules;

import org.jspecify.annotations.Nullable;

/** Records the first violation. Throwing would not work, because production code catches errors on its threads. */
final class Violations {
    private @Nullable String first;

    void require(boolean condition, String otherwise) {
        if (!condition && first == null) {
            first = otherwise;
        }
    }

    @Nullable
    String first() {
        return first;
    }
}
