package io.latchkey.spring;

import java.util.List;

/** Keys of a namespace are malformed. */
final class UnreadableKeysException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /** @param faults one line for each key */
    UnreadableKeysException(List<String> faults) {
        super(String.join(System.lineSeparator(), faults));
    }
}
