package io.latchkey.server.api.draft;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.config.PublicationPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A draft without its value.
 *
 * @param actions what the caller may do with it; null in the response to a save
 */
@Message(response = "saveDraft")
public record DraftInfo(
        String namespace,
        String key,
        int version,
        String kind,
        String author,
        String comment,
        long timeMs,
        int base,
        int live,
        boolean outdated,
        @JsonField(inline = true) Review review,
        @Nullable String schedule,
        @Nullable PublicationPlan plan,
        @Nullable FirstAudience first,
        @Nullable List<String> actions,
        @JsonField(omitEmpty = true) List<Finding> warnings) {
    /** The state of the review request, which all of its drafts share. */
    public record Review(
            String request,
            int requestDrafts,
            String requestRevision,
            List<String> requestAuthors,
            boolean byProgram,
            int approvalsMissing,
            @JsonField(writeNull = true) @Nullable String approvedBy,
            @Nullable Declined declined) {}

    public record Declined(String by, String comment) {}
}
