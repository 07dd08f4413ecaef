package io.latchkey.server.rollout;

import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.RolloutSettings;
import io.latchkey.server.config.draft.Draft;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.http.config.DraftPlans;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.membership.Feature;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Starts or schedules a rollout from drafts. Their approval covers their own plan, or else any default plan. */
public record RolloutDrafts(HttpLoopContext loop) implements DraftPlans {
    @Override
    public JsonObject validate(String namespace, JsonObject plan) {
        BodyFields.checkFields(plan, RolloutPlan.FIELDS);
        return RolloutRoutes.requestedPlan(loop, namespace, plan).json();
    }

    @Override
    public JsonObject validateDefault(JsonObject plan) {
        BodyFields.checkFields(plan, RolloutPlan.FIELDS);
        RolloutPlan parsed = RolloutPlan.parse(plan);
        if (parsed.at() != null) {
            throw ProblemException.badRequest("the plan of a namespace must not have a start time in \"at\"");
        }
        return parsed.json();
    }

    @Override
    public ConfigWrite publication(DraftWrite.Publish publish, ConfigWrite withoutPlan, boolean byDefaultPlan) {
        return new Publication(
                publish,
                withoutPlan,
                byDefaultPlan,
                loop.wallClockMs(),
                loop.unsupportedReason(Feature.ROLLOUTS),
                loop.unsupportedReason(Feature.KEY_SCHEDULES));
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
            ConfigWrite withoutPlan,
            boolean byDefaultPlan,
            long nowMs,
            @Nullable String unsupported,
            @Nullable String schedulesUnsupported)
            implements ConfigWrite {
        @Override
        public String namespace() {
            return publish.namespace();
        }

        @Override
        public Collection<String> keys(ConfigTree center) {
            return publish.keys(center);
        }

        @Override
        public boolean isExpensive() {
            return true;
        }

        @Override
        public WritePlan plan(ConfigTree center, Provenance by) {
            List<Draft> drafts = publish.publishableDrafts(center);
            Draft planned = drafts.stream()
                    .filter(draft -> draft.plan() != null)
                    .findFirst()
                    .orElse(null);
            if (planned == null) {
                RolloutSettings policy =
                        NamespaceSettings.of(center.tree(), namespace()).rollouts();
                boolean rolledOut = byDefaultPlan
                        && policy.isDefault()
                        && drafts.stream().allMatch(draft -> draft.audience() == null);
                return rolledOut
                        ? rollOut(center, by, drafts, RolloutPlan.defaultOf(policy))
                        : withoutPlan.plan(center, by);
            }
            for (Draft draft : drafts) {
                if (!draft.initialAudience().equals(planned.initialAudience())) {
                    throw new ConfigWriteException(
                            ConfigFailureReason.NOT_ACCEPTED,
                            KeyedMessage.of("the drafts for ")
                                    .name(planned.key().key())
                                    .text(" and ")
                                    .name(draft.key().key())
                                    .text(" have different plans; publish them separately"));
                }
            }
            return rollOut(center, by, drafts, RolloutPlan.decode(Objects.requireNonNull(planned.plan())));
        }

        private WritePlan rollOut(ConfigTree center, Provenance by, List<Draft> drafts, RolloutPlan plan) {
            String timeError = plan.timeError(nowMs);
            if (unsupported != null) {
                throw rejection(unsupported);
            } else if (timeError != null) {
                throw rejection(timeError + "; save the drafts again with another time");
            }
            List<KeyWrite> edits = drafts.stream()
                    .map(draft -> new KeyWrite(draft.key(), draft.value(), WriteCondition.NONE))
                    .toList();
            return new RolloutWrite.Create(publish.namespace(), edits, plan, nowMs, schedulesUnsupported)
                    .plan(
                            center,
                            by.with(DraftApprovals.of(center.tree(), drafts).and(by.approval())))
                    .withRequests(DraftWrite.removal(center, drafts));
        }

        private static ConfigWriteException rejection(String message) {
            return new ConfigWriteException(ConfigFailureReason.NOT_ACCEPTED, message);
        }
    }
}
