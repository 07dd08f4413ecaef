package io.latchkey.server.api.draft;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.Finding;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Drafts, which include their values if the caller has asked for one review request. */
@Message(response = {"listDrafts", "saveDrafts"})
public record DraftList(
        List<Entry> drafts, @JsonField(omitEmpty = true) List<Finding> warnings) {
    public record Entry(
            @JsonField(inline = true) DraftInfo draft,
            @Nullable EncodedValue before,
            @Nullable EncodedValue after) {
        public static Entry of(DraftDetail detail) {
            return new Entry(detail.draft(), detail.before(), detail.after());
        }
    }
}
