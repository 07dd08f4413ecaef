package io.latchkey.server.rollout;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.zab.tree.Submission.Note;
import java.util.Collection;
import java.util.List;

/** Starts a new rollout with the plan of a failed one, and takes over its {@link RetainedValues}. */
public record RolloutRetry(String namespace, int number, long nowMs) implements ConfigWrite {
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
                                    : "its state must be rolled-back or aborted, but is "
                                            + EnumNames.of(failed.state())));
        }
        List<GrayRelease.Item> items = store.items(failed);
        List<KeyConflict> conflicts = items.stream()
                .filter(item -> item.base() != config.liveVersion(item.key()))
                .map(item -> new KeyConflict(item.key().key(), config.liveVersion(item.key())))
                .toList();
        if (!conflicts.isEmpty()) {
            throw ConfigWriteException.changedSince(conflicts, "Compare the values and start a new rollout");
        }
        List<KeyWrite> edits = items.stream()
                .map(item -> new KeyWrite(item.key(), item.value(), WriteCondition.NONE))
                .toList();
        Note note = new Note(
                by.author(), by.comment().isBlank() ? failed.spec().provenance().comment() : by.comment());
        Provenance retry =
                new Provenance(note, by.actor(), RetainedValues.approval(failed).and(by.approval()), by.check());
        return new WritePlan(new RetainedValues(store).discard())
                .withRequests(new RolloutWrite.Create(
                                namespace, edits, failed.spec().plan().startingNow(), nowMs, null)
                        .plan(config, retry)
                        .requests());
    }
}
