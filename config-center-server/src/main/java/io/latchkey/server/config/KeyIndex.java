package io.latchkey.server.config;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists a namespace's keys, or a znode's children, in order. Sorting many names is slow, so the lists are cached, and
 * those of keys are then updated from the releases. Thread-safe.
 */
public final class KeyIndex {
    /** The maximum total number of names in each cache. */
    private static final int KEYS_MAX =
            (int) Math.min(1_000_000, MemoryBudget.ofProcess().heapBytes() / 2_048);

    /** By the znode of the latest release, or of the namespace if it has none. Znodes are immutable. */
    private final Cache<ZNode, List<String>> sorted = newCache();

    private final Cache<ZNode, List<String>> children = newCache();

    /**
     * A page of keys in lexicographic order.
     *
     * @param more whether more keys follow
     */
    public record Page(List<String> keys, boolean more) {}

    private record Folder(String prefix, ZNode node) {}

    private static Cache<ZNode, List<String>> newCache() {
        return Caffeine.newBuilder()
                .weakKeys()
                .maximumWeight(KEYS_MAX)
                .weigher((ZNode _, List<String> names) -> names.size() + 1)
                .executor(Runnable::run)
                .build();
    }

    /**
     * Returns the keys that follow {@code after}.
     *
     * @param after a key that need not exist, or empty for the first page
     * @param limit at least 1
     */
    public Page page(ConfigTree config, String namespace, String after, int limit) {
        List<String> keys = keys(config, namespace);
        int from = indexAfter(keys, after);
        int to = from + Math.min(keys.size() - from, limit);
        return new Page(keys.subList(from, to), to < keys.size());
    }

    /** Returns the keys in a folder and its subfolders, or all keys if it is empty. The folder may itself be a key. */
    public List<String> under(ConfigTree config, String namespace, String folder) {
        List<String> keys = keys(config, namespace);
        if (folder.isEmpty()) {
            return keys;
        }
        List<String> inside = keys.subList(indexAfter(keys, folder + "/"), indexOf(keys, folder + (char) ('/' + 1)));
        return config.has(new ConfigKey(namespace, folder))
                ? Stream.concat(Stream.of(folder), inside.stream()).toList()
                : inside;
    }

    /** Returns the sorted names of any znode's children that follow {@code after}. */
    public List<String> childrenAfter(ZNode parent, String after) {
        List<String> names =
                children.get(parent, _ -> parent.childNames().stream().sorted().toList());
        return names.subList(indexAfter(names, after), names.size());
    }

    /** Returns all keys of a namespace, for one-time use. */
    public static List<String> all(ConfigTree config, String namespace) {
        ZNode node = config.namespaceNode(namespace);
        return node == null ? List.of() : sort(node);
    }

    /** Returns the position of the first of the sorted keys that follows {@code key}. */
    public static int indexAfter(List<String> keys, String key) {
        return indexOf(keys, key + '\0');
    }

    /** Returns the position that the key has or would have. */
    private static int indexOf(List<String> keys, String key) {
        int at = Collections.binarySearch(keys, key);
        return at >= 0 ? at : -at - 1;
    }

    private List<String> keys(ConfigTree config, String namespace) {
        ZNode node = config.namespaceNode(namespace);
        if (node == null) {
            return List.of();
        }
        ZNode newest = ReleasedKeys.newest(config.tree(), namespace);
        if (newest == null) {
            return sorted.get(node, KeyIndex::sort);
        }
        ReleasedKeys released = ReleasedKeys.after(config.tree(), namespace, sorted.asMap()::containsKey);
        // A release may omit a deleted key whose history was evicted.
        if (released == null || config.prunedUpTo(namespace) > released.base().czxid()) {
            return sorted.get(newest, _ -> sort(node));
        }
        List<String> before = sorted.getIfPresent(released.base());
        List<String> now = sorted.get(
                newest, _ -> before == null ? sort(node) : updated(before, released.names(), config, namespace));
        if (!released.base().equals(newest)) {
            sorted.invalidate(released.base());
        }
        return now;
    }

    /** Copies the list only if keys were added or deleted. */
    private static List<String> updated(List<String> before, Set<String> changed, ConfigTree config, String namespace) {
        List<String> toggled = changed.stream()
                .filter(key -> config.has(new ConfigKey(namespace, key)) != Collections.binarySearch(before, key) >= 0)
                .sorted()
                .toList();
        if (toggled.isEmpty()) {
            return before;
        }
        List<String> now = new ArrayList<>(before.size() + toggled.size());
        int from = 0;
        for (String key : toggled) {
            int at = indexOf(before, key);
            now.addAll(before.subList(from, at));
            from = indexAfter(before, key);
            if (from == at) {
                now.add(key);
            }
        }
        now.addAll(before.subList(from, before.size()));
        return List.copyOf(now);
    }

    private static List<String> sort(ZNode namespace) {
        List<String> keys = new ArrayList<>();
        Deque<Folder> todo = new ArrayDeque<>();
        todo.add(new Folder("", namespace));
        Folder folder;
        while ((folder = todo.poll()) != null) {
            for (String name : folder.node().childNames()) {
                ZNode child = folder.node().child(name);
                if (child == null) {
                    continue;
                }
                if (child.data() != null) {
                    keys.add(folder.prefix() + name);
                }
                if (child.childCount() > 0) {
                    todo.add(new Folder(folder.prefix() + name + "/", child));
                }
            }
        }
        Collections.sort(keys);
        return List.copyOf(keys);
    }
}
