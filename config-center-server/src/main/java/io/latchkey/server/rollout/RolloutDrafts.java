package io.latchkey.server.rollout;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWrite;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.ConfigWriter;
import io.latchkey.server.config.Draft;
import io.latchkey.server.config.DraftWrite;
import io.latchkey.server.config.KeyWrite;
import io.latchkey.server.config.Reviewers;
import io.latchkey.server.config.WriteCondition;
import io.latchkey.server.config.WritePlan;
import io.latchkey.server.http.config.DraftPlans;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.membership.Feature;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts or schedules a rollout from drafts that carry a plan. Their approval covers that plan. */
public record RolloutDrafts(HttpLoopContext loop) implements DraftPlans {
    @Override
    public JsonObject validate(JsonObject plan) {
        BodyFields.checkFields(plan, RolloutPlan.FIELDS);
        return RolloutRoutes.requestedPlan(loop, plan).json();
    }

    @Override
    public ConfigWrite publication(DraftWrite.Publish publish, Note note, ConfigWrite withoutPlan) {
        return new Publication(
                publish, note, withoutPlan, loop.wallClockMs(), loop.unsupportedReason(Feature.ROLLOUTS));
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

    private record Publication(
            DraftWrite.Publish publish,
            Note note,
            ConfigWrite withoutPlan,
            long nowMs,
            @Nullable String unsupported) implements ConfigWrite {
        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree center) {
            List<Draft> drafts = publish.publishableDrafts(center);
            Draft planned = drafts.stream()
                    .filter(draft -> draft.plan() != null)
                    .findFirst()
                    .orElse(null);
            if (planned == null) {
                return withoutPlan.plan(center);
            }
            RolloutPlan plan = RolloutPlan.parse(Objects.requireNonNull(planned.plan()));
            String timeError = plan.timeError(nowMs);
            for (Draft draft : drafts) {
                if (!draft.initialAudience().equals(planned.initialAudience())) {
                    throw rejection("the drafts for '" + planned.key().key() + "' and '"
                            + draft.key().key() + "' have different plans; publish them separately");
                }
            }
            if (unsupported != null) {
                throw rejection(unsupported);
            } else if (timeError != null) {
                throw rejection(timeError + "; save the drafts again with another time");
            }
            List<KeyWrite> edits = drafts.stream()
                    .map(draft -> new KeyWrite(draft.key(), draft.value(), WriteCondition.NONE))
                    .toList();
            AccessPolicy policy = new AccessStore().of(center.tree());
            boolean approved =
                    publish.override() || drafts.stream().allMatch(draft -> draft.missingApprovals(policy) == 0);
            return new RolloutWrite.Create(
                            publish.namespace(), edits, plan, note, approved, Reviewers.of(drafts), nowMs)
                    .plan(center)
                    .withRequests(DraftWrite.Publish.removal(center, drafts));
        }

        private static ConfigWriteException rejection(String message) {
            return new ConfigWriteException(ConfigFailureReason.NOT_ACCEPTED, message);
        }
    }
}
