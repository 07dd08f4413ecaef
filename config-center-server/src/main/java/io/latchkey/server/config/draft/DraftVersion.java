package io.latchkey.server.config.draft;

import io.latchkey.server.config.ConfigKey;

/**
 * A draft version that the caller has reviewed.
 *
 * @param version the reviewed version, or {@link #ANY}
 */
public record DraftVersion(ConfigKey key, int version) {
    public static final int ANY = -1;
}
