package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a decision depends on, apart from the rollout's record.
 *
 * @param restored see {@link RolloutStore#isRestored}
 * @param audience the audience of the rollout's gray release, or null if it has none
 */
record Observation(
        RolloutEvaluator.Round round,

        boolean restored,

        @Nullable GrayTargeting audience,
        RolloutTimeouts timeouts,
        Evidence evidence) {}
