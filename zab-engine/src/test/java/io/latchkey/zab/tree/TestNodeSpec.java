package io.latchkey.zab.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A znode with arbitrary fields for a {@link TreeLoader}. The Stat's {@code numChildren} is the number of children that
 * follow.
 */
public record TestNodeSpec(byte @Nullable [] data, List<Acl> acl, NodeKind kind, long createCount, Stat stat)
        implements NodeView {

    /** Returns a loader for trees that consist only of such znodes. */
    public static TreeLoader loader(long zxid) {
        return new TreeLoader(zxid, (chunks, offset, count, each) -> {
            throw new AssertionError("unexpected write to storage");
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
