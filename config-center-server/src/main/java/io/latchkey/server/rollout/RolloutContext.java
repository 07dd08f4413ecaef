package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.EnumNames;
import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutEvent.Transition;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.effect.EndedRollout;
import io.latchkey.server.config.write.NamespaceReset;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Ends the rollouts and schedules of a namespace whose keys have changed, or which was restored or deleted. */
record RolloutContext(RolloutStore store) {
    /** Returns the transition that ends an active rollout because its keys or its namespace have changed, or null. */
    @Nullable
    RolloutEvent obsolescence(Rollout rollout, long nowMs) {
        ConfigTree config = new ConfigTree(store.tree());
        String key = changedKey(config, rollout);
        if (key == null) {
            return store.isOrphaned(rollout.number()) ? ending(rollout, NamespaceReset.DELETED, nowMs) : null;
        }
        boolean exists = config.has(new ConfigKey(store.namespace(), key));
        String summary = rollout.isScheduled()
                ? (exists ? " changed" : " was deleted") + " after the change was scheduled"
                : (exists ? " was published" : " was deleted") + " during the rollout";
        Transition type = rollout.isScheduled() ? Transition.CANCELLED : Transition.SUPERSEDED;
        return RolloutEvent.of(type, nowMs, rollout.step(), key + summary).withReason(key, "");
    }

    /** Returns a key that has changed since the rollout was created, or null if none has. */
    @Nullable
    String changedKey(ConfigTree config, Rollout rollout) {
        GrayRelease gray = store.gray(rollout);
        String rewritten = gray == null ? null : GrayReleaseStore.rewrittenKey(config, gray);
        if (rewritten != null) {
            return rewritten;
        }
        long createdZxid = record(rollout).czxid();
        for (RolloutSpec.Key each : rollout.spec().keys()) {
            ConfigKey key = new ConfigKey(store.namespace(), each.name());
            Revision newest = config.newest(key);
            // Only the history shows that a key was created and deleted again.
            boolean rewrittenSince =
                    newest != null && newest.zxid() > createdZxid && newest.version() != each.follows();
            if (each.base() != config.liveVersion(key) || rewrittenSince) {
                return each.name();
            }
        }
        return null;
    }

    private ZNode record(Rollout rollout) {
        return Objects.requireNonNull(store.tree().node(store.path(rollout.number())));
    }

    private static RolloutEvent ending(Rollout rollout, NamespaceReset reset, long nowMs) {
        Transition type = rollout.isScheduled()
                ? Transition.CANCELLED
                : reset == NamespaceReset.RESTORED ? Transition.SUPERSEDED : Transition.ABORTED;
        String summary = switch (reset) {
            case RESTORED -> "its namespace was restored to an earlier state";
            case DELETED -> "its namespace was deleted";
            case UNDELETED -> "the deletion of its namespace was undone";
        };
        return RolloutEvent.of(type, nowMs, rollout.step(), summary);
    }

    /** Returns the requests that end all active rollouts and schedules. An earlier reason to end one takes precedence. */
    List<Request> endAll(NamespaceReset reset, Provenance by, long nowMs) {
        ConfigTree config = new ConfigTree(store.tree());
        List<Request> requests = new ArrayList<>();
        for (Rollout rollout : active()) {
            RolloutEvent event = Objects.requireNonNullElse(
                    obsolescence(rollout, nowMs),
                    ending(rollout, reset, nowMs).withAuthor(by.author()).withReason("", by.comment()));
            int seen = config.writeCount(store.path(rollout.number()));
            requests.addAll(new RolloutWrite.Commit(new Decision(rollout.after(event)), seen)
                    .plan(config, by, false)
                    .requests());
        }
        if (reset != NamespaceReset.RESTORED) {
            requests.addAll(new RetainedValues(store).discard());
        }
        return requests;
    }

    private List<Rollout> active() {
        return store.all().stream()
                .filter(rollout -> rollout.state().isActive())
                .toList();
    }

    /** Returns those that the last transaction has ended or made obsolete, by number. An explicit abort is not listed. */
    List<EndedRollout> endedSince(DataTree before) {
        RolloutContext earlier = new RolloutContext(new RolloutStore(before, store.namespace()));
        List<EndedRollout> ended = new ArrayList<>();
        for (Rollout was : earlier.active()) {
            Rollout now = store.get(was.number());
            RolloutEvent event = now == null
                    ? null
                    : !now.state().isActive()
                            ? endingOfLastTransaction(now)
                            : earlier.obsolescence(was, 0) == null ? obsolescence(now, 0) : null;
            if (event != null) {
                ended.add(
                        0,
                        new EndedRollout(
                                store.namespace(),
                                was.number(),
                                EnumNames.of(event.type().state),
                                was.spec().keyNames()));
            }
        }
        return ended;
    }

    private @Nullable RolloutEvent endingOfLastTransaction(Rollout ended) {
        RolloutEvent last = ended.latest();
        return record(ended).mzxid() == store.tree().zxid() && !last.isRequested() ? last : null;
    }
}
