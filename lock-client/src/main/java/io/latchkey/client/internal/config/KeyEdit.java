package io.latchkey.client.internal.config;

import org.jspecify.annotations.Nullable;

/**
 * A requested change to one key.
 *
 * @param data the value, or null to delete the key
 */
public record KeyEdit(KeyPath key, byte @Nullable [] data, KeyCondition condition) {
    boolean deletes() {
        return data == null;
    }
}
