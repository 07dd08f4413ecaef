package io.latchkey.server.config;

import io.latchkey.protocol.HistoryKeyEncoder;
import io.latchkey.zab.tree.ZNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Indexes each namespace's keys by their last change, for clients that catch up after a disconnect. When a server
 * fails, all of its clients do this at the same time. Thread-safe.
 */
public final class KeyChangeIndex {
    private static final Comparator<LastChange> ORDER =
            Comparator.comparingLong(LastChange::zxid).thenComparing(LastChange::history);

    private final ChildrenCache<LastChange> ordered = new ChildrenCache<>(KeyChangeIndex::order);

    /** The name of a key's history and the zxid of its last addition. */
    private record LastChange(String history, long zxid) {}

    /**
     * Returns the latest change of each key modified after a transaction, oldest first.
     *
     * @param max the maximum number of changes
     * @return empty if there are more, or if the history is incomplete, in which case the client must reload everything
     */
    public Optional<List<KeyChange>> changesAfter(ConfigTree config, String namespace, long zxid, int max) {
        if (zxid < prunedUpTo(config, namespace)) {
            return Optional.empty();
        }
        ZNode histories = config.tree().node(ConfigKey.historyPath(namespace));
        if (histories == null) {
            return Optional.of(List.of());
        }
        LastChange[] all = ordered.of(histories);
        // The empty name sorts first.
        int from = -Arrays.binarySearch(all, new LastChange("", zxid + 1), ORDER) - 1;
        return all.length - from > max
                ? Optional.empty()
                : resolve(config, namespace, Arrays.asList(all).subList(from, all.length));
    }

    /**
     * Returns the keys whose last change was made by the given recent transaction.
     *
     * @param zxid the transaction, or 0 for the latest
     * @return empty if there are none
     */
    public List<KeyChange> changedBy(ConfigTree config, String namespace, long zxid) {
        ZNode histories = config.tree().node(ConfigKey.historyPath(namespace));
        LastChange[] all = histories == null ? new LastChange[0] : ordered.of(histories);
        if (all.length == 0) {
            return List.of();
        }
        long wanted = zxid == 0 ? all[all.length - 1].zxid() : zxid;
        int from = -Arrays.binarySearch(all, new LastChange("", wanted), ORDER) - 1;
        int to = -Arrays.binarySearch(all, new LastChange("", wanted + 1), ORDER) - 1;
        return resolve(config, namespace, Arrays.asList(all).subList(from, to)).orElse(List.of());
    }

    /** Returns the latest change of each key that has a history, oldest first. */
    public List<KeyChange> latest(ConfigTree config, String namespace) {
        ZNode histories = config.tree().node(ConfigKey.historyPath(namespace));
        return histories == null
                ? List.of()
                : resolve(config, namespace, Arrays.asList(ordered.of(histories)))
                        .orElse(List.of());
    }

    private static LastChange[] order(ZNode histories) {
        List<LastChange> touched = new ArrayList<>(histories.childCount());
        for (String name : histories.childNames()) {
            ZNode history = histories.child(name);
            if (history != null) {
                touched.add(new LastChange(name, history.stat().mzxid()));
            }
        }
        touched.sort(ORDER);
        return touched.toArray(LastChange[]::new);
    }

    private static Optional<List<KeyChange>> resolve(ConfigTree config, String namespace, List<LastChange> touched) {
        List<KeyChange> changes = new ArrayList<>(touched.size());
        for (LastChange one : touched) {
            String name = HistoryKeyEncoder.keyOf(one.history());
            KeyChange change = name == null ? null : KeyChange.of(config, new ConfigKey(namespace, name));
            if (change == null) {
                return Optional.empty();
            }
            changes.add(change);
        }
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
