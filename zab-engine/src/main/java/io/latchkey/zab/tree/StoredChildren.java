package io.latchkey.zab.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Children loaded from a snapshot, in blocks. The first change to a child moves its whole block to a map. */
final class StoredChildren implements Children {
    /**
     * With more blocks, no transient copy is made, because it would temporarily use more memory than retaining all of
     * them.
     */
    private static final int TRANSIENT_BLOCKS_MAX = 16;

    /** In ascending name order. */
    private final PackedChildren[] blocks;

    /** The number of children in the blocks. */
    private final int inBlocks;

    private final TrieChildren unpacked;

    private StoredChildren(PackedChildren[] blocks, int inBlocks, TrieChildren unpacked) {
        this.blocks = blocks;
        this.inBlocks = inBlocks;
        this.unpacked = unpacked;
    }

    /** @param blocks in ascending name order */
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
        return at < 0 ? unpacked.get(name) : blocks[at].get(name);
    }

    @Override
    public @Nullable ZNode get(PathPart name) {
        return get(name.toString());
    }

    @Override
    public int size() {
        return inBlocks + unpacked.size();
    }

    @Override
    public Collection<String> names() {
        if (blocks.length == 1 && unpacked.size() == 0) {
            return Collections.unmodifiableList(blocks[0].names());
        }
        List<String> names = new ArrayList<>(size());
        for (PackedChildren block : blocks) {
            names.addAll(block.names());
        }
        names.addAll(unpacked.names());
        return Collections.unmodifiableList(names);
    }

    @Override
    public Children putting(String name, ZNode child) {
        int at = blockOf(name);
        return at < 0
                ? new StoredChildren(blocks, inBlocks, unpacked.putting(name, child))
                : unpackBlock(at).putting(name, child);
    }

    @Override
    public Children replacing(PathPart name, ZNode child) {
        return putting(name.toString(), child);
    }

    @Override
    public Children removing(String name) {
        int at = blockOf(name);
        return at < 0
                ? new StoredChildren(blocks, inBlocks, unpacked.removing(name))
                : unpackBlock(at).removing(name);
    }

    @Override
    public void forEachParent(Consumer<ZNode> action) {
        for (PackedChildren block : blocks) {
            block.forEachParent(action);
        }
        unpacked.forEachParent(action);
    }

    @Override
    public Children transientView() {
        if (blocks.length > TRANSIENT_BLOCKS_MAX) {
            return this;
        }
        PackedChildren[] copies = new PackedChildren[blocks.length];
        Arrays.setAll(copies, i -> blocks[i].transientView());
        return new StoredChildren(copies, inBlocks, unpacked);
    }

    /** Returns the same children with one block moved to the map. */
    private Children unpackBlock(int at) {
        TrieChildren more = blocks[at].addedTo(unpacked);
        if (blocks.length == 1) {
            return more;
        }
        PackedChildren[] rest = new PackedChildren[blocks.length - 1];
        System.arraycopy(blocks, 0, rest, 0, at);
        System.arraycopy(blocks, at + 1, rest, at, rest.length - at);
        return new StoredChildren(rest, inBlocks - blocks[at].size, more);
    }

    /** Returns the index of the block that would contain the child, or -1 if it can only be in the map. */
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
