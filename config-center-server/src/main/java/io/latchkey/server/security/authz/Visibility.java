package io.latchkey.server.security.authz;

/** How much of a path an identity may see. */
public enum Visibility {
    /** Nothing, not even whether it exists. */
    NOTHING,
    /** Only that it exists, as an ancestor of something visible. */
    WAY,
    /** Everything. */
    ALL
}
