package io.latchkey.zab.storage;

/**
 * The first record of a segment. It captures the state of the history, so that replay can start here after earlier
 * segments are deleted.
 *
 * @param previousRecords the number of valid records in the previous segment; any after them are a truncated tail
 * @param base the last zxid of the history so far
 */
record SegmentHeader(int previousRecords, long base, JournalRecord.Epochs epochs) {
    static final SegmentHeader FIRST = new SegmentHeader(0, 0, JournalRecord.Epochs.NONE);
}
