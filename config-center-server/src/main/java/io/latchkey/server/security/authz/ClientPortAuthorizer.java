package io.latchkey.server.security.authz;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Enforces roles on the client port. A request must be allowed by both roles and ACLs. A user or token has its own
 * roles, and any other client has the role {@code anonymous}. Reads are checked by the server that serves them; writes
 * are checked on the leader, against the tree that they modify. Confined to one thread.
 */
public final class ClientPortAuthorizer implements WriteRule {
    /** The ID that marks a caller as the super user. */
    public static final Id SUPER = new Id("super", "");

    private static final String CONFIG = "/config/";
    private static final Set<String> SHARED_ROOTS = Set.of("/config", "/locks", "/elections");
    private static final String SOME_NUMBER = "0000000000";

    private final AccessStore access = new AccessStore();
    private final WriteScopeCache writes = new WriteScopeCache();

    /** Returns the caller authenticated as {@code identity}, replacing any earlier user or token. */
    public static Caller withIdentity(Caller caller, Identity identity) {
        List<Id> ids = new ArrayList<>(caller.ids());
        ids.removeIf(ClientPortAuthorizer::isOwn);
        ids.add(new Id(
                identity.kind() == Identity.IdentityType.TOKEN ? RequestAttribution.TOKEN : RequestAttribution.USER,
                identity.name()));
        return new Caller(List.copyOf(ids), caller.trusted(), caller.metadata());
    }

    private static boolean isOwn(Id id) {
        return id.scheme().equals(RequestAttribution.USER) || id.scheme().equals(RequestAttribution.TOKEN);
    }

    /** Returns the user or token that authenticated on a connection. */
    public static Identity identity(Caller caller) {
        Id own = identityId(caller);
        if (own == null) {
            return Identity.NOBODY;
        } else if (own.id().isEmpty()) {
            return Identity.ADMIN_KEY; // The only identity without a name. It writes znodes over HTTP.
        }
        return own.scheme().equals(RequestAttribution.USER) ? Identity.user(own.id()) : Identity.token(own.id());
    }

    /** Returns the ID of the authenticated user or token, or null if the caller is unauthenticated. */
    static @Nullable Id identityId(Caller caller) {
        List<Id> ids = caller.ids();
        for (int i = 0; i < ids.size(); i++) { // Avoid an iterator, because this runs for every write.
            if (isOwn(ids.get(i))) {
                return ids.get(i);
            }
        }
        return null;
    }

    /** Returns whether only ACLs govern this client's access. */
    public static boolean isAclOnly(AccessPolicy policy, Caller caller) {
        return policy.isOpen() || bypassesRoles(caller);
    }

    /**
     * Returns whether the caller is the server or the super user. Any other client that bypasses ACLs, as with {@code
     * client.skipAcl}, still has only its roles.
     */
    public static boolean bypassesRoles(Caller caller) {
        return caller.trusted() && (caller.isServer() || caller.ids().contains(SUPER));
    }

    /** Returns whether the client is authenticated as an identity that may change the cluster membership. */
    public static boolean administersServer(AccessPolicy policy, Caller caller) {
        return policy.allowsClient(identity(caller), Action.ADMINISTER, Resource.ENSEMBLE);
    }

    @Override
    public @Nullable ErrorCode authorize(DataTree before, Request op, Context context) {
        String path = path(op);
        AccessPolicy policy = access.of(before);
        if (path == null || isAclOnly(policy, context.caller())) {
            return null;
        }
        if (!path.startsWith("/")) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Visibility written = writes.of(policy, context.caller()).of(path);
        return allows(policy, written, before, op, path, context)
                        || ElectionWritePolicy.allows(
                                policy, identity(context.caller()), before, op, path, context.sessionId())
                ? null
                : ErrorCode.NO_AUTH;
    }

    /**
     * Curator applies its ACL to every missing parent. A parent outside the creator's rules is shared with other
     * teams, so only roles protect it.
     */
    @Override
    public boolean requiresOpenAcl(DataTree before, Txn.Create op, Context context) {
        AccessPolicy policy = access.of(before);
        if (isAclOnly(policy, context.caller())) {
            return false;
        }
        Identity identity = identity(context.caller());
        boolean owned = !SHARED_ROOTS.contains(op.path())
                && (writes.of(policy, context.caller()).of(op.path()) == Visibility.ALL
                        || ElectionWritePolicy.mayJoin(policy, identity, op.path()));
        return !owned && !policy.allowsClient(identity, Action.ADMINISTER, Resource.path(op.path()));
    }

    /** Allows a server administrator to replace an ACL, and to delete the locks and elections that one protects. */
    @Override
    public boolean overridesAcl(DataTree before, Request.OfNode op, Context context) {
        AccessPolicy policy = access.of(before);
        Resource target = Resource.path(op.path());
        boolean ofQueue = target.kind() == Resource.ResourceType.LOCK || Resource.electionAt(op.path()) != null;
        return (op instanceof Request.SetAcl || (op instanceof Request.Delete && ofQueue))
                && administersServer(policy, context.caller())
                && policy.allowsClient(identity(context.caller()), Action.ADMINISTER, target);
    }

    /**
     * Permission to write a key implies permission to create its namespace, but not to leave the namespace without a
     * key.
     */
    @Override
    public @Nullable ErrorCode authorizeResult(DataTree after, Request.Create create, Context context) {
        if (!isNamespace(create.path())) {
            return null;
        }
        AccessPolicy policy = access.of(after);
        ZNode created = after.node(create.path());
        return created == null
                        || isAclOnly(policy, context.caller())
                        || hasValue(created)
                        || policy.allowsClient(
                                identity(context.caller()), Action.ADMINISTER, Resource.path(create.path()))
                ? null
                : ErrorCode.NO_AUTH;
    }

    private static boolean isNamespace(String path) {
        return path.startsWith(CONFIG) && path.indexOf('/', CONFIG.length()) < 0;
    }

    /** Returns whether the subtree contains a key. The subtree is small, because the same request created all of it. */
    private static boolean hasValue(ZNode folder) {
        for (String name : folder.childNames()) {
            ZNode child = folder.child(name);
            if (child != null && (child.data() != null || hasValue(child))) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable String path(Request op) {
        if (op instanceof Request.Create create && create.mode().sequential()) {
            return create.path() + SOME_NUMBER; // The sequence number that the server appends is part of the name.
        }
        return op instanceof Request.OfNode one ? one.path() : null;
    }

    /** @param written the client's write access to the path */
    private static boolean allows(
            AccessPolicy policy, Visibility written, DataTree before, Request op, String path, Context context) {
        boolean deletes = op instanceof Request.Delete;
        if (written == Visibility.ALL && !deletes) {
            return true;
        }
        Identity identity = identity(context.caller());
        Resource target = Resource.path(path);
        if (op instanceof Request.Check check) {
            return policy.allowsClient(identity, Action.READ, target)
                    || (check.version() == Request.ANY_VERSION
                            && policy.clientReadScope(identity).of(path) == Visibility.WAY);
        } else if (op instanceof Request.Create create) {
            boolean administered = isNamespace(path) && policy.allowsClient(identity, Action.ADMINISTER, target);
            return isFolder(create) && (administered || written == Visibility.WAY);
        } else if (deletes
                && target.kind() != Resource.ResourceType.CONFIG
                && ElectionWritePolicy.isOwn(before, path, context.sessionId())) {
            return true; // A session can always give up what it holds, as it could by closing.
        } else if (deletes && (isNamespace(path) || isForeignQueueEntry(before, target, path, context.sessionId()))) {
            return policy.allowsClient(identity, Action.ADMINISTER, target);
        }
        return written == Visibility.ALL;
    }

    /** Returns whether the znode may be a folder. An empty value is treated as no value; see {@link #withFolders}. */
    static boolean isFolder(Request.Create create) {
        byte[] data = create.data();
        return (data == null || data.length == 0)
                && (create.mode() == CreateMode.PERSISTENT || create.mode() == CreateMode.CONTAINER);
    }

    /** Returns whether the path is a tombstone, or the queue entry of another lock holder or waiter. */
    private static boolean isForeignQueueEntry(DataTree before, Resource target, String path, long sessionId) {
        ZNode node = target.kind() == Resource.ResourceType.LOCK ? before.node(path) : null;
        return node != null && (node.kind() == NodeKind.TOMBSTONE || (node.owner() != 0 && node.owner() != sessionId));
    }

    /**
     * Caches the write scopes of all clients for the leader, which needs one for every write. Recomputed only when the
     * policy changes. Confined to one thread.
     */
    static final class WriteScopeCache {
        /** The maximum number of cached users and tokens. Exceeding it clears the cache. */
        static final int CACHE_SIZE_MAX = 10_000;

        private static final Id NOBODY = new Id("", "");

        /** Keyed by the ID of the user or token. */
        private final Map<Id, ActionScope> scopes = new HashMap<>();

        private @Nullable AccessPolicy policy;

        ActionScope of(AccessPolicy now, Caller caller) {
            if (now != policy) {
                scopes.clear();
                policy = now;
            }
            Id own = ClientPortAuthorizer.identityId(caller);
            Id key = own == null ? NOBODY : own;
            ActionScope known = scopes.get(key);
            return known == null ? remember(key, now.clientWriteScope(ClientPortAuthorizer.identity(caller))) : known;
        }

        private ActionScope remember(Id key, ActionScope scope) {
            if (scopes.size() >= CACHE_SIZE_MAX) {
                scopes.clear();
            }
            scopes.put(key, scope);
            return scope;
        }

        int remembered() {
            return scopes.size();
        }
    }

    /**
     * Returns the request to submit. Curator and other clients create missing parents with an empty value, which would
     * be a configuration key. For a caller that may write only under those parents, they are created as folders, which
     * have no value.
     */
    public static Request withFolders(Request request, AccessPolicy policy, Caller caller) {
        if (isAclOnly(policy, caller)) {
            return request;
        } else if (request instanceof Request.Multi multi) {
            List<Request> ops = multi.ops().stream()
                    .map(op -> withFolders(op, policy, caller))
                    .toList();
            return new Request.Multi(ops);
        }
        return request instanceof Request.Create create && isParent(create, policy, caller)
                ? new Request.Create(create.path(), null, create.acl(), create.mode())
                : request;
    }

    private static boolean isParent(Request.Create create, AccessPolicy policy, Caller caller) {
        return isFolder(create)
                && Resource.path(create.path()).kind() == Resource.ResourceType.CONFIG
                && policy.visibilityFromWriteAccess(identity(caller), create.path()) == Visibility.WAY;
    }
}
