package io.latchkey.zab.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a {@link ZNode} or a snapshot node, excluding its name and children. */
public interface NodeView {
    /** Returns the data, which may be null. */
    byte @Nullable [] data();

    /** Returns the data length, or 0 if the data is null. */
    int dataLength();

    List<Acl> acl();

    NodeKind kind();

    /** Returns the number of children ever created, which is the next sequence number. Never decreases. */
    long createCount();

    int version();

    int aversion();

    /** Returns the owning session's id, or 0 if the znode is not ephemeral. */
    long owner();

    long czxid();

    long mzxid();

    long pzxid();

    long ctime();

    long mtime();

    int childCount();

    /** Returns the {@link TreeDigest#content} hash of the data and ACL. */
    long contentHash();

    /** Returns whether this is a container that once had a child and is now empty. */
    default boolean isReapable() {
        return kind() == NodeKind.CONTAINER && createCount() > 0 && childCount() == 0;
    }
}
