package io.latchkey.server.config;

/**
 * A key that has a value.
 *
 * @param newest the revision that set the value
 */
public record ConfigKeyEntry(ConfigKey key, byte[] value, Revision newest) {}
