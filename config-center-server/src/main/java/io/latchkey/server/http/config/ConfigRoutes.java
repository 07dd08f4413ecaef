package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.config.Belongings;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWrite;
import io.latchkey.server.config.ConfigWriter;
import io.latchkey.server.config.Drafts;
import io.latchkey.server.config.Edit;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Past;
import io.latchkey.server.config.Past.Moment;
import io.latchkey.server.config.Revision;
import io.latchkey.server.delivery.GrayReleases;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Content;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.EntityTag;
import io.latchkey.server.http.support.HttpLoop;
import io.latchkey.server.http.support.Json;
import io.latchkey.server.http.support.Need;
import io.latchkey.server.http.support.Problem;
import io.latchkey.server.http.support.Reply;
import io.latchkey.server.http.support.Visitor;
import io.latchkey.server.security.authz.Target;
import io.latchkey.server.security.authz.Verb;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NewBeginning;
import io.latchkey.zab.tree.Submission.Note;
import io.latchkey.zab.tree.ZNode;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Namespaces, keys and their history. */
public record ConfigRoutes(HttpLoop loop) {
    /** Whether settings, drafts and gray releases go or come back with the namespace. */
    private static final String WITH_SETTINGS = "withSettings";

    static final String NAMESPACES = "/api/v1/namespaces";
    public static final String NAMESPACE = NAMESPACES + "/{namespace}";

    private static final String RAW = "raw";
    private static final String VERSION = "version";
    private static final int PAGE_KEYS = 100;
    private static final int PAGE_KEYS_MAX = 1_000;
    /** As many as have their history kept, unless that is set otherwise. */
    private static final int DELETED_KEYS_MAX = 10_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(NAMESPACES, Need.SIGNED_IN, this::listNamespaces),
                Endpoint.of(PUT, NAMESPACE, Need.namespace(Verb.ADMINISTER), this::createNamespace, WITH_SETTINGS),
                Endpoint.of(
                        DELETE,
                        NAMESPACE,
                        Need.namespace(Verb.ADMINISTER),
                        this::deleteNamespace,
                        WITH_SETTINGS,
                        ReleaseBody.DRY_RUN),
                Endpoint.read(NAMESPACE + "/keys", Need.someKeys(), this::listKeys, "limit", "after"),
                Endpoint.read(NAMESPACE + "/keys/{key}", Need.key(Verb.READ), this::get, RAW, PastRoutes.AT),
                Endpoint.of(PUT, NAMESPACE + "/keys/{key}", Need.key(Verb.WRITE), this::put)
                        .taking(Content.VALUE),
                Endpoint.of(DELETE, NAMESPACE + "/keys/{key}", Need.key(Verb.WRITE), this::delete),
                Endpoint.read(NAMESPACE + "/history/{key}", Need.key(Verb.READ), this::history, VERSION),
                Endpoint.of(POST, NAMESPACE + "/rollback/{key}", Need.key(Verb.WRITE), this::rollback),
                // the same operations for clients that can't put a key into the path
                Endpoint.read(NAMESPACE + "/value", Need.key(Verb.READ), this::get, RAW, PastRoutes.AT, ApiRequest.KEY),
                Endpoint.of(PUT, NAMESPACE + "/value", Need.key(Verb.WRITE), this::put, ApiRequest.KEY)
                        .taking(Content.VALUE),
                Endpoint.of(DELETE, NAMESPACE + "/value", Need.key(Verb.WRITE), this::delete, ApiRequest.KEY),
                Endpoint.read(NAMESPACE + "/history", Need.key(Verb.READ), this::history, VERSION, ApiRequest.KEY),
                Endpoint.of(POST, NAMESPACE + "/rollback", Need.key(Verb.WRITE), this::rollback, ApiRequest.KEY),
                Endpoint.read(NAMESPACE + "/deleted", Need.someKeys(), this::listDeleted, "limit"));
    }

    private void listNamespaces(ApiRequest request) {
        loop.read(request, tree -> {
            JsonArray names = Json.array(
                    new ConfigTree(tree)
                            .namespaces().stream()
                                    .filter(name -> request.visitor().seesSomeOf(Target.namespace(name))),
                    name -> described(tree, name));
            return Reply.ok(new JsonObject().put("namespaces", names));
        });
    }

    private static JsonObject described(DataTree tree, String name) {
        NamespaceSettings settings = NamespaceSettings.of(tree, name);
        return new JsonObject()
                .put("name", name)
                .put("description", settings.description())
                .put("color", settings.color())
                .put("review", NamespaceSettings.reviewedFor(tree, name) != null);
    }

    private void createNamespace(ApiRequest request) {
        String name = request.namespace();
        boolean mustBeNew = request.header("If-None-Match") != null;
        ConfigWrite write = withSettings(request)
                ? new Belongings.BringBack(name, mustBeNew)
                : new ConfigWrite.CreateNamespace(name, mustBeNew);
        new ConfigChanges(loop).answer(request, write, done -> {
            boolean created = !done.before().hasNamespace(name);
            return new Reply(created ? 201 : 200, Map.of(), new JsonObject().put("name", name));
        });
    }

    /** Gray releases end then, or begin again, and so applications get other values. */
    private static boolean withSettings(ApiRequest request) {
        boolean wanted = request.isTrue(WITH_SETTINGS);
        if (wanted) {
            request.require(Verb.WRITE, Target.namespace(request.namespace()));
        }
        return wanted;
    }

    private void deleteNamespace(ApiRequest request) {
        String name = request.namespace();
        boolean withSettings = withSettings(request);
        Belongings.Remove removal = new Belongings.Remove(name);
        if (!request.isTrue(ReleaseBody.DRY_RUN)) {
            ConfigWrite write = withSettings ? removal : new ConfigWrite.DeleteNamespace(name);
            request.answer(deleteInBatches(request, write));
        } else if (withSettings) {
            loop.survey(request, tree -> {
                removal.putAside(new ConfigTree(tree)); // or it is refused
                return Reply.ok(new JsonObject()
                        .put("name", name)
                        .put("replacesEarlier", removal.replacesEarlier(tree))
                        .put("drafts", new Drafts(tree, name).count())
                        .put("gray", GrayReleases.read(tree, name).size()));
            });
        } else {
            throw Problem.badRequest("dryRun requires " + WITH_SETTINGS + "=true");
        }
    }

    private Future<Reply> deleteInBatches(ApiRequest request, ConfigWrite deletion) {
        return new ConfigChanges(loop)
                .perform(
                        request, deletion, request.note(0), done -> done.after().hasNamespace(request.namespace()))
                .compose(remains ->
                        remains ? deleteInBatches(request, deletion) : Future.succeededFuture(Reply.noContent()));
    }

    private void listKeys(ApiRequest request) {
        String namespace = request.namespace();
        int limit = request.query("limit", PAGE_KEYS, 1, PAGE_KEYS_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        loop.survey(request, tree -> {
            ConfigTree center = new ConfigTree(tree);
            ZNode node = center.namespaceNode(namespace);
            if (node == null) {
                throw noNamespace(namespace);
            }
            KeyIndex.Page page = page(request.visitor(), namespace, node, after, limit);
            JsonArray keys = new JsonArray();
            page.keys().forEach(key -> keys.add(summary(center, new ConfigKey(namespace, key))));
            JsonObject json = new JsonObject().put("keys", keys);
            return Reply.ok(
                    page.more() ? json.put("next", page.keys().get(page.keys().size() - 1)) : json);
        });
    }

    /** A namespace that was deleted after its keys still has their histories. */
    private void listDeleted(ApiRequest request) {
        String namespace = request.namespace();
        int limit = request.query("limit", PAGE_KEYS, 1, DELETED_KEYS_MAX);
        loop.survey(request, tree -> {
            ConfigTree center = new ConfigTree(tree);
            List<KeyChange> deleted = center.deleted(namespace);
            if (deleted.isEmpty() && !center.hasNamespace(namespace)) {
                throw noNamespace(namespace);
            }
            JsonArray keys = Json.array(
                    deleted.stream()
                            .filter(gone -> request.visitor().readsKey(gone.key()))
                            .limit(limit),
                    gone -> Json.change(gone.key(), gone.revision()));
            return Reply.ok(new JsonObject().put("keys", keys));
        });
    }

    /** The keys of one page that the visitor may read. */
    private KeyIndex.Page page(Visitor visitor, String namespace, ZNode node, String after, int limit) {
        if (visitor.may(Verb.READ, Target.namespace(namespace))) {
            return loop.keys().page(node, after, limit);
        }
        List<String> keys = new ArrayList<>();
        KeyIndex.Page page;
        String last = after;
        do {
            page = loop.keys().page(node, last, PAGE_KEYS_MAX);
            for (String key : page.keys()) {
                last = key;
                if (visitor.readsKey(namespace, key)) {
                    if (keys.size() == limit) {
                        return new KeyIndex.Page(keys, true);
                    }
                    keys.add(key);
                }
            }
        } while (page.more());
        return new KeyIndex.Page(keys, false);
    }

    private static JsonObject summary(ConfigTree center, ConfigKey key) {
        JsonObject json = new JsonObject().put("key", key.key()).put("version", center.version(key));
        Revision newest = center.newest(key);
        if (newest != null) {
            json.put("author", newest.author()).put("comment", newest.comment());
        }
        ZNode node = center.tree().node(key.path());
        return node == null
                ? json
                : json.put("bytes", node.stat().dataLength())
                        .put("timeMs", node.stat().mtime());
    }

    private void get(ApiRequest request) {
        ConfigKey key = request.key();
        String known = request.list("If-None-Match");
        boolean raw = request.wantsValueAlone(RAW);
        Moment moment = PastRoutes.moment(loop, request);
        loop.read(request, tree -> {
            ConfigTree center = new ConfigTree(tree);
            ConfigTree.Entry entry = moment == null
                    ? center.get(key)
                    : Past.of(center, key.namespace(), moment).get(key);
            if (entry == null) {
                throw (moment == null
                        ? noKey(center, key)
                        : Problem.notFound("key '" + key.key() + "' did not exist in namespace '" + key.namespace()
                                + "' at that time"));
            }
            String tag = EntityTag.of(entry.newest().version());
            // of data that were replaced, the client may have another value with the same version
            return EntityTag.known(known, tag) && !NewBeginning.isIn(tree)
                    ? Reply.notModified(tag)
                    : raw ? Reply.value(tag, entry.value()) : Reply.entry(tag, Json.entry(entry));
        });
    }

    private void put(ApiRequest request) {
        ConfigKey key = request.key();
        ConfigWrite write = new Edit(key, request.value(), request.condition());
        request.answer(new ConfigChanges(loop).publish(request, write, request.note(0), done -> written(done, key)));
    }

    private static Reply written(ConfigWriter.Done done, ConfigKey key) {
        boolean created = done.before().get(key) == null;
        Revision revision = newest(done.after(), key);
        // the answer has no value, since the client that wrote it knows it
        Map<String, String> headers = Map.of("ETag", EntityTag.of(revision.version()));
        Revision before = done.before().newest(key);
        boolean changed = before == null || before.version() != revision.version();
        return new Reply(
                created ? 201 : 200, headers, Json.change(key, revision).put("changed", changed));
    }

    private void delete(ApiRequest request) {
        ConfigKey key = request.key();
        ConfigWrite write = new Edit(key, null, request.condition());
        new ConfigChanges(loop).answer(request, write, done -> Reply.ok(Json.change(key, newest(done.after(), key))));
    }

    private static Revision newest(ConfigTree center, ConfigKey key) {
        Revision newest = center.newest(key);
        if (newest == null) {
            throw new IllegalStateException(
                    "a write to " + key + " created no version: the history rule is not installed in the engine");
        }
        return newest;
    }

    private void history(ApiRequest request) {
        ConfigKey key = request.key();
        int version = request.query(VERSION, 0, 1, Integer.MAX_VALUE);
        loop.read(request, tree -> {
            ConfigTree center = new ConfigTree(tree);
            return Reply.ok(version == 0 ? revisions(center, key) : revision(center, key, version));
        });
    }

    private static JsonObject revisions(ConfigTree center, ConfigKey key) {
        List<Revision> revisions = center.history(key);
        if (revisions.isEmpty() && center.get(key) == null) {
            throw noKey(center, key);
        }
        return new JsonObject()
                .put("namespace", key.namespace())
                .put("key", key.key())
                .put("revisions", Json.array(revisions, revision -> Json.revision(revision)));
    }

    private static JsonObject revision(ConfigTree center, ConfigKey key, int version) {
        KeyChange stored = center.revision(key, version);
        if (stored == null) {
            throw Problem.notFound("version " + version + " of key '" + key.key()
                    + "' does not exist or is no longer retained; see the key's history for the available versions");
        }
        return Json.putBytes(Json.change(key, stored.revision()), "value", stored.value());
    }

    private void rollback(ApiRequest request) {
        ConfigKey key = request.key();
        JsonObject body = request.json();
        if (!(body.getValue(VERSION) instanceof Integer version) || version < 1) {
            throw Problem.badRequest("the body must specify the version to restore, for example {\"version\": 1}");
        }
        Note note = request.signed(
                ApiRequest.note(BodyFields.text(body, "author", ""), BodyFields.text(body, "comment", ""), version));
        ConfigWrite write = new ConfigWrite.Rollback(key, version, request.condition());
        new ConfigChanges(loop).answer(request, write, note, done -> written(done, key));
    }

    /** @throws Problem if there is no such namespace */
    static ConfigTree center(DataTree tree, String namespace) {
        ConfigTree center = new ConfigTree(tree);
        if (!center.hasNamespace(namespace)) {
            throw noNamespace(namespace);
        }
        return center;
    }

    static Problem noNamespace(String namespace) {
        return Problem.notFound("namespace '" + namespace + "' not found; publishing a key creates it");
    }

    private static Problem noKey(ConfigTree center, ConfigKey key) {
        if (!center.hasNamespace(key.namespace())) {
            return noNamespace(key.namespace());
        }
        Revision newest = center.newest(key);
        String before = newest == null || newest.hasValue() || center.revision(key, newest.version() - 1) == null
                ? ""
                : "; it was deleted in version " + newest.version() + ", and a rollback to version "
                        + (newest.version() - 1) + " restores it";
        return Problem.notFound("key '" + key.key() + "' not found in namespace '" + key.namespace() + "'" + before);
    }
}
