package io.latchkey.cli.config.publish;

import io.latchkey.cli.config.delivery.DeliveryWait;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that publish either directly or as a rollout. */
public final class RolloutOptions {
    @Option(
            names = "--rollout",
            description =
                    "Publish as a rollout, wait for it, and exit with 9 if it fails or 10 if it pauses. Implied by the"
                            + " other rollout options, and the default if the namespace has a plan or requires rollouts.")
    private boolean rollout;

    @Option(
            names = "--no-rollout",
            description = "Publish to all instances at once, although the namespace has a plan.")
    private boolean direct;

    @Mixin
    private final StepOptions steps = new StepOptions();

    @Mixin
    private final FollowOptions follow = new FollowOptions();

    @Option(names = "--detach", description = "Exit once a rollout has started.")
    private boolean detach;

    private final Map<String, NamespacePlan> policies = new HashMap<>();

    public boolean isRequested() {
        return rollout || steps.areGiven() || follow.check().isGiven();
    }

    public DeliveryWait delivery() {
        return follow.delivery();
    }

    /** Rejects the options that make no sense for drafts, which instances do not receive. */
    public void rejectForDrafts() {
        if (isRequested() || delivery().timeout() != null) {
            throw new CliException(
                    ExitCode.USAGE, "--draft cannot be combined with --wait or the options of a rollout");
        }
    }

    boolean detaches() {
        return detach;
    }

    FollowOptions follow() {
        return follow;
    }

    /** Reports invalid options without contacting a server. */
    public void validate() {
        steps.validate();
        follow.rejectIf(detach, "cannot be combined with --detach");
        if (direct && isRequested()) {
            throw new CliException(ExitCode.USAGE, "--no-rollout cannot be combined with the options of a rollout");
        }
    }

    /** Returns the plan for a change, or null to publish it directly, as an override does unless a rollout is requested. */
    @Nullable
    RolloutPlan planFor(Publisher publisher, KeyName namespace) throws InterruptedException {
        validate();
        if (direct || (publisher.by().override() && !isRequested())) {
            return null;
        }
        NamespacePlan policy = policy(publisher, namespace);
        if (!policy.isDefault() && !isRequested()) {
            return null;
        }
        RolloutPlan plan = steps.applyTo(policy.plan());
        follow.check().requireGate(plan);
        return plan;
    }

    /** Returns the policy as it was before the command's change. */
    NamespacePlan policy(Publisher publisher, KeyName namespace) throws InterruptedException {
        NamespacePlan policy = policies.get(namespace.namespace());
        if (policy == null) {
            policy = NamespacePlan.read(publisher.client(), namespace);
            policies.put(namespace.namespace(), policy);
        }
        return policy;
    }
}
