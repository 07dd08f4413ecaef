package io.latchkey.zab.tree;

import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Some children of a node, with neighbouring names, as a snapshot has them. As long as nobody asks for them, they stay
 * bytes. That takes half of the memory, and a server starts faster.
 */
final class PackedChildren {
    /** The first reader of a child has to wait until the whole block is read, so a block is small. */
    static final int SIZE_MAX = 1_024;

    private sealed interface Form {}

    private record Stored(StoredNodes source, List<byte[]> chunks, int offset) implements Form {}

    private record Made(String[] names, ZNode[] nodes) implements Form {}

    private final String first;
    private final String last;
    final int size;
    /** Two threads may make the same nodes at the same time; either result will do. */
    private volatile Form form;

    private PackedChildren(String first, String last, int size, Form form) {
        this.first = first;
        this.last = last;
        this.size = size;
        this.form = form;
    }

    /** Nodes that are made, by rising names. */
    static PackedChildren of(String[] names, ZNode[] nodes) {
        return new PackedChildren(names[0], names[names.length - 1], names.length, new Made(names, nodes));
    }

    /** Nodes that {@code source} can read, see there. */
    static PackedChildren stored(
            String first, String last, int size, StoredNodes source, List<byte[]> chunks, int offset) {
        return new PackedChildren(first, last, size, new Stored(source, List.copyOf(chunks), offset));
    }

    /** The same block; what is made of its bytes for the one that is returned is not kept here. */
    PackedChildren passing() {
        return form instanceof Stored ? new PackedChildren(first, last, size, form) : this;
    }

    /** Less than 0 if the name comes before this block, 0 if it may be in it, more than 0 if it comes later. */
    int compare(String name) {
        return name.compareTo(first) < 0 ? -1 : name.compareTo(last) > 0 ? 1 : 0;
    }

    @Nullable
    ZNode get(String name) {
        Made made = made();
        int at = Arrays.binarySearch(made.names, name);
        return at < 0 ? null : made.nodes[at];
    }

    List<String> names() {
        return Arrays.asList(made().names);
    }

    /** What is stored has no children, and is not made for this. */
    void forEachParent(Consumer<ZNode> action) {
        if (form instanceof Made made) {
            for (ZNode node : made.nodes) {
                if (node.childCount() > 0) {
                    action.accept(node);
                }
            }
        }
    }

    TrieChildren addedTo(TrieChildren children) {
        Made made = made();
        return children.with(made.names, made.nodes);
    }

    private Made made() {
        Form now = form;
        if (now instanceof Made made) {
            return made;
        }
        Made made = make((Stored) now);
        form = made;
        return made;
    }

    private Made make(Stored stored) {
        Made made = new Made(new String[size], new ZNode[size]);
        int[] next = {0};
        stored.source.read(stored.chunks, stored.offset, size, node -> {
            made.names[next[0]] = node.name();
            made.nodes[next[0]++] = ZNode.restored(node);
        });
        return made;
    }
}
