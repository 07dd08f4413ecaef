package io.latchkey.server.api.attention;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.delivery.CrashedRelease;
import io.latchkey.server.api.draft.DraftInfo;
import io.latchkey.server.api.rollout.RolloutSummary;
import java.util.List;
import java.util.Map;

/** @param omitted by namespace, the number of entries beyond the limit of each list */
@Message(response = "listAttention")
public record AttentionList(
        List<RolloutSummary> rollouts,
        List<CrashedRelease> crashes,
        List<Gray> grayReleases,
        List<Rejection> rejected,
        List<Review> reviews,
        @JsonField(omitEmpty = true) Map<String, Integer> omitted) {
    /** An active gray release that is not part of a rollout. */
    public record Gray(String namespace, int number, long timeMs, List<String> keys) {}

    /** A key whose current value this many instances reject. */
    public record Rejection(String namespace, String key, int instances) {}

    /** A review request, described by one of its drafts. */
    public record Review(@JsonField(inline = true) DraftInfo draft, int drafts) {}
}
