package io.latchkey.server.config;

/** The type of change. */
public enum ChangeType {
    PUT,
    DELETE,
    ROLLBACK
}
