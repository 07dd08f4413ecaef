package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Publishes changes or drafts as one release.
 *
 * @param drafts true for all drafts, or a list of keys or of {@link SeenDraft}s
 */
@Message(request = "publishRelease")
public record ReleaseRequest(
        @JsonField(inline = true) Signature signature,
        @Nullable List<WantedChange> changes,
        @Nullable Object drafts,
        @Nullable Boolean rollout,
        @JsonField(omitEmpty = true, min = 1) int ifClaim,
        @JsonField(omitEmpty = true) boolean dryRun) {
    /** A draft, with the version that the caller has seen. */
    @Message(schema = "SeenDraft")
    public record SeenDraft(
            String key, @JsonField(min = 0) @Nullable Integer version) {}
}
