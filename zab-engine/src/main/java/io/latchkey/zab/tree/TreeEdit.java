package io.latchkey.zab.tree;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kotlinx.collections.immutable.PersistentMap;
import kotlinx.collections.immutable.PersistentSet;
import org.jspecify.annotations.Nullable;

/**
 * A mutable, single-use builder that applies transactions to an immutable tree to produce the next one. It makes no
 * decisions of its own. Not thread-safe.
 */
final class TreeEdit {
    private final long zxid;
    private final long timeMs;
    private final List<Change> changes = new ArrayList<>(2);
    private ZNode root;
    private long digest;
    private int nodes;
    private long dataBytes;
    private long memoryBytes;
    private long sessionScopedBytes;
    private PersistentMap<Long, Session> sessions;
    private EphemeralIndex ephemerals;
    private QueueIndex queues;
    private QuotaIndex quotas;
    private NamespaceIndex namespaces;
    private PersistentSet<String> reapable;
    private PersistentSet<String> timeToLivePaths;
    /** The cached current tree, or null if it has not been requested since the last step. */
    private @Nullable DataTree cachedTree;

    TreeEdit(DataTree from, long zxid, long timeMs) {
        this.zxid = zxid;
        this.timeMs = timeMs;
        root = from.root;
        digest = from.totals.digest();
        nodes = from.totals.nodes();
        dataBytes = from.totals.dataBytes();
        memoryBytes = from.totals.memoryBytes();
        sessionScopedBytes = from.totals.sessionScopedBytes();
        sessions = from.sessions;
        ephemerals = from.indexes.ephemerals();
        queues = from.indexes.queues();
        quotas = from.indexes.quotas();
        namespaces = from.indexes.namespaces();
        reapable = from.indexes.reapable();
        timeToLivePaths = from.indexes.timeToLivePaths();
        cachedTree = from;
    }

    /** Starts the edit of the next transaction. {@code zxid} must exceed the tree's. */
    static TreeEdit next(DataTree from, long zxid, long timeMs) {
        if (zxid <= from.zxid()) {
            throw new InconsistentStateException("zxid " + Long.toHexString(zxid) + " is not after the tree's zxid "
                    + Long.toHexString(from.zxid()));
        }
        return new TreeEdit(from, zxid, timeMs);
    }

    /** Like {@link #tree}, but returns the original tree, with its zxid, before the first step. */
    DataTree treeSoFar() {
        return cachedTree == null ? tree() : cachedTree;
    }

    /** Returns the current tree, which later steps do not affect. */
    DataTree tree() {
        DataTree tree = cachedTree;
        if (tree == null || tree.zxid() != zxid) {
            DataTree.Totals totals = new DataTree.Totals(digest, nodes, dataBytes, memoryBytes, sessionScopedBytes);
            DataTree.Indexes indexes =
                    new DataTree.Indexes(ephemerals, queues, quotas, namespaces, reapable, timeToLivePaths);
            tree = new DataTree(zxid, root, totals, sessions, indexes);
            cachedTree = tree;
        }
        return tree;
    }

    long timeMs() {
        return timeMs;
    }

    List<Change> changes() {
        return List.copyOf(changes);
    }

    /** Returns a view that must not be retained. */
    List<Change> changesSoFar() {
        return Collections.unmodifiableList(changes);
    }

    @Nullable
    ZNode node(String path) {
        return DataTree.find(root, path);
    }

    /** Applies {@code txn}, or throws {@link InconsistentStateException} if it is not applicable. */
    Result apply(Txn txn) {
        cachedTree = null;
        return switch (txn) {
            case Txn.SetData t -> setData(t);
            case Txn.Create t -> create(t);
            case Txn.Delete t -> {
                delete(t.path());
                yield new Result.Done();
            }
            case Txn.SetAcl t -> setAcl(t);
            case Txn.Multi t -> multi(t);
            case Txn.Extended t -> {
                Result result = apply(t.main());
                t.also().forEach(this::apply);
                yield result;
            }
            case Txn.Failed t -> failed(t);
            case Txn.OpenSession t -> openSession(t);
            case Txn.AttachSession t -> attachSession(t);
            case Txn.CloseSession t -> closeSession(t);
            case Txn.CloseCrowdedSession t -> {
                List<String> all = ephemerals.sorted(t.id());
                yield closeSession(new Txn.CloseSession(t.id(), all, t.expired(), t.delayed()));
            }
            case Txn.Noop _ -> new Result.Done();
        };
    }

    private Result multi(Txn.Multi multi) {
        List<Result> results = new ArrayList<>(multi.ops().size());
        for (Txn op : multi.ops()) {
            results.add(apply(op));
        }
        return new Result.Multi(List.copyOf(results));
    }

    private static Result failed(Txn.Failed failed) {
        if (failed.ops().isEmpty()) {
            return new Result.Failed(failed.why());
        }
        List<Result> results = new ArrayList<>(failed.ops().size());
        for (ErrorCode code : failed.ops()) {
            results.add(new Result.Failed(code));
        }
        return new Result.Multi(List.copyOf(results));
    }

    private Result create(Txn.Create txn) {
        String path = txn.path();
        String parentPath = ZPath.parent(path);
        NodePath way = NodePath.to(parentPath, root);
        ZNode parent = way.node;
        String name = ZPath.name(path);
        if (parent.child(name) != null) {
            throw new InconsistentStateException("cannot create " + path + ": the znode already exists");
        }
        boolean owned = txn.ephemeralOwner() != 0;
        if (name.isEmpty() || !ZPath.isStorable(path) || owned != (txn.kind() == NodeKind.EPHEMERAL)) {
            throw new InconsistentStateException("cannot create " + path + " as " + txn.kind());
        }
        if (!parent.kind().allowsChildren()) {
            throw new InconsistentStateException("the parent cannot have children: " + path);
        }
        ZNode node = ZNode.created(txn, internAcl(txn.acl(), parent), zxid, timeMs);
        ZNode grown = parent.withCreated(name, node, zxid);
        replace(parentPath, way, grown);
        count(path, node);
        queues = queues.adding(parentPath, name, node.kind());
        quotas = quotas.created(root, path, node.dataLength());
        if (parent.isReapable()) {
            reapable = reapable.removing(parentPath);
        }
        changes.add(new Change.Created(path, node));
        return new Result.Created(path, node.stat());
    }

    /** Adds a node outside of any transaction, without counting it as created. */
    void createSystemNode(Txn.Create txn) {
        String parentPath = ZPath.parent(txn.path());
        NodePath way = NodePath.to(parentPath, root);
        ZNode parent = way.node;
        ZNode node = ZNode.created(txn, txn.acl(), zxid, timeMs);
        replace(parentPath, way, parent.withChild(ZPath.name(txn.path()), node));
        count(txn.path(), node);
        cachedTree = null;
    }

    private void count(String path, ZNode node) {
        digest += node.digest(TreeDigest.path(path));
        nodes++;
        dataBytes += path.length() + node.dataLength();
        charge(path, null, node);
        if (TimeToLive.of(node.acl()) > 0) {
            timeToLivePaths = timeToLivePaths.adding(path);
        }
        if (node.kind() == NodeKind.EPHEMERAL) {
            existingSession(node.owner());
            ephemerals = ephemerals.adding(node.owner(), path);
        }
    }

    /** Accounts for the memory of a znode that is created ({@code was} is null), changed or deleted. */
    private void charge(String path, @Nullable ZNode was, @Nullable ZNode now) {
        String name = was == null || now == null ? ZPath.name(path) : ""; // The name of a changed znode cancels out.
        long memory = (now == null ? 0 : DataTree.memoryBytes(path.length(), name, now))
                - (was == null ? 0 : DataTree.memoryBytes(path.length(), name, was));
        memoryBytes += memory;
        ZNode node = now == null ? was : now;
        if (node != null && node.kind() != NodeKind.PERSISTENT) {
            sessionScopedBytes += memory;
        }
        namespaces = namespaces.changed(path, was, now, memory);
    }

    private void delete(String path) {
        if (path.length() <= 1) {
            throw new InconsistentStateException("the root cannot be deleted");
        }
        String parentPath = ZPath.parent(path);
        NodePath way = NodePath.to(parentPath, root);
        ZNode parent = way.node;
        String name = ZPath.name(path);
        ZNode node = parent.child(name);
        if (node == null || node.childCount() > 0) {
            throw new InconsistentStateException("cannot delete " + path + ": it is missing or has children");
        }
        ZNode shrunk = parent.withDeleted(name, zxid);
        replace(parentPath, way, shrunk);
        queues = queues.removing(parentPath, name, node.kind());
        digest -= node.digest(TreeDigest.path(path));
        nodes--;
        dataBytes -= path.length() + node.dataLength();
        charge(path, node, null);
        quotas = quotas.deleted(path, node.dataLength());
        timeToLivePaths = timeToLivePaths.removing(path);
        if (node.kind() == NodeKind.EPHEMERAL) {
            ephemerals = ephemerals.removing(node.owner(), path);
        } else if (node.isReapable()) {
            reapable = reapable.removing(path);
        }
        if (shrunk.isReapable()) {
            reapable = reapable.adding(parentPath);
        }
        changes.add(new Change.Deleted(path, node));
    }

    private Result setData(Txn.SetData txn) {
        NodePath way = NodePath.to(txn.path(), root);
        ZNode node = way.node;
        ZNode next = node.withData(txn.data(), txn.version(), zxid, timeMs);
        replace(txn.path(), way, next);
        int more = next.dataLength() - node.dataLength();
        dataBytes += more;
        quotas = quotas.changed(txn.path(), 0, more);
        charge(txn.path(), node, next);
        changes.add(new Change.DataChanged(txn.path(), next));
        return new Result.Updated(HiddenDefaultNodes.stat(txn.path(), next));
    }

    private Result setAcl(Txn.SetAcl txn) {
        NodePath way = NodePath.to(txn.path(), root);
        ZNode node = way.node;
        ZNode next = node.withAcl(internAcl(txn.acl(), node), txn.version());
        replace(txn.path(), way, next);
        timeToLivePaths = TimeToLive.of(next.acl()) > 0
                ? timeToLivePaths.adding(txn.path())
                : timeToLivePaths.removing(txn.path());
        charge(txn.path(), node, next);
        changes.add(new Change.AclChanged(txn.path(), next));
        return new Result.Updated(HiddenDefaultNodes.stat(txn.path(), next));
    }

    private Result openSession(Txn.OpenSession txn) {
        if (sessions.containsKey(txn.id())) {
            throw new InconsistentStateException("session " + Long.toHexString(txn.id()) + " is already open");
        }
        Session session = new Session(txn.id(), txn.password(), txn.timeoutMs(), zxid);
        sessions = sessions.putting(session.id(), session);
        digest += TreeDigest.session(session);
        changes.add(new Change.SessionOpened(session));
        return new Result.Attached(session);
    }

    private Result attachSession(Txn.AttachSession txn) {
        Session was = existingSession(txn.id());
        Session session = new Session(was.id(), was.password(), was.timeoutMs(), zxid);
        sessions = sessions.putting(session.id(), session);
        digest += TreeDigest.session(session) - TreeDigest.session(was);
        changes.add(new Change.SessionAttached(session));
        return new Result.Attached(session);
    }

    private Result closeSession(Txn.CloseSession txn) {
        Session session = existingSession(txn.id());
        for (int i = 0, next = 0; i < txn.ephemerals().size(); i++) {
            String path = txn.ephemerals().get(i);
            ZNode node = NodePath.to(path, root).node;
            delete(path);
            if (next < txn.delayed().size() && txn.delayed().get(next) == i) {
                create(Tombstones.replacing(path, node));
                next++;
            }
        }
        if (ephemerals.contains(txn.id())) {
            throw new InconsistentStateException(
                    "closed session " + Long.toHexString(txn.id()) + " still has ephemerals");
        }
        sessions = sessions.removing(txn.id());
        digest -= TreeDigest.session(session);
        changes.add(new Change.SessionClosed(txn.id(), txn.expired()));
        return new Result.Done();
    }

    private Session existingSession(long id) {
        Session session = sessions.get(id);
        if (session == null) {
            throw new InconsistentStateException("session " + Long.toHexString(id) + " not found");
        }
        return session;
    }

    /** Deduplicates an ACL. Most nodes have the open ACL or their parent's. */
    private static List<Acl> internAcl(List<Acl> acl, ZNode near) {
        if (acl.equals(Acl.OPEN)) {
            return Acl.OPEN;
        }
        return acl.equals(near.acl()) ? near.acl() : List.copyOf(acl);
    }

    /** Replaces the node at the end of the path with {@code next}. */
    private void replace(String path, NodePath way, ZNode next) {
        long pathHash = TreeDigest.path(path);
        digest += next.digest(pathHash) - way.node.digest(pathHash);
        root = way.rootWith(next);
    }

    /** The nodes from the root to a changed node, which are copied bottom up. */
    private static final class NodePath {
        private final String path;
        private final PathPart part;
        private final ZNode[] above;
        final ZNode node;

        private NodePath(String path, PathPart part, ZNode[] above, ZNode node) {
            this.path = path;
            this.part = part;
            this.above = above;
            this.node = node;
        }

        /** @throws InconsistentStateException if there is no such node */
        static NodePath to(String path, ZNode root) {
            if (!path.isEmpty() && path.charAt(0) != '/') {
                throw missing(path);
            }
            PathPart part = new PathPart(path);
            ZNode[] above = new ZNode[ZPath.depth(path)];
            ZNode at = root;
            int from = 1;
            for (int i = 0; i < above.length; i++) {
                int slash = path.indexOf('/', from);
                int to = slash < 0 ? path.length() : slash;
                above[i] = at;
                ZNode child = at.child(part.between(from, to));
                if (child == null) {
                    throw missing(path);
                }
                at = child;
                from = to + 1;
            }
            return new NodePath(path, part, above, at);
        }

        private static InconsistentStateException missing(String path) {
            return new InconsistentStateException("znode " + path + " not found");
        }

        /** Returns the root of a tree in which {@code next} replaces the node. */
        ZNode rootWith(ZNode next) {
            ZNode changed = next;
            int to = path.length();
            for (int i = above.length - 1; i >= 0; i--) {
                int from = path.lastIndexOf('/', to - 1) + 1;
                changed = above[i].withReplaced(part.between(from, to), changed);
                to = from - 1;
            }
            return changed;
        }
    }
}
