package io.latchkey.server.config;

/**
 * A key that is not in the expected state.
 *
 * @param version its current version, or 0 if it does not exist
 */
public record KeyConflict(String key, int version) {}
