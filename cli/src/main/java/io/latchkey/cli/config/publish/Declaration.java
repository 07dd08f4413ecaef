package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.plan.PlanRequest.OnConflict;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Marks a plan as the source of truth for its keys, so that older jobs and rollouts of other values are obsolete.
 *
 * @param active the rollout that was in progress while the published values were read, or null
 */
public record Declaration(Claim claim, @Nullable Rollout active) {
    /** Claims the keys, unless this is a dry run, and then plans the changes. */
    public static ChangePlan plan(
            ApiClient client, KeyName to, Map<String, byte[]> wanted, boolean prune, boolean dryRun)
            throws InterruptedException {
        Claim unacquired = new Claim(to, prune ? null : Set.copyOf(wanted.keySet()), 0, "");
        Claim claim = dryRun ? unacquired : unacquired.acquire(client);
        while (true) {
            // In the opposite order, a rollout that completes between the reads would appear in neither.
            Rollout active = Rollout.inProgress(client, to);
            ChangePlan plan = ChangePlan.request(client, to, wanted, prune, OnConflict.overwrite);
            if (active == null || active.reload(client).isActive()) {
                return plan.declaring(new Declaration(claim, active));
            }
        }
    }
}
