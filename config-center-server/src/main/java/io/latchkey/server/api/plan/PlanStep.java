package io.latchkey.server.api.plan;

import io.latchkey.server.api.config.KeyEntry;
import org.jspecify.annotations.Nullable;

/**
 * The action for one key.
 *
 * @param current null if the key is absent or unreadable, and for {@link Kind#OTHER}
 * @param restored the value that a rollback would publish
 * @param undoes the emergency change that this step would revert
 */
public record PlanStep(
        String key,
        Kind kind,
        @Nullable KeyEntry current,
        @Nullable KeyEntry restored,
        @Nullable Undone undoes) {
    public enum Kind {
        ADD,
        CHANGE,
        DELETE,
        UNCHANGED,
        /** The key has a different value, which is kept. */
        KEEP,
        /** The key has a different value or version, which forbids the whole operation. */
        CONFLICT,
        /** The key is under the prefix, but is neither wanted nor pruned. */
        OTHER;

        public boolean writes() {
            return this == ADD || this == CHANGE || this == DELETE;
        }
    }

    /** A rollback, or else an override. */
    public record Undone(int release, boolean rollback, String author, String comment) {}
}
