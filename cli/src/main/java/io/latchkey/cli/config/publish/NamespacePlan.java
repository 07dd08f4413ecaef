package io.latchkey.cli.config.publish;

import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.server.api.config.NamespaceList;
import io.latchkey.server.api.config.NamespaceOptions;
import io.latchkey.server.api.config.PublicationPlan;
import org.jspecify.annotations.Nullable;

/**
 * The rollout policy of a namespace.
 *
 * @param settings the namespace's settings, or null if it does not exist or the user may only write to it
 */
record NamespacePlan(@Nullable NamespaceOptions settings, boolean notFound) {

    static NamespacePlan read(ApiClient client, KeyName namespace) throws InterruptedException {
        try {
            return new NamespacePlan(
                    client.get(namespace.namespaceApiPath() + "/settings", NamespaceOptions.class), false);
        } catch (CliException e) {
            // The server still enforces a required rollout, and denies the write if the credential is invalid.
            if (e.exitCode() != ExitCode.NOT_FOUND && !(e instanceof AccessDeniedException)) {
                throw e;
            }
            return new NamespacePlan(null, e.exitCode() == ExitCode.NOT_FOUND);
        }
    }

    /** Returns whether the namespace is known not to exist. A requirement applies even then. */
    boolean isAbsent(ApiClient client, KeyName namespace) throws InterruptedException {
        return notFound
                || (isRequired()
                        && client.get("/namespaces", NamespaceList.class).namespaces().stream()
                                .noneMatch(each -> each.name().equals(namespace.namespace())));
    }

    /** Returns whether a rollout is the default way to publish. */
    boolean isDefault() {
        return isRequired() || own() != null;
    }

    boolean isRequired() {
        return inherited() != null || (settings != null && Boolean.TRUE.equals(settings.rolloutRequired()));
    }

    /** Returns the plan of a rollout that specifies none. */
    RolloutPlan plan() {
        NamespaceOptions.Status base = inherited();
        return base != null ? orBuiltIn(base.inheritedRolloutPlan()) : ownPlan();
    }

    /** Like {@link #plan}, but ignores an inherited requirement. */
    RolloutPlan ownPlan() {
        return orBuiltIn(own());
    }

    private @Nullable PublicationPlan own() {
        return settings == null || settings.rolloutPlan() == null
                ? null
                : settings.rolloutPlan().orElse(null);
    }

    private static RolloutPlan orBuiltIn(@Nullable PublicationPlan plan) {
        return plan == null ? RolloutPlan.BUILT_IN : RolloutPlan.of(plan);
    }

    /** Returns null unless this is an overlay that the requirement of another namespace covers. */
    private NamespaceOptions.@Nullable Status inherited() {
        NamespaceOptions.Status status = settings == null ? null : settings.status();
        return status == null || status.rolloutRequiredBecauseOf() == null ? null : status;
    }
}
