package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.server.api.config.ActiveGray;
import io.latchkey.server.api.config.DeletedKeyList;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.KeyHistory;
import io.latchkey.server.api.config.KeyList;
import io.latchkey.server.api.config.KeyRollbackRequest;
import io.latchkey.server.api.config.NamespaceDeletionPreview;
import io.latchkey.server.api.config.NamespaceInfo;
import io.latchkey.server.api.config.NamespaceList;
import io.latchkey.server.api.config.StoredVersion;
import io.latchkey.server.api.config.WrittenKey;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.Cursor;
import io.latchkey.server.config.ConfigFailureReason;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.ConfigWriteException;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.description.DescriptionStore;
import io.latchkey.server.config.draft.DraftStore;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.namespace.NamespaceMetadataWrite;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.EntityTag;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.Page;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Stat;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Endpoints for namespaces, keys and their history. */
public record ConfigRoutes(HttpLoopContext loop) {
    /** The parameter that deletes or restores settings, drafts and gray releases with the namespace. */
    private static final String WITH_SETTINGS = "withSettings";

    static final String NAMESPACES = "/api/v1/namespaces";
    public static final String NAMESPACE = NAMESPACES + "/{namespace}";

    private static final String RAW = "raw";
    private static final String VERSION = "version";
    private static final String DRY_RUN = "dryRun";
    private static final int PAGE_KEYS = 100;
    private static final int PAGE_KEYS_MAX = 10_000;
    /** Equals the default number of deleted keys whose history is retained. */
    private static final int DELETED_KEYS_MAX = 10_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(NAMESPACES, RequiredPermission.SIGNED_IN, this::listNamespaces),
                Endpoint.of(
                        PUT,
                        NAMESPACE,
                        RequiredPermission.namespace(Action.ADMINISTER),
                        this::createNamespace,
                        WITH_SETTINGS),
                Endpoint.of(
                        DELETE,
                        NAMESPACE,
                        RequiredPermission.namespace(Action.ADMINISTER),
                        this::deleteNamespace,
                        WITH_SETTINGS,
                        DRY_RUN),
                Endpoint.read(NAMESPACE + "/keys", RequiredPermission.someKeys(), this::listKeys, "limit", "after"),
                Endpoint.read(
                        NAMESPACE + "/keys/{key}",
                        RequiredPermission.key(Action.READ),
                        this::get,
                        RAW,
                        PointInTimeRoutes.AT),
                Endpoint.of(PUT, NAMESPACE + "/keys/{key}", RequiredPermission.key(Action.WRITE), this::put)
                        .withBody(RequestBodyType.VALUE),
                Endpoint.of(DELETE, NAMESPACE + "/keys/{key}", RequiredPermission.key(Action.WRITE), this::delete),
                Endpoint.read(
                        NAMESPACE + "/history/{key}", RequiredPermission.key(Action.READ), this::history, VERSION),
                Endpoint.of(POST, NAMESPACE + "/rollback/{key}", RequiredPermission.key(Action.WRITE), this::rollback),
                // The same operations for clients that cannot put a key in the path.
                Endpoint.read(
                        NAMESPACE + "/value",
                        RequiredPermission.key(Action.READ),
                        this::get,
                        RAW,
                        PointInTimeRoutes.AT,
                        ApiRequest.KEY),
                Endpoint.of(PUT, NAMESPACE + "/value", RequiredPermission.key(Action.WRITE), this::put, ApiRequest.KEY)
                        .withBody(RequestBodyType.VALUE),
                Endpoint.of(
                        DELETE,
                        NAMESPACE + "/value",
                        RequiredPermission.key(Action.WRITE),
                        this::delete,
                        ApiRequest.KEY),
                Endpoint.read(
                        NAMESPACE + "/history",
                        RequiredPermission.key(Action.READ),
                        this::history,
                        VERSION,
                        ApiRequest.KEY),
                Endpoint.of(
                        POST,
                        NAMESPACE + "/rollback",
                        RequiredPermission.key(Action.WRITE),
                        this::rollback,
                        ApiRequest.KEY),
                Endpoint.read(
                        NAMESPACE + "/deleted", RequiredPermission.someKeys(), this::listDeleted, "limit", "after"));
    }

    private void listNamespaces(ApiRequest request) {
        loop.readInBackground(request, tree -> {
            List<NamespaceInfo> names = ApiJson.list(
                    new ConfigTree(tree)
                            .namespaces().stream()
                                    .filter(name -> request.caller().canReadAnyUnder(Resource.namespace(name))),
                    name -> described(tree, name));
            return ApiResponse.ok(new NamespaceList(names));
        });
    }

    private static NamespaceInfo described(DataTree tree, String name) {
        NamespaceSettings settings = NamespaceSettings.of(tree, name);
        boolean review = NamespaceSettings.reviewingNamespace(tree, name) != null;
        return new NamespaceInfo(name, settings.description(), settings.color(), review, List.of());
    }

    private void createNamespace(ApiRequest request) {
        String name = request.namespace();
        boolean mustBeNew = request.header("If-None-Match") != null;
        ConfigWriteService service = new ConfigWriteService(loop);
        Provenance by = ConfigWriteService.provenance(request, request.note(0));
        Function<ConfigWriter.AppliedChange, ApiResponse> answer = done -> created(name, done, done.warnings());
        if (!withSettings(request)) {
            request.respond(service.apply(request, by, new ConfigWrite.CreateNamespace(name, mustBeNew), answer));
            return;
        }
        // Gray releases that are no longer valid stay archived, and must not prevent the rest from being restored.
        request.respond(service.apply(
                        request, by, new NamespaceMetadataWrite.RestoreNamespace(name, mustBeNew, true), answer)
                .recover(failure -> failure instanceof ConfigWriteException rejection
                                && rejection.reason() == ConfigFailureReason.MALFORMED
                        ? service.apply(
                                request,
                                by,
                                new NamespaceMetadataWrite.RestoreNamespace(name, mustBeNew, false),
                                done -> created(name, done, rejection.findings()))
                        : Future.failedFuture(failure)));
    }

    private static ApiResponse created(String name, ConfigWriter.AppliedChange done, List<ValidationIssue> warnings) {
        NamespaceInfo created = new NamespaceInfo(name, null, null, null, ConfigMessages.findings(warnings));
        return new ApiResponse(done.before().hasNamespace(name) ? 200 : 201, Map.of(), created);
    }

    /** This ends or restarts gray releases, and so changes the values that applications receive. */
    private static boolean withSettings(ApiRequest request) {
        boolean wanted = request.isTrue(WITH_SETTINGS);
        if (wanted) {
            request.require(Action.WRITE, Resource.namespace(request.namespace()));
        }
        return wanted;
    }

    private void deleteNamespace(ApiRequest request) {
        String name = request.namespace();
        boolean withSettings = withSettings(request);
        NamespaceMetadataWrite.RemoveNamespace removal =
                new NamespaceMetadataWrite.RemoveNamespace(name, GrayReleaseStore::belongsToRollout);
        if (!request.isTrue(DRY_RUN)) {
            ConfigWrite write = withSettings ? removal : new ConfigWrite.DeleteNamespace(name);
            request.respond(deleteInBatches(request, write));
        } else if (withSettings) {
            loop.readInBackground(request, tree -> {
                removal.archive(new ConfigTree(tree)); // Throws if the deletion is not possible.
                return ApiResponse.ok(new NamespaceDeletionPreview(
                        name,
                        removal.replacesEarlier(tree),
                        new DraftStore(tree, name).count(),
                        GrayReleaseStore.read(tree, name).size()));
            });
        } else {
            throw ProblemException.badRequest("dryRun requires " + WITH_SETTINGS + "=true");
        }
    }

    private Future<ApiResponse> deleteInBatches(ApiRequest request, ConfigWrite deletion) {
        ConfigWriteService service = new ConfigWriteService(loop);
        return service.perform(request, ConfigWriteService.provenance(request, request.note(0)), deletion)
                .compose(done -> {
                    Future<ApiResponse> rest = done.after().hasNamespace(request.namespace())
                            ? deleteInBatches(request, deletion)
                            : Future.succeededFuture(ApiResponse.noContent());
                    return rest.compose(response -> service.withEndedRollouts(request, done, response));
                });
    }

    private void listKeys(ApiRequest request) {
        String namespace = request.namespace();
        int limit = request.query("limit", PAGE_KEYS, 1, PAGE_KEYS_MAX);
        String after = Objects.requireNonNullElse(request.query("after"), "");
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            if (!config.hasNamespace(namespace)) {
                throw namespaceNotFound(namespace);
            }
            KeyIndex.Page page = page(request.caller(), config, namespace, after, limit);
            Page<KeyList.Key> keys = Page.of(
                    page.keys().stream(), limit, key -> key, key -> summary(config, new ConfigKey(namespace, key)));
            return ApiResponse.ok(new KeyList(
                    keys.elements(),
                    keys.next() == null && page.more() ? page.keys().getLast() : keys.next()));
        });
    }

    /** A deleted namespace still has the histories of its keys. */
    private void listDeleted(ApiRequest request) {
        String namespace = request.namespace();
        int limit = request.query("limit", PAGE_KEYS, 1, DELETED_KEYS_MAX);
        Cursor after = request.after();
        Function<KeyChange, Cursor> position =
                gone -> new Cursor(-gone.revision().zxid(), gone.key().key());
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            List<KeyChange> deleted = config.deleted(namespace);
            if (deleted.isEmpty() && !config.hasNamespace(namespace)) {
                throw namespaceNotFound(namespace);
            }
            Stream<KeyChange> rest = deleted.stream()
                    .filter(gone -> position.apply(gone).follows(after)
                            && request.caller().canReadKey(gone.key()));
            Page<DeletedKeyList.Deletion> page = Page.of(rest, limit, position, gone -> deletion(config, gone));
            return ApiResponse.ok(new DeletedKeyList(page.elements(), page.next()));
        });
    }

    private static DeletedKeyList.Deletion deletion(ConfigTree config, KeyChange gone) {
        Revision deleted = config.revisionMetadata(gone.key(), gone.revision().version() - 1);
        return new DeletedKeyList.Deletion(ConfigMessages.version(gone.key(), gone.revision()), deleted != null);
    }

    /** Returns one page of the keys that the caller may read. */
    private KeyIndex.Page page(
            AuthenticatedCaller caller, ConfigTree config, String namespace, String after, int limit) {
        if (caller.canReadAllKeys(namespace)) {
            return loop.keys().page(config, namespace, after, limit);
        }
        List<String> keys = new ArrayList<>();
        KeyIndex.Page page;
        String last = after;
        do {
            page = loop.keys().page(config, namespace, last, PAGE_KEYS_MAX);
            for (String key : page.keys()) {
                last = key;
                if (caller.canReadKey(namespace, key)) {
                    if (keys.size() == limit) {
                        return new KeyIndex.Page(keys, true);
                    }
                    keys.add(key);
                }
            }
        } while (page.more());
        return new KeyIndex.Page(keys, false);
    }

    private static KeyList.Key summary(ConfigTree config, ConfigKey key) {
        Revision newest = config.newest(key);
        Stat stat = Objects.requireNonNull(config.tree().node(key.path())).stat();
        return new KeyList.Key(
                key.key(),
                config.version(key),
                new DescriptionStore(config.tree(), key.namespace()).get(key.key()),
                newest == null ? null : newest.author(),
                newest == null ? null : newest.comment(),
                stat.dataLength(),
                stat.mtime());
    }

    private void get(ApiRequest request) {
        ConfigKey key = request.key();
        String known = request.listHeader("If-None-Match");
        boolean raw = request.wantsRawValue(RAW);
        PointInTime moment = PointInTimeRoutes.pointInTime(loop, request);
        Function<DataTree, ApiResponse> read = tree -> {
            ConfigTree config = new ConfigTree(tree);
            ConfigReader reader = loop.reader(tree, request.caller());
            ConfigKeyEntry entry = moment == null ? config.get(key) : historical(reader, config, key, moment);
            if (entry == null) {
                throw (moment == null
                        ? keyNotFound(config, key)
                        : ProblemException.notFound("key '" + key.key() + "' did not exist in namespace '"
                                + key.namespace() + "' at that time"));
            }
            byte[] value = reader.value(entry);
            String tag = EntityTag.of(entry.newest().version());
            // After a restore, the client may hold a different value with the same version.
            return EntityTag.matchesIfNoneMatch(known, tag) && !RestoreMarker.isPresentIn(tree)
                    ? ApiResponse.notModified(tag)
                    : raw
                            ? ApiResponse.value(tag, value)
                            : ApiResponse.entry(
                                    tag, ConfigMessages.entry(entry, value, activeGray(request, config, moment)));
        };
        if (moment == null) {
            loop.read(request, read);
        } else {
            loop.readInBackground(request, read); // scans the gray release history
        }
    }

    private static @Nullable ActiveGray activeGray(
            ApiRequest request, ConfigTree config, @Nullable PointInTime moment) {
        return moment == null
                ? null
                : new GrayHistoryJson(config.tree(), request.namespace(), request.caller())
                        .activeAt(PointInTimeView.of(config, request.namespace(), moment));
    }

    private static @Nullable ConfigKeyEntry historical(
            ConfigReader reader, ConfigTree config, ConfigKey key, PointInTime moment) {
        try {
            return PointInTimeView.of(config, key.namespace(), moment).get(key);
        } catch (ConfigWriteException e) {
            throw reader.diagnostics(key.namespace(), List.of()).render(e);
        }
    }

    private void put(ApiRequest request) {
        ConfigKey key = request.key();
        ConfigWrite write = new KeyWrite(key, request.value(), request.condition());
        new ConfigWriteService(loop).applyAndRespond(request, write, done -> written(done, key));
    }

    private static ApiResponse written(ConfigWriter.AppliedChange done, ConfigKey key) {
        boolean created = !done.before().has(key);
        Revision revision = newest(done.after(), key);
        Map<String, String> headers = Map.of("ETag", EntityTag.of(revision.version()));
        boolean changed = done.before().version(key) != revision.version();
        return new ApiResponse(
                created ? 201 : 200,
                headers,
                new WrittenKey(
                        ConfigMessages.version(key, revision), changed, ConfigMessages.findings(done.warnings())));
    }

    private void delete(ApiRequest request) {
        ConfigKey key = request.key();
        ConfigWrite write = new KeyWrite(key, null, request.condition());
        new ConfigWriteService(loop)
                .applyAndRespond(
                        request, write, done -> ApiResponse.ok(ConfigMessages.version(key, newest(done.after(), key))));
    }

    private static Revision newest(ConfigTree config, ConfigKey key) {
        Revision newest = config.newest(key);
        if (newest == null) {
            throw new IllegalStateException(
                    "a write to " + key + " created no version: the history rule is not installed in the engine");
        }
        return newest;
    }

    private void history(ApiRequest request) {
        ConfigKey key = request.key();
        int version = request.query(VERSION, 0, 1, Integer.MAX_VALUE);
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            return ApiResponse.ok(
                    version == 0
                            ? revisions(config, key)
                            : revision(loop.reader(tree, request.caller()), config, key, version));
        });
    }

    private static KeyHistory revisions(ConfigTree config, ConfigKey key) {
        List<Revision> revisions = config.history(key);
        if (revisions.isEmpty() && config.get(key) == null) {
            throw keyNotFound(config, key);
        }
        return new KeyHistory(key.namespace(), key.key(), ApiJson.list(revisions, ConfigMessages::revision));
    }

    private static StoredVersion revision(ConfigReader reader, ConfigTree config, ConfigKey key, int version) {
        KeyChange stored = config.revision(key, version);
        if (stored == null) {
            throw ProblemException.notFound("version " + version + " of key '" + key.key()
                    + "' does not exist or is no longer retained; see the key's history for the available versions");
        }
        return new StoredVersion(ConfigMessages.version(key, stored.revision()), EncodedValue.of(reader.value(stored)));
    }

    private void rollback(ApiRequest request) {
        ConfigKey key = request.key();
        KeyRollbackRequest body = request.body(KeyRollbackRequest.class);
        Provenance by = ConfigWriteService.provenance(
                request, body.signature(), ReleaseBody.bodyNote(request, body.signature(), body.version()));
        ConfigWrite write = new ConfigWrite.Rollback(key, body.version(), request.condition());
        request.respond(new ConfigWriteService(loop).apply(request, by, write, done -> written(done, key)));
    }

    /** @throws ProblemException if there is no such namespace */
    static ConfigTree requireNamespace(DataTree tree, String namespace) {
        ConfigTree config = new ConfigTree(tree);
        if (!config.hasNamespace(namespace)) {
            throw namespaceNotFound(namespace);
        }
        return config;
    }

    static ProblemException namespaceNotFound(String namespace) {
        return ProblemException.notFound("namespace '" + namespace + "' not found; publishing a key creates it");
    }

    private static ProblemException keyNotFound(ConfigTree config, ConfigKey key) {
        if (!config.hasNamespace(key.namespace())) {
            return namespaceNotFound(key.namespace());
        }
        Revision newest = config.newest(key);
        String before = newest == null || newest.hasValue() || config.revision(key, newest.version() - 1) == null
                ? ""
                : "; it was deleted in version " + newest.version() + ", and a rollback to version "
                        + (newest.version() - 1) + " restores it";
        return ProblemException.notFound(
                "key '" + key.key() + "' not found in namespace '" + key.namespace() + "'" + before);
    }
}
