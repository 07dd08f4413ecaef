package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The response to a request that may create a release.
 *
 * @param release null if nothing changed, or if a gray release or a rollout was started instead
 * @param changes the first keys of the release
 */
@Message(response = {"publishRelease", "undoRelease", "restoreNamespace", "promoteGrayRelease"})
public record ReleaseOutcome(
        String namespace,
        @JsonField(inline = true) @Nullable ReleaseHead release,
        int changed,
        @Nullable List<ReleasedKey> changes,
        @JsonField(inline = true) Deferral deferral,
        @JsonField(inline = true) Remainder remainder,
        @JsonField(omitEmpty = true) List<Finding> warnings) {
    /** What was started instead of a release, or what would prevent the release of a dry run. */
    public record Deferral(
            @JsonField(omitEmpty = true) int gray,
            @JsonField(omitEmpty = true) int rollout,
            @JsonField(omitEmpty = true) boolean reviewNeeded,
            @JsonField(omitEmpty = true) boolean rolloutNeeded) {
        public static final Deferral NONE = new Deferral(0, 0, false, false);
    }

    /** What a rollback has left: more keys if it was split, and active gray releases. */
    public record Remainder(
            @JsonField(omitEmpty = true) boolean more,
            @JsonField(omitEmpty = true) List<GrayOverview> activeGray) {
        public static final Remainder NONE = new Remainder(false, List.of());
    }

    /** Returns the number of the release, or 0 if none was created. */
    public int number() {
        return release == null ? 0 : release.number();
    }
}
