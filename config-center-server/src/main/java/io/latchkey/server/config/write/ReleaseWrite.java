package io.latchkey.server.config.write;

import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyConflict;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.KeyedMessage;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.config.release.ReleaseMetadata;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.zab.tree.Request;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Changes several keys of a namespace atomically. */
public sealed interface ReleaseWrite extends ConfigWrite {
    /** The transaction size limit, minus overhead. Each value counts twice: as the value and in its revision. */
    int BYTES_MAX = 3_100_000;
    /** The overhead per changed key, in addition to its name and value: revision, release and audit record. */
    int BYTES_OF_KEY = 900;

    String LOOK_AGAIN = "Review the current versions and retry";

    @Override
    default boolean isExpensive() {
        return true;
    }

    /** The share of one edit in {@link #BYTES_MAX}. */
    static long bytes(KeyWrite edit, int noteBytes) {
        byte[] value = edit.value();
        return bytes(edit.key().key(), value == null ? 0 : value.length, noteBytes);
    }

    static long bytes(String key, int valueBytes, int noteBytes) {
        return BYTES_OF_KEY + 2L * noteBytes + 6L * key.length() + 2L * valueBytes;
    }

    /** Plans the edits as one release. */
    static List<Request> requests(ConfigTree config, List<KeyWrite> edits, Provenance by) {
        int noteBytes = by.noteBytes();
        List<KeyConflict> conflicts = new ArrayList<>(0);
        long bytes = 0;
        for (KeyWrite edit : edits) {
            ConfigKeyEntry present = config.get(edit.key());
            if (!edit.condition().holds(present)) {
                int version = present == null ? 0 : present.newest().version();
                conflicts.add(new KeyConflict(edit.key().key(), version));
            }
            bytes += bytes(edit, noteBytes);
        }
        if (!conflicts.isEmpty()) {
            throw ConfigWriteException.changedSince(conflicts, LOOK_AGAIN);
        } else if (bytes > BYTES_MAX) {
            throw new ConfigWriteException(
                    ConfigFailureReason.TOO_LARGE,
                    "a release of these " + edits.size() + " keys requires " + bytes
                            + " bytes including history, which exceeds the limit of " + BYTES_MAX
                            + " bytes; split it into several releases");
        }
        return KeyWrite.requests(config, edits);
    }

    /** Returns an unconditional edit that sets the value, or null if the key already has it. */
    private static @Nullable KeyWrite edit(ConfigTree config, ConfigKey key, byte @Nullable [] value) {
        ConfigKeyEntry present = config.get(key);
        if (present == null) {
            return value == null ? null : new KeyWrite(key, value, WriteCondition.ABSENT);
        }
        return Arrays.equals(present.value(), value)
                ? null
                : new KeyWrite(
                        key, value, WriteCondition.version(present.newest().version()));
    }

    /**
     * Returns the release that must still be the newest when a rollback commits. The requests check only the keys that
     * they change, so this protects those that already have the wanted value.
     */
    private static int basis(ConfigTree config, String namespace, boolean skipsKeys) {
        return skipsKeys ? ReleaseStore.newest(config.tree(), namespace) : ReleaseMetadata.ANY;
    }

    /** Publishes the given edits. */
    record Publish(String namespace, List<KeyWrite> edits) implements ReleaseWrite {
        private static final int FEW = 10;
        private static final int SHORT = 100_000;

        public Publish {
            edits = List.copyOf(edits);
        }

        @Override
        public Collection<String> suppliedKeys() {
            return KeyWrite.names(edits);
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return KeyWrite.names(edits);
        }

        @Override
        public boolean isExpensive() {
            int bytes = 0;
            for (KeyWrite edit : edits) {
                byte[] value = edit.value();
                bytes += value == null ? 0 : value.length;
            }
            return edits.size() > FEW || bytes > SHORT;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            return new WritePlan(requests(config, edits, by));
        }
    }

    /**
     * Restores each key that a release changed to its previous value.
     *
     * @param force whether to include keys that have changed again since
     * @param seen the later live versions (0 for none) that the caller has reviewed, and that are discarded without force
     */
    record Undo(String namespace, int release, boolean force, Map<String, Integer> seen, ReleaseSplitter splitter)
            implements ReleaseWrite {
        public Undo {
            seen = Collections.unmodifiableMap(new TreeMap<>(seen)); // Map.copyOf is quadratic for similar hash codes.
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            Release undone = ReleaseStore.of(config.tree(), namespace).get(release);
            return undone == null
                    ? List.of()
                    : undone.items().stream().map(Release.Item::key).toList();
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            splitter.reset();
            Release undone = PointInTimeView.find(ReleaseStore.of(config.tree(), namespace), namespace, release);
            if (undone.unnamed() > 0) {
                throw new ConfigWriteException(
                        ConfigFailureReason.HISTORY_GONE,
                        "release " + release + " changed " + undone.unnamed()
                                + " more keys than its record lists, so it cannot be undone; restore the namespace to release "
                                + (release - 1) + " instead");
            }
            List<KeyConflict> conflicts = new ArrayList<>(0);
            List<KeyWrite> edits = new ArrayList<>();
            boolean skipsKeys = false;
            for (Release.Item item : undone.items()) {
                ConfigKey key = new ConfigKey(namespace, item.key());
                int version = config.version(key);
                ConfigKeyEntry before = before(config, namespace, undone, item);
                KeyWrite edit = edit(config, key, before == null ? null : before.value());
                boolean changedSince = version != item.version() || undone.revision(config, key, version) == null;
                boolean alreadyUndone = edit == null && splitter.isEnabled();
                boolean accepted = force || seen.getOrDefault(item.key(), -1) == config.liveVersion(key);
                if (changedSince && !accepted && !alreadyUndone) {
                    conflicts.add(new KeyConflict(item.key(), config.has(key) ? version : 0));
                }
                if (edit != null) {
                    splitter.offer(edits, edit, by.noteBytes());
                } else {
                    skipsKeys = true;
                }
            }
            if (!conflicts.isEmpty()) {
                throw ConfigWriteException.changedSince(
                        conflicts, "To discard those updates too, force the rollback of release " + release);
            }
            ReleaseMetadata mark = ReleaseMetadata.rollback(release, basis(config, namespace, skipsKeys));
            return new WritePlan(requests(config, edits, by), mark);
        }

        /** Returns the key as it was before the release, or null if it was absent. */
        public static @Nullable ConfigKeyEntry before(
                ConfigTree config, String namespace, Release undone, Release.Item item) {
            ConfigKey key = new ConfigKey(namespace, item.key());
            KeyChange stored = undone.revision(config, key, item.before());
            if (stored == null && item.before() > 0) {
                throw new ConfigWriteException(
                        ConfigFailureReason.HISTORY_GONE,
                        KeyedMessage.EMPTY
                                .about(
                                        key.key(),
                                        "version " + item.before() + " of key '" + key.key() + "'",
                                        "the previous value of a key that you cannot read")
                                .text(" is no longer retained"));
            }
            byte[] value = stored == null ? null : stored.value();
            return stored != null && value != null ? new ConfigKeyEntry(key, value, stored.revision()) : null;
        }
    }

    /**
     * Restores keys to their values at a point in time, and deletes those that did not exist then.
     *
     * @param seen the keys with their expected live versions (0 for none), or empty to restore all keys unconditionally
     * @param writesAll whether the caller may write every key of the namespace
     */
    record RestoreToPoint(
            String namespace,
            PointInTime moment,
            Map<String, Integer> seen,
            boolean writesAll,
            ReleaseSplitter splitter)
            implements ReleaseWrite {
        public RestoreToPoint {
            seen = Collections.unmodifiableMap(new TreeMap<>(seen)); // Map.copyOf is quadratic for similar hash codes.
        }

        @Override
        public Collection<String> keys(ConfigTree config) {
            return KeyWrite.names(differences(config, seen.keySet()));
        }

        /** A list of keys restores the whole namespace if it omits none that differs, which is what the admin UI sends. */
        @Override
        public @Nullable NamespaceReset reset(ConfigTree config) {
            return seen.isEmpty() || (writesAll && listsAllDifferences(config)) ? NamespaceReset.RESTORED : null;
        }

        private boolean listsAllDifferences(ConfigTree config) {
            try {
                return seen.keySet().containsAll(KeyWrite.names(differences(config, Set.of())));
            } catch (ConfigWriteException e) {
                if (e.reason() != ConfigFailureReason.HISTORY_GONE) {
                    throw e;
                }
                return false; // Only some keys can still be restored.
            }
        }

        /** @param among the keys to compare, or empty for all */
        private List<KeyWrite> differences(ConfigTree config, Set<String> among) {
            PointInTimeView past = PointInTimeView.of(config, namespace, moment);
            Set<String> keys = new TreeSet<>(among);
            if (among.isEmpty()) {
                keys.addAll(past.deletedSince());
                keys.addAll(KeyIndex.all(config, namespace));
            }
            List<KeyWrite> differences = new ArrayList<>();
            for (String name : keys) {
                ConfigKey key = new ConfigKey(namespace, name);
                ConfigKeyEntry then = past.get(key);
                KeyWrite edit = edit(config, key, then == null ? null : then.value());
                if (edit != null) {
                    differences.add(edit);
                }
            }
            return differences;
        }

        @Override
        public WritePlan plan(ConfigTree config, Provenance by) {
            splitter.reset();
            List<KeyWrite> edits = new ArrayList<>();
            int noteBytes = by.noteBytes();
            differences(config, seen.keySet()).forEach(edit -> splitter.offer(edits, edit, noteBytes));
            List<KeyConflict> conflicts = new ArrayList<>(0);
            new TreeMap<>(seen).forEach((name, version) -> {
                int live = config.liveVersion(new ConfigKey(namespace, name));
                if (version != live) {
                    conflicts.add(new KeyConflict(name, live));
                }
            });
            if (!conflicts.isEmpty()) {
                throw ConfigWriteException.changedSince(conflicts, LOOK_AGAIN);
            }
            int latest = basis(config, namespace, seen.isEmpty() || edits.size() < seen.size());
            int restores = moment instanceof PointInTime.AtRelease at && seen.isEmpty() && splitter.isComplete()
                    ? at.number()
                    : 0;
            ReleaseMetadata mark = ReleaseMetadata.rollback(restores, latest);
            return new WritePlan(requests(config, edits, by), mark);
        }
    }
}
