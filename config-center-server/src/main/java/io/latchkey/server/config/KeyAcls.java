package io.latchkey.server.config;

import io.latchkey.protocol.ZPath;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.ZNode;
import java.util.Arrays;

/** What the ACLs of their znodes allow a caller to do with keys. Roles are checked separately. Thread-safe. */
public record KeyAcls(DataTree tree, Caller caller) {
    /** Returns whether an ACL may deny the caller something on an existing znode of the namespace. */
    public boolean restricts(String namespace) {
        return !caller.trusted() && tree.namespaceUse(namespace).restrictedNodes() > 0;
    }

    /** A deleted key keeps its last readers, and a key that never existed has those that it would inherit. */
    public boolean mayRead(ConfigKey key) {
        ZNode node = tree.node(key.path());
        if (node != null && node.data() != null) {
            return allows(node, Acl.READ);
        }
        ZNode deletion = tree.node(key.revisionPath(new ConfigTree(tree).version(key)));
        return deletion != null
                ? allows(deletion, Acl.READ)
                : !restricts(key.namespace()) || allows(nearest(key.path()), Acl.READ);
    }

    /** An earlier version keeps its own readers, because any client that may delete a key could re-create it open. */
    public boolean mayRead(KeyChange change) {
        ZNode node = tree.node(change.key().path());
        byte[] value = change.value();
        if (node != null && value != null && Arrays.equals(node.data(), value)) {
            return allows(node, Acl.READ);
        }
        ZNode version = tree.node(change.key().revisionPath(change.revision().version()));
        return mayRead(change.key()) && (version == null || value == null || allows(version, Acl.READ));
    }

    public boolean mayReadAllVersions(ConfigKey key) {
        return ConfigTree.children(tree.node(key.historyPath())).allMatch(version -> allows(version, Acl.READ));
    }

    public boolean mayWrite(ConfigKey key) {
        ZNode node = tree.node(key.path());
        return node == null ? mayCreateUnder(key.path()) : allows(node, Acl.WRITE);
    }

    public boolean mayDelete(ConfigKey key) {
        return mayWrite(key) && allows(nearest(ZPath.parent(key.path())), Acl.DELETE);
    }

    /** Returns whether the caller may create a child of this znode, and the znode itself if it is missing. */
    public boolean mayCreateUnder(String path) {
        return allows(nearest(path), Acl.CREATE);
    }

    private boolean allows(ZNode node, int permission) {
        return AccessRules.allows(node.acl(), permission, caller);
    }

    private ZNode nearest(String path) {
        ZNode node = tree.node(path);
        return node != null ? node : nearest(ZPath.parent(path));
    }
}
