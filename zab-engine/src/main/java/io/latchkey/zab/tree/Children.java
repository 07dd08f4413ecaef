package io.latchkey.zab.tree;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The immutable children of a node, by name. */
sealed interface Children permits Children.FewChildren, StoredChildren, TrieChildren {
    Children NONE = FewChildren.NONE;

    @Nullable
    ZNode get(String name);

    @Nullable
    ZNode get(PathPart name);

    int size();

    /** Returns the names in no particular order. */
    Collection<String> names();

    /** Returns a copy with the child added or replaced. */
    Children putting(String name, ZNode child);

    /** Returns a copy with an existing child replaced. */
    Children replacing(PathPart name, ZNode child);

    Children removing(String name);

    /** Visits the children that have children of their own, in no particular order. */
    void forEachParent(Consumer<ZNode> action);

    /** See {@link ZNode#passing}. */
    Children transientView();

    /** A few children in an array. An update copies a third as much as a map would. */
    final class FewChildren implements Children {
        static final int SIZE_MAX = 16;
        static final FewChildren NONE = new FewChildren(new String[0], new ZNode[0]);

        private final String[] names;
        private final ZNode[] nodes;

        private FewChildren(String[] names, ZNode[] nodes) {
            this.names = names;
            this.nodes = nodes;
        }

        /** @param name a {@link String} or a {@link PathPart} */
        private int indexOf(Object name) {
            for (int i = 0; i < names.length; i++) {
                if (name.equals(names[i])) {
                    return i;
                }
            }
            return -1;
        }

        private @Nullable ZNode find(Object name) {
            int at = indexOf(name);
            return at < 0 ? null : nodes[at];
        }

        @Override
        public @Nullable ZNode get(String name) {
            return find(name);
        }

        @Override
        public @Nullable ZNode get(PathPart name) {
            return find(name);
        }

        @Override
        public int size() {
            return names.length;
        }

        @Override
        public Collection<String> names() {
            return Collections.unmodifiableList(Arrays.asList(names));
        }

        @Override
        public Children putting(String name, ZNode child) {
            int at = indexOf(name);
            if (at >= 0) {
                return replacing(at, child);
            } else if (names.length == SIZE_MAX) {
                return TrieChildren.EMPTY.with(names, nodes).putting(name, child);
            }
            String[] moreNames = Arrays.copyOf(names, names.length + 1);
            ZNode[] more = Arrays.copyOf(nodes, nodes.length + 1);
            moreNames[names.length] = name;
            more[nodes.length] = child;
            return new FewChildren(moreNames, more);
        }

        @Override
        public Children replacing(PathPart name, ZNode child) {
            return replacing(indexOf(name), child);
        }

        private Children replacing(int at, ZNode child) {
            ZNode[] changed = nodes.clone();
            changed[at] = child;
            return new FewChildren(names, changed);
        }

        @Override
        public Children removing(String name) {
            int at = indexOf(name);
            if (at < 0) {
                return this;
            } else if (names.length == 1) {
                return NONE;
            }
            int last = names.length - 1;
            String[] lessNames = Arrays.copyOf(names, last);
            ZNode[] less = Arrays.copyOf(nodes, last);
            if (at < last) { // Move the last child into the vacated slot.
                lessNames[at] = names[last];
                less[at] = nodes[last];
            }
            return new FewChildren(lessNames, less);
        }

        @Override
        public void forEachParent(Consumer<ZNode> action) {
            for (ZNode child : nodes) {
                if (child.childCount() > 0) {
                    action.accept(child);
                }
            }
        }

        @Override
        public Children transientView() {
            return this;
        }
    }
}
