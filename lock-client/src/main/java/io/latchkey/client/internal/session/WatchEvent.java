package io.latchkey.client.internal.session;

/**
 * A change to a watched node.
 *
 * @param kind the type of change
 * @param path the changed node
 * @param zxid the transaction that changed it, or -1 if unknown, as for changes missed during a reconnect
 */
public record WatchEvent(EventType kind, String path, long zxid) {
    /** The type of change. */
    public enum EventType {
        CREATED,
        DELETED,
        DATA,
        CHILDREN
    }
}
