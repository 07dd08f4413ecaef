package io.latchkey.client;

/**
 * The reason why a {@link ConfigView} is not live. The view keeps its values and recovers automatically once the cause
 * is fixed.
 *
 * @param kind the category, for programs
 * @param message the cause and its fix, for logs and health details; it contains no values
 */
public record StaleCause(Kind kind, String message) {
    /** The category of a cause. */
    public enum Kind {
        /** No server is reachable, the servers reject the credentials, or the view is still catching up. */
        DISCONNECTED,
        /** The client may not read the view's prefix, or a key that the view or its snapshot holds. */
        DENIED,
        /** The cluster lacks a key that the view or its snapshot holds, and has no record of its deletion. */
        DATA_LOST
    }
}
