package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.tree.CopyRequest;
import io.latchkey.server.api.tree.CopyResponse;
import io.latchkey.server.api.tree.WatcherList;
import io.latchkey.server.api.tree.ZnodeInfo;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.format.CheckLevel;
import io.latchkey.server.config.validation.ClientWriteValidator;
import io.latchkey.server.http.config.ConfigWriteService;
import io.latchkey.server.http.support.AclOverride;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.EndedRolloutReport;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.ClientPortAuthorizer;
import io.latchkey.server.security.authz.NodeVisibilityFilter;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.RequestMetadata;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Visibility;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Znode endpoints, with the same view and restrictions as the client port. */
public record TreeRoutes(HttpLoopContext loop) {
    private static final String TREE = "/api/v1/tree";
    private static final String PATH = "path";
    private static final String VERSION = "version";
    private static final String ALL = "all";
    private static final int CHILDREN_MAX = 1_000;
    /** The maximum number of descendants that are deleted or counted at once. */
    private static final int DESCENDANTS_MAX = 10_000;

    /**
     * The most that fits in one transaction. Under {@code /config}, each value counts twice because the history stores
     * it too.
     */
    private static final long COPY_BYTES_MAX = 3_100_000;

    private static final int BYTES_OF_ZNODE = 250;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(TREE, RequiredPermission.SIGNED_IN, this::get, PATH, "limit", "after"),
                Endpoint.of(GET, TREE + "/watches", RequiredPermission.cluster(Action.READ), this::watches, PATH),
                Endpoint.of(PUT, TREE, RequiredPermission.checkedByHandler(Action.WRITE), this::write, PATH, VERSION)
                        .withBody(RequestBodyType.VALUE)
                        .forAdministrators(),
                Endpoint.of(
                                DELETE,
                                TREE,
                                RequiredPermission.checkedByHandler(Action.WRITE),
                                this::delete,
                                PATH,
                                VERSION,
                                ALL)
                        .forAdministrators(),
                Endpoint.of(POST, TREE + "/copy", RequiredPermission.checkedByHandler(Action.WRITE), this::copy)
                        .forAdministrators());
    }

    private static String path(ApiRequest request) {
        return validatePath(Objects.requireNonNullElse(request.query(PATH), ZPath.ROOT));
    }

    /** Validates a requested path and returns it. */
    static String validatePath(String path) {
        String problem = ZPath.problem(path);
        // Znode paths may be longer than the names of keys and locks.
        if (problem != null && !ZPath.isStorable(path)) {
            throw ProblemException.badName("invalid path '" + path + "': " + problem);
        }
        if (AccessStore.isSecret(path)) {
            throw ProblemException.notAllowed("the subtree " + AccessStore.ROOT + " is internal; use /api/v1/access");
        }
        return path;
    }

    private void get(ApiRequest request) {
        String path = path(request);
        int limit = request.query("limit", CHILDREN_MAX, 1, CHILDREN_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        AuthenticatedCaller caller = request.caller();
        ReadScope scope = caller.policy().httpReadScope(caller.identity());
        if (scope.of(path) == Visibility.NOTHING) {
            loop.reader(loop.latest(), caller).recordDenial(Resource.path(path));
            request.require(Action.READ, Resource.path(path)); // Throws an error that names the missing permission.
        }
        loop.readInBackground(
                request,
                tree -> ApiResponse.ok(
                        describe(loop.reader(tree, caller), scope, path, there(tree, path), after, limit)));
    }

    /** Lists the watchers of a znode on this server. Empty for callers that may not read it. */
    private void watches(ApiRequest request) {
        String path = path(request);
        boolean seen = request.caller().canRead(path) && !request.caller().isHiddenByAcl(path);
        request.respond(loop.withTimeout(
                        loop.dependencies().report().apply(loop.view()).watches())
                .map(list -> {
                    List<String> sessions = list.watching().stream()
                            .filter(one -> seen && one.paths().contains(path))
                            .map(one -> ApiJson.session(one.sessionId()))
                            .distinct()
                            .sorted()
                            .toList();
                    return ApiResponse.ok(new WatcherList(path, list.omitted() == 0, sessions));
                }));
    }

    private static ZNode there(DataTree tree, String path) {
        ZNode node = tree.node(path);
        if (node == null) {
            throw ProblemException.notFound("znode '" + path + "' not found");
        }
        return node;
    }

    private ZnodeInfo describe(ConfigReader reader, ReadScope scope, String path, ZNode node, String after, int limit) {
        byte[] data = reader.data(scope, path, node);
        Stream<String> children =
                NodeVisibilityFilter.filterVisible(scope, path, loop.keys().childrenAfter(node, after)).stream();
        Page<String> page = Page.of(children, limit, name -> name, name -> name);
        boolean whole = scope.of(path) == Visibility.ALL;
        EncodedValue encoded = EncodedValue.of(data);
        return new ZnodeInfo(
                path,
                node.kind().name(),
                encoded.value(),
                encoded.encoding(),
                describe(NodeVisibilityFilter.stat(scope, path, node)),
                whole ? ApiJson.list(node.acl(), TreeRoutes::describe) : null,
                whole ? NodeVisibilityFilter.countDescendants(node, DESCENDANTS_MAX) : null,
                page.elements(),
                page.next());
    }

    private static ZnodeInfo.Stat describe(Stat stat) {
        return new ZnodeInfo.Stat(
                ApiJson.zxid(stat.czxid()),
                ApiJson.zxid(stat.mzxid()),
                ApiJson.zxid(stat.pzxid()),
                stat.ctime(),
                stat.mtime(),
                stat.version(),
                stat.cversion(),
                stat.aversion(),
                ApiJson.session(stat.ephemeralOwner()),
                stat.dataLength(),
                stat.numChildren());
    }

    /** Omits password hashes. */
    private static ZnodeInfo.AclEntry describe(Acl acl) {
        String id = acl.id().scheme().equals("digest")
                ? acl.id().id().replaceAll(":.*", ":…")
                : acl.id().id();
        return new ZnodeInfo.AclEntry(acl.id().scheme(), id, permissionLetters(acl.perms()));
    }

    private static String permissionLetters(int perms) {
        StringBuilder letters = new StringBuilder();
        int[] each = {Acl.CREATE, Acl.DELETE, Acl.READ, Acl.WRITE, Acl.ADMIN};
        for (int i = 0; i < each.length; i++) {
            if ((perms & each[i]) != 0) {
                letters.append("cdrwa".charAt(i));
            }
        }
        return letters.toString();
    }

    /** Returns up to {@link #DESCENDANTS_MAX} descendants, children before their parents. */
    private static List<String> descendants(String path, ZNode node) {
        List<String> found = new ArrayList<>();
        collect(path, node, found);
        return found;
    }

    private static void collect(String path, ZNode node, List<String> found) {
        for (String name : node.childNames()) {
            ZNode child = node.child(name);
            if (found.size() >= DESCENDANTS_MAX || child == null) {
                return;
            }
            String at = ZPath.child(path, name);
            collect(at, child, found);
            found.add(at);
        }
    }

    /** Returns the path to modify, which never defaults to the root. */
    private static String pathToModify(ApiRequest request) {
        if (request.query(PATH) == null) {
            throw ProblemException.badRequest("query parameter path is required, for example path=/app");
        }
        String path = path(request);
        Resource target = Resource.path(path);
        // No built-in role has a write rule for locks.
        if (target.kind() != Resource.ResourceType.LOCK || !request.caller().isAllowed(Action.ADMINISTER, target)) {
            request.require(Action.WRITE, target);
        }
        return path;
    }

    private void write(ApiRequest request) {
        String path = pathToModify(request);
        int version = request.query(VERSION, -1, 0, Integer.MAX_VALUE);
        byte[] data = request.value();
        submit(
                request,
                path,
                version < 0
                        ? new Request.Create(path, data, Acl.OPEN, CreateMode.PERSISTENT)
                        : new Request.SetData(path, data, version),
                ApiResponse.noContent());
    }

    private void delete(ApiRequest request) {
        String path = pathToModify(request);
        int version = request.query(VERSION, Request.ANY_VERSION, 0, Integer.MAX_VALUE);
        loop.requireServing();
        List<Request> steps = new ArrayList<>();
        if ("true".equals(request.query(ALL))) {
            List<String> below = descendants(path, there(loop.view().tree(), path));
            if (below.size() >= DESCENDANTS_MAX) {
                throw ProblemException.conflict("'" + path + "' has more than " + DESCENDANTS_MAX
                        + " descendants; delete them in several requests");
            }
            RequestLimiter.retain(
                    request.context(),
                    below.stream()
                            .mapToLong(one -> BYTES_OF_ZNODE + one.length())
                            .sum());
            below.forEach(one -> steps.add(new Request.Delete(one, Request.ANY_VERSION)));
        }
        steps.add(new Request.Delete(path, version));
        submit(request, path, steps.size() == 1 ? steps.get(0) : new Request.Multi(steps), ApiResponse.noContent());
    }

    /** A client with the visitor's identity, so that ACLs apply and system znodes stay protected. */
    private static Caller asClientCaller(ApiRequest request) {
        AuthenticatedCaller caller = request.caller();
        // A leader of the previous release checks no roles for a trusted caller, so client.skipAcl does not suffice.
        Caller anonymous = new Caller(
                caller.aclCaller().ids(),
                AclOverride.isRequested(request.context().request()));
        return caller.attribution()
                .addOrigin(
                        caller.isAuthenticated()
                                ? ClientPortAuthorizer.withIdentity(anonymous, caller.identity())
                                : anonymous);
    }

    private void submit(ApiRequest request, String path, Request change, ApiResponse done) {
        loop.requireServing();
        CheckLevel level = ConfigWriteService.requestedLevel(request);
        Note note = request.note(0);
        Caller caller = asClientCaller(request);
        request.respond(loop.withTimeout(loop.view().sync())
                .compose(before -> ClientWriteValidator.requireValid(
                                request.context().vertx(), loop.expansions(), before, change, level)
                        .map(RequestMetadata.ofValidation(before.zxid()).addTo(caller))
                        // The caller supplied the values, or may read their source.
                        .recover(failure -> Future.failedFuture(
                                failure instanceof ConfigWriteException rejection
                                        ? rejection.revealing(key -> true)
                                        : failure))
                        .compose(validated -> loop.submit(new Submission(0, 0, validated, note, change)))
                        .compose(committed -> {
                            ErrorCode error = committed.result().error();
                            if (error != ErrorCode.OK) {
                                throw problem(error, path);
                            }
                            return new EndedRolloutReport(loop, request, before, committed.tree())
                                    .addTo(done, namespacesAt(before, path));
                        })));
    }

    private static Collection<String> namespacesAt(DataTree tree, String path) {
        return path.equals(ConfigKey.ROOT)
                ? new ConfigTree(tree).namespaces()
                : Stream.ofNullable(DataTree.namespaceOf(path)).toList();
    }

    private static ProblemException problem(ErrorCode error, String path) {
        return switch (error) {
            case NO_NODE -> ProblemException.notFound("znode '" + path + "' or its parent does not exist");
            case NODE_EXISTS -> ProblemException.conflict("znode '" + path + "' already exists");
            case NOT_EMPTY ->
                ProblemException.conflict("znode '" + path + "' has children; add all=true to delete it recursively");
            case BAD_VERSION ->
                ProblemException.conflict("znode '" + path + "' was modified concurrently; read it again and retry");
            case NO_AUTH ->
                ProblemException.notAllowed("permission denied: znode '" + path
                        + "' is protected by its ACL, by a review or rollout requirement, or by the server. If it has an ACL, "
                        + AclOverride.ADVICE);
            default -> ProblemException.conflict("cannot modify znode '" + path + "': " + error);
        };
    }

    /** Copies a subtree in one transaction. */
    private void copy(ApiRequest request) {
        CopyRequest body = request.smallBody(CopyRequest.class);
        String from = validatePath(body.from());
        String to = validatePath(body.to());
        request.require(Action.WRITE, Resource.path(to));
        if (to.equals(from) || to.startsWith(from.equals(ZPath.ROOT) ? from : from + "/")) {
            throw ProblemException.badRequest(
                    "cannot copy '" + from + "' into its own subtree '" + to + "'; choose another destination");
        }
        loop.requireServing();
        ReadScope scope =
                request.caller().policy().httpReadScope(request.caller().identity());
        ZNode node = loop.view().tree().node(from);
        ConfigReader reader = loop.reader(loop.view().tree(), request.caller());
        if (scope.of(from) != Visibility.ALL) {
            reader.recordDenial(Resource.path(from));
        }
        if (node == null || scope.of(from) != Visibility.ALL) {
            throw ProblemException.notFound("znode '" + from + "' does not exist, or you lack read permission on it");
        }
        CopyPlan copy = new CopyPlan(reader, scope);
        copy.add(from, node, to);
        RequestLimiter.retain(request.context(), copy.bytes);

        submit(request, to, new Request.Multi(copy.steps), ApiResponse.ok(new CopyResponse(copy.steps.size())));
    }

    /** Builds the steps of a copy, parents before their children. */
    private static final class CopyPlan {
        private final ConfigReader reader;
        private final ReadScope scope;
        private final List<Request> steps = new ArrayList<>();
        private long bytes;

        CopyPlan(ConfigReader reader, ReadScope scope) {
            this.reader = reader;
            this.scope = scope;
        }

        void add(String from, ZNode node, String to) {
            if (node.kind() == NodeKind.EPHEMERAL) {
                return; // Skip znodes that belong to a session.
            }
            if (scope.of(from) != Visibility.ALL) {
                reader.recordDenial(Resource.path(from));
                throw ProblemException.notAllowed(
                        "permission denied: copying a znode requires read permission on its whole subtree");
            }
            byte[] data = reader.data(scope, from, node);
            bytes += BYTES_OF_ZNODE + 2L * to.length() + (data == null ? 0 : 2L * data.length);
            // Check before listing the names, which would stall the event loop for very many children.
            if (bytes + (long) node.childCount() * BYTES_OF_ZNODE > COPY_BYTES_MAX) {
                throw ProblemException.tooLarge("the subtree is too large to copy to '" + to
                        + "' in one request; copy its children separately");
            }
            CreateMode mode = node.kind() == NodeKind.CONTAINER ? CreateMode.CONTAINER : CreateMode.PERSISTENT;
            steps.add(new Request.Create(to, data, node.acl(), mode));
            for (String name : node.childNames()) {
                ZNode child = node.child(name);
                if (child != null) {
                    add(ZPath.child(from, name), child, ZPath.child(to, name));
                }
            }
        }
    }
}
