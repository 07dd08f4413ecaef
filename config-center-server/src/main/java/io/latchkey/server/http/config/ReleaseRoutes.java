package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.GrayOverview;
import io.latchkey.server.api.config.GrayStep;
import io.latchkey.server.api.config.ReleaseDetail;
import io.latchkey.server.api.config.ReleaseHead;
import io.latchkey.server.api.config.ReleaseList;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.config.ReleaseOutcome.Deferral;
import io.latchkey.server.api.config.ReleaseOutcome.Remainder;
import io.latchkey.server.api.config.ReleaseRequest;
import io.latchkey.server.api.config.ReleasedKey;
import io.latchkey.server.api.config.RestoreRequest;
import io.latchkey.server.api.config.UndoRequest;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Release;
import io.latchkey.server.config.draft.DraftWrite;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.release.PointInTime;
import io.latchkey.server.config.release.PointInTimeView;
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
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Endpoints for releases, which are atomic changes to a namespace. */
public record ReleaseRoutes(HttpLoopContext loop, DraftPlans plans) {
    private static final String RELEASES = ConfigRoutes.NAMESPACE + "/releases";
    private static final String RELEASE = RELEASES + "/{release}";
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
            List<ReleaseList.Summary> listed =
                    ApiJson.list(releases.before(before).filter(json::isVisible).limit(limit + 1L), json::summary);
            boolean more = listed.size() > limit;
            if (more) {
                listed.removeLast();
            }
            // Consecutive pages meet at the zxid of a release, so each event is on exactly one page.
            Release boundary = releases.get(before);
            long toZxid = boundary != null ? boundary.zxid() : before > releases.newest() ? Long.MAX_VALUE : 0;
            long fromZxid = more ? Long.parseLong(listed.getLast().head().zxid()) : 0;
            Stream<GrayStep> events = new GrayHistoryJson(tree, namespace, request.caller()).events(fromZxid, toZxid);
            return ApiResponse.ok(new ReleaseList(
                    listed,
                    ApiJson.list(events, event -> event),
                    more ? listed.getLast().head().number() : 0));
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
        ConfigWriteService service = new ConfigWriteService(loop);
        request.respond(request.context()
                .vertx()
                .executeBlocking(() -> parse(request), false)
                .compose(parsed -> parsed.dryRun()
                        ? service.preview(request, parsed.by(), parsed.write())
                                .map(preview -> unreleased(
                                        namespace,
                                        new Deferral(0, 0, preview.reviewNeeded(), preview.rolloutNeeded()),
                                        Remainder.NONE,
                                        preview.warnings()))
                        : service.apply(
                                request, parsed.by(), parsed.write(), done -> published(request, namespace, done))));
    }

    private PublishRequest parse(ApiRequest request) {
        ReleaseRequest body = request.body(ReleaseRequest.class);
        ConfigWrite write = planned(ReleaseBody.release(request.namespace(), body), ReleaseBody.followsPolicy(body));
        return new PublishRequest(
                ConfigWriteService.provenance(request, body.signature()),
                ReleaseBody.fenced(write, body.ifClaim()),
                body.dryRun());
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
            return unreleased(namespace, new Deferral(0, rollout, false, false), Remainder.NONE, done.warnings());
        }
        long zxid = done.after().tree().zxid();
        if (done.before().tree().zxid() == zxid
                || GrayReleaseStore.changedAt(done.after().tree(), namespace) != zxid) {
            return released(request, done, Remainder.NONE);
        }
        int gray = GrayRoutes.startedRelease(done, namespace).number();
        return unreleased(namespace, new Deferral(gray, 0, false, false), Remainder.NONE, done.warnings());
    }

    private record PublishRequest(Provenance by, ConfigWrite write, boolean dryRun) {}

    private static ApiResponse unreleased(
            String namespace, Deferral deferral, Remainder remainder, List<ValidationIssue> warnings) {
        return ApiResponse.ok(
                new ReleaseOutcome(namespace, null, 0, null, deferral, remainder, ConfigMessages.findings(warnings)));
    }

    /** Returns the release that was created. There is none if nothing changed. */
    static ApiResponse released(ApiRequest request, ConfigWriter.AppliedChange done, Remainder remainder) {
        String namespace = request.namespace();
        ReleaseStore releases = ReleaseStore.of(done.after().tree(), namespace);
        Release newest = releases.get(releases.newest());
        long zxid = done.after().tree().zxid();
        if (newest == null || newest.zxid() != zxid || done.before().tree().zxid() == zxid) {
            return unreleased(namespace, Deferral.NONE, remainder, done.warnings());
        }
        ReleaseList.Summary release = new ReleaseJson(done.after(), namespace, request.caller()).summary(newest);
        return new ApiResponse(
                201,
                Map.of(),
                new ReleaseOutcome(
                        namespace,
                        release.head(),
                        release.changed(),
                        release.changes(),
                        Deferral.NONE,
                        remainder,
                        ConfigMessages.findings(done.warnings())));
    }

    private void undo(ApiRequest request) {
        UndoRequest body = request.body(UndoRequest.class);
        ReleaseSplitter splitter = new ReleaseSplitter(body.split());
        ConfigWrite write = new ReleaseWrite.Undo(
                request.namespace(),
                request.number("release", "the release number"),
                body.force(),
                body.versions(),
                splitter);

        new ConfigWriteService(loop)
                .applyAndRespond(request, body.signature(), write, done -> rolledBack(request, done, splitter));
    }

    private static ApiResponse rolledBack(
            ApiRequest request, ConfigWriter.AppliedChange done, ReleaseSplitter splitter) {
        List<GrayOverview> active =
                new GrayHistoryJson(done.after().tree(), request.namespace(), request.caller()).active();
        return released(request, done, new Remainder(!splitter.isComplete(), active));
    }

    private void restore(ApiRequest request) {
        RestoreRequest body = request.body(RestoreRequest.class);
        PointInTime moment = PointInTimeRoutes.pointInTime(loop, body.at());
        Map<String, Integer> seen = Objects.requireNonNullElse(body.versions(), Map.of());
        if (body.versions() != null && seen.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"versions\" must contain at least one key; omit it to restore all keys");
        }
        ReleaseSplitter splitter = new ReleaseSplitter(body.split());
        if (body.split() && !seen.isEmpty()) {
            throw ProblemException.badRequest(
                    "\"split\" cannot be combined with \"versions\"; send fewer keys per request instead");
        }
        seen.keySet().forEach(key -> ReleaseBody.key(request.namespace(), key));

        boolean writesAll = request.caller().isAllowed(Action.WRITE, Resource.namespace(request.namespace()));
        ConfigWrite write = new ReleaseWrite.RestoreToPoint(request.namespace(), moment, seen, writesAll, splitter);
        new ConfigWriteService(loop)
                .applyAndRespond(request, body.signature(), write, done -> rolledBack(request, done, splitter));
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

        ReleaseList.Summary summary(Release release) {
            List<Release.Item> items = shown(release);
            List<ReleasedKey> keys = ApiJson.list(items.stream().limit(KEYS_IN_LIST), ReleaseJson::change);
            return new ReleaseList.Summary(
                    namespace, head(release), items.size() + release.unnamed(), keys, null, List.of());
        }

        ReleaseDetail detail(ConfigReader reader, Release release) {
            List<ReleaseDetail.Difference> keys = ApiJson.list(
                    shown(release),
                    item -> new ReleaseDetail.Difference(
                            change(item),
                            value(reader, release, item, item.before(), item.before() == 0),
                            value(reader, release, item, item.version(), item.deleted())));
            return new ReleaseDetail(namespace, head(release), keys.size() + release.unnamed(), keys);
        }

        private static ReleaseHead head(Release release) {
            return new ReleaseHead(
                    release.number(),
                    release.kind().name(),
                    release.author(),
                    release.comment(),
                    release.timeMs(),
                    ApiJson.zxid(release.zxid()),
                    release.approval().names(),
                    release.restores());
        }

        private static ReleasedKey change(Release.Item item) {
            return new ReleasedKey(item.key(), item.version(), item.deleted() ? "DELETE" : "PUT");
        }

        private ReleaseDetail.Side value(
                ConfigReader reader, Release release, Release.Item item, int version, boolean absent) {
            KeyChange stored = release.revision(config, new ConfigKey(namespace, item.key()), version);
            return new ReleaseDetail.Side(
                    version, absent || stored != null, EncodedValue.of(stored == null ? null : reader.value(stored)));
        }
    }
}
