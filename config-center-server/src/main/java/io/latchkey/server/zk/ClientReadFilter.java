package io.latchkey.server.zk;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.security.authz.NodeVisibilityFilter;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.ReadScope.Sight;
import io.latchkey.zab.tree.AccessRules;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.ZNode;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * What one client may see of the tree at the moment of a request: its roles and the ACLs of nodes must both allow it.
 * Who may not see a node does not learn whether it exists.
 *
 * @param ownClient whether it speaks our own extension of the protocol
 */
record ClientReadFilter(ReadScope scope, Caller caller, boolean ownClient) {
    /** Why the client can't read there; null if it can, or if there is no node and it may know that. */
    @Nullable
    ErrorCode problem(String path, @Nullable ZNode node, int perms) {
        return scope.of(path) != Sight.NOTHING && allows(node, perms) ? null : ErrorCode.NO_AUTH;
    }

    boolean allows(@Nullable ZNode node, int perms) {
        return node == null || AccessRules.allows(node.acl(), perms, caller);
    }

    /**
     * As {@link #problem}, for the data. A folder on the way to what the client may read has none. If there is a value,
     * only our own client is told that there is none, since it would not look for what lies below otherwise.
     */
    @Nullable
    ErrorCode dataProblem(String path, @Nullable ZNode node) {
        ErrorCode problem = problem(path, node, Acl.READ);
        boolean hidden =
                problem == null && !ownClient && node != null && node.stat().dataLength() > 0 && !seesAll(path);
        return hidden ? ErrorCode.NO_AUTH : problem;
    }

    boolean seesAll(String path) {
        return scope.of(path) == Sight.ALL;
    }

    byte @Nullable [] data(String path, ZNode node) {
        return seesAll(path) ? node.data() : null;
    }

    Stat stat(String path, ZNode node) {
        return scope == ReadScope.ALL
                ? HiddenDefaultNodes.stat(path, node)
                : NodeVisibilityFilter.stat(scope, path, node);
    }

    /** Of a node that the client may write: a change that it makes tells as much, but of children nothing. */
    Stat statToWrite(String path, ZNode node) {
        Stat stat = node.stat();
        return stat.withChildren(stat.cversion(), childNames(path, node).size());
    }

    Collection<String> childNames(String path, ZNode node) {
        return NodeVisibilityFilter.seen(scope, path, HiddenDefaultNodes.childNames(path, node));
    }
}
