package io.latchkey.client.internal.snapshot;

/**
 * A key as it was published.
 *
 * @param value the raw bytes, so that encrypted values stay encrypted
 */
public record SnapshotEntry(String name, int version, long zxid, byte[] value) {}
