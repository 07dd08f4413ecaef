package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.ApprovalNames;
import io.latchkey.server.api.config.PublicationPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A rollout or a scheduled release, without its values and instances.
 *
 * @param version the number of its transitions
 * @param keys those that the caller may read
 * @param step counted from 1, or 0 before the first
 * @param gray the gray release that delivers its values, or 0 until it starts
 * @param release the release that completed it, or 0
 * @param waiting whether it is due, and waits for another rollout
 * @param lacksInstances whether it has paused before its first step only because no instance was connected
 * @param outcome the transition that paused or ended it
 */
@Message(schema = "Rollout")
public record RolloutSummary(
        String namespace,
        int number,
        int version,
        RolloutState state,
        boolean active,
        List<Key> keys,
        String author,
        String comment,
        long timeMs,
        boolean approved,
        @JsonField(inline = true) ApprovalNames approval,
        @JsonField(inline = true) PublicationPlan plan,
        int step,
        @Nullable Long holdRemainingMs,
        @JsonField(omitEmpty = true) int gray,
        @JsonField(omitEmpty = true) int release,
        @JsonField(omitEmpty = true) boolean waiting,
        @JsonField(omitEmpty = true) boolean lacksInstances,
        @JsonField(omitEmpty = true) boolean retryable,
        @JsonField(omitEmpty = true) boolean unverified,
        @Nullable RolloutEvent outcome) {
    /** @param kind {@code PUT} or {@code DELETE} */
    public record Key(String key, String kind) {}
}
