package io.latchkey.server.config.format;

/** Bounds the properties of one value. Aliases and long name prefixes can make them far larger than its text. */
final class ExpansionBudget {
    private static final int CHARACTERS_MAX = 20_000_000;
    /** Accounts for the objects of an entry, so that many short entries are bounded too. */
    private static final int ENTRY_CHARACTERS = 48;

    private long used;

    void charge(int characters, int line) throws MalformedValueException {
        used += (long) characters + ENTRY_CHARACTERS;
        if (used > CHARACTERS_MAX) {
            throw new MalformedValueException(line, "the file expands to too many values; split it into several files");
        }
    }
}
