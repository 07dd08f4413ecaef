package io.latchkey.server.http.config;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;

/** Handles the plans that drafts and namespace settings carry, which specify rollout steps or a publication time. */
public interface DraftPlans {
    /**
     * Returns the normalized form of a requested plan, completed from the default plan of the namespace.
     *
     * @throws io.latchkey.server.http.support.ProblemException if it is invalid
     */
    JsonObject validate(String namespace, PublicationPlan plan);

    /** Returns the message for a plan that {@link #validate} has returned, or null for none. */
    static @Nullable PublicationPlan describe(@Nullable JsonObject stored) {
        return stored == null ? null : MessageReader.response(stored.getMap(), PublicationPlan.class);
    }

    /** Like {@link #validate}, for the default plan of a namespace. */
    JsonObject validateDefault(PublicationPlan plan);

    /**
     * Returns the write that publishes drafts according to their plan, or like {@code withoutPlan} if they have none.
     *
     * @param byDefaultPlan whether drafts without a plan or an audience follow the rollout policy of their namespace
     */
    ConfigWrite publication(DraftWrite.Publish publish, ConfigWrite withoutPlan, boolean byDefaultPlan);

    /** Returns the number of the rollout that a change created, or 0. */
    int started(ConfigWriter.AppliedChange done, String namespace);
}
