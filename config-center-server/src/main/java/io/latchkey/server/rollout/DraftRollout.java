package io.latchkey.server.rollout;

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
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** Starts or schedules a rollout from drafts. Their approval covers their own plan, or else any default plan. */
public record DraftRollout(DraftWrite.Publish publish, ConfigWrite withoutPlan, boolean byDefaultPlan, long nowMs)
        implements ConfigWrite {
    @Override
    public String namespace() {
        return publish.namespace();
    }

    @Override
    public Collection<String> keys(ConfigTree config) {
        return publish.keys(config);
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        List<Draft> drafts = publish.publishableDrafts(config);
        Draft planned = drafts.stream()
                .filter(draft -> draft.plan() != null)
                .findFirst()
                .orElse(null);
        if (planned == null) {
            RolloutSettings policy = NamespaceSettings.rolloutPolicy(config.tree(), namespace());
            boolean rolledOut =
                    byDefaultPlan && policy.isDefault() && drafts.stream().allMatch(draft -> draft.audience() == null);
            return rolledOut
                    ? rollOut(config, by, drafts, RolloutPlan.defaultOf(policy))
                    : withoutPlan.plan(config, by);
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
        return rollOut(config, by, drafts, RolloutPlan.decode(Objects.requireNonNull(planned.plan())));
    }

    private WritePlan rollOut(ConfigTree config, Provenance by, List<Draft> drafts, RolloutPlan plan) {
        String timeError = plan.timeError(nowMs);
        if (timeError != null) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ACCEPTED, timeError + "; save the drafts again with another time");
        }
        List<KeyWrite> edits = drafts.stream()
                .map(draft -> new KeyWrite(draft.key(), draft.value(), WriteCondition.NONE))
                .toList();
        return new RolloutWrite.Create(publish.namespace(), edits, plan, nowMs)
                .plan(config, by.with(DraftApprovals.of(config.tree(), drafts).and(by.approval())))
                .withRequests(DraftWrite.removal(config, drafts));
    }
}
