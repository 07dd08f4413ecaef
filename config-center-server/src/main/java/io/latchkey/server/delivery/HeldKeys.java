package io.latchkey.server.delivery;

import io.latchkey.protocol.LostKeys;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keys of one namespace for which a subscriber has values. A subscriber drops whatever a full snapshot omits, so every
 * transport sends one only if these keys pass the {@link #check}.
 *
 * @param names sorted and distinct
 */
public record HeldKeys(List<String> names) {
    public static final HeldKeys NONE = new HeldKeys(List.of());

    private static final int SAMPLE_CHARACTERS = 2_000;
    private static final int GRAY_EVENTS_MAX = 100;

    public static HeldKeys of(Collection<String> names) {
        return new HeldKeys(names.stream().sorted().distinct().toList());
    }

    /** Returns a {@link #sample} of the published keys that match. Scans the namespace. */
    public static HeldKeys matching(DataTree tree, String namespace, Predicate<String> matches) {
        List<String> keys = KeyIndex.all(new ConfigTree(tree), namespace);
        return new HeldKeys(keys.stream().filter(matches).toList()).sample();
    }

    /**
     * Returns why a snapshot of this tree must be withheld, or null if each key is readable and either exists or may
     * have been deleted. Permissions are checked first, so the result does not reveal whether a hidden key exists.
     */
    public @Nullable Withheld check(DataTree tree, String namespace, Predicate<String> mayRead) {
        if (!names.stream().allMatch(mayRead)) {
            return Withheld.DENIED;
        }
        List<String> lost = lost(tree, namespace);
        return lost.isEmpty() ? null : Withheld.lost(lost);
    }

    private List<String> lost(DataTree tree, String namespace) {
        ConfigTree config = new ConfigTree(tree);
        List<String> unknown = new ArrayList<>();
        for (String name : names) {
            ConfigKey key = new ConfigKey(namespace, name);
            if (!config.has(key) && config.version(key) == 0) {
                unknown.add(name);
            }
        }
        if (unknown.isEmpty() || !remembersAllKeys(tree, namespace)) {
            return List.of();
        }
        return unknown.stream()
                .filter(mayHaveBeenGray(tree, namespace).negate())
                .limit(LostKeys.REPORTED_MAX)
                .toList();
    }

    /** Returns whether the namespace has never had a key in this cluster, so that any held key would be lost. */
    public static boolean isUnknown(DataTree tree, String namespace) {
        return tree.node(ConfigKey.historyPath(namespace)) == null
                && GrayReleaseStore.changedAt(tree, namespace) == 0
                && remembersAllKeys(tree, namespace);
    }

    /** Returns whether the cluster started from a backup or an import, by any release. */
    private static boolean isRestored(DataTree tree) {
        return RestoreMarker.invalidatesCache(tree, 1);
    }

    /** A restore deliberately discards later keys, and the history of deleted keys is eventually evicted. */
    private static boolean remembersAllKeys(DataTree tree, String namespace) {
        return !isRestored(tree) && new ConfigTree(tree).prunedUpTo(namespace) == 0;
    }

    /** A gray release can deliver keys that are never published. */
    private static Predicate<String> mayHaveBeenGray(DataTree tree, String namespace) {
        GrayHistory history = new GrayHistory(tree, namespace);
        if (history.newest() == 0) {
            boolean unrecorded = GrayReleaseStore.changedAt(tree, namespace) > 0; // In data from earlier releases.
            return key -> unrecorded;
        } else if (history.oldest() > 1 || history.newest() > GRAY_EVENTS_MAX) {
            return key -> true;
        }
        Set<String> recorded = new HashSet<>();
        for (GrayEvent event : history.events().toList()) {
            if (event.gray().keys().size() < event.gray().keyCount()) {
                return key -> true;
            }
            recorded.addAll(event.gray().keys());
        }
        return recorded::contains;
    }

    public HeldKeys and(HeldKeys others) {
        return of(Stream.concat(names.stream(), others.names.stream()).toList());
    }

    /** Returns a {@link #sample} of the keys that the subscriber holds after these changes. */
    public HeldKeys after(List<KeyChange> changes) {
        Set<String> keys = new HashSet<>(names);
        boolean changed = false;
        for (KeyChange change : changes) {
            changed |= change.isDeletion()
                    ? keys.remove(change.key().key())
                    : keys.add(change.key().key());
        }
        return changed ? of(keys).sample() : this;
    }

    /**
     * Returns about {@value #SAMPLE_CHARACTERS} characters of names. Rules match prefixes, so it prefers the first key
     * of each prefix, shortest prefixes first.
     */
    public HeldKeys sample() {
        int[] shared = new int[names.size()];
        for (int i = 1; i < shared.length; i++) {
            shared[i] = commonPrefix(names.get(i - 1), names.get(i));
        }
        List<Integer> preferred = IntStream.range(0, shared.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> shared[i]))
                .toList();
        List<String> sample = new ArrayList<>();
        int left = SAMPLE_CHARACTERS;
        for (int i : preferred) {
            if (names.get(i).length() < left) {
                sample.add(names.get(i));
                left -= names.get(i).length() + 1;
            }
        }
        return of(sample);
    }

    private static int commonPrefix(String a, String b) {
        int length = 0;
        while (length < Math.min(a.length(), b.length()) && a.charAt(length) == b.charAt(length)) {
            length++;
        }
        return length;
    }
}
