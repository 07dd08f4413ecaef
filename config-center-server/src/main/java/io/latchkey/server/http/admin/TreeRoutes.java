package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.protocol.ZPath;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Content;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.Json;
import io.latchkey.server.http.support.Need;
import io.latchkey.server.http.support.Problem;
import io.latchkey.server.http.support.Reply;
import io.latchkey.server.http.support.Visitor;
import io.latchkey.server.security.authz.AccessTree;
import io.latchkey.server.security.authz.ClientRights;
import io.latchkey.server.security.authz.ReadScope;
import io.latchkey.server.security.authz.ReadScope.Sight;
import io.latchkey.server.security.authz.SeenNodes;
import io.latchkey.server.security.authz.Target;
import io.latchkey.server.security.authz.Verb;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Znodes as ZooKeeper's clients see them. What a client may not do at the client port is refused here too. */
public record TreeRoutes(HttpLoop loop) {
    private static final String TREE = "/api/v1/tree";
    private static final String PATH = "path";
    private static final String VERSION = "version";
    private static final String ALL = "all";
    private static final int CHILDREN_MAX = 1_000;
    /** So many are deleted at once at most, and counted. */
    private static final int BELOW_MAX = 10_000;

    private static final String FROM = "from";
    private static final String TO = "to";
    /** What fits into a transaction. Below {@code /config} each value is in it twice: its history keeps it too. */
    private static final long COPY_BYTES_MAX = 3_100_000;

    private static final int BYTES_OF_ZNODE = 250;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(TREE, Need.SIGNED_IN, this::get, PATH),
                Endpoint.of(GET, TREE + "/watches", Need.ensemble(Verb.READ), this::watches, PATH),
                Endpoint.of(PUT, TREE, Need.inside(Verb.WRITE), this::write, PATH, VERSION)
                        .taking(Content.VALUE)
                        .forAdministrators(),
                Endpoint.of(DELETE, TREE, Need.inside(Verb.WRITE), this::delete, PATH, VERSION, ALL)
                        .forAdministrators(),
                Endpoint.of(POST, TREE + "/copy", Need.inside(Verb.WRITE), this::copy)
                        .forAdministrators());
    }

    private static String path(ApiRequest request) {
        return checked(Objects.requireNonNullElse(request.query(PATH), ZPath.ROOT));
    }

    /** The path, if it is one that somebody may ask for. */
    static String checked(String path) {
        String problem = ZPath.problem(path);
        // the server's own paths may be longer than a client's
        if (problem != null && path.length() <= ZPath.LENGTH_MAX) {
            throw Problem.badName("invalid path '" + path + "': " + problem);
        }
        if (AccessTree.isSecret(path)) {
            throw Problem.notAllowed("the subtree " + AccessTree.ROOT + " is internal; use /api/v1/access");
        }
        return path;
    }

    private void get(ApiRequest request) {
        String path = path(request);
        Visitor visitor = request.visitor();
        ReadScope scope = visitor.rights().readBy(visitor.who());
        loop.noteRead(loop.latest(), Target.path(path), scope.of(path) != Sight.NOTHING, visitor);
        if (scope.of(path) == Sight.NOTHING) {
            request.require(Verb.READ, Target.path(path)); // tells what is missing
        }
        loop.survey(request, tree -> Reply.ok(json(scope, path, there(tree, path))));
    }

    /** Who watches a znode at this server; nobody for those who may not read it. */
    private void watches(ApiRequest request) {
        String path = path(request);
        boolean seen = request.visitor().reads(path);
        request.answer(loop.timed(
                        loop.dependencies().report().apply(loop.view()).watches())
                .map(list -> {
                    JsonArray sessions = new JsonArray();
                    list.watching().stream()
                            .filter(one -> seen && one.paths().contains(path))
                            .map(one -> Json.session(one.sessionId()))
                            .distinct()
                            .sorted()
                            .forEach(sessions::add);
                    return Reply.ok(new JsonObject()
                            .put("path", path)
                            .put("complete", list.left() == 0)
                            .put("sessions", sessions));
                }));
    }

    private static ZNode there(DataTree tree, String path) {
        ZNode node = tree.node(path);
        if (node == null) {
            throw Problem.notFound("znode '" + path + "' not found");
        }
        return node;
    }

    private static JsonObject json(ReadScope scope, String path, ZNode node) {
        JsonArray children = new JsonArray();
        SeenNodes.childNames(scope, path, node).stream()
                .sorted()
                .limit(CHILDREN_MAX)
                .forEach(children::add);
        JsonObject json = new JsonObject()
                .put(PATH, path)
                .put("kind", node.kind().name())
                .put("children", children)
                .put("stat", Json.stat(SeenNodes.stat(scope, path, node)));
        boolean whole = scope.of(path) == Sight.ALL;
        if (whole) {
            json.put("acl", Json.array(node.acl(), TreeRoutes::json))
                    .put("below", below(path, node).size());
        }
        return Json.putBytes(json, "data", whole ? node.data() : null);
    }

    /** A password's hash is no answer. */
    private static JsonObject json(Acl acl) {
        String id = acl.id().scheme().equals("digest")
                ? acl.id().id().replaceAll(":.*", ":…")
                : acl.id().id();
        return new JsonObject().put("scheme", acl.id().scheme()).put("id", id).put("perms", letters(acl.perms()));
    }

    private static String letters(int perms) {
        StringBuilder letters = new StringBuilder();
        int[] each = {Acl.CREATE, Acl.DELETE, Acl.READ, Acl.WRITE, Acl.ADMIN};
        for (int i = 0; i < each.length; i++) {
            if ((perms & each[i]) != 0) {
                letters.append("cdrwa".charAt(i));
            }
        }
        return letters.toString();
    }

    /** What lies below a node, each behind all that lies below it; at most {@link #BELOW_MAX}. */
    private static List<String> below(String path, ZNode node) {
        List<String> found = new ArrayList<>();
        collect(path, node, found);
        return found;
    }

    private static void collect(String path, ZNode node, List<String> found) {
        for (String name : node.childNames()) {
            ZNode child = node.child(name);
            if (found.size() >= BELOW_MAX || child == null) {
                return;
            }
            String at = ZPath.child(path, name);
            collect(at, child, found);
            found.add(at);
        }
    }

    /** What is to be changed; nobody means the root by saying nothing. */
    private static String changed(ApiRequest request) {
        if (request.query(PATH) == null) {
            throw Problem.badRequest("query parameter path is required, for example path=/app");
        }
        String path = path(request);
        request.require(Verb.WRITE, Target.path(path));
        return path;
    }

    private void write(ApiRequest request) {
        String path = changed(request);
        int version = request.query(VERSION, -1, 0, Integer.MAX_VALUE);
        byte[] data = request.value();
        submit(
                request,
                path,
                version < 0
                        ? new Request.Create(path, data, Acl.OPEN, CreateMode.PERSISTENT)
                        : new Request.SetData(path, data, version),
                Reply.noContent());
    }

    private void delete(ApiRequest request) {
        String path = changed(request);
        int version = request.query(VERSION, Request.ANY_VERSION, 0, Integer.MAX_VALUE);
        loop.serving();
        List<Request> steps = new ArrayList<>();
        if ("true".equals(request.query(ALL))) {
            List<String> below = below(path, there(loop.view().tree(), path));
            if (below.size() >= BELOW_MAX) {
                throw Problem.conflict(
                        "'" + path + "' has more than " + BELOW_MAX + " descendants; delete them in several requests");
            }
            below.forEach(one -> steps.add(new Request.Delete(one, Request.ANY_VERSION)));
        }
        steps.add(new Request.Delete(path, version));
        submit(request, path, steps.size() == 1 ? steps.get(0) : new Request.Multi(steps), Reply.noContent());
    }

    /** An untrusted caller with the visitor's identity, so that ACLs apply and system znodes stay protected. */
    static Caller client(Visitor visitor) {
        Caller nobody = new Caller(List.of(new Id("ip", visitor.address())), false);
        return visitor.provenance()
                .addOrigin(visitor.isSignedIn() ? ClientRights.signedIn(nobody, visitor.who()) : nobody);
    }

    private void submit(ApiRequest request, String path, Request change, Reply done) {
        loop.serving();
        request.answer(loop.submit(new Submission(0, 0, client(request.visitor()), request.note(0), change))
                .map(committed -> {
                    ErrorCode error = committed.result().error();
                    if (error != ErrorCode.OK) {
                        throw problem(error, path);
                    }
                    return done;
                }));
    }

    private static Problem problem(ErrorCode error, String path) {
        return switch (error) {
            case NO_NODE -> Problem.notFound("znode '" + path + "' or its parent does not exist");
            case NODE_EXISTS -> Problem.conflict("znode '" + path + "' already exists");
            case NOT_EMPTY ->
                Problem.conflict("znode '" + path + "' has children; add all=true to delete it recursively");
            case BAD_VERSION ->
                Problem.conflict("znode '" + path + "' was modified concurrently; read it again and retry");
            case NO_AUTH ->
                Problem.notAllowed("permission denied: znode '" + path + "' is protected by its ACL or by the server");
            default -> Problem.conflict("cannot modify znode '" + path + "': " + error);
        };
    }

    /** Copies a znode with all that lies below it, in one transaction. */
    private void copy(ApiRequest request) {
        JsonObject body = BodyFields.of(request, Set.of(FROM, TO));
        String from = checked(BodyFields.text(body, FROM));
        String to = checked(BodyFields.text(body, TO));
        request.require(Verb.WRITE, Target.path(to));
        if (to.equals(from) || to.startsWith(from.equals(ZPath.ROOT) ? from : from + "/")) {
            throw Problem.badRequest(
                    "cannot copy '" + from + "' into its own subtree '" + to + "'; choose another destination");
        }
        loop.serving();
        ReadScope scope = request.visitor().rights().readBy(request.visitor().who());
        ZNode node = loop.view().tree().node(from);
        loop.noteRead(loop.view().tree(), Target.path(from), scope.of(from) == Sight.ALL, request.visitor());
        if (node == null || scope.of(from) != Sight.ALL) {
            throw Problem.notFound("znode '" + from + "' does not exist, or you lack read permission on it");
        }
        Copy copy = new Copy(scope);
        copy.add(from, node, to);
        JsonObject answer = new JsonObject().put("copied", copy.steps.size());
        submit(request, to, new Request.Multi(copy.steps), Reply.ok(answer));
    }

    /** The steps that make a copy, each node before those below it. */
    private static final class Copy {
        private final ReadScope scope;
        private final List<Request> steps = new ArrayList<>();
        private long bytes;

        Copy(ReadScope scope) {
            this.scope = scope;
        }

        void add(String from, ZNode node, String to) {
            if (node.kind() == NodeKind.EPHEMERAL) {
                return; // it belongs to a session
            }
            if (scope.of(from) != Sight.ALL) {
                throw Problem.notAllowed(
                        "permission denied: copying '" + from + "' requires read permission on the whole subtree");
            }
            byte[] data = node.data();
            bytes += BYTES_OF_ZNODE + 2L * to.length() + (data == null ? 0 : 2L * data.length);
            // before their names are listed, which for very many would hold up the loop
            if (bytes + (long) node.childCount() * BYTES_OF_ZNODE > COPY_BYTES_MAX) {
                throw Problem.tooLarge("the subtree is too large to copy to '" + to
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
