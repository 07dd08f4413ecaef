package io.latchkey.zab.storage;

/**
 * The journal's metadata for one segment.
 *
 * @param base the last zxid of the history when the segment started
 * @param bytes the number of valid bytes in its file
 */
record Segment(int number, long base, long bytes) {}
