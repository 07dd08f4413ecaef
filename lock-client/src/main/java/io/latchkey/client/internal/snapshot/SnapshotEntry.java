package io.latchkey.client.internal.snapshot;

/**
 * A key as it was published.
 *
 * @param value byte by byte, so what was encrypted still is
 */
public record SnapshotEntry(String name, int version, long zxid, byte[] value) {}
