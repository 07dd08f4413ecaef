package io.latchkey.server.api.plan;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.WantedChange;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The wanted state of some keys: given values, those at a point in time, or those before some releases.
 *
 * @param prefix if set, the plan also covers the other keys under it
 * @param more whether the changes continue in another request, so that this page ends with the last of them
 * @param zxid that of the first page, so that all pages describe one state
 */
@Message(request = "plan")
public record PlanRequest(
        @JsonField(omitEmpty = true) List<WantedChange> changes,
        @Nullable String at,
        @JsonField(omitEmpty = true) List<Integer> undo,
        @Nullable String prefix,
        @JsonField(omitEmpty = true) boolean prune,
        @Nullable OnConflict onConflict,
        @JsonField(omitEmpty = true) String after,
        @JsonField(omitEmpty = true) boolean more,
        @Nullable String zxid) {
    /** The action for a key that has a different value. */
    public enum OnConflict {
        /** Keep the existing value. */
        skip,
        overwrite,
        /** Change nothing. */
        abort
    }

    public PlanRequest {
        if (Stream.of(!changes.isEmpty() || prefix != null, at != null, !undo.isEmpty())
                        .filter(given -> given)
                        .count()
                != 1) {
            throw new IllegalArgumentException(
                    "the body must contain either \"changes\" and an optional \"prefix\", or only one of \"prefix\", \"at\" and \"undo\"");
        } else if (prune && prefix == null) {
            throw new IllegalArgumentException("\"prune\" requires \"prefix\", which is empty for the whole namespace");
        } else if (more && changes.isEmpty()) {
            throw new IllegalArgumentException("\"more\" requires \"changes\"");
        } else if (zxid != null && !zxid.matches("\\d{1,18}")) {
            throw new IllegalArgumentException("\"zxid\" must be that of the first page, but is '" + zxid + "'");
        }
    }

    /** Returns the request for one page. */
    public PlanRequest page(List<WantedChange> some, boolean continued, String cursor, @Nullable String state) {
        return new PlanRequest(some, at, undo, prefix, prune, onConflict, cursor, continued, state);
    }
}
