package io.latchkey.server.change;

import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.Effect;
import io.latchkey.server.config.effect.PendingChange;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides whether a change delivers its values through a rollout, in a namespace that requires one. */
final class RolloutCheck {
    private RolloutCheck() {}

    /** Returns what is missing, or null if every value is rolled out, is restored, or was stored with an override. */
    static @Nullable String missingRollout(ChangeEffects change) {
        Set<String> inSteps = change.keysInSteps();
        for (Effect effect : change.effects()) {
            String advice = switch (effect.kind()) {
                case PUBLISH -> "Publish the change as a rollout (CLI: --rollout)";
                case EXPOSE -> "Start a rollout instead of a gray release";
                case SCHEDULE -> "Schedule a rollout with steps";
                case RESTORE, STAGE -> null;
            };
            PendingChange source = effect.source();
            boolean waived = source != null && source.provenance().approval().rolloutWaived();
            if (advice != null && !waived && !inSteps.contains(effect.key().key())) {
                return "this namespace requires a rollout; nothing was changed. " + advice
                        + ". Users with administer permission can override this with a reason (CLI: --override -m REASON)";
            }
        }
        return null;
    }
}
