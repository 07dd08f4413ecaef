package io.latchkey.server.config.effect;

import io.latchkey.protocol.ZPath;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.effect.PendingChange.Step;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.Change;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The effects of a transaction on configuration values. They are derived from the trees before and after it, so no write
 * can omit or misstate one. The receiving server derives them from a plan, and the leader from the transaction.
 */
public final class ChangeEffects {
    /** The size of a rollback or an emergency publish that may use the reserve of a full server. */
    public static final int CORRECTION_KEYS_MAX = 10;

    public static final int CORRECTION_BYTES_MAX = 64 << 10;

    /** The znodes that hold no value which an instance could receive, apart from the roots of {@link PendingStores}. */
    private static final List<String> METADATA = ReservedPath.NAMESPACE_DIRECTORIES.stream()
            .filter(directory -> !directory.holdsPendingValues())
            .map(ReservedPath::path)
            .toList();

    private final PendingStores stores;
    private final DataTree before;
    private final DataTree after;
    private final List<Change> changes;
    private final boolean rollback;
    private final List<PendingChange> records = new ArrayList<>(0);
    private final List<Effect> effects = new ArrayList<>(1);

    /** How important it is that a change succeeds on a full server. */
    public enum Urgency {
        ORDINARY,
        /** A small rollback or emergency publish, or the bookkeeping of a rollout. */
        CORRECTION,
        /** Only ends, pauses or narrows gray releases and rollouts, which each can do a limited number of times. */
        WITHDRAWAL
    }

    /** @param rollback whether the published values come from the history */
    public ChangeEffects(
            PendingStores stores, DataTree before, DataTree after, List<Change> changes, boolean rollback) {
        this.stores = stores;
        this.before = before;
        this.after = after;
        this.changes = changes;
        this.rollback = rollback;
        findRecords();
        Map<ConfigKey, PendingChange> ended = new HashMap<>();
        for (PendingChange record : records) {
            // A rollback ends rollouts without publishing them, so it must not inherit the approval of an equal value.
            if (record.step() == Step.ENDED && !rollback) {
                record.values().keySet().forEach(key -> ended.put(new ConfigKey(record.namespace(), key), record));
            }
        }
        for (ConfigKey key : KeyChange.touched(changes)) {
            ZNode node = after.node(key.path());
            byte[] value = node == null ? null : node.data();
            if (value != null || new ConfigTree(before).has(key)) {
                PendingChange source = holder(ended, key, value);
                effects.add(new Effect(
                        rollback ? Effect.Kind.RESTORE : Effect.Kind.PUBLISH,
                        key,
                        value,
                        source,
                        source == null ? null : source.provenance().check()));
            }
        }
        records.forEach(record -> addEffects(record, ended));
    }

    /** Returns the urgency of a transaction that the leader has prepared. */
    public static Urgency urgency(
            PendingStores stores,
            DataTree before,
            DataTree after,
            List<Change> changes,
            Caller caller,
            @Nullable Note note) {
        ReleaseMetadata mark = ReleaseMetadata.of(caller);
        boolean rollback = mark.isRollback() || (note != null && note.restores() > 0);
        return new ChangeEffects(stores, before, after, changes, rollback).urgency(mark.overridden());
    }

    private void findRecords() {
        Set<String> seen = new HashSet<>();
        for (Change change : changes) {
            String path = change instanceof Change.OfNode node ? stores.recordPath(node.path()) : null;
            PendingChange record = path != null && seen.add(path) ? stores.compare(before, after, path) : null;
            if (record != null) {
                records.add(record);
            }
        }
    }

    private static @Nullable PendingChange holder(
            Map<ConfigKey, PendingChange> ended, ConfigKey key, byte @Nullable [] value) {
        PendingChange record = ended.get(key);
        return record != null && record.holds(key.key(), value) ? record : null;
    }

    private void addEffects(PendingChange record, Map<ConfigKey, PendingChange> ended) {
        boolean offers = switch (record.step()) {
            case CREATED, WIDENED -> true;
            case CONTINUED, UNCHANGED, RESTRICTED, ENDED -> false;
        };
        if (!offers) {
            return;
        }
        Effect.Kind kind = switch (record.kind()) {
            case DRAFT -> Effect.Kind.STAGE;
            case GRAY_RELEASE -> Effect.Kind.EXPOSE;
            case ROLLOUT -> Effect.Kind.SCHEDULE;
        };
        record.values().forEach((name, value) -> {
            ConfigKey key = new ConfigKey(record.namespace(), name);
            PendingChange source = record.step() == Step.WIDENED ? record : holder(ended, key, value);
            effects.add(new Effect(kind, key, value, source, record.provenance().check()));
        });
    }

    public DataTree before() {
        return before;
    }

    public DataTree after() {
        return after;
    }

    public List<Effect> effects() {
        return Collections.unmodifiableList(effects);
    }

    /** Returns the keys whose values, if any are delivered, follow the steps of a rollout. */
    public Set<String> keysInSteps() {
        Set<String> keys = new HashSet<>();
        records.stream().filter(PendingChange::inSteps).forEach(record -> keys.addAll(record.keys()));
        return keys;
    }

    /** Returns the names of all keys whose values or pending records change. */
    public List<String> keys() {
        return Stream.concat(
                        effects.stream().map(effect -> effect.key().key()),
                        records.stream().flatMap(record -> record.keys().stream()))
                .toList();
    }

    /** Returns a changed path whose effect is unknown or that is outside the namespace, or null if there is none. */
    public @Nullable String unclassifiedPath(String namespace) {
        for (Change change : changes) {
            if (change instanceof Change.OfNode node) {
                String path = node.path();
                String owner = DataTree.namespaceOf(path);
                boolean known = ZPath.isAtOrBelow(path, ConfigKey.ROOT)
                        || stores.storeOf(path) != null
                        || METADATA.stream().anyMatch(root -> ZPath.isAtOrBelow(path, root));
                if (!known || (owner != null && !owner.equals(namespace))) {
                    return path;
                }
            }
        }
        return null;
    }

    /** @param overridden whether the request bypasses review */
    public Urgency urgency(boolean overridden) {
        if (!effects.isEmpty()) {
            return isCorrection(overridden) ? Urgency.CORRECTION : Urgency.ORDINARY;
        }
        Urgency urgency = records.isEmpty() ? Urgency.ORDINARY : Urgency.WITHDRAWAL;
        for (PendingChange record : records) {
            Urgency own = record.kind() == PendingChange.Kind.DRAFT
                    ? Urgency.ORDINARY
                    : switch (record.step()) {
                        case RESTRICTED, ENDED -> Urgency.WITHDRAWAL;
                        case UNCHANGED -> Urgency.CORRECTION;
                        case CREATED, WIDENED, CONTINUED -> Urgency.ORDINARY;
                    };
            urgency = own.compareTo(urgency) < 0 ? own : urgency;
        }
        return urgency;
    }

    private boolean mayAccompanyCorrection(PendingChange record) {
        return record.kind() == PendingChange.Kind.DRAFT || (rollback && record.step() == Step.ENDED);
    }

    /** An emergency publish bypasses review, or replaces values that a gray release or rollout is delivering. */
    private boolean isCorrection(boolean overridden) {
        long bytes = 0;
        for (Effect effect : effects) {
            byte[] value = effect.value();
            bytes += value == null ? 0 : value.length;
        }
        if (effects.size() > CORRECTION_KEYS_MAX
                || bytes > CORRECTION_BYTES_MAX
                || !records.stream().allMatch(this::mayAccompanyCorrection)) {
            return false;
        }
        String namespace = effects.get(0).key().namespace();
        Set<String> exposed = stores.exposedKeys(before, namespace);
        return effects.stream().allMatch(effect -> switch (effect.kind()) {
            case RESTORE -> true;
            case PUBLISH ->
                overridden
                        || (effect.key().namespace().equals(namespace)
                                && exposed.contains(effect.key().key()));
            case EXPOSE, SCHEDULE, STAGE -> false;
        });
    }
}
