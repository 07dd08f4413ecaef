package io.latchkey.server.rollout;

import io.latchkey.server.api.rollout.RolloutEvent;
import io.latchkey.server.api.rollout.RolloutState;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.HistoryLayout;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.config.write.WritePlan;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.delivery.GrayWrite;
import io.latchkey.server.security.account.AccessChange;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes a rollout's record together with its gray release or its keys, in one transaction. */
public sealed interface RolloutWrite extends ConfigWrite {
    int SCHEDULED_MAX = 20;

    /** The number of ended rollouts that a namespace retains. */
    int RETAINED = 100;

    @Override
    default boolean isExpensive() {
        return true;
    }

    private static ConfigWriteException conflict(String message) {
        return new ConfigWriteException(ConfigFailureReason.NOT_ACCEPTED, message);
    }

    private static List<Request> grayStart(ConfigTree config, Rollout rollout, List<GrayRelease.Item> items) {
        return new GrayWrite.Start(rollout.namespace(), GrayTargeting.NO_INSTANCES, 0, items, rollout.number())
                .plan(config, rollout.spec().provenance())
                .requests();
    }

    /** Returns the requests that publish the values, which fail unless each key is still at its base version. */
    private static List<Request> publication(ConfigTree config, RolloutSpec spec, List<GrayRelease.Item> items) {
        List<KeyWrite> edits = items.stream()
                .filter(item -> item.value() != null || config.has(item.key()))
                .map(item -> new KeyWrite(
                        item.key(),
                        item.value(),
                        config.has(item.key()) ? WriteCondition.version(item.base()) : WriteCondition.ABSENT))
                .toList();
        return ReleaseWrite.requests(config, edits, spec.provenance());
    }

    /**
     * Starts or schedules a rollout.
     *
     * @param edits the values, with the conditions that must hold now
     */
    record Create(String namespace, List<KeyWrite> edits, RolloutPlan schedule, long nowMs) implements RolloutWrite {
        @Override
        public Collection<String> suppliedKeys() {
            return KeyWrite.names(edits);
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return KeyWrite.names(edits);
        }

        /** Creates a new overlay or a deleted namespace, as the direct publish would that the requirement rejects. */
        @Override
        public List<Request> prerequisites(ConfigTree config, Provenance by) {
            return NamespaceSettings.rolloutPolicy(config.tree(), namespace).required()
                    ? new CreateNamespace(namespace, false).plan(config, by).requests()
                    : List.of();
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            config.requireNamespace(namespace);
            List<GrayRelease.Item> items = edits.stream()
                    .map(edit -> new GrayRelease.Item(edit.key(), edit.value(), config.liveVersion(edit.key())))
                    .toList();
            RolloutStore store = new RolloutStore(config.tree(), namespace);
            Rollout rollout = Rollout.create(namespace, store.newest() + 1, spec(items, by), nowMs);
            RequiredPlan.check(config, rollout);
            // Reject now what the final release would reject.
            ReleaseWrite.requests(config, schedule.at() != null ? checkableNow(config, store, rollout) : edits, by);
            GrayWrite.checkSize(items);

            List<Rollout> earlier = store.all();
            List<Request> ops = new ArrayList<>(config.createInternalFolders(RolloutStore.ROOT, store.path()));
            earlier.stream()
                    .filter(each -> !each.state().isActive())
                    .skip(RETAINED - 1)
                    .forEach(old -> ops.addAll(store.removal(old.number())));
            if (rollout.state() == RolloutState.RUNNING) {
                ops.addAll(grayStart(config, rollout, items));
                ops.add(record(store, rollout.withGray(GrayWrite.next(config.tree(), namespace))));
            } else {
                new KeySchedules(store, rollout).requireCompatible();
                requireRoom(earlier);
                ops.add(record(store, rollout));
                for (int i = 0; i < items.size(); i++) {
                    GrayRelease.Item item = items.get(i);
                    ops.add(new Request.Create(
                            store.valuePath(rollout.number(), i),
                            item.value(),
                            config.readers(item.key()),
                            CreateMode.PERSISTENT));
                }
            }
            return new WritePlan(ops);
        }

        private RolloutSpec spec(List<GrayRelease.Item> items, Provenance by) {
            List<RolloutSpec.Key> keys = items.stream()
                    .map(item -> new RolloutSpec.Key(item.key().key(), item.value() == null, item.base(), 0))
                    .toList();
            // The gray release shows the stored author, which must therefore not be blank.
            Note note = new Note(by.author(), by.comment());
            return new RolloutSpec(keys, schedule, new Provenance(note, by.actor(), by.approval(), by.check()));
        }

        /** Omits the deletions of keys that an earlier schedule will create. */
        private List<KeyWrite> checkableNow(ConfigTree config, RolloutStore store, Rollout rollout) {
            KeySchedules schedules = new KeySchedules(store, rollout);
            return edits.stream()
                    .filter(edit -> edit.value() != null
                            || config.has(edit.key())
                            || !schedules.isSetEarlier(edit.key().key()))
                    .toList();
        }

        private void requireRoom(List<Rollout> earlier) {
            if (earlier.stream().filter(Rollout::isScheduled).count() >= SCHEDULED_MAX) {
                throw conflict("namespace '" + namespace + "' has reached the limit of " + SCHEDULED_MAX
                        + " scheduled changes; abort one first");
            }
        }

        /** The ACL hides key names and reasons from ZooKeeper clients, which the ACLs of the keys may exclude. */
        private static Request record(RolloutStore store, Rollout rollout) {
            return new Request.Create(
                    store.path(rollout.number()),
                    RolloutStore.encode(rollout),
                    AccessChange.SERVER_ONLY,
                    CreateMode.PERSISTENT);
        }
    }

    /**
     * Commits a decision of the leader, unless the record has changed since the decision was taken.
     *
     * @param seen the record's {@link ConfigTree#writeCount} at that time
     */
    record Commit(Decision decision, int seen) implements RolloutWrite {
        @Override
        public String namespace() {
            return decision.next().namespace();
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return decision.next().spec().keyNames();
        }

        /**
         * A due schedule supersedes its predecessor in the same transaction, so a rejected start leaves that running.
         * Publishing would not suffice, because deleting a key that exists only in the predecessor writes nothing.
         */
        @Override
        public List<Request> prerequisites(ConfigTree config, Provenance by) {
            RolloutStore store = new RolloutStore(config.tree(), namespace());
            Rollout before = store.get(decision.next().number());
            Rollout earlier =
                    before != null && starts(before) ? new KeySchedules(store, before).runningPredecessor() : null;
            if (earlier == null) {
                return List.of();
            }
            RolloutEvent superseded = RolloutEvent.of(
                    RolloutEvent.Transition.SUPERSEDED,
                    decision.next().latest().timeMs(),
                    earlier.step(),
                    "scheduled rollout " + decision.next().number() + " is due");
            return new Commit(new Decision(earlier.after(superseded)), config.writeCount(store.path(earlier.number())))
                    .plan(config, by)
                    .requests();
        }

        private boolean starts(Rollout before) {
            RolloutState next = decision.next().state();
            return before.isScheduled() && (next == RolloutState.COMPLETED || next == RolloutState.RUNNING);
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            return plan(config, by, true);
        }

        /** @param retainsCancelled false if one transaction cancels all schedules, whose values could exceed its limit */
        WritePlan plan(ConfigTree config, Provenance by, boolean retainsCancelled) {
            Rollout next = decision.next();
            RolloutStore store = new RolloutStore(config.tree(), next.namespace());
            String path = store.path(next.number());
            config.requireVersion(path, seen, next.toString());
            Rollout before = store.require(next.number());
            boolean completes = next.state() == RolloutState.COMPLETED;
            boolean starts = starts(before);
            if (starts && !next.latest().isRequested() && !new KeySchedules(store, before).mayStart()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.CHANGED_SINCE, "the schedule must wait for another change");
            }

            List<Request> ops = new ArrayList<>();
            ReleaseMetadata mark = ReleaseMetadata.NONE;
            if (completes) {
                // A user's promotion can arrive before the leader has ended an obsolete rollout.
                requireUnchanged(new RolloutContext(store).changedKey(config, before));
                List<GrayRelease.Item> items = store.items(before);
                ops.addAll(before.isScheduled() ? release(config, before, items) : promotion(config, before));
                if (before.spec().plan().at() != null) {
                    ops.addAll(new KeySchedules(store, before).rebaseOthers(items));
                }
                // Fixing the newest release makes the number in the record correct.
                int newest = ReleaseStore.of(config.tree(), next.namespace()).newest();
                mark = ReleaseMetadata.after(newest);
                next = next.withRelease(
                        items.stream().allMatch(item -> item.isLive(config)) ? 0 : HistoryLayout.next(newest));
            } else if (starts) {
                RequiredPlan.check(config, next);

                ops.addAll(grayStart(config, next, store.items(before)));
                next = next.withGray(GrayWrite.next(config.tree(), next.namespace()));
            } else if (!next.state().isActive() && store.gray(before) != null) {
                ops.addAll(new GrayWrite.Abort(next.namespace(), next.gray())
                        .plan(config, by)
                        .requests());
                if (RetainedValues.hasFailed(next)) {
                    ops.addAll(new RetainedValues(store).makeRoomFor(next));
                    next = RetainedValues.retain(next, store.items(before));
                }
            } else if (retainsCancelled
                    && before.isScheduled()
                    && next.state() == RolloutState.CANCELLED
                    && !store.isOrphaned(next.number())) {
                ops.addAll(new RetainedValues(store).makeRoomFor(next));
                next = RetainedValues.retain(next, store.items(before));
            }
            GrayTargeting audience = decision.audience();
            if (audience != null) {
                ops.addAll(new GrayWrite.ChangeAudience(next.namespace(), next.gray(), audience, -1)
                        .plan(config, by)
                        .requests());
            }
            if (before.isScheduled() && !next.isScheduled()) {
                for (int i = 0; i < before.spec().keys().size(); i++) {
                    ops.add(new Request.Delete(store.valuePath(next.number(), i), Request.ANY_VERSION));
                }
            }
            ops.add(new Request.SetData(path, RolloutStore.encode(next), seen - 1));
            return new WritePlan(ops, mark);
        }

        private static List<Request> release(ConfigTree config, Rollout rollout, List<GrayRelease.Item> items) {
            config.requireNamespace(rollout.namespace());
            return publication(config, rollout.spec(), items);
        }

        private static List<Request> promotion(ConfigTree config, Rollout rollout) {
            List<Request> ops = new ArrayList<>();
            // Publishing the old value again creates no version, so only the znode reveals it.
            for (ConfigKey key : rollout.keys()) {
                ZNode node = config.tree().node(key.path());
                if (node != null) {
                    ops.add(new Request.Check(key.path(), node.version()));
                }
            }
            GrayWrite.ExpectedVersions unchanged = new GrayWrite.ExpectedVersions(Map.of(), false);
            ops.addAll(new GrayWrite.Promote(rollout.namespace(), rollout.gray(), unchanged)
                    .plan(config, rollout.spec().provenance())
                    .requests());
            return ops;
        }

        private static void requireUnchanged(@Nullable String changedKey) {
            if (changedKey != null) {
                throw new ConfigWriteException(
                        ConfigFailureReason.CHANGED_SINCE,
                        KeyedMessage.EMPTY.key(changedKey).text(" was published"));
            }
        }
    }

    /**
     * Applies a user's action to the latest state of a rollout.
     *
     * @param seen the event count that the user saw, or -1 for any
     */
    record Control(String namespace, int number, UserAction action, int seen, long nowMs) implements RolloutWrite {

        @Override
        public Collection<String> keys(ConfigTree config) {
            return new RolloutStore(config.tree(), namespace)
                    .require(number)
                    .spec()
                    .keyNames();
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            RolloutStore store = new RolloutStore(config.tree(), namespace);
            Rollout rollout = store.require(number);

            if (seen >= 0 && seen != rollout.eventCount()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.CHANGED_SINCE,
                        rollout + " has changed (now version " + rollout.eventCount()
                                + "); nothing was changed. Review its status and retry");
            }
            Rollout next = action.applyTo(rollout, by.note(), nowMs);
            if (next != null && action == UserAction.PROMOTE && !by.approval().isOverridden()) {
                requireNoPolicy(config);
            } else if (next != null && action == UserAction.RESUME && rollout.isScheduled()) {
                new KeySchedules(store, rollout).requireEarlierResumed();
            }
            String path = store.path(number);
            // Even a repeated action is checked by the leader, because this server's tree may be stale.
            return next == null
                    ? new WritePlan(List.of(new Request.Check(path, config.writeCount(path) - 1)))
                    : new Commit(new Decision(next), config.writeCount(path)).plan(config, by);
        }

        /** An approval covers the steps and the time, and an earlier override covers only the request that had it. */
        private void requireNoPolicy(ConfigTree config) {
            String advice =
                    "; nothing was changed. Users with administer permission can override this with a reason (CLI: --override -m REASON)";
            if (NamespaceSettings.reviewingNamespace(config.tree(), namespace) != null) {
                throw new ConfigWriteException(
                        ConfigFailureReason.REVIEW_NEEDED,
                        "this namespace requires review, and promoting departs from the approved plan" + advice);
            } else if (NamespaceSettings.rolloutPolicy(config.tree(), namespace).required()) {
                throw new ConfigWriteException(
                        ConfigFailureReason.ROLLOUT_NEEDED,
                        "this namespace requires a rollout, and promoting skips the remaining steps" + advice);
            }
        }
    }
}
