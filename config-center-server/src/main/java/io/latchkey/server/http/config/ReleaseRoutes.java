package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
import io.latchkey.server.config.release.Release;
import io.latchkey.server.config.release.ReleaseStore;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.ReleaseSplitter;
import io.latchkey.server.config.write.ReleaseWrite;
import io.latchkey.server.delivery.GrayDrafts;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Endpoints for releases, which are atomic changes to a namespace. */
public record ReleaseRoutes(HttpLoopContext loop, DraftPlans plans) {
    private static final String RELEASES = ConfigRoutes.NAMESPACE + "/releases";
    private static final String RELEASE = RELEASES + "/{release}";
    private static final String SPLIT = "split";
    private static final int PAGE = 50;
    private static final int PAGE_MAX = 1_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(RELEASES, RequiredPermission.someKeys(), this::list, "limit", "before"),
                Endpoint.of(POST, RELEASES, RequiredPermission.someKeys(Action.WRITE), this::publish)
                        .withBody(RequestBodyType.VALUES),
                Endpoint.read(RELEASE, RequiredPermission.someKeys(), this::get),
                Endpoint.of(POST, RELEASE + "/undo", RequiredPermission.someKeys(Action.WRITE), this::undo),
                Endpoint.of(
                        POST,
                        ConfigRoutes.NAMESPACE + "/restore",
                        RequiredPermission.someKeys(Action.WRITE),
                        this::restore));
    }

    private void list(ApiRequest request) {
        String namespace = request.namespace();
        int limit = request.query("limit", PAGE, 1, PAGE_MAX);
        int before = request.query("before", Integer.MAX_VALUE, 1, Integer.MAX_VALUE);
        loop.readInBackground(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            ReleaseStore releases = ReleaseStore.of(tree, namespace);
            if (releases.newest() == 0 && !config.hasNamespace(namespace)) {
                throw ConfigRoutes.namespaceNotFound(namespace);
            }
            ReleaseJson json = new ReleaseJson(config, namespace, request.caller());
            // Only the summaries are retained, because a release can list thousands of keys.
            JsonArray listed = ApiJson.array(
                    releases.before(before).filter(json::isVisible).limit(limit + 1L), json::summary);
            boolean more = listed.size() > limit;
            if (more) {
                listed.remove(limit);
            }
            // Consecutive pages meet at the zxid of a release, so each event is on exactly one page.
            Release boundary = releases.get(before);
            long toZxid = boundary != null ? boundary.zxid() : before > releases.newest() ? Long.MAX_VALUE : 0;
            long fromZxid =
                    more ? Long.parseLong(listed.getJsonObject(limit - 1).getString("zxid")) : 0;
            Stream<JsonObject> events = new GrayHistoryJson(tree, namespace, request.caller()).events(fromZxid, toZxid);
            JsonObject response = new JsonObject()
                    .put("releases", listed)
                    .put("grayEvents", ApiJson.array(events.limit(PAGE_MAX), event -> event));
            return ApiResponse.ok(
                    more ? response.put("next", listed.getJsonObject(limit - 1).getInteger("number")) : response);
        });
    }

    private void get(ApiRequest request) {
        String namespace = request.namespace();
        int number = request.number("release", "the release number");
        loop.readInBackground(request, tree -> {
            ReleaseJson json = new ReleaseJson(new ConfigTree(tree), namespace, request.caller());
            Release release = PointInTimeView.find(ReleaseStore.of(tree, namespace), namespace, number);
            if (!json.isVisible(release)) {
                throw ProblemException.notAllowed(
                        "permission denied: you cannot read any key that release " + number + " changed");
            }
            return ApiResponse.ok(json.detail(loop.reader(tree, request.caller()), release));
        });
    }

    /** Parses the body off the event loop, because it may be large. */
    private void publish(ApiRequest request) {
        String namespace = request.namespace();
        loop.requireServing();
        request.respond(request.context()
                .vertx()
                .executeBlocking(
                        () -> {
                            JsonObject body = request.json();
                            ConfigWrite write =
                                    planned(ReleaseBody.release(namespace, body), ReleaseBody.followsPolicy(body));
                            return new PublishRequest(
                                    ConfigWriteService.provenance(request, body),
                                    ReleaseBody.fenced(write, body),
                                    BodyFields.isTrue(body, ReleaseBody.DRY_RUN));
                        },
                        false)
                .compose(parsed -> parsed.dryRun()
                        ? new ConfigWriteService(loop)
                                .dryRun(request, parsed.by(), parsed.write(), unreleased(namespace))
                        : new ConfigWriteService(loop)
                                .apply(
                                        request,
                                        parsed.by(),
                                        parsed.write(),
                                        done -> published(request, namespace, done))));
    }

    /** Applies the gray release rules or the plan of drafts. */
    private ConfigWrite planned(ConfigWrite write, boolean byDefaultPlan) {
        return write instanceof DraftWrite.Publish drafts
                ? plans.publication(drafts, new GrayDrafts(drafts), byDefaultPlan)
                : write;
    }

    /** Returns the release that was created, or the gray release or rollout that was started. */
    private ApiResponse published(ApiRequest request, String namespace, ConfigWriter.AppliedChange done) {
        int rollout = plans.started(done, namespace);
        if (rollout != 0) {
            return ApiResponse.ok(unreleased(namespace).put("rollout", rollout));
        }
        long zxid = done.after().tree().zxid();
        if (done.before().tree().zxid() == zxid
                || GrayReleaseStore.changedAt(done.after().tree(), namespace) != zxid) {
            return released(request, namespace, done);
        }
        int gray = GrayRoutes.startedRelease(done, namespace).number();
        return ApiResponse.ok(unreleased(namespace).put("gray", gray));
    }

    private record PublishRequest(Provenance by, ConfigWrite write, boolean dryRun) {}

    private static JsonObject unreleased(String namespace) {
        return new JsonObject().put("namespace", namespace).put("changed", 0);
    }

    /** Returns the release that was created. There is none if nothing changed. */
    static ApiResponse released(ApiRequest request, String namespace, ConfigWriter.AppliedChange done) {
        ReleaseStore releases = ReleaseStore.of(done.after().tree(), namespace);
        Release newest = releases.get(releases.newest());
        long zxid = done.after().tree().zxid();
        if (newest == null || newest.zxid() != zxid || done.before().tree().zxid() == zxid) {
            return ApiResponse.ok(unreleased(namespace));
        }
        ReleaseJson json = new ReleaseJson(done.after(), namespace, request.caller());
        return new ApiResponse(201, Map.of(), json.summary(newest));
    }

    private void undo(ApiRequest request) {
        JsonObject body = request.json(Set.of(
                ReleaseBody.AUTHOR, ReleaseBody.COMMENT, "force", ReleaseBody.VERSIONS, SPLIT, ReleaseBody.OVERRIDE));
        ReleaseSplitter splitter = new ReleaseSplitter(BodyFields.isTrue(body, SPLIT));
        boolean force = BodyFields.isTrue(body, "force");
        String namespace = request.namespace();
        ConfigWrite write = new ReleaseWrite.Undo(
                namespace,
                request.number("release", "the release number"),
                force,
                ReleaseBody.expectedVersions(body),
                splitter);

        new ConfigWriteService(loop).applyAndRespond(request, body, write, done -> rolledBack(request, done, splitter));
    }

    private static ApiResponse rolledBack(
            ApiRequest request, ConfigWriter.AppliedChange done, ReleaseSplitter splitter) {
        ApiResponse reply = released(request, request.namespace(), done);
        JsonArray active = new GrayHistoryJson(done.after().tree(), request.namespace(), request.caller()).active();
        JsonObject body = new JsonObject(Objects.requireNonNull(reply.body()));
        if (!active.isEmpty()) {
            body.put("activeGray", active);
        }
        return new ApiResponse(reply.status(), reply.headers(), splitter.isComplete() ? body : body.put("more", true));
    }

    private void restore(ApiRequest request) {
        JsonObject body = request.json(Set.of(
                ReleaseBody.AUTHOR,
                ReleaseBody.COMMENT,
                PointInTimeRoutes.AT,
                ReleaseBody.OVERRIDE,
                ReleaseBody.VERSIONS,
                SPLIT));
        PointInTime moment = PointInTimeRoutes.pointInTime(loop, BodyFields.text(body, PointInTimeRoutes.AT));
        Map<String, Integer> seen = ReleaseBody.expectedVersions(body);
        if (body.containsKey(ReleaseBody.VERSIONS) && seen.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"versions\" must contain at least one key; omit it to restore all keys");
        }
        ReleaseSplitter splitter = new ReleaseSplitter(BodyFields.isTrue(body, SPLIT));
        if (BodyFields.isTrue(body, SPLIT) && !seen.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"split\" cannot be combined with \"versions\"; send fewer keys per request instead");
        }
        seen.keySet().forEach(key -> ReleaseBody.key(request.namespace(), key));

        boolean writesAll = request.caller().isAllowed(Action.WRITE, Resource.namespace(request.namespace()));
        ConfigWrite write = new ReleaseWrite.RestoreToPoint(request.namespace(), moment, seen, writesAll, splitter);
        new ConfigWriteService(loop).applyAndRespond(request, body, write, done -> rolledBack(request, done, splitter));
    }

    /** The JSON form of releases, limited to the keys that the caller may read. */
    private record ReleaseJson(ConfigTree config, String namespace, AuthenticatedCaller caller) {
        private static final int KEYS_IN_LIST = 20;

        /** Returns whether the caller may read any part of the release. */
        boolean isVisible(Release release) {
            return release.items().stream().anyMatch(this::isVisible);
        }

        private boolean isVisible(Release.Item item) {
            return caller.canReadKey(namespace, item.key());
        }

        private List<Release.Item> shown(Release release) {
            return release.items().stream().filter(this::isVisible).toList();
        }

        /** Lists only the first keys; {@code changed} gives the total. */
        JsonObject summary(Release release) {
            List<Release.Item> items = shown(release);
            JsonArray keys = ApiJson.array(items.stream().limit(KEYS_IN_LIST), item -> change(item));
            return head(release, items.size()).put("changes", keys);
        }

        /** Includes the values before and after. */
        JsonObject detail(ConfigReader reader, Release release) {
            List<Release.Item> items = shown(release);
            JsonArray keys = ApiJson.array(
                    items,
                    item -> change(item)
                            .put("before", value(reader, release, item, item.before(), item.before() == 0))
                            .put("after", value(reader, release, item, item.version(), item.deleted())));
            return head(release, items.size()).put("changes", keys);
        }

        private JsonObject head(Release release, int changed) {
            JsonObject json = new JsonObject()
                    .put("namespace", namespace)
                    .put("number", release.number())
                    .put("kind", release.kind().name())
                    .put("author", release.author())
                    .put("comment", release.comment())
                    .put("timeMs", release.timeMs())
                    .put("zxid", ApiJson.zxid(release.zxid()))
                    .put("changed", changed + release.unnamed());
            release.approval().addNamesTo(json);
            return release.restores() == 0 ? json : json.put("restores", release.restores());
        }

        private static JsonObject change(Release.Item item) {
            return new JsonObject()
                    .put("key", item.key())
                    .put("version", item.version())
                    .put("kind", item.deleted() ? "DELETE" : "PUT");
        }

        /** {@code kept} is false if the value has been evicted from the history. */
        private JsonObject value(ConfigReader reader, Release release, Release.Item item, int version, boolean absent) {
            KeyChange stored = release.revision(config, new ConfigKey(namespace, item.key()), version);
            JsonObject json = new JsonObject().put("version", version).put("kept", absent || stored != null);
            return ApiJson.putBytes(json, "value", stored == null ? null : reader.value(stored));
        }
    }
}
