package io.latchkey.zab.tree;

import io.latchkey.protocol.EntryName;
import io.latchkey.protocol.ZPath;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import kotlinx.collections.immutable.PersistentSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds a tree from its sessions and then its nodes, each followed by its children in name order. The input may come
 * from a corrupt file, so it is fully validated and invalid input causes an {@link IllegalArgumentException}. Not
 * thread-safe, and unusable after {@link #finish}.
 */
public final class TreeLoader {
    private final long zxid;
    private final StoredNodes source;
    private final Deque<OpenNode> open = new ArrayDeque<>();
    private final PersistentMap.Builder<Long, Session> sessions =
            ExtensionsKt.<Long, Session>persistentHashMapOf().builder();
    private final PersistentSet.Builder<String> reapable =
            ExtensionsKt.<String>persistentHashSetOf().builder();
    private final PersistentSet.Builder<String> timeToLivePaths =
            ExtensionsKt.<String>persistentHashSetOf().builder();
    private EphemeralIndex ephemerals = EphemeralIndex.EMPTY;
    private QueueIndex queues = QueueIndex.EMPTY;
    private NamespaceIndex namespaces = NamespaceIndex.EMPTY;
    private @Nullable ZNode root;
    private long digest;
    private int nodes;
    private long dataBytes;
    private long memoryBytes;
    private long sessionScopedBytes;

    /**
     * @param zxid the tree's zxid
     * @param source rereads the nodes passed to {@link #leaf} on first access
     */
    public TreeLoader(long zxid, StoredNodes source) {
        this.zxid = zxid;
        this.source = source;
    }

    public void session(Session session) {
        if (sessions.put(session.id(), session) != null) {
            throw new IllegalArgumentException("duplicate session " + Long.toHexString(session.id()));
        }
        digest += TreeDigest.session(session);
    }

    /** Adds a childless node, which stays serialized until it or a neighbor is accessed. */
    public void leaf(StoredNode node) {
        OpenNode above = open.peek();
        if (above == null) {
            node(node.name(), node);
            return;
        }
        above.checkNext(node.name());
        count(above, node.name(), node, NamespaceUse.NONE);
        above.children.leaf(node);
        closeCompleted();
    }

    /** @param node a node whose {@code childCount} gives the number of children that follow */
    public void node(String name, NodeView node) {
        if (node.childCount() < 0) {
            throw new IllegalArgumentException("negative child count");
        }
        OpenNode above = open.peek();
        if (above != null) {
            above.checkNext(name);
        } else if (root != null || !name.isEmpty()) {
            throw new IllegalArgumentException("znode " + name + " has no parent");
        }
        open.push(new OpenNode(name, node, above));
        closeCompleted();
    }

    private void closeCompleted() {
        while (!open.isEmpty() && open.element().missing == 0) {
            close(open.pop());
        }
    }

    private void close(OpenNode done) {
        ZNode node = done.whole();
        OpenNode above = done.above;
        if (!done.entries.isEmpty()) {
            queues = queues.loading(done.path(), done.entries);
        }
        if (done.leases > 0) {
            queues = queues.loadingLeases(done.path(), done.leases);
        }
        if (above == null) {
            root = node;
            count(TreeDigest.ROOT_PATH, 0, "", node);
        } else {
            count(above, done.name, node, done.below);
            above.children.node(done.name, node);
        }
    }

    private void count(OpenNode above, String name, NodeView node, NamespaceUse below) {
        int pathLength = above.pathLength + 1 + name.length();
        long pathHash = TreeDigest.path(above.pathHash, name);
        long memory = count(pathHash, pathLength, name, node);
        if (above.isInNamespace) {
            above.below = above.below.plus(below).plus(NamespaceUse.of(node, pathHash, memory));
        } else if (above.isAboveNamespaces) {
            NamespaceUse all = below.plus(NamespaceUse.of(node, pathHash, memory));
            namespaces = namespaces.plus(above.pathOf(name), all);
        }
        above.enter(name, node);
        if (TimeToLive.of(node.acl()) > 0) {
            timeToLivePaths.add(above.pathOf(name));
        }
        if (node.kind() == NodeKind.EPHEMERAL) {
            ephemeral(above.pathOf(name), node);
        } else if (node.owner() != 0) {
            throw new IllegalArgumentException(above.pathOf(name) + " has an owner but is not ephemeral");
        } else if (node.childCount() > 0 && !node.kind().allowsChildren()) {
            throw new IllegalArgumentException(above.pathOf(name) + " has children, but its kind does not allow them");
        } else if (node.isReapable()) {
            reapable.add(above.pathOf(name));
        }
    }

    /** Returns the memory that is charged for the znode. */
    private long count(long pathHash, int pathLength, String name, NodeView node) {
        if (node.createCount() < 0) {
            throw new IllegalArgumentException("negative child count");
        }
        digest += TreeDigest.node(pathHash, node);
        nodes++;
        dataBytes += pathLength + node.dataLength();
        long memory = DataTree.memoryBytes(pathLength, name, node);
        memoryBytes += memory;
        sessionScopedBytes += node.kind() == NodeKind.PERSISTENT ? 0 : memory;
        return memory;
    }

    private void ephemeral(String path, NodeView node) {
        long owner = node.owner();
        if (!sessions.containsKey(owner) || node.childCount() > 0) {
            throw new IllegalArgumentException("ephemeral " + path + " has no session, or has children");
        }
        ephemerals = ephemerals.adding(owner, path);
    }

    /** @param expectedDigest the {@link DataTree#digest} of the tree that was written */
    public DataTree finish(long expectedDigest) {
        DataTree tree = finish();
        if (digest != expectedDigest) {
            throw new IllegalArgumentException("the digest is " + Long.toHexString(digest)
                    + ", but the stored digest is " + Long.toHexString(expectedDigest));
        }
        return tree;
    }

    /** Finishes an imported tree, whose digest is not known. */
    public DataTree finish() {
        ZNode top = root;
        if (top == null || !open.isEmpty()) {
            throw new IllegalArgumentException("znodes are missing");
        }
        DataTree.Totals totals = new DataTree.Totals(digest, nodes, dataBytes, memoryBytes, sessionScopedBytes);
        DataTree.Indexes indexes = new DataTree.Indexes(
                ephemerals, queues, QuotaIndex.of(top), namespaces, reapable.build(), timeToLivePaths.build());
        return new DataTree(zxid, top, totals, sessions.build(), indexes);
    }

    /** A node whose children are still being loaded. */
    private final class OpenNode {
        private final String name;
        private final ZNode bare;
        private final @Nullable OpenNode above;
        private final long pathHash;
        private final int pathLength;
        private final List<QueueIndex.LoadedEntry> entries = new ArrayList<>(0);
        private final BlockBuilder children = new BlockBuilder(source);
        private final boolean isAboveNamespaces;
        private final boolean isInNamespace;
        private int missing;
        /** Counted within namespaces only. */
        private NamespaceUse below = NamespaceUse.NONE;

        private int leases;

        OpenNode(String name, NodeView node, @Nullable OpenNode above) {
            this.name = name;
            this.above = above;
            bare = ZNode.restored(node);
            pathHash = above == null ? TreeDigest.ROOT_PATH : TreeDigest.path(above.pathHash, name);
            pathLength = above == null ? 0 : above.pathLength + 1 + name.length();
            missing = node.childCount();
            isInNamespace = above != null && (above.isInNamespace || above.isAboveNamespaces);
            isAboveNamespaces = !isInNamespace
                    && pathLength <= NamespaceIndex.TOP_LENGTH_MAX
                    && NamespaceIndex.isNamespaceParent(path());
        }

        /** Verifies that a child with this name may come next. */
        void checkNext(String child) {
            String problem = ZPath.nameProblem(child);
            if (problem != null || open.size() > ZPath.STORED_DEPTH_MAX) {
                throw new IllegalArgumentException("invalid or too deeply nested path under " + path());
            }
            if (child.compareTo(children.last()) <= 0) {
                throw new IllegalArgumentException(
                        child + " is out of order after " + children.last() + " under " + path());
            }
        }

        /** Accounts for a child and its subtree. */
        void enter(String child, NodeView node) {
            QueueIndex.LoadedEntry entry =
                    EntryName.parse(child) == null ? null : QueueIndex.LoadedEntry.of(path(), child, node);
            if (entry != null) {
                entries.add(entry);
            } else if (EntryQueue.isPermit(child, node.kind())) {
                leases++;
            }
            missing--;
        }

        ZNode whole() {
            Children all = children.finish();
            return all.size() == 0 ? bare : bare.withChildren(all);
        }

        String pathOf(String child) {
            return ZPath.child(path(), child);
        }

        private String path() {
            List<String> names = new ArrayList<>();
            for (OpenNode o = this; o != null && o.above != null; o = o.above) {
                names.add(0, o.name);
            }
            return ZPath.ROOT + String.join("/", names);
        }
    }

    /**
     * Groups the children of one node, in ascending name order, into {@link PackedChildren}s. Leaves stay serialized,
     * except for short runs between other nodes.
     */
    private static final class BlockBuilder {
        /** Limits the data in a block so that materializing it is fast. */
        private static final int DATA_BYTES_MAX = 1 << 18;

        /** Runs of this few leaves are materialized, to reduce the number of blocks. */
        private static final int SHORT_RUN_LEAVES = 32;

        private final StoredNodes source;
        private final List<PackedChildren> blocks = new ArrayList<>(1);

        private final List<byte[]> chunks = new ArrayList<>(2);
        private int offset;
        private int stored;
        private long dataBytes;
        private String first = "";
        private String last = "";

        private String[] names = {};
        private ZNode[] nodes = {};
        private int materialized;

        BlockBuilder(StoredNodes source) {
            this.source = source;
        }

        /** Returns the name of the last child, or an empty string if there is none. */
        String last() {
            return last;
        }

        @SuppressWarnings("ReferenceEquality")
        void leaf(StoredNode node) {
            if (materialized > 0) {
                node(node.name(), ZNode.restored(node));
                return;
            }
            last = node.name();
            if (stored == 0) {
                first = last;
                offset = node.offset();
            }
            if (chunks.isEmpty() || chunks.getLast() != node.chunk()) {
                chunks.add(node.chunk());
            }
            stored++;
            dataBytes += node.dataLength();
            if (stored == PackedChildren.SIZE_MAX || dataBytes >= DATA_BYTES_MAX) {
                finishSerializedBlock();
            }
        }

        void node(String name, ZNode node) {
            if (stored >= SHORT_RUN_LEAVES) {
                finishSerializedBlock();
            } else if (stored > 0) {
                source.read(chunks, offset, stored, leaf -> add(leaf.name(), ZNode.restored(leaf)));
                forgetStored();
            }
            add(name, node);
            last = name;
            if (materialized == PackedChildren.SIZE_MAX) {
                finishMaterializedBlock();
            }
        }

        Children finish() {
            if (stored > 0) {
                finishSerializedBlock();
            } else if (materialized > 0) {
                finishMaterializedBlock();
            }
            return StoredChildren.of(blocks);
        }

        private void add(String name, ZNode node) {
            if (materialized == names.length) {
                int capacity = Math.max(4, 2 * materialized);
                names = Arrays.copyOf(names, capacity);
                nodes = Arrays.copyOf(nodes, capacity);
            }
            names[materialized] = name;
            nodes[materialized++] = node;
        }

        private void finishMaterializedBlock() {
            blocks.add(PackedChildren.of(Arrays.copyOf(names, materialized), Arrays.copyOf(nodes, materialized)));
            materialized = 0;
        }

        private void finishSerializedBlock() {
            blocks.add(PackedChildren.stored(first, last, stored, source, chunks, offset));
            forgetStored();
        }

        private void forgetStored() {
            chunks.clear();
            stored = 0;
            dataBytes = 0;
        }
    }
}
