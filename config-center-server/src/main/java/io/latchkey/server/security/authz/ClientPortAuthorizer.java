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
 * What clients of ZooKeeper's protocol may do, beside what ACLs say: both must allow it. A client that has signed in
 * may do what its own roles allow, and what the role {@code anonymous} allows to everybody. Reads are checked by the
 * server that answers them; writes are checked on the leader, against the tree that they change. Belongs to one thread.
 */
public final class ClientPortAuthorizer implements WriteRule {
    private static final String CONFIG = "/config/";
    private static final String SOME_NUMBER = "0000000000";

    private final AccessStore access = new AccessStore();
    private final ClientWrites writes = new ClientWrites();

    /** The caller after signing in. The user or token of an earlier sign-in no longer counts. */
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

    /** The user or token that has signed in on a connection. */
    public static Identity identity(Caller caller) {
        Id own = own(caller);
        if (own == null) {
            return Identity.NOBODY;
        }
        return own.scheme().equals(RequestAttribution.USER) ? Identity.user(own.id()) : Identity.token(own.id());
    }

    /** The id that stands for the user or token; null if nobody has signed in. */
    static @Nullable Id own(Caller caller) {
        List<Id> ids = caller.ids();
        for (int i = 0; i < ids.size(); i++) { // without an iterator, since each write asks
            if (isOwn(ids.get(i))) {
                return ids.get(i);
            }
        }
        return null;
    }

    /** Whether ACLs alone decide what this client may do. */
    public static boolean isFree(AccessPolicy rights, Caller caller) {
        return rights.freeForClients || caller.trusted();
    }

    /** Whether the client has signed in as somebody who may change the members of the ensemble. */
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

    /** Whoever may write a key may make its namespace with it, and leaves none behind without a key. */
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

    /** Whether there is a key. All that lies below was made by the same request, so it is not much. */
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
            return create.path() + SOME_NUMBER; // which the server puts behind the name, and which belongs to it
        }
        return op instanceof Request.OfNode one ? one.path() : null;
    }

    /** @param written how much of the path the client may write */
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
     * Whether the node may be a folder above others. An empty value counts as none, since servers of earlier releases
     * hand on what a client has sent.
     */
    static boolean isFolder(Request.Create create) {
        byte[] data = create.data();
        return (data == null || data.length == 0)
                && (create.mode() == CreateMode.PERSISTENT || create.mode() == CreateMode.CONTAINER);
    }

    /** Whether it is the place of somebody else who holds a lock or waits for it. */
    private static boolean isOthers(DataTree before, Resource target, String path, long sessionId) {
        ZNode node = target.kind() == Resource.Kind.LOCK ? before.node(path) : null;
        return node != null && node.owner() != 0 && node.owner() != sessionId;
    }

    /**
     * Where the clients of all servers may write, as the leader needs it for each write. It is worked out again only
     * when the rights have changed. Belongs to one thread.
     */
    static final class ClientWrites {
        /** How many users and tokens are remembered. Who comes then makes the leader forget them all. */
        static final int REMEMBERED_MAX = 10_000;

        private static final Id NOBODY = new Id("", "");

        /** By the id that stands for the user or token. */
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
     * The request as it is to be submitted. Curator and others make missing parents with an empty value, which in the
     * configuration would be a key. Whoever may write only what lies below makes folders instead, which have no value.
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
     * Decides what one client of the client port may see. What its roles allow is worked out again only when the rights
     * have changed or the client has signed in. Belongs to one thread.
     */
    public static final class ClientReads {
        private @Nullable AccessPolicy rights;
        private @Nullable Caller caller;
        private ReadScope scope = ReadScope.ALL;

        /** @param now the rights at the moment of the read */
        @SuppressWarnings(
                "ReferenceEquality") // a new sign-in makes a new caller, and to compare the ids would take longer
        public ReadScope scope(AccessPolicy now, Caller asking) {
            if (now != rights || asking != caller) {
                scope = asking.trusted() ? ReadScope.ALL : now.readByClient(ClientPortAuthorizer.identity(asking));
                rights = now;
                caller = asking;
            }
            return scope;
        }

        /**
         * How much a client may know of a node because it may write there. Whoever changes a key by HTTP learns as
         * much, by the conditions that a change can have.
         */
        public static Sight toWrite(AccessPolicy now, Caller asking, String path) {
            return asking.trusted() ? Sight.ALL : now.toWriteByClient(ClientPortAuthorizer.identity(asking), path);
        }
    }
}
