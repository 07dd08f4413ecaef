package io.latchkey.server.api.draft;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;

/** Declines drafts, with the reason. */
@Message(request = "declineDrafts")
public record DeclineRequest(
        List<ReviewedDraft> drafts,
        @JsonField(mayBeEmpty = true) String comment) {}
