package io.latchkey.zab.codec;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.StoredNode;
import io.latchkey.zab.tree.StoredNodes;
import io.latchkey.zab.tree.TreeDigest;
import io.latchkey.zab.tree.TreeLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Assembles a tree from its chunks. The chunks are retained, and leaves are materialized on first access. */
public final class TreeAssembler {
    private final NodeReader node = new NodeReader();
    private @Nullable TreeLoader loader;
    private long digest;
    private long sessionsLeft;

    /**
     * @param chunk the next chunk from {@link ChunkReader}, which must not be modified afterwards
     * @throws FormatException if the chunk is malformed or does not continue the previous one
     */
    public void add(byte[] chunk) {
        BinaryReader in = new BinaryReader(chunk);
        TreeLoader target = loader == null ? begin(in) : loader;
        try {
            while (in.hasMore()) {
                if (sessionsLeft != 0) {
                    sessionsLeft--;
                    target.session(session(in));
                    continue;
                }
                node.read(chunk, in);
                if (node.childCount() == 0 && !node.definesAcl()) {
                    target.leaf(node);
                } else {
                    target.node(node.name(), node);
                }
            }
        } catch (IllegalArgumentException e) {
            throw malformedTree(e);
        }
    }

    private TreeLoader begin(BinaryReader in) {
        TreeLoader begun = new TreeLoader(in.fixed64(), new LazyNodes(node.newRereader()));
        digest = in.fixed64();
        sessionsLeft = in.varint();
        loader = begun;
        return begun;
    }

    private static Session session(BinaryReader in) {
        return new Session(in.fixed64(), in.sessionPassword(), in.signedInt(), in.signed());
    }

    /** @throws FormatException if the tree is incomplete or its digest does not match */
    public DataTree finish() {
        if (loader == null) {
            throw new FormatException("the tree has no header");
        }
        try {
            return loader.finish(digest);
        } catch (IllegalArgumentException e) {
            throw malformedTree(e);
        }
    }

    private static FormatException malformedTree(IllegalArgumentException e) {
        return new FormatException("invalid tree: " + e.getMessage());
    }

    /** @param like a reader for nodes that were already read once; it retains no chunk */
    private record LazyNodes(NodeReader like) implements StoredNodes {
        @Override
        public void read(List<byte[]> chunks, int offset, int count, Consumer<StoredNode> each) {
            NodeReader node = like.newRereader();
            int next = 0;
            BinaryReader in = new BinaryReader(chunks.get(next), offset);
            for (int i = 0; i < count; i++) {
                if (!in.hasMore()) {
                    in = new BinaryReader(chunks.get(++next));
                }
                node.read(chunks.get(next), in);
                each.accept(node);
            }
        }
    }

    /** Sequentially reads the nodes written by {@link TreeFormat.TreeWriter}, allocating only their names. */
    private static final class NodeReader implements StoredNode {
        /**
         * The ACLs read so far, in order. The first node with an ACL defines it, and later nodes refer to it by index.
         */
        private final List<List<Acl>> acls;

        private byte[] chunk = {};
        private int offset;
        private String name = "";
        private int dataEnd;
        private int dataLength;
        private List<Acl> acl = Acl.OPEN;
        private boolean definesAcl;
        private NodeKind kind = NodeKind.PERSISTENT;
        private long createCount;
        private long owner;
        private long czxid;
        private long mzxid;
        private long pzxid;
        private long ctime;
        private long mtime;
        private int version;
        private int aversion;
        private int childCount;

        NodeReader() {
            this(new ArrayList<>());
        }

        private NodeReader(List<List<Acl>> acls) {
            this.acls = acls;
        }

        /** Returns a reader for nodes that this one has already read. */
        NodeReader newRereader() {
            return new NodeReader(acls);
        }

        /**
         * Advances to the next node.
         *
         * @param in a reader over that chunk
         * @throws FormatException if the node is missing or malformed
         */
        void read(byte[] from, BinaryReader in) {
            chunk = from;
            offset = in.position();
            name = in.string();
            dataLength = in.skipNullableBytes();
            dataEnd = in.position();
            readAcl(in);
            kind = EnumCodes.kind(in);
            createCount = in.varint();
            owner = in.fixed64();
            czxid = in.signed();
            mzxid = in.signed();
            pzxid = in.signed();
            ctime = in.signed();
            mtime = in.signed();
            version = in.signedInt();
            aversion = in.signedInt();
            long children = in.varint();
            if (children < 0 || children > Integer.MAX_VALUE) {
                throw in.malformed("invalid child count " + children);
            }
            childCount = (int) children;
        }

        private void readAcl(BinaryReader in) {
            long number = in.varint();
            definesAcl = number == acls.size();
            if (definesAcl) {
                acls.add(in.acl());
            } else if (number < 0 || number > acls.size()) {
                throw in.malformed("reference to undefined ACL " + number);
            }
            acl = acls.get((int) number);
        }

        /**
         * Returns whether the node defines an ACL that other nodes refer to, and so cannot be read with {@link #newRereader}.
         */
        boolean definesAcl() {
            return definesAcl;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public byte[] chunk() {
            return chunk;
        }

        @Override
        public int offset() {
            return offset;
        }

        @Override
        public byte @Nullable [] data() {
            return dataLength < 0 ? null : Arrays.copyOfRange(chunk, dataEnd - dataLength, dataEnd);
        }

        @Override
        public int dataLength() {
            return Math.max(0, dataLength);
        }

        @Override
        public long contentHash() {
            return dataLength < 0
                    ? TreeDigest.content(acl)
                    : TreeDigest.content(chunk, dataEnd - dataLength, dataLength, acl);
        }

        @Override
        public List<Acl> acl() {
            return acl;
        }

        @Override
        public NodeKind kind() {
            return kind;
        }

        @Override
        public long createCount() {
            return createCount;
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
        public int childCount() {
            return childCount;
        }
    }
}
