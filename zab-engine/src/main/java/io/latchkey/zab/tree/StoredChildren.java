package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Children as a snapshot has them, in blocks; the first change to one of a block moves all of it to a map. */
final class StoredChildren implements Children {
    /**
     * Of more blocks no second copy is made: for a moment it would take more room than all of them do when they are
     * kept.
     */
    private static final int PASSING_BLOCKS_MAX = 16;

    /** By rising names. */
    private final PackedChildren[] blocks;

    /** How many children the blocks have. */
    private final int inBlocks;

    private final TrieChildren others;

    private StoredChildren(PackedChildren[] blocks, int inBlocks, TrieChildren others) {
        this.blocks = blocks;
        this.inBlocks = inBlocks;
        this.others = others;
    }

    /** @param blocks by rising names */
    static Children of(List<PackedChildren> blocks) {
        int size = 0;
        for (PackedChildren block : blocks) {
            size += block.size;
        }
        return size == 0
                ? Children.NONE
                : new StoredChildren(blocks.toArray(new PackedChildren[0]), size, TrieChildren.EMPTY);
    }

    @Override
    public @Nullable ZNode get(String name) {
        int at = blockOf(name);
        return at < 0 ? others.get(name) : blocks[at].get(name);
    }

    @Override
    public @Nullable ZNode get(PathPart name) {
        return get(name.toString());
    }

    @Override
    public int size() {
        return inBlocks + others.size();
    }

    @Override
    public Collection<String> names() {
        if (blocks.length == 1 && others.size() == 0) {
            return Collections.unmodifiableList(blocks[0].names());
        }
        List<String> names = new ArrayList<>(size());
        for (PackedChildren block : blocks) {
            names.addAll(block.names());
        }
        names.addAll(others.names());
        return Collections.unmodifiableList(names);
    }

    @Override
    public Children putting(String name, ZNode child) {
        int at = blockOf(name);
        return at < 0
                ? new StoredChildren(blocks, inBlocks, others.putting(name, child))
                : without(at).putting(name, child);
    }

    @Override
    public Children replacing(PathPart name, ZNode child) {
        return putting(name.toString(), child);
    }

    @Override
    public Children removing(String name) {
        int at = blockOf(name);
        return at < 0
                ? new StoredChildren(blocks, inBlocks, others.removing(name))
                : without(at).removing(name);
    }

    @Override
    public void forEachParent(Consumer<ZNode> action) {
        for (PackedChildren block : blocks) {
            block.forEachParent(action);
        }
        others.forEachParent(action);
    }

    @Override
    public Children passing() {
        if (blocks.length > PASSING_BLOCKS_MAX) {
            return this;
        }
        PackedChildren[] copies = new PackedChildren[blocks.length];
        Arrays.setAll(copies, i -> blocks[i].passing());
        return new StoredChildren(copies, inBlocks, others);
    }

    /** The same children, with those of a block in the map. */
    private Children without(int at) {
        TrieChildren more = blocks[at].addedTo(others);
        if (blocks.length == 1) {
            return more;
        }
        PackedChildren[] rest = new PackedChildren[blocks.length - 1];
        System.arraycopy(blocks, 0, rest, 0, at);
        System.arraycopy(blocks, at + 1, rest, at, rest.length - at);
        return new StoredChildren(rest, inBlocks - blocks[at].size, more);
    }

    /** The block that has the child if there is one; -1 if it can only be among the others. */
    private int blockOf(String name) {
        int low = 0;
        int high = blocks.length - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int side = blocks[middle].compare(name);
            if (side == 0) {
                return middle;
            } else if (side < 0) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return -1;
    }
}
