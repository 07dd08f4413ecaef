package io.latchkey.migration.zookeeper;

import io.latchkey.zab.tree.Acl;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tree and sessions as ZooKeeper rebuilds them at startup. Snapshots are fuzzy: znodes written later may already
 * contain changes that are also in the log. As in ZooKeeper, a replayed change that does not fit is assumed to have
 * been applied and is skipped.
 */
final class ZooKeeperTree {
    private static final int TTL_KIND = 0xff;
    private static final int TTL_KIND_OF_3_5_3 = 0x80;
    private static final long TTL_MASK = 0xff_ffff_ffffL;

    final ZooKeeperNode root;

    /** The session timeouts, in milliseconds. */
    final Map<Long, Integer> sessions = new HashMap<>();

    private final Map<Long, Set<String>> ephemerals = new HashMap<>();
    private int nodes = 1;
    private long zxid;
    private long newestChange;

    /** @param zxid the zxid up to which the snapshot is complete */
    ZooKeeperTree(ZooKeeperNode root, long zxid) {
        this.root = root;
        this.zxid = zxid;
    }

    /** Returns the tree of a new ensemble, before its first transaction. */
    static ZooKeeperTree empty() {
        ZooKeeperTree tree = new ZooKeeperTree(new ZooKeeperNode(new byte[0], Acl.OPEN), 0);
        tree.restore("/zookeeper", new ZooKeeperNode(new byte[0], Acl.OPEN));
        tree.restore("/zookeeper/quota", new ZooKeeperNode(new byte[0], Acl.OPEN));
        return tree;
    }

    int nodeCount() {
        return nodes;
    }

    /** Returns the zxid of the last transaction. */
    long zxid() {
        return zxid;
    }

    /** Returns the zxid of the newest change in the snapshot, which may be later than the snapshot's own. */
    long newestChange() {
        return newestChange;
    }

    void seen(long newZxid) {
        zxid = Math.max(zxid, newZxid);
    }

    @Nullable
    ZooKeeperNode node(String path) {
        ZooKeeperNode at = root;
        for (int from = 1; at != null && from < path.length(); ) {
            int slash = path.indexOf('/', from);
            int to = slash < 0 ? path.length() : slash;
            at = at.child(path.substring(from, to));
            from = to + 1;
        }
        return at;
    }

    private @Nullable ZooKeeperNode parent(String path) {
        return node(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Adds a znode from a snapshot. Returns false if its parent is missing. */
    boolean restore(String path, ZooKeeperNode node) {
        ZooKeeperNode parent = parent(path);
        if (parent == null) {
            return false;
        }
        add(parent, path, node);
        newestChange = Math.max(newestChange, Math.max(node.mzxid, node.pzxid));
        return true;
    }

    private void add(ZooKeeperNode parent, String path, ZooKeeperNode node) {
        parent.put(name(path), node);
        nodes++;
        if (node.owner != 0 && node.owner != ZooKeeperNode.CONTAINER) {
            ephemerals
                    .computeIfAbsent(node.owner, owner -> new LinkedHashSet<>())
                    .add(path);
        }
    }

    void openSession(long id, int timeoutMs) {
        sessions.put(id, timeoutMs);
    }

    /** @param paths the session's ephemeral znodes, where the log lists them */
    void closeSession(long id, List<String> paths, long atZxid) {
        sessions.remove(id);
        Set<String> own = ephemerals.remove(id);
        Set<String> all = new LinkedHashSet<>(paths);
        all.addAll(own == null ? Set.of() : own);
        all.forEach(path -> delete(path, atZxid));
    }

    /** @param parentCversion the parent's new child version, or -1 to increment it */
    void create(String path, ZooKeeperNode node, int parentCversion) {
        ZooKeeperNode parent = parent(path);
        if (parent == null) {
            return;
        }
        parent.onChildCreated(parentCversion, node.czxid);
        ZooKeeperNode there = parent.child(name(path));
        if (there == null) {
            add(parent, path, node);
        } else {
            there.acl = node.acl;
        }
    }

    void delete(String path, long atZxid) {
        ZooKeeperNode parent = parent(path);
        if (parent == null || path.length() <= 1) {
            return;
        }
        ZooKeeperNode gone = parent.remove(name(path));
        parent.onChildDeleted(atZxid);
        if (gone != null) {
            nodes--;
            Set<String> others = ephemerals.get(gone.owner);
            if (others != null) {
                others.remove(path);
            }
        }
    }

    void setData(String path, byte @Nullable [] data, int version, long atZxid, long timeMs) {
        ZooKeeperNode node = node(path);
        if (node != null) {
            node.data = data;
            node.version = version;
            node.mzxid = atZxid;
            node.mtime = timeMs;
        }
    }

    void setAcl(String path, List<Acl> acl, int version) {
        ZooKeeperNode node = node(path);
        if (node != null) {
            node.acl = acl;
            node.aversion = version;
        }
    }

    /** Deletes the ephemeral znodes of ended sessions, as ZooKeeper does at startup. Call after the replay. */
    void removeOrphans() {
        Collection<Long> owners = new ArrayList<>(ephemerals.keySet());
        for (long owner : owners) {
            if (!sessions.containsKey(owner) && timeToLiveMs(owner) == 0) {
                closeSession(owner, List.of(), zxid);
            }
        }
    }

    /**
     * Returns the TTL encoded in an owner value, or 0 if there is none. A real session ID differs, because it has its
     * creation time where this value has zeros.
     */
    long timeToLiveMs(long owner) {
        int kind = (int) (owner >>> 56);
        boolean marked = (kind == TTL_KIND || kind == TTL_KIND_OF_3_5_3) && (owner >>> 40 & 0xffff) == 0;
        return marked && !sessions.containsKey(owner) ? owner & TTL_MASK : 0;
    }
}
