package io.latchkey.server.config;

import io.latchkey.zab.tree.ZNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;

/**
 * Lists a namespace's keys in sorted pages. Sorting a large namespace is slow, so the result is cached. Thread-safe.
 */
public final class KeyIndex {
    private final ChildrenCache<String> sorted = new ChildrenCache<>(KeyIndex::sort);

    /**
     * A page of keys in lexicographic order.
     *
     * @param more whether more keys follow
     */
    public record Page(List<String> keys, boolean more) {}

    private record Folder(String prefix, ZNode node) {}

    /**
     * Returns the keys that follow {@code after}.
     *
     * @param after a key that need not exist, or empty for the first page
     * @param limit at least 1
     */
    public Page page(ZNode namespace, String after, int limit) {
        String[] keys = sorted.of(namespace);
        int at = Arrays.binarySearch(keys, after);
        int from = at >= 0 ? at + 1 : -at - 1;
        int to = Math.min(keys.length, from + limit);
        return new Page(Collections.unmodifiableList(Arrays.asList(keys).subList(from, to)), to < keys.length);
    }

    /** Returns all keys of a namespace, for one-time use. */
    public static List<String> all(ConfigTree config, String namespace) {
        ZNode node = config.namespaceNode(namespace);
        return node == null ? List.of() : Arrays.asList(sort(node));
    }

    private static String[] sort(ZNode namespace) {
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
        String[] order = keys.toArray(String[]::new);
        Arrays.sort(order);
        return order;
    }
}
