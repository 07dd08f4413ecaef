package io.latchkey.testing.faults.history;

import java.util.SortedMap;

/**
 * The contents of one server after the run.
 *
 * @param znodes by path: the registers, the markers and their parent
 */
public record Replica(int server, SortedMap<String, Znode> znodes) {
    /** The value and metadata of a znode. */
    public record Znode(long value, int version, long czxid, long mzxid, long mtime, int children) {}
}
