package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;

/** Charges the tree that a library will build from a document, in advance, because the library cannot be stopped. */
final class DocumentTrees {
    private static final int VALUE_BYTES = 100;
    private static final int COLLECTION_BYTES = 250;

    private DocumentTrees() {}

    static void charge(ValueFormat format, String text) {
        switch (format) {
            case YAML -> {} // Its parser charges as it reads.
            // The TOML parser builds its tree twice, and a dot in a key opens a table.
            case TOML -> ExpansionBudget.charge(2 * estimate(text, "{[.", "=,"));
            case PROPERTIES -> ExpansionBudget.charge(estimate(text, "", "\n\r"));
            default -> ExpansionBudget.charge(estimate(text, "{[", ","));
        }
    }

    /** Also counts the characters in strings and comments, because a second lexer could disagree with the library's. */
    private static long estimate(String text, String collectionStarts, String separators) {
        return text.chars()
                .mapToLong(c -> collectionStarts.indexOf(c) >= 0
                        ? COLLECTION_BYTES
                        : separators.indexOf(c) >= 0 ? VALUE_BYTES : 1)
                .sum();
    }
}
