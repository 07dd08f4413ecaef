package io.latchkey.server.api.rollout;

import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.Message;
import io.latchkey.server.api.config.Finding;
import io.latchkey.server.api.config.PublicationPlan;
import java.util.List;

/** The result of a dry run. */
@Message(schema = "RolloutPreview")
public record RolloutPreview(
        String namespace,
        @JsonField(inline = true) PublicationPlan plan,
        Reach reach,
        List<ApplicationCoverage> coverage,
        @JsonField(omitEmpty = true) boolean reviewNeeded,
        @JsonField(omitEmpty = true) boolean rolloutNeeded,
        @JsonField(omitEmpty = true) List<Finding> warnings) {}
