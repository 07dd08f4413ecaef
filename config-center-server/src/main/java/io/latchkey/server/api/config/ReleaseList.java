package io.latchkey.server.api.config;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A page of releases, newest first, with the steps of gray releases in the same period. */
@Message(response = "listReleases")
public record ReleaseList(
        List<Summary> releases,
        List<GrayStep> grayEvents,
        @JsonField(omitEmpty = true) int next) {
    /** Lists only the first keys; {@code changed} gives the total. Its schema is also that of a new release. */
    public record Summary(
            String namespace,
            @JsonField(inline = true) ReleaseHead head,
            int changed,
            List<ReleasedKey> changes,
            @JsonField(inline = true) ReleaseOutcome.@Nullable Remainder remainder,
            @JsonField(omitEmpty = true) List<Finding> warnings) {}
}
