package io.latchkey.client;

/**
 * The last known value of a key, with its version.
 *
 * @param value the value as text
 * @param version the version shown by the CLI, HTTP API and UI, and compared by conditional writes. It increases with
 *     each change and continues if the key is deleted and re-created. On ZooKeeper, it is the znode version.
 * @param zxid the transaction that wrote the value
 */
public record ConfigEntry(String value, int version, long zxid) {
    /** Returns a description that omits the value, because it may be a secret. */
    @Override
    public String toString() {
        return "ConfigEntry[version=" + version + ", zxid=" + zxid + "]";
    }
}
