package io.latchkey.server.config;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/**
 * How a namespace publishes changes.
 *
 * @param plan the default plan in its stored form, or null. If rollouts are required, it is also the least careful plan
 *     that is accepted
 * @param required whether values can change only through a rollout or a rollback
 * @param overlays whether a requirement also covers the namespaces that clients layer above or below this one
 */
public record RolloutSettings(@Nullable JsonObject plan, boolean required, boolean overlays) {
    public static final RolloutSettings NONE = new RolloutSettings(null, false, true);

    public static final String PLAN = "rolloutPlan";
    public static final String REQUIRED = "rolloutRequired";
    public static final String OVERLAYS = "rolloutOverlays";

    /** Returns whether a rollout is the default way to publish. */
    public boolean isDefault() {
        return required || plan != null;
    }

    /** Omits unset fields. */
    JsonObject addTo(JsonObject json) {
        if (plan != null) {
            json.put(PLAN, plan.copy());
        }
        if (required || !overlays) {
            json.put(OVERLAYS, overlays);
        }
        return required ? json.put(REQUIRED, true) : json;
    }

    static RolloutSettings decode(JsonObject json) {
        return new RolloutSettings(
                json.getJsonObject(PLAN), json.getBoolean(REQUIRED, false), json.getBoolean(OVERLAYS, true));
    }
}
