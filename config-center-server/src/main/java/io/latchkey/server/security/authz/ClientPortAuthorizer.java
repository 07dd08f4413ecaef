package io.latchkey.server.security.authz;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.security.authz.ReadScope.Sight;
import io.latchkey.server.security.authz.ReadScope.VerbScope;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.WriteRule;
import io.latchkey.zab.tree.ZNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Enforces roles on the client port. A request must be allowed by both roles and ACLs. An authenticated client has the
 * permissions of its own roles plus those of the {@code anonymous} role. Reads are checked by the server that serves
 * them; writes are checked on the leader, against the tree that they modify. Confined to one thread.
 */
public final class ClientPortAuthorizer implements WriteRule {
    private static final String CONFIG = "/config/";
    private static final String SOME_NUMBER = "0000000000";

    private final AccessStore access = new AccessStore();
    private final ClientWrites writes = new ClientWrites();

    /** Returns the caller authenticated as {@code who}, replacing any earlier user or token. */
    public static Caller signedIn(Caller caller, Identity who) {
        List<Id> ids = new ArrayList<>(caller.ids());
        ids.removeIf(ClientPortAuthorizer::isOwn);
        ids.add(new Id(
                who.kind() == Identity.Kind.TOKEN ? RequestAttribution.TOKEN : RequestAttribution.USER, who.name()));
        return new Caller(List.copyOf(ids), caller.trusted());
    }

    private static boolean isOwn(Id id) {
        return id.scheme().equals(RequestAttribution.USER) || id.scheme().equals(RequestAttribution.TOKEN);
    }

    /** Returns the user or token that authenticated on a connection. */
    public static Identity identity(Caller caller) {
        Id own = own(caller);
        if (own == null) {
            return Identity.NOBODY;
        }
        return own.scheme().equals(RequestAttribution.USER) ? Identity.user(own.id()) : Identity.token(own.id());
    }

    /** Returns the ID of the authenticated user or token, or null if the caller is unauthenticated. */
    static @Nullable Id own(Caller caller) {
        List<Id> ids = caller.ids();
        for (int i = 0; i < ids.size(); i++) { // Avoid an iterator, because this runs for every write.
            if (isOwn(ids.get(i))) {
                return ids.get(i);
            }
        }
        return null;
    }

    /** Returns whether only ACLs govern this client's access. */
    public static boolean isFree(AccessPolicy rights, Caller caller) {
        return rights.freeForClients || caller.trusted();
    }

    /** Returns whether the client is authenticated as an identity that may change the cluster membership. */
    public static boolean administersServer(AccessPolicy rights, Caller caller) {
        return rights.allowsClient(identity(caller), Action.ADMINISTER, Resource.ENSEMBLE);
    }

    @Override
    public @Nullable ErrorCode forbids(DataTree before, Request op, Context context) {
        String path = path(op);
        AccessPolicy rights = access.of(before);
        if (path == null || isFree(rights, context.caller())) {
            return null;
        }
        if (!path.startsWith("/")) {
            return ErrorCode.BAD_ARGUMENTS;
        }
        Sight written = writes.of(rights, context.caller()).of(path);
        return allows(rights, written, before, op, path, context)
                        || ElectionWritePolicy.allows(
                                rights, identity(context.caller()), before, op, path, context.sessionId())
                ? null
                : ErrorCode.NO_AUTH;
    }

    /**
     * Permission to write a key implies permission to create its namespace, but not to leave the namespace without a
     * key.
     */
    @Override
    public @Nullable ErrorCode forbidsResult(DataTree after, Request.Create create, Context context) {
        if (!isNamespace(create.path())) {
            return null;
        }
        AccessPolicy rights = access.of(after);
        ZNode made = after.node(create.path());
        return made == null
                        || isFree(rights, context.caller())
                        || hasValue(made)
                        || rights.allowsClient(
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
            AccessPolicy rights, Sight written, DataTree before, Request op, String path, Context context) {
        boolean deletes = op instanceof Request.Delete;
        if (written == Sight.ALL && !deletes) {
            return true;
        }
        Identity who = identity(context.caller());
        Resource target = Resource.path(path);
        if (op instanceof Request.Check check) {
            return rights.allowsClient(who, Action.READ, target)
                    || (check.version() == Request.ANY_VERSION
                            && rights.readByClient(who).of(path) == Sight.WAY);
        } else if (op instanceof Request.Create create) {
            boolean administered = isNamespace(path) && rights.allowsClient(who, Action.ADMINISTER, target);
            return isFolder(create) && (administered || written == Sight.WAY);
        } else if (deletes && (isNamespace(path) || isOthers(before, target, path, context.sessionId()))) {
            return rights.allowsClient(who, Action.ADMINISTER, target);
        }
        return written == Sight.ALL;
    }

    /**
     * Returns whether the znode may be a folder. An empty value is treated as no value, because earlier releases
     * forward the client's data unchanged.
     */
    static boolean isFolder(Request.Create create) {
        byte[] data = create.data();
        return (data == null || data.length == 0)
                && (create.mode() == CreateMode.PERSISTENT || create.mode() == CreateMode.CONTAINER);
    }

    /** Returns whether the path is the queue entry of another lock holder or waiter. */
    private static boolean isOthers(DataTree before, Resource target, String path, long sessionId) {
        ZNode node = target.kind() == Resource.Kind.LOCK ? before.node(path) : null;
        return node != null && node.owner() != 0 && node.owner() != sessionId;
    }

    /**
     * Caches the write scopes of all clients for the leader, which needs one for every write. Recomputed only when the
     * policy changes. Confined to one thread.
     */
    static final class ClientWrites {
        /** The maximum number of cached users and tokens. Exceeding it clears the cache. */
        static final int REMEMBERED_MAX = 10_000;

        private static final Id NOBODY = new Id("", "");

        /** Keyed by the ID of the user or token. */
        private final Map<Id, VerbScope> scopes = new HashMap<>();

        private @Nullable AccessPolicy rights;

        VerbScope of(AccessPolicy now, Caller caller) {
            if (now != rights) {
                scopes.clear();
                rights = now;
            }
            Id own = ClientPortAuthorizer.own(caller);
            Id key = own == null ? NOBODY : own;
            VerbScope known = scopes.get(key);
            return known == null ? remember(key, now.writtenByClient(ClientPortAuthorizer.identity(caller))) : known;
        }

        private VerbScope remember(Id key, VerbScope scope) {
            if (scopes.size() >= REMEMBERED_MAX) {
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
    public static Request withFolders(Request request, AccessPolicy rights, Caller caller) {
        if (isFree(rights, caller)) {
            return request;
        } else if (request instanceof Request.Multi multi) {
            List<Request> ops = multi.ops().stream()
                    .map(op -> withFolders(op, rights, caller))
                    .toList();
            return new Request.Multi(ops);
        }
        return request instanceof Request.Create create && isParent(create, rights, caller)
                ? new Request.Create(create.path(), null, create.acl(), create.mode())
                : request;
    }

    private static boolean isParent(Request.Create create, AccessPolicy rights, Caller caller) {
        return isFolder(create)
                && Resource.path(create.path()).kind() == Resource.Kind.CONFIG
                && rights.toWriteByClient(identity(caller), create.path()) == Sight.WAY;
    }

    /**
     * Determines what one client on the client port may see. The scope is recomputed only when the policy changes or
     * the client authenticates. Confined to one thread.
     */
    public static final class ClientReads {
        private @Nullable AccessPolicy rights;
        private @Nullable Caller caller;
        private ReadScope scope = ReadScope.ALL;

        /** @param now the policy at the time of the read */
        @SuppressWarnings(
                "ReferenceEquality") // Each authentication creates a new caller, and comparing the IDs would be slower.
        public ReadScope scope(AccessPolicy now, Caller asking) {
            if (now != rights || asking != caller) {
                scope = asking.trusted() ? ReadScope.ALL : now.readByClient(ClientPortAuthorizer.identity(asking));
                rights = now;
                caller = asking;
            }
            return scope;
        }

        /**
         * Returns the visibility of a znode that follows from write permission. An HTTP client that may write a key can
         * learn as much through conditional writes.
         */
        public static Sight toWrite(AccessPolicy now, Caller asking, String path) {
            return asking.trusted() ? Sight.ALL : now.toWriteByClient(ClientPortAuthorizer.identity(asking), path);
        }
    }
}
