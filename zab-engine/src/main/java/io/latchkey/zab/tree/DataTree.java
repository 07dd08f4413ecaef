package io.latchkey.zab.tree;

import io.latchkey.protocol.LockDelay;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import kotlinx.collections.immutable.ExtensionsKt;
import kotlinx.collections.immutable.PersistentMap;
import kotlinx.collections.immutable.PersistentSet;
import org.jspecify.annotations.Nullable;

/**
 * The whole replicated state at one zxid. Immutable and thread-safe. Versions share structure, so retaining an old one
 * costs only what has changed since.
 */
public final class DataTree {
    private static final DataTree EMPTY = SystemNodes.createTree();

    /** Overhead of a znode in addition to its path and data. Measured: 160 to 230 bytes. */
    private static final int NODE_BYTES = 256;

    /** Additional overhead of an ephemeral or container znode: its entries in the session, queue and lock indexes. */
    private static final int INDEXED_NODE_BYTES = 384;

    /** Overhead of an ACL entry in addition to its text. */
    private static final int ACL_ENTRY_BYTES = 160;

    /** A session with its entry in the leader's expiry queue. */
    private static final int SESSION_BYTES = 256;

    /** {@link #NODE_BYTES} covers a name up to this length even at two bytes per character. */
    private static final int SHORT_NAME_LENGTH = 24;

    /** The GC region size for heaps below 4 GiB. An object larger than half a region occupies a whole one. */
    private static final long REGION_BYTES = 1 << 20;

    private static final int HEADER_BYTES = 16;

    private final long zxid;
    final ZNode root;
    final Totals totals;
    final PersistentMap<Long, Session> sessions;
    final Indexes indexes;

    /**
     * Totals that are maintained incrementally.
     *
     * @param dataBytes the characters of all paths plus the bytes of all data
     * @param memoryBytes the memory of all znodes; see {@link DataTree#memoryBytes()}
     * @param sessionScopedBytes the part of {@code memoryBytes} that is not in persistent znodes
     */
    record Totals(long digest, int nodes, long dataBytes, long memoryBytes, long sessionScopedBytes) {}

    /**
     * Indexes derived from the nodes.
     *
     * @param reapable the containers that once had a child and are now empty
     * @param timeToLivePaths the nodes with a {@link TimeToLive}
     */
    record Indexes(
            EphemeralIndex ephemerals,
            QueueIndex queues,
            QuotaIndex quotas,
            NamespaceIndex namespaces,
            PersistentSet<String> reapable,
            PersistentSet<String> timeToLivePaths) {
        static final Indexes EMPTY = new Indexes(
                EphemeralIndex.EMPTY,
                QueueIndex.EMPTY,
                QuotaIndex.EMPTY,
                NamespaceIndex.EMPTY,
                ExtensionsKt.persistentHashSetOf(),
                ExtensionsKt.persistentHashSetOf());
    }

    DataTree(long zxid, ZNode root, Totals totals, PersistentMap<Long, Session> sessions, Indexes indexes) {
        this.zxid = zxid;
        this.root = root;
        this.totals = totals;
        this.sessions = sessions;
        this.indexes = indexes;
    }

    /** Returns a tree with only a root, on which {@link SystemNodes} builds. */
    static DataTree ofRoot(ZNode root) {
        long digest = root.digest(TreeDigest.ROOT_PATH);
        return new DataTree(
                0,
                root,
                new Totals(digest, 1, root.dataLength(), memoryBytes(0, "", root), 0),
                ExtensionsKt.persistentHashMapOf(),
                Indexes.EMPTY);
    }

    /** Returns the tree before the first transaction: the root and the system nodes. */
    public static DataTree empty() {
        return EMPTY;
    }

    /** Returns the zxid of the last applied transaction. */
    public long zxid() {
        return zxid;
    }

    /**
     * Returns the incrementally maintained digest of all nodes (Stat and data) and sessions. Equal trees have equal
     * digests.
     */
    public long digest() {
        return totals.digest();
    }

    public int nodeCount() {
        return totals.nodes();
    }

    /** Returns the size of paths and data, as in ZooKeeper's approximate_data_size. */
    public long dataBytes() {
        return totals.dataBytes();
    }

    /** Estimated heap usage of all znodes and sessions. The estimate is identical on all servers. */
    public long memoryBytes() {
        return totals.memoryBytes() + (long) SESSION_BYTES * sessions.size();
    }

    /** The part of {@link #memoryBytes()} that sessions, ephemeral znodes, containers and tombstones use. */
    public long sessionScopedBytes() {
        return totals.sessionScopedBytes() + (long) SESSION_BYTES * sessions.size();
    }

    /** Estimated heap usage of one znode, without its children. */
    public static long memoryBytes(int pathLength, String name, NodeView node) {
        int length = node.dataLength();
        boolean humongous = length > REGION_BYTES / 2;
        long data = humongous ? (length + HEADER_BYTES + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES : length;
        long indexes = node.kind() == NodeKind.PERSISTENT ? 0 : INDEXED_NODE_BYTES + 3L * pathLength;
        return NODE_BYTES + pathLength + wideCharacterBytes(name) + data + aclBytes(node.acl()) + indexes;
    }

    /** The JVM stores a string at two bytes per character if any character is outside Latin-1. */
    private static int wideCharacterBytes(String name) {
        for (int i = name.length() > SHORT_NAME_LENGTH ? 0 : name.length(); i < name.length(); i++) {
            if (name.charAt(i) > 0xff) {
                return name.length();
            }
        }
        return 0;
    }

    /** The usual single {@code world:anyone} entry is shared among znodes and therefore not charged. */
    private static long aclBytes(List<Acl> acl) {
        if (acl.size() == 1 && acl.get(0).id().equals(Id.ANYONE)) {
            return 0;
        }
        long bytes = 0;
        for (int i = 0; i < acl.size(); i++) {
            Id id = acl.get(i).id();
            bytes += ACL_ENTRY_BYTES + id.scheme().length() + id.id().length() + wideCharacterBytes(id.id());
        }
        return bytes;
    }

    /** Returns the node at an absolute path, or null if there is none. Both "/" and "" denote the root. */
    public @Nullable ZNode node(String path) {
        return find(root, path);
    }

    static @Nullable ZNode find(ZNode root, String path) {
        int length = path.length();
        if (length <= 1) {
            return length == 0 || path.charAt(0) == '/' ? root : null;
        }
        if (path.charAt(0) != '/') {
            return null;
        }
        PathPart part = new PathPart(path);
        ZNode at = root;
        int from = 1;
        while (at != null) {
            int to = path.indexOf('/', from);
            if (to < 0) {
                return at.child(part.between(from, length));
            }
            at = at.child(part.between(from, to));
            from = to + 1;
        }
        return null;
    }

    public @Nullable Session session(long id) {
        return sessions.get(id);
    }

    /** Returns all sessions in no particular order. */
    public Collection<Session> sessions() {
        return sessions.values();
    }

    /** Returns the sorted paths of the session's ephemerals. */
    public Collection<String> ephemerals(long sessionId) {
        return indexes.ephemerals().sorted(sessionId);
    }

    /** Returns the number of the session's ephemerals. */
    public int ephemeralCount(long sessionId) {
        return indexes.ephemerals().count(sessionId);
    }

    public int ephemeralCount() {
        return indexes.ephemerals().count;
    }

    /** Returns the lock queue formed by the children of {@code path}, which may be empty. */
    public EntryQueue queue(String path) {
        return indexes.queues().of(path);
    }

    /** Returns the names in the queue at {@code path} that consist of {@code prefix} and a sequence number. */
    List<String> attempt(String path, String prefix) {
        return indexes.queues().attempts.names(path, prefix);
    }

    /** Returns the number of held semaphore permits, which are the children of {@code path} with a lease name. */
    public int leaseCount(String path) {
        return indexes.queues().leaseCount(path);
    }

    /** Returns an unordered view of the paths that have a {@link #leaseCount}, in constant time. */
    public Collection<String> leasePaths() {
        return Collections.unmodifiableCollection(indexes.queues().leaseParents());
    }

    /** Returns an unordered view of the paths that have a {@link #queue}, in constant time. */
    public Collection<String> queuePaths() {
        return Collections.unmodifiableCollection(indexes.queues().parents());
    }

    /** Returns the sorted tombstones of locks with an active lock-delay or minimum hold. Scans all queue entries. */
    public List<String> tombstones() {
        List<String> found = indexes.queues().find(LockDelay::isTombstone);
        found.removeIf(path -> {
            ZNode node = node(path);
            return node == null || node.kind() != NodeKind.TOMBSTONE;
        });
        return found;
    }

    /** Returns the usage of the subtree of a node with a quota, or null if it has no quota. */
    public @Nullable QuotaUse quotaUse(String path) {
        return indexes.quotas().usage(path);
    }

    /** Returns the node at or above {@code path} whose quota applies, or null if there is none. */
    public @Nullable String quotaFor(String path) {
        return indexes.quotas().nearest(path);
    }

    /** Returns the usage of a configuration namespace, which is all zeros if it does not exist. */
    public NamespaceUse namespaceUse(String namespace) {
        return indexes.namespaces().usage(namespace);
    }

    /** The namespace that the znode at {@code path} is charged to, or null if there is none. */
    public static @Nullable String namespaceOf(String path) {
        return NamespaceIndex.namespaceOf(path);
    }

    /** Returns an unordered view of the usage of all namespaces, in constant time. */
    public Map<String, NamespaceUse> namespaceUses() {
        return indexes.namespaces().all();
    }

    /** Returns an unordered view of the containers that once had a child and are now empty, in constant time. */
    public Collection<String> reapable() {
        return Collections.unmodifiableCollection(indexes.reapable());
    }

    /** Returns an unordered view of the paths with a {@link TimeToLive}, in constant time. */
    public Collection<String> timeToLivePaths() {
        return Collections.unmodifiableCollection(indexes.timeToLivePaths());
    }

    /** Returns at most {@code limit} of {@link #reapable}, sorted. */
    public Collection<String> reapableContainers(int limit) {
        List<String> all = new ArrayList<>(indexes.reapable());
        Collections.sort(all);
        return Collections.unmodifiableList(all.size() <= limit ? all : all.subList(0, limit));
    }

    /**
     * Applies a transaction that a leader has decided.
     *
     * @param zxid above {@link #zxid()}
     * @throws InconsistentStateException if the transaction does not fit this tree or leads to another digest than the leader's
     */
    public Applied apply(long zxid, TxnRecord txn) {
        TreeEdit edit = TreeEdit.next(this, zxid, txn.timeMs());
        Result result = edit.apply(txn.txn());
        DataTree next = edit.tree();
        if (next.digest() != txn.digest()) {
            throw new InconsistentStateException("the local digest after " + Long.toHexString(zxid) + " is "
                    + Long.toHexString(next.digest()) + ", but the leader's is " + Long.toHexString(txn.digest()));
        }
        return new Applied(next, result, edit.changes());
    }

    /** Applies only some operations of a transaction. The result has no valid digest, so it is only for reading. */
    public DataTree applyPartially(long zxid, long timeMs, List<Txn> operations) {
        TreeEdit edit = TreeEdit.next(this, zxid, timeMs);
        operations.forEach(edit::apply);
        return edit.tree();
    }

    /** The resulting tree and the effects of a transaction. */
    public record Applied(DataTree tree, Result result, List<Change> changes) {}
}
