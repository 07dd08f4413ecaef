package io.latchkey.server.api.rollout;

import io.latchkey.server.api.Message;
import java.util.List;

/** The retained rollouts of a namespace, newest first. */
@Message(response = "listRollouts")
public record RolloutList(List<RolloutSummary> rollouts) {}
