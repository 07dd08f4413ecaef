package io.latchkey.zab.tree;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A run of a node's children with adjacent names, as stored in a snapshot. They stay serialized until first accessed,
 * which halves their memory and speeds up startup.
 */
final class PackedChildren {
    /** Kept small because the first access to a child deserializes the whole block. */
    static final int SIZE_MAX = 1_024;

    private sealed interface Form {}

    private record Serialized(StoredNodes source, List<byte[]> chunks, int offset) implements Form {}

    private record Materialized(String[] names, ZNode[] nodes) implements Form {}

    private final String first;
    private final String last;
    final int size;
    /** Two threads may materialize the nodes concurrently. The race is benign. */
    private volatile Form form;

    private PackedChildren(String first, String last, int size, Form form) {
        this.first = first;
        this.last = last;
        this.size = size;
        this.form = form;
    }

    /** Wraps materialized nodes in ascending name order. */
    static PackedChildren of(String[] names, ZNode[] nodes) {
        return new PackedChildren(names[0], names[names.length - 1], names.length, new Materialized(names, nodes));
    }

    /** Wraps serialized nodes that {@code source} can read. */
    static PackedChildren stored(
            String first, String last, int size, StoredNodes source, List<byte[]> chunks, int offset) {
        return new PackedChildren(first, last, size, new Serialized(source, List.copyOf(chunks), offset));
    }

    /** Returns a transient copy, so that nodes materialized through it are not retained by this block. */
    PackedChildren transientView() {
        return form instanceof Serialized ? new PackedChildren(first, last, size, form) : this;
    }

    /**
     * Returns a negative value if the name precedes this block, 0 if it is within its range, and a positive value if it
     * follows.
     */
    int compare(String name) {
        return name.compareTo(first) < 0 ? -1 : name.compareTo(last) > 0 ? 1 : 0;
    }

    @Nullable
    ZNode get(String name) {
        Materialized created = materialized();
        int at = Arrays.binarySearch(created.names, name);
        return at < 0 ? null : created.nodes[at];
    }

    List<String> names() {
        return Arrays.asList(materialized().names);
    }

    /** Visits the nodes that have children. Serialized nodes are leaves, so they are not materialized. */
    void forEachParent(Consumer<ZNode> action) {
        if (form instanceof Materialized created) {
            for (ZNode node : created.nodes) {
                if (node.childCount() > 0) {
                    action.accept(node);
                }
            }
        }
    }

    TrieChildren addedTo(TrieChildren children) {
        Materialized created = materialized();
        return children.with(created.names, created.nodes);
    }

    private Materialized materialized() {
        Form now = form;
        if (now instanceof Materialized created) {
            return created;
        }
        Materialized created = materialize((Serialized) now);
        form = created;
        return created;
    }

    private Materialized materialize(Serialized stored) {
        Materialized created = new Materialized(new String[size], new ZNode[size]);
        int[] next = {0};
        stored.source.read(stored.chunks, stored.offset, size, node -> {
            created.names[next[0]] = node.name();
            created.nodes[next[0]++] = ZNode.restored(node);
        });
        return created;
    }
}
