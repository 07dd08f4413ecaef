package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.effect.EndedRollout;
import io.latchkey.server.config.effect.PendingChange;
import io.latchkey.server.config.effect.PendingChange.Step;
import io.latchkey.server.config.effect.PendingStore;
import io.latchkey.server.config.write.NamespaceReset;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.GrayRecords;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Presents rollouts and schedules to the controls that apply to all pending values. */
public final class RolloutRecords implements PendingStore {
    @Override
    public String root() {
        return RolloutStore.ROOT;
    }

    /** Returns null for the eviction of a rollout that ended earlier. */
    @Override
    public @Nullable PendingChange compare(DataTree before, DataTree after, String namespace, String name) {
        int number = Integer.parseInt(name);
        Rollout now = new RolloutStore(after, namespace).get(number);
        if (now == null) {
            return null;
        }
        Rollout was = new RolloutStore(before, namespace).get(number);
        boolean discards = was != null && was.isRetryable() && !now.isRetryable();
        Step step = discards ? Step.ENDED : step(was, now);
        Map<String, byte @Nullable []> values = new LinkedHashMap<>();
        Rollout holder = was == null ? now : was;
        if (holder.isScheduled() || discards) {
            new RolloutStore(was == null ? after : before, namespace)
                    .items(holder)
                    .forEach(item -> values.put(item.key().key(), item.value()));
        }
        Provenance by = now.spec().provenance();
        // These accompany a change to another rollout, whose user needs no permission on this one's keys.
        boolean incidental = discards || (step == Step.UNCHANGED && now.isScheduled());
        return new PendingChange(
                PendingChange.Kind.ROLLOUT,
                step,
                namespace,
                name,
                incidental ? List.of() : now.spec().keyNames(),
                values,
                discards ? by.with(RetainedValues.approval(now)) : by,
                now.latest().auditAction(),
                step == Step.UNCHANGED || discards ? "" : now.latest().describeWithReporter(),
                isInSteps(was, now));
    }

    /** A waiting schedule delivers nothing, even if the same transaction publishes another change to its keys. */
    private static boolean isInSteps(@Nullable Rollout was, Rollout now) {
        if (now.spec().plan().steps().isEmpty()) {
            return false;
        }
        return was == null
                || (now.state().isActive() && !now.isScheduled())
                || (was.state().isActive()
                        && now.state() == RolloutState.COMPLETED
                        && !now.latest().isRequested());
    }

    /** A schedule ends when its rollout starts, because the gray release then takes over its values. */
    private static Step step(@Nullable Rollout was, Rollout now) {
        if (was == null) {
            return Step.CREATED;
        } else if (was.eventCount() == now.eventCount()) {
            return Step.UNCHANGED;
        } else if ((was.isScheduled() && !now.isScheduled()) || !now.state().isActive()) {
            return Step.ENDED;
        }
        return now.state() == RolloutState.PAUSED ? Step.RESTRICTED : Step.CONTINUED;
    }

    @Override
    public List<Request> end(ConfigTree config, String namespace, NamespaceReset reset, Provenance by, long nowMs) {
        return new RolloutContext(new RolloutStore(config.tree(), namespace)).endAll(reset, by, nowMs);
    }

    @Override
    public List<Request> discardRetained(ConfigTree config, String namespace) {
        return new RetainedValues(new RolloutStore(config.tree(), namespace)).discard();
    }

    /** A schedule has its values as children, and a rollout in progress has a gray release. */
    @Override
    public boolean mayHaveRollouts(DataTree tree, String namespace) {
        ZNode folder = tree.node(new RolloutStore(tree, namespace).path());
        return folder != null
                && (new GrayRecords().isActive(tree, namespace)
                        || ConfigTree.children(folder).anyMatch(record -> record.childCount() > 0));
    }

    @Override
    public List<EndedRollout> endedRollouts(DataTree before, DataTree after, String namespace) {
        return new RolloutContext(new RolloutStore(after, namespace)).endedSince(before);
    }

    @Override
    public boolean isActive(DataTree tree, String namespace) {
        return new RolloutStore(tree, namespace)
                .all().stream().anyMatch(rollout -> rollout.state().isActive());
    }

    @Override
    public Stream<String> pendingKeys(DataTree tree, String namespace) {
        return new RolloutStore(tree, namespace)
                .all().stream()
                        .filter(rollout -> rollout.state().isActive() || rollout.isRetryable())
                        .flatMap(rollout -> rollout.spec().keyNames().stream());
    }
}
