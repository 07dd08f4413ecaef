package io.latchkey.server.http.rollout;

import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.http.config.DraftPlans;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.rollout.DraftRollout;
import io.latchkey.server.rollout.RolloutPlan;
import io.latchkey.server.rollout.RolloutStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;

/** Handles the rollout plans in the requests of the draft, release and settings endpoints. */
public record RolloutDrafts(HttpLoopContext loop) implements DraftPlans {
    @Override
    public JsonObject validate(String namespace, PublicationPlan plan) {
        return RolloutRoutes.requestedPlan(loop, namespace, plan).json();
    }

    @Override
    public JsonObject validateDefault(PublicationPlan plan) {
        RolloutPlan parsed = RolloutPlanParser.parse(plan);
        if (parsed.at() != null) {
            throw ProblemException.badRequest("the plan of a namespace must not have a start time in \"at\"");
        }
        return parsed.json();
    }

    @Override
    public ConfigWrite publication(DraftWrite.Publish publish, ConfigWrite withoutPlan, boolean byDefaultPlan) {
        return new DraftRollout(publish, withoutPlan, byDefaultPlan, loop.wallClockMs());
    }

    @Override
    public int started(ConfigWriter.AppliedChange done, String namespace) {
        DataTree after = done.after().tree();
        RolloutStore store = new RolloutStore(after, namespace);
        ZNode newest = after.node(store.path(store.newest()));
        return newest != null
                        && newest.czxid() == after.zxid()
                        && done.before().tree().zxid() != after.zxid()
                ? store.newest()
                : 0;
    }
}
