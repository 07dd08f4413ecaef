package io.latchkey.cli.config.publish;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.AccessDeniedException;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.CliException;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.cli.support.KeyName;
import io.latchkey.cli.support.Table;
import org.jspecify.annotations.Nullable;

/**
 * The rollout policy of a namespace.
 *
 * @param settings the namespace's settings, or null if it does not exist or the user may only write to it
 */
record NamespacePlan(@Nullable JsonNode settings, boolean notFound) {
    static final String PLAN = "rolloutPlan";
    static final String REQUIRED = "rolloutRequired";
    static final String INHERITED_PLAN = "inheritedRolloutPlan";

    static NamespacePlan read(ApiClient client, KeyName namespace) throws InterruptedException {
        try {
            return new NamespacePlan(client.get(namespace.namespaceApiPath() + "/settings"), false);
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
                        && !Table.texts(client.get("/namespaces").path("namespaces"), "name")
                                .contains(namespace.namespace()));
    }

    /** Returns whether a rollout is the default way to publish. */
    boolean isDefault() {
        return isRequired() || (settings != null && settings.has(PLAN));
    }

    boolean isRequired() {
        return isInherited() || (settings != null && settings.path(REQUIRED).asBoolean());
    }

    /** Returns the plan of a rollout that specifies none. */
    RolloutPlan plan() {
        return plan(isInherited() ? INHERITED_PLAN : PLAN);
    }

    RolloutPlan plan(String field) {
        return settings != null && settings.has(field) ? RolloutPlan.of(settings.path(field)) : RolloutPlan.BUILT_IN;
    }

    /** Returns whether this is an overlay that the requirement of another namespace covers. */
    private boolean isInherited() {
        return settings != null && settings.has("rolloutRequiredBecauseOf");
    }
}
