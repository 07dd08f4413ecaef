package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.Approval;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.draft.DraftApprovals;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.zab.tree.Submission.Note;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Creates a rollout with the plan of a failed or cancelled one, and takes over its {@link RetainedValues}.
 *
 * @param overwrite whether a cancelled change may replace the values that were published after it was scheduled
 */
public record RolloutRetry(String namespace, int number, boolean overwrite, long nowMs) implements ConfigWrite {
    @Override
    public Collection<String> keys(ConfigTree config) {
        return new RolloutStore(config.tree(), namespace).require(number).spec().keyNames();
    }

    @Override
    public boolean isExpensive() {
        return true;
    }

    @Override
    public WritePlan plan(ConfigTree config, Provenance by) {
        RolloutStore store = new RolloutStore(config.tree(), namespace);
        Rollout failed = store.require(number);
        if (!failed.isRetryable() || store.isOrphaned(number)) {
            throw new ConfigWriteException(
                    ConfigFailureReason.NOT_ACCEPTED,
                    "cannot retry " + failed + ": "
                            + (RetainedValues.hasFailed(failed)
                                    ? "its values are not retained; start a new rollout"
                                    : "its state must be rolled-back, aborted or cancelled, but is "
                                            + EnumNames.of(failed.state())));
        }
        List<GrayRelease.Item> items = store.items(failed);
        List<KeyConflict> conflicts = items.stream()
                .filter(item -> item.base() != config.liveVersion(item.key()))
                .map(item -> new KeyConflict(item.key().key(), config.liveVersion(item.key())))
                .toList();
        boolean cancelled = failed.state() == RolloutState.CANCELLED;
        if (!conflicts.isEmpty() && !(cancelled && overwrite)) {
            throw ConfigWriteException.changedSince(
                    conflicts,
                    cancelled
                            ? "Compare the values, then retry with \"overwrite\" (CLI: --overwrite)"
                            : "Compare the values and start a new rollout");
        }
        List<KeyWrite> edits = items.stream()
                .map(item -> new KeyWrite(item.key(), item.value(), WriteCondition.NONE))
                .toList();
        Note note = new Note(
                by.author(), by.comment().isBlank() ? failed.spec().provenance().comment() : by.comment());
        Provenance retry = new Provenance(
                note, by.actor(), inheritedApproval(store, failed, by).and(by.approval()), by.check());
        return new WritePlan(List.of(new RetainedValues(store).discard(failed)))
                .withRequests(new RolloutWrite.Create(namespace, edits, planOf(failed), nowMs)
                        .plan(config, retry)
                        .requests());
    }

    /** A retry publishes the values again, so their approvers must still count. */
    private Approval inheritedApproval(RolloutStore store, Rollout failed, Provenance by) {
        Approval given = RetainedValues.approval(failed);
        long createdZxid =
                Objects.requireNonNull(store.tree().node(store.path(number))).czxid();
        DraftApprovals approvals = new DraftApprovals(store.tree());
        // The record does not say which keys each approver reviewed, if it combines several requests.
        boolean valid = given.approvedBy().stream()
                .allMatch(approver -> failed.spec().keyNames().stream()
                        .anyMatch(key -> approvals.counts(approver, new ConfigKey(namespace, key), createdZxid)));
        if (!valid
                && !by.approval().isOverridden()
                && NamespaceSettings.reviewingNamespace(store.tree(), namespace) != null) {
            throw new ConfigWriteException(
                    ConfigFailureReason.REVIEW_NEEDED,
                    "cannot retry " + failed
                            + ": an approver has been removed or has lost permission; save the values as drafts for another review");
        }
        return valid ? given : Approval.NONE;
    }

    /** A cancelled change is never published before its time. A release has no steps to start, so it is due now. */
    private RolloutPlan planOf(Rollout failed) {
        RolloutPlan plan = failed.spec().plan();
        Instant now = Instant.ofEpochMilli(nowMs);
        if (failed.state() == RolloutState.CANCELLED
                && Objects.requireNonNull(plan.at()).isAfter(now)) {
            return plan;
        }
        return plan.steps().isEmpty() ? plan.startingAt(now) : plan.startingAt(null);
    }
}
