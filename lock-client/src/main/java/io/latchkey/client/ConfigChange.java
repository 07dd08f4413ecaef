package io.latchkey.client;

import org.jspecify.annotations.Nullable;

/**
 * A change to one key.
 *
 * @param key the key, relative to the view
 * @param before the previous value, or null if the key did not exist
 * @param after the new value. It is null if the key was deleted, or if the value is not text; in that case the change
 *     has a version, and {@link ConfigView#getBytes} returns the value.
 * @param version the new version, for use with {@link ConfigClient#publish(String, String, int)}, or -1 if the key was
 *     deleted
 * @param zxid the transaction that made the change; later changes have greater zxids. It is -1 for a deletion that was
 *     detected after reconnecting.
 */
public record ConfigChange(
        String key, @Nullable String before, @Nullable String after, int version, long zxid) {
    /** Returns a description that omits the values, because they may be secrets. */
    @Override
    public String toString() {
        return "ConfigChange[key=" + key + ", version=" + version + ", zxid=" + zxid + "]";
    }
}
