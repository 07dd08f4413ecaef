package io.latchkey.spring.internal.environment;

import io.latchkey.spring.internal.document.KeyContent;
import org.jspecify.annotations.Nullable;

/**
 * A published change that the application has not accepted.
 *
 * @param content null if the key was deleted
 */
public record PendingChange(ImportedKey key, @Nullable KeyContent content) {
    /** Returns the namespace on the servers, whose changes are accepted together or not at all. */
    public String namespace() {
        return key.namespace().resource().serverName();
    }
}
