package io.latchkey.server.config;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds a namespace's latest changes, with work in proportion to their number while the releases list them. */
public final class KeyChangeIndex {
    private static final Comparator<KeyChange> ORDER = Comparator.comparingLong(
                    (KeyChange change) -> change.revision().zxid())
            .thenComparing(change -> change.key().key());

    private KeyChangeIndex() {}

    /**
     * Returns the latest change of each key modified after a transaction, oldest first.
     *
     * @param max the maximum number of changes
     * @return empty if there are more, or if the history is incomplete, in which case the client must reload everything
     */
    public static Optional<List<KeyChange>> changesAfter(ConfigTree config, String namespace, long zxid, int max) {
        if (zxid < prunedUpTo(config, namespace)) {
            return Optional.empty();
        }
        Collection<@Nullable String> keys = keysAfter(config, namespace, zxid);
        return keys.size() > max ? Optional.empty() : resolve(config, namespace, keys.stream());
    }

    /**
     * Returns the keys whose last change was made by the given recent transaction.
     *
     * @param zxid the transaction, or 0 for the latest
     * @return empty if there are none
     */
    public static List<KeyChange> changedBy(ConfigTree config, String namespace, long zxid) {
        long wanted = zxid == 0 ? lastZxid(config, namespace) : zxid;
        Stream<@Nullable String> keys = keysAfter(config, namespace, wanted - 1).stream()
                .filter(key -> key != null && lastZxid(config, new ConfigKey(namespace, key)) == wanted);
        return resolve(config, namespace, keys).orElse(List.of());
    }

    /** Returns the latest change of each key that has a history, oldest first. */
    public static List<KeyChange> latest(ConfigTree config, String namespace) {
        return resolve(config, namespace, keysAfter(config, namespace, 0).stream())
                .orElse(List.of());
    }

    private static long lastZxid(ConfigTree config, String namespace) {
        ZNode release = ReleasedKeys.newest(config.tree(), namespace);
        return release != null
                ? release.czxid()
                : ConfigTree.children(config.tree().node(ConfigKey.historyPath(namespace)))
                        .mapToLong(ZNode::mzxid)
                        .max()
                        .orElse(0);
    }

    private static long lastZxid(ConfigTree config, ConfigKey key) {
        ZNode history = config.tree().node(key.historyPath());
        return history == null ? 0 : history.mzxid();
    }

    /** Returns the keys modified after a transaction, with null for a name that is too long for the history. */
    private static Collection<@Nullable String> keysAfter(ConfigTree config, String namespace, long zxid) {
        ReleasedKeys released = ReleasedKeys.after(config.tree(), namespace, release -> release.czxid() <= zxid);
        if (released != null) {
            return Collections.unmodifiableSet(released.names());
        }
        List<@Nullable String> keys = new ArrayList<>();
        ZNode histories = config.tree().node(ConfigKey.historyPath(namespace));
        if (histories != null) {
            for (String name : histories.childNames()) {
                ZNode history = histories.child(name);
                if (history != null && history.mzxid() > zxid) {
                    keys.add(HistoryKeyEncoder.keyOf(name));
                }
            }
        }
        return keys;
    }

    private static Optional<List<KeyChange>> resolve(
            ConfigTree config, String namespace, Stream<@Nullable String> keys) {
        List<KeyChange> changes = new ArrayList<>();
        for (String name : keys.toList()) {
            KeyChange change = name == null ? null : KeyChange.of(config, new ConfigKey(namespace, name));
            if (change == null) {
                return Optional.empty();
            }
            changes.add(change);
        }
        changes.sort(ORDER);
        return Optional.of(changes);
    }

    /** Returns the zxid up to which deletions may be missing from the history. */
    static long prunedUpTo(ConfigTree config, String namespace) {
        ZNode line = config.tree().node(HistoryLayout.deletedPath(namespace));
        byte[] zxid = line == null ? null : line.data();
        long evicted = zxid == null ? 0 : Long.parseLong(new String(zxid, StandardCharsets.US_ASCII));
        return Math.max(evicted, PurgeWatermark.of(config.tree(), namespace));
    }
}
