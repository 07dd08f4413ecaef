package io.latchkey.server.change;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.effect.ChangeEffects;
import io.latchkey.server.config.effect.Effect;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingStores;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.validation.ValueValidator;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.NamespaceReset;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change that is authorized, planned and reviewed against one tree.
 *
 * @param effects null if the plan is empty
 * @param missingApproval why the review rejects the change, or null if it does not
 * @param missingRollout why the rollout requirement rejects the change, or null if it does not
 */
record CheckedPlan(
        ConfigChange change,
        ConfigTree before,
        WritePlan plan,
        @Nullable ChangeEffects effects,
        @Nullable KeyedMessage missingApproval,
        @Nullable String missingRollout) {
    private static final Preparer WITHOUT_RULES = new Preparer(List.of());

    /** @throws ConfigWriteException if the change is denied or impossible */
    static CheckedPlan of(ConfigChange change, ConfigTree before, PendingStores stores, long nowMs) {
        ConfigWrite write = change.write();
        String namespace = write.namespace();
        boolean reviewRequired = NamespaceSettings.reviewingNamespace(before.tree(), namespace) != null;
        boolean rolloutRequired =
                NamespaceSettings.rolloutPolicy(before.tree(), namespace).required();
        if (change.by().approval().isOverridden()) {
            change.authority().require(Action.ADMINISTER, Resource.namespace(namespace));
        }
        change.authority().requireWrite(namespace, () -> write.keys(before));
        AclCheck acls =
                new AclCheck(new KeyAcls(before.tree(), change.authority().aclCaller()));
        acls.requireWrite(namespace, () -> write.keys(before));

        Provenance by = change.by().with(change.by().approval().limitedTo(reviewRequired, rolloutRequired));
        boolean overrides = by.approval().isOverridden();
        NamespaceReset reset = write.reset(before);
        WritePlan plan = planAfter(
                reset == null ? write.prerequisites(before, by) : stores.end(before, namespace, reset, by, nowMs),
                write,
                before,
                by);
        if (plan.requests().isEmpty()) {
            return new CheckedPlan(change, before, plan, null, null, null);
        }
        ChangeEffects effects = effectsOf(plan, before.tree(), stores);
        String unclassified = effects.unclassifiedPath(namespace);
        if (unclassified != null) {
            throw new IllegalStateException("a change to namespace '" + namespace + "' must not write " + unclassified);
        }
        // The permission to delete a namespace covers the end of its rollouts.
        if (reset != NamespaceReset.DELETED || !effects.effects().isEmpty()) {
            change.authority().requireWrite(namespace, effects::keys);
        }
        acls.require(effects, plan.mark().isRollback());

        KeyedMessage missing = reviewRequired && !overrides ? ReviewCheck.missingApproval(effects) : null;
        String missingRollout = rolloutRequired && !overrides ? RolloutCheck.missingRollout(effects) : null;
        boolean passed = overrides
                || ((reviewRequired || rolloutRequired)
                        && missing == null
                        && missingRollout == null
                        && effects.effects().stream().anyMatch(ReviewCheck::isReviewed));
        // An override that is stored with the values also makes their publication urgent.
        boolean overridden = overrides
                || effects.effects().stream()
                        .map(Effect::source)
                        .anyMatch(source ->
                                source != null && source.provenance().approval().isOverridden());
        WritePlan marked = new WritePlan(plan.requests(), plan.mark().withReview(passed, overridden));
        Request audit = overrides
                ? AuditEventRecorder.override(
                        before.tree(),
                        by.actor(),
                        reviewRequired ? "override review" : "override rollout",
                        namespace,
                        effects.keys().stream().distinct().toList(),
                        by.comment())
                : null;
        return new CheckedPlan(
                change,
                before,
                audit == null ? marked : marked.withRequests(List.of(audit)),
                effects,
                missing,
                missingRollout);
    }

    /** Plans the write against the tree that the earlier requests of its transaction leave. */
    private static WritePlan planAfter(List<Request> earlier, ConfigWrite write, ConfigTree before, Provenance by) {
        if (earlier.isEmpty()) {
            return write.plan(before, by);
        }
        WritePlan own =
                write.plan(new ConfigTree(simulate(earlier, before.tree()).tree()), by);
        return new WritePlan(earlier, own.mark()).withRequests(own.requests());
    }

    /** Applies the requests to a private copy of the tree. */
    private static DataTree.Applied simulate(List<Request> requests, DataTree tree) {
        DataTree.Applied applied = WITHOUT_RULES
                .prepare(tree, tree.zxid() + 1, 0, 0, 0, Submission.ofServer(new Request.Multi(requests)))
                .applied();
        if (applied.result().error() != ErrorCode.OK) {
            throw ConfigWriter.rejection(applied.result().error());
        }
        return applied;
    }

    private static ChangeEffects effectsOf(WritePlan plan, DataTree tree, PendingStores stores) {
        DataTree.Applied applied = simulate(plan.requests(), tree);
        return new ChangeEffects(
                stores, tree, applied.tree(), applied.changes(), plan.mark().isRollback());
    }

    /** Returns the values to validate. Any value that was live may be restored, and a draft may be unfinished. */
    List<ValueValidator.Candidate> candidates() {
        List<ValueValidator.Candidate> candidates = new ArrayList<>(1);
        for (Effect effect : effects == null ? List.<Effect>of() : effects.effects()) {
            byte[] value = effect.value();
            if (value == null || effect.kind() == Effect.Kind.RESTORE) {
                continue;
            }
            CheckLevel requested =
                    change.by().check() == null ? effect.check() : change.by().check();
            candidates.add(new ValueValidator.Candidate(
                    effect.key(), value, effect.kind() == Effect.Kind.STAGE ? CheckLevel.WARN : requested));
        }
        return candidates;
    }

    /** Returns whether any value comes from a record of one of these kinds. */
    boolean hasSource(PendingChange.Kind... kinds) {
        return effects != null
                && effects.effects().stream()
                        .map(Effect::source)
                        .anyMatch(source -> source != null && List.of(kinds).contains(source.kind()));
    }

    boolean isUrgent() {
        return effects != null && effects.urgency(plan.mark().overridden()) != ChangeEffects.Urgency.ORDINARY;
    }

    /** The leader rejects the submission if the review or rollout requirement, the formats or the set of rollouts have changed since the plan's tree. */
    Submission submission() {
        Caller caller = RequestMetadata.ofValidation(before.tree().zxid())
                .addTo(plan.mark().attachTo(change.caller()));
        return new Submission(0, 0, caller, change.by().note(), new Request.Multi(plan.requests()));
    }
}
