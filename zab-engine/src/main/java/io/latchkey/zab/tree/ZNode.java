package io.latchkey.zab.tree;

import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An immutable tree node: data, ACL, Stat and children. */
public final class ZNode implements NodeView {
    private final byte @Nullable [] data;
    private final List<Acl> acl;
    private final NodeKind kind;
    private final int version;
    private final int aversion;
    private final long owner;
    private final long czxid;
    private final long mzxid;
    private final long pzxid;
    private final long ctime;
    private final long mtime;
    private final long creates;
    /** The hash of the data and ACL. Cached because a child change alters this node's digest but neither of them. */
    private final long contentHash;

    private final Children children;

    private ZNode(Fields f) {
        data = f.data;
        acl = f.acl;
        kind = f.kind;
        version = f.version;
        aversion = f.aversion;
        owner = f.owner;
        czxid = f.czxid;
        mzxid = f.mzxid;
        pzxid = f.pzxid;
        ctime = f.ctime;
        mtime = f.mtime;
        creates = f.creates;
        contentHash = f.contentHash;
        children = f.children;
    }

    /** Avoids allocating {@link Fields} where nodes are copied in bulk: along a changed path, and from a snapshot. */
    private ZNode(NodeView n, Children children) {
        data = n.data();
        acl = n.acl();
        kind = n.kind();
        version = n.version();
        aversion = n.aversion();
        owner = n.owner();
        czxid = n.czxid();
        mzxid = n.mzxid();
        pzxid = n.pzxid();
        ctime = n.ctime();
        mtime = n.mtime();
        creates = n.createCount();
        contentHash = n.contentHash();
        this.children = children;
    }

    /** Returns the data, which may be null. The array is shared and must not be modified. */
    @Override
    public byte @Nullable [] data() {
        return data;
    }

    @Override
    public List<Acl> acl() {
        return acl;
    }

    @Override
    public NodeKind kind() {
        return kind;
    }

    public Stat stat() {
        int length = data == null ? 0 : data.length;
        int count = children.size();
        return new Stat(
                czxid,
                mzxid,
                ctime,
                mtime,
                version,
                (int) (2 * creates - count),
                aversion,
                owner,
                length,
                count,
                pzxid);
    }

    @Override
    public int childCount() {
        return children.size();
    }

    /** Returns the child names in no particular order. */
    public Collection<String> childNames() {
        return children.names();
    }

    public @Nullable ZNode child(String name) {
        return children.get(name);
    }

    @Nullable
    ZNode child(PathPart name) {
        return children.get(name);
    }

    @Override
    public long createCount() {
        return creates;
    }

    /** Calls {@code action} for each child that has children, in no particular order. */
    public void forEachParent(Consumer<ZNode> action) {
        children.forEachParent(action);
    }

    /**
     * Returns a view for a one-time traversal of the children. Children that it materializes from a snapshot are not
     * retained.
     */
    public ZNode passing() {
        Children once = children.transientView();
        return once == children ? this : withChildren(once);
    }

    @Override
    public int version() {
        return version;
    }

    @Override
    public int aversion() {
        return aversion;
    }

    @Override
    public long owner() {
        return owner;
    }

    @Override
    public long czxid() {
        return czxid;
    }

    @Override
    public long mzxid() {
        return mzxid;
    }

    @Override
    public long pzxid() {
        return pzxid;
    }

    @Override
    public long ctime() {
        return ctime;
    }

    @Override
    public long mtime() {
        return mtime;
    }

    @Override
    public int dataLength() {
        return data == null ? 0 : data.length;
    }

    @Override
    public long contentHash() {
        return contentHash;
    }

    /** Returns this node's contribution to the tree digest. {@code pathHash} comes from {@link TreeDigest#path}. */
    long digest(long pathHash) {
        return TreeDigest.node(pathHash, this);
    }

    /** Returns a copy with the named child replaced. */
    ZNode withReplaced(PathPart name, ZNode child) {
        return withChildren(children.replacing(name, child));
    }

    /** Returns a copy with an additional child that does not count as created. */
    ZNode withChild(String name, ZNode child) {
        return withChildren(children.putting(name, child));
    }

    ZNode withCreated(String name, ZNode child, long zxid) {
        Fields f = new Fields(this);
        f.children = children.putting(name, child);
        f.creates = creates + 1;
        f.pzxid = zxid;
        return new ZNode(f);
    }

    ZNode withDeleted(String name, long zxid) {
        Fields f = new Fields(this);
        f.children = children.removing(name);
        f.pzxid = zxid;
        return new ZNode(f);
    }

    ZNode withData(byte @Nullable [] newData, int newVersion, long zxid, long timeMs) {
        Fields f = new Fields(this);
        f.data = newData;
        f.version = newVersion;
        f.mzxid = zxid;
        f.mtime = timeMs;
        f.contentHash = TreeDigest.content(newData, acl);
        return new ZNode(f);
    }

    ZNode withAcl(List<Acl> newAcl, int newVersion) {
        Fields f = new Fields(this);
        f.acl = newAcl;
        f.aversion = newVersion;
        f.contentHash = TreeDigest.content(data, newAcl);
        return new ZNode(f);
    }

    static ZNode created(Txn.Create txn, List<Acl> acl, long zxid, long timeMs) {
        Fields f = new Fields(txn.data(), acl, txn.kind());
        f.owner = txn.ephemeralOwner();
        f.czxid = zxid;
        f.mzxid = zxid;
        f.pzxid = zxid;
        f.ctime = timeMs;
        f.mtime = timeMs;
        return new ZNode(f);
    }

    /** Creates a node from a snapshot, without its children. */
    static ZNode restored(NodeView stored) {
        return new ZNode(stored, Children.NONE);
    }

    ZNode withChildren(Children all) {
        return new ZNode(this, all);
    }

    /** Constructor arguments, which live only for one call. */
    private static final class Fields {
        private byte @Nullable [] data;
        private List<Acl> acl;
        private final NodeKind kind;
        private int version;
        private int aversion;
        private long owner;
        private long czxid;
        private long mzxid;
        private long pzxid;
        private long ctime;
        private long mtime;
        private long creates;
        private long contentHash;
        private Children children;

        Fields(byte @Nullable [] data, List<Acl> acl, NodeKind kind) {
            this.data = data;
            this.acl = acl;
            this.kind = kind;
            this.contentHash = TreeDigest.content(data, acl);
            this.children = Children.NONE;
        }

        Fields(ZNode n) {
            data = n.data;
            acl = n.acl;
            kind = n.kind;
            version = n.version;
            aversion = n.aversion;
            owner = n.owner;
            czxid = n.czxid;
            mzxid = n.mzxid;
            pzxid = n.pzxid;
            ctime = n.ctime;
            mtime = n.mtime;
            creates = n.creates;
            contentHash = n.contentHash;
            children = n.children;
        }
    }
}
