package io.latchkey.server.membership;

/**
 * A feature that changes stored data or its rules, and is therefore available only when every member supports it. To add
 * one, give it a level above that of the last release. Released levels never change.
 */
public enum Feature {
    /** Older servers would expose password hashes and accept unauthenticated writes. */
    USERS(1, "creating users"),
    /** Older servers ignore reviews, or accept one approval where two are required. */
    REVIEWS(2, "reviewing drafts"),
    /** Older leaders evict deleted keys that an undo still needs. */
    UNDO_RETENTION(3, "retaining deleted keys for undo");

    /** The level that this release supports. */
    public static final int SUPPORTED_LEVEL = UNDO_RETENTION.level;

    public final int level;
    final String description;

    Feature(int level, String description) {
        this.level = level;
        this.description = description;
    }
}
