package io.latchkey.zab.storage;

/**
 * A run of records in one segment that were durable but are unreadable. {@link JournalLossAnalyzer} proves that they
 * were proposals.
 *
 * @param ordinal the ordinal of the first record in its segment
 * @param after the last zxid before the gap
 * @param count the number of records, or 0 if only Chronicle's framing between records is corrupt
 */
record CorruptRange(int segment, int ordinal, long after, int count) {
    /** Returns the ordinal of the first record after the gap. */
    int end() {
        return ordinal + count;
    }

    long last() {
        return after + count;
    }
}
