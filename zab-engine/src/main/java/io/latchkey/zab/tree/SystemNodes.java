package io.latchkey.zab.tree;

import io.latchkey.protocol.ZPath;
import java.util.List;

/** The nodes that every tree starts with, and the restrictions on them. */
final class SystemNodes {
    /** The server's own data, which is read-only for clients. */
    static final String RESERVED = "/latchkey";

    static final List<Acl> READ_ONLY = List.of(new Acl(Acl.READ, Id.ANYONE));

    private static final byte[] NO_BYTES = {};

    private SystemNodes() {}

    static DataTree createTree() {
        Txn.Create root = new Txn.Create(ZPath.ROOT, NO_BYTES, Acl.OPEN, NodeKind.PERSISTENT, 0);
        TreeEdit edit = new TreeEdit(DataTree.ofRoot(ZNode.created(root, Acl.OPEN, 0, 0)), 0, 0);
        edit.createSystemNode(new Txn.Create("/zookeeper", NO_BYTES, Acl.OPEN, NodeKind.PERSISTENT, 0));
        edit.createSystemNode(new Txn.Create("/zookeeper/quota", NO_BYTES, Acl.OPEN, NodeKind.PERSISTENT, 0));
        edit.createSystemNode(new Txn.Create("/zookeeper/config", NO_BYTES, READ_ONLY, NodeKind.PERSISTENT, 0));
        edit.createSystemNode(new Txn.Create("/config", null, Acl.OPEN, NodeKind.PERSISTENT, 0));
        edit.createSystemNode(new Txn.Create(RESERVED, null, READ_ONLY, NodeKind.PERSISTENT, 0));
        edit.createSystemNode(new Txn.Create("/latchkey/history", null, READ_ONLY, NodeKind.PERSISTENT, 0));
        edit.createSystemNode(new Txn.Create("/locks", null, Acl.OPEN, NodeKind.PERSISTENT, 0));
        return edit.tree();
    }

    /** Returns whether the node at this path cannot be deleted. */
    static boolean isUndeletable(String path) {
        return switch (path) {
            case "/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config", RESERVED, "/latchkey/history" -> true;
            default -> false;
        };
    }

    /** Returns whether only the server may modify this path. */
    static boolean isReserved(String path) {
        return ZPath.isAtOrBelow(path, RESERVED);
    }
}
