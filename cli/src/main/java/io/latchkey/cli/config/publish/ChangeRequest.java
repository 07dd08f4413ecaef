package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.support.Json;
import io.latchkey.cli.support.KeyName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An atomic change to the keys of one namespace.
 *
 * @param target the key, prefix or namespace that the user specified
 * @param plan null to publish to all instances now
 * @param claim the number of the {@link Claim} that must still hold, or 0
 */
record ChangeRequest(
        KeyName target, List<KeyChange> changes, @Nullable RolloutPlan plan, int claim) {
    ChangeRequest {
        changes = List.copyOf(changes);
    }

    ChangeRequest(KeyName target, List<KeyChange> changes, @Nullable RolloutPlan plan) {
        this(target, changes, plan, 0);
    }

    /** Returns whether the target is the only key that changes. */
    boolean isSingleKey() {
        return changes.size() == 1 && changes.get(0).key().equals(target.key());
    }

    ObjectNode body(Attribution by) {
        ObjectNode body = by.body();
        changes.stream().map(KeyChange::json).forEach(body.putArray("changes")::add);
        if (plan != null) {
            body.setAll((ObjectNode) Json.tree(plan.message(false)));
        }
        return claim == 0 ? body : body.put("ifClaim", claim);
    }
}
