package io.latchkey.server.zk.authz;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.config.KeyAcls;
import io.latchkey.server.delivery.ProtectedKeys;
import io.latchkey.server.security.authz.NodeVisibilityFilter;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.ZNode;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * What one client may see of the tree at the time of a request. Both its roles and the ACLs must allow a read. A client
 * that may not see a znode does not learn whether it exists.
 *
 * @param latchkeyClient whether the client uses the Latchkey protocol extension
 */
public record ClientReadFilter(ReadScope scope, Caller caller, boolean latchkeyClient) {
    private static final String INTERNAL_ROOT = "/latchkey/";

    /**
     * Returns the error for reading the path, or null if the read is allowed or the client may know that the znode is
     * absent.
     */
    public @Nullable ErrorCode readError(String path, @Nullable ZNode node, int perms) {
        return scope.of(path) != Visibility.NOTHING && allows(node, perms) ? null : ErrorCode.NO_AUTH;
    }

    public boolean allows(@Nullable ZNode node, int perms) {
        return node == null || AccessRules.allows(node.acl(), perms, caller);
    }

    /**
     * Like {@link #readError}, for the data. A mere ancestor of readable znodes appears to have no data. If it does have
     * a value, only the Latchkey client is shown an empty one, because it would not otherwise look at the descendants.
     */
    public @Nullable ErrorCode dataReadError(DataTree tree, String path, @Nullable ZNode node) {
        if (node != null
                && path.startsWith(INTERNAL_ROOT)
                && ProtectedKeys.hidesCopyAt(path, new KeyAcls(tree, caller))) {
            return ErrorCode.NO_AUTH;
        }
        ErrorCode problem = readError(path, node, Acl.READ);
        boolean hidden = problem == null
                && !latchkeyClient
                && node != null
                && node.stat().dataLength() > 0
                && !seesAll(path);
        return hidden ? ErrorCode.NO_AUTH : problem;
    }

    public boolean seesAll(String path) {
        return scope.of(path) == Visibility.ALL;
    }

    public byte @Nullable [] data(String path, ZNode node) {
        return seesAll(path) ? node.data() : null;
    }

    public Stat stat(String path, ZNode node) {
        return scope == ReadScope.ALL
                ? HiddenDefaultNodes.stat(path, node)
                : NodeVisibilityFilter.stat(scope, path, node);
    }

    /** Returns the Stat of a znode that the client may write. A write would reveal as much, except about children. */
    public Stat statForWriter(String path, ZNode node) {
        Stat stat = node.stat();
        return stat.withChildren(stat.cversion(), childNames(path, node).size());
    }

    public Collection<String> childNames(String path, ZNode node) {
        return NodeVisibilityFilter.filterVisible(scope, path, HiddenDefaultNodes.childNames(path, node));
    }
}
