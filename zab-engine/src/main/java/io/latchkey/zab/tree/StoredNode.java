package io.latchkey.zab.tree;

/** A node in a snapshot. The reader reuses the instance for the next node. */
public interface StoredNode extends NodeView {
    String name();

    /** Returns the number of its children, which follow it. */
    @Override
    int childCount();

    /** Returns the chunk that contains the node, which must not be modified. */
    byte[] chunk();

    /** Returns the node's offset in the {@link #chunk}. */
    int offset();
}
