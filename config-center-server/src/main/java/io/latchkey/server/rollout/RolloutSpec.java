package io.latchkey.server.rollout;

import io.latchkey.server.config.Reviewers;
import java.util.List;

/**
 * The part of a rollout that never changes.
 *
 * @param approved whether the values and the plan were reviewed
 */
record RolloutSpec(
        List<Key> keys, RolloutPlan plan, String author, String comment, boolean approved, Reviewers reviewers) {
    RolloutSpec {
        keys = List.copyOf(keys);
    }

    /** @param base the live version that the rollout replaces, or 0 if there was none */
    record Key(String name, boolean delete, int base) {}
}
