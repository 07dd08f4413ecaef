package io.latchkey.migration.zookeeper;

import io.latchkey.zab.tree.Acl;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A znode as stored in ZooKeeper's files, where one number encodes either its session or its kind. */
final class ZooKeeperNode {
    /** The owner value that marks a container. */
    static final long CONTAINER = Long.MIN_VALUE;

    byte @Nullable [] data;

    /** Null if the snapshot refers to an ACL that it does not contain, in which case the log should have it. */
    @Nullable
    List<Acl> acl;

    long owner;
    long czxid;
    long mzxid;
    long pzxid;
    long ctime;
    long mtime;
    int version;
    /** The number of children ever created. Clients see a different number under the same name. */
    int cversion;

    int aversion;

    private @Nullable Map<String, ZooKeeperNode> children;

    ZooKeeperNode(byte @Nullable [] data, @Nullable List<Acl> acl) {
        this.data = data;
        this.acl = acl;
    }

    /** Returns a znode created by a transaction. */
    static ZooKeeperNode created(byte @Nullable [] data, List<Acl> acl, long owner, long zxid, long timeMs) {
        ZooKeeperNode node = new ZooKeeperNode(data, acl);
        node.owner = owner;
        node.czxid = zxid;
        node.mzxid = zxid;
        node.pzxid = zxid;
        node.ctime = timeMs;
        node.mtime = timeMs;
        return node;
    }

    @Nullable
    ZooKeeperNode child(String name) {
        return children == null ? null : children.get(name);
    }

    void put(String name, ZooKeeperNode child) {
        if (children == null) {
            children = new HashMap<>(4);
        }
        children.put(name, child);
    }

    @Nullable
    ZooKeeperNode remove(String name) {
        return children == null ? null : children.remove(name);
    }

    Set<String> childNames() {
        return children == null ? Set.of() : children.keySet();
    }

    /** Records the creation of a child. Has no effect if the tree already contains this change. */
    void onChildCreated(int newCversion, long zxid) {
        int next = newCversion == -1 ? cversion + 1 : newCversion;
        if (next > cversion) {
            cversion = next;
            pzxid = zxid;
        }
    }

    void onChildDeleted(long zxid) {
        pzxid = Math.max(pzxid, zxid);
    }
}
