package io.latchkey.zab.tree;

import java.util.List;
import java.util.function.Consumer;

/** Rereads nodes that a {@link TreeLoader} recorded only by position. Thread-safe. */
public interface StoredNodes {
    /**
     * @param chunks the consecutive chunks that contain the nodes
     * @param offset the offset of the first node in the first chunk
     */
    void read(List<byte[]> chunks, int offset, int count, Consumer<StoredNode> each);
}
