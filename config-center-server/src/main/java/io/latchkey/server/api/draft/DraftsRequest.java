package io.latchkey.server.api.draft;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.api.config.WantedChange;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Saves several drafts as one review request. {@code versions} has those of the drafts that they replace. */
@Message(request = "saveDrafts")
public record DraftsRequest(
        @Nullable String author,
        @Nullable String comment,
        List<WantedChange> changes,
        @JsonField(omitEmpty = true, min = 0) Map<String, Integer> versions,
        @Nullable FirstAudience first,
        @Nullable PublicationPlan plan) {}
