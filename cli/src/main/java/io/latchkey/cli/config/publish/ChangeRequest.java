package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.value.KeyChange;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.ReleaseRequest;
import io.latchkey.server.api.config.WantedChange;
import io.latchkey.server.api.rollout.RolloutRequest;
import java.util.List;
import java.util.Objects;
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

    ReleaseRequest release(Attribution by, boolean dryRun) {
        return new ReleaseRequest(by.signature(), wanted(), null, null, claim, dryRun);
    }

    /** @param replaces for a dry run, the rollout to regard as aborted, or 0 */
    RolloutRequest rollout(Attribution by, boolean dryRun, int replaces) {
        return new RolloutRequest(
                by.signature(), Objects.requireNonNull(plan).message(false), wanted(), claim, dryRun, replaces);
    }

    private List<WantedChange> wanted() {
        return changes.stream().map(KeyChange::message).toList();
    }
}
