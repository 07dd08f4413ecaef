package io.latchkey.zab.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A node as a test wants it, for a {@link TreeLoader}; the Stat's {@code numChildren} says how many children follow.
 */
public record TestNodeSpec(byte @Nullable [] data, List<Acl> acl, NodeKind kind, long createCount, Stat stat)
        implements NodeView {

    /** For trees that are made of such nodes alone. */
    public static TreeLoader loader(long zxid) {
        return new TreeLoader(zxid, (chunks, offset, count, each) -> {
            throw new AssertionError("nothing is stored");
        });
    }

    @Override
    public int dataLength() {
        return data == null ? 0 : data.length;
    }

    @Override
    public int version() {
        return stat.version();
    }

    @Override
    public int aversion() {
        return stat.aversion();
    }

    @Override
    public long owner() {
        return stat.ephemeralOwner();
    }

    @Override
    public long czxid() {
        return stat.czxid();
    }

    @Override
    public long mzxid() {
        return stat.mzxid();
    }

    @Override
    public long pzxid() {
        return stat.pzxid();
    }

    @Override
    public long ctime() {
        return stat.ctime();
    }

    @Override
    public long mtime() {
        return stat.mtime();
    }

    @Override
    public int childCount() {
        return stat.numChildren();
    }

    @Override
    public long contentHash() {
        return TreeDigest.content(data, acl);
    }
}
