package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.config.WantedChange;
import java.util.List;

/**
 * Starts or schedules a rollout.
 *
 * @param replaces for a dry run, the rollout to regard as aborted, or 0
 */
@Message(request = "startRollout")
public record RolloutRequest(
        @JsonField(inline = true) Signature signature,
        @JsonField(inline = true) PublicationPlan plan,
        List<WantedChange> changes,
        @JsonField(omitEmpty = true, min = 1) int ifClaim,
        @JsonField(omitEmpty = true) boolean dryRun,
        @JsonField(omitEmpty = true, min = 1) int replaces) {}
