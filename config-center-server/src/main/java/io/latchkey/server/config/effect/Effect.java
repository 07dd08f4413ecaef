package io.latchkey.server.config.effect;

import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.format.CheckLevel;
import org.jspecify.annotations.Nullable;

/**
 * What a change does to one key.
 *
 * @param value null for a deletion
 * @param source the draft, gray release or schedule that already held exactly this value, or null. Its approval is the
 *     only one that can cover the value
 * @param check the validation level that is stored with the value, or null
 */
public record Effect(
        Kind kind,
        ConfigKey key,
        byte @Nullable [] value,
        @Nullable PendingChange source,
        @Nullable CheckLevel check) {
    /** Who receives the value. */
    public enum Kind {
        /** All instances. */
        PUBLISH,
        /** All instances, which have had it before. */
        RESTORE,
        /** The audience of a gray release. */
        EXPOSE,
        /** Instances, at a later time and without a further request. */
        SCHEDULE,
        /** No instance, until the draft is published. */
        STAGE
    }
}
