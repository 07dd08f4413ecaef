package io.latchkey.zab.storage;

/**
 * A sequence of records in one segment that were durable and can't be read. They were proposals, as {@link JournalLossAnalyzer}
 * proves.
 *
 * @param ordinal of the first, in its segment
 * @param after the last zxid of the history before them
 * @param count may be 0: then only what Chronicle wrote between the records is damaged
 */
record CorruptRange(int segment, int ordinal, long after, int count) {
    /** Of the record behind them. */
    int end() {
        return ordinal + count;
    }

    long last() {
        return after + count;
    }
}
