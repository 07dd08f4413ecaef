package io.latchkey.server.rollout;

import io.latchkey.server.delivery.GrayTargeting;
import org.jspecify.annotations.Nullable;

/**
 * The next version of a rollout. Starting, promoting or aborting its gray release follows from the change of state.
 *
 * @param audience the new audience of its gray release, or null to leave it unchanged
 */
record Decision(Rollout next, @Nullable GrayTargeting audience) {
    Decision(Rollout next) {
        this(next, null);
    }
}
