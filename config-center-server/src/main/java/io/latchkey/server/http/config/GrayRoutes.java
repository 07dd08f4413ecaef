package io.latchkey.server.http.config;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;
import static java.util.Objects.requireNonNullElse;

import io.latchkey.server.api.config.Audience;
import io.latchkey.server.api.config.EncodedValue;
import io.latchkey.server.api.config.ReleaseOutcome;
import io.latchkey.server.api.gray.AudienceRequest;
import io.latchkey.server.api.gray.GrayDetail;
import io.latchkey.server.api.gray.GrayList;
import io.latchkey.server.api.gray.GrayPreview;
import io.latchkey.server.api.gray.GrayRequest;
import io.latchkey.server.api.gray.GrayStatus;
import io.latchkey.server.api.gray.PromotionRequest;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.common.IpNetwork;
import io.latchkey.server.config.Approval;
import io.latchkey.server.config.ConfigKeyEntry;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.KeyChange;
import io.latchkey.server.config.Revision;
import io.latchkey.server.config.format.ValidationIssue;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.config.write.WriteCondition;
import io.latchkey.server.delivery.DeliveryReport;
import io.latchkey.server.delivery.GrayRelease;
import io.latchkey.server.delivery.GrayReleaseStore;
import io.latchkey.server.delivery.GrayTargeting;
import io.latchkey.server.delivery.GrayWrite;
import io.latchkey.server.delivery.LastChange;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.ConfigMessages;
import io.latchkey.server.http.support.ConfigReader;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.JsonSize;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Endpoints for gray releases, which deliver changes to selected instances first. */
public record GrayRoutes(HttpLoopContext loop) {
    private static final String GRAY = ConfigRoutes.NAMESPACE + "/gray";
    private static final String ONE = GRAY + "/{number}";

    /** Every server caches the parsed rules of each gray release. */
    private static final int RULES_MAX = 1_000;

    private static final int LABEL_BYTES_MAX = 64_000;

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.read(GRAY, RequiredPermission.someKeys(), this::list),
                Endpoint.of(POST, GRAY, RequiredPermission.someKeys(Action.WRITE), this::start)
                        .withBody(RequestBodyType.VALUES),
                Endpoint.read(ONE, RequiredPermission.someKeys(), this::get),
                Endpoint.of(PUT, ONE, RequiredPermission.someKeys(Action.WRITE), this::changeAudience),
                Endpoint.of(DELETE, ONE, RequiredPermission.someKeys(Action.WRITE), this::abort),
                Endpoint.of(POST, ONE + "/promote", RequiredPermission.someKeys(Action.WRITE), this::promote));
    }

    private void list(ApiRequest request) {
        String namespace = request.namespace();
        loop.readInBackground(request, tree -> {
            ConfigRoutes.requireNamespace(tree, namespace);
            List<GrayStatus> listed = ApiJson.list(
                    GrayReleaseStore.read(tree, namespace).stream()
                            .filter(release -> mayReadSome(request.caller(), release)),
                    release -> status(request, tree, release, List.of()));
            return ApiResponse.ok(new GrayList(listed));
        });
    }

    /** Returns a gray release with both its values and the published ones. */
    private void get(ApiRequest request) {
        String namespace = request.namespace();
        int number = request.number("number", "the gray release number");
        loop.readDeliveryStatus(request, tree -> {
            ConfigTree config = new ConfigTree(tree);
            GrayRelease release = GrayReleaseStore.read(tree, namespace).stream()
                    .filter(one -> one.number() == number && mayReadSome(request.caller(), one))
                    .findFirst()
                    .orElseThrow(() -> ProblemException.notFound("gray release " + number + " not found in namespace '"
                            + namespace + "'; it may have been promoted or aborted"));
            ConfigReader reader = loop.reader(tree, request.caller());
            List<GrayDetail.Difference> values = ApiJson.list(
                    release.items().stream().filter(item -> request.caller().canReadKey(item.key())),
                    item -> new GrayDetail.Difference(
                            item.key().key(),
                            GrayReleaseStore.isOutdated(config, release, item),
                            published(reader, config.get(item.key())),
                            EncodedValue.of(reader.value(item))));
            return ApiResponse.ok(new GrayDetail(status(request, tree, release, List.of()), values));
        });
    }

    /** Returns the published value and its author. */
    private static GrayDetail.Published published(ConfigReader reader, @Nullable ConfigKeyEntry live) {
        if (live == null) {
            return new GrayDetail.Published(EncodedValue.of(null), 0, null, null, null);
        }
        Revision newest = live.newest();
        return new GrayDetail.Published(
                EncodedValue.of(reader.value(live)),
                newest.version(),
                newest.author(),
                newest.comment(),
                newest.timeMs());
    }

    private static boolean mayReadSome(AuthenticatedCaller caller, GrayRelease release) {
        return release.items().stream().anyMatch(item -> caller.canReadKey(item.key()));
    }

    private GrayStatus status(ApiRequest request, DataTree tree, GrayRelease release, List<ValidationIssue> warnings) {
        String namespace = request.namespace();
        List<GrayStatus.Key> keys = ApiJson.list(
                release.items().stream().filter(item -> request.caller().canReadKey(item.key())),
                item -> new GrayStatus.Key(item.key().key(), item.isDeletion() ? "DELETE" : "PUT"));
        Approval approval = release.provenance().approval();
        DeliveryReport report = report(namespace, release);
        return new GrayStatus(
                GrayHistoryJson.audience(release.audience()),
                release.number(),
                release.priority(),
                release.author(),
                release.comment(),
                release.timeMs(),
                approval.approved(),
                keys,
                release.rollout(),
                approval.names(),
                DeliveryRoutes.counts(report),
                DeliveryRoutes.clients(loop, request.caller(), namespace, report),
                GrayReleaseStore.version(tree, namespace, release.number()),
                ConfigMessages.findings(warnings));
    }

    /** Returns the delivery status at the selected clients. */
    private DeliveryReport report(String namespace, GrayRelease release) {
        Map<String, KeyChange> items = new HashMap<>();
        release.items().forEach(item -> items.put(item.key().key(), release.change(item)));
        LastChange last = new LastChange(release.zxid(), release.timeMs());
        DeliveryQuery requested = DeliveryQuery.of(
                loop.view().tree(),
                namespace,
                subscriber -> items.keySet().stream().anyMatch(subscriber::subscribesTo) ? last : null,
                items::get);
        return DeliveryReport.of(
                loop.dependencies().deliveries().of(loop.view().tree(), namespace).stream()
                        .filter(known -> release.audience().matches(known.subscriber(), release.number()))
                        .toList(),
                requested);
    }

    private void start(ApiRequest request) {
        String namespace = request.namespace();
        loop.requireServing();
        GrayRequest body = request.body(GrayRequest.class);
        GrayTargeting audience = targeting(body.audience());
        List<GrayRelease.Item> items = new ArrayList<>();
        for (KeyWrite edit : ReleaseBody.edits(namespace, body.changes())) {

            items.add(new GrayRelease.Item(edit.key(), edit.value(), baseVersion(edit.condition())));
        }
        int priority = body.priority();
        GrayWrite.Start write = new GrayWrite.Start(namespace, audience, priority, items, 0, body.attempt());
        if (body.dryRun()) {
            write.suppliedKeys().forEach(key -> request.require(Action.WRITE, Resource.key(namespace, key)));
            int next = GrayWrite.next(loop.view().tree(), namespace);
            GrayRelease planned =
                    new GrayRelease(next, audience, priority, Provenance.SERVER, 0, Long.MAX_VALUE, items, 0, "");
            DeliveryReport report = report(namespace, planned);
            request.respond(ApiResponse.ok(new GrayPreview(
                    GrayHistoryJson.audience(audience),
                    report.clients().size(),
                    DeliveryRoutes.clients(loop, request.caller(), namespace, report))));
            return;
        }
        new ConfigWriteService(loop).applyAndRespond(request, body.signature(), write, done -> {
            GrayRelease created = Objects.requireNonNullElseGet(
                    write.earlier(done.after().tree()), () -> startedRelease(done, namespace));
            return new ApiResponse(201, Map.of(), status(request, done.after().tree(), created, done.warnings()));
        });
    }

    /** Returns the version on which a value is based, or 0 if there was none. */
    private static int baseVersion(WriteCondition condition) {
        return switch (condition.kind()) {
            case ABSENT -> 0;
            case VERSION -> condition.versions().iterator().next();
            case NONE, PRESENT -> GrayRelease.Item.ANY;
        };
    }

    /** Returns the gray release that this change started. */
    static GrayRelease startedRelease(ConfigWriter.AppliedChange done, String namespace) {
        return GrayReleaseStore.read(done.after().tree(), namespace).stream()
                .max(Comparator.comparingInt(GrayRelease::number))
                .orElseThrow();
    }

    /** @throws ProblemException if the rules are invalid */
    static GrayTargeting targeting(Audience rules) {
        Map<String, String> labels = requireNonNullElse(rules.labels(), Map.of());
        List<String> addresses = requireNonNullElse(rules.addresses(), List.of());
        if (labels.size() > RULES_MAX
                || addresses.size() > RULES_MAX
                || JsonSize.of(labels).length() > LABEL_BYTES_MAX) {
            throw ProblemException.badRequest("a gray release must not have more than " + RULES_MAX + " addresses, "
                    + RULES_MAX + " labels or " + LABEL_BYTES_MAX
                    + " bytes of labels; use CIDR blocks, or one label that the instances share");
        }
        GrayTargeting audience = new GrayTargeting(
                labels,
                ProblemException.parseOrReject(
                        () -> addresses.stream().map(IpNetwork::new).toList()),
                new HashSet<>(requireNonNullElse(rules.instances(), List.of())),
                requireNonNullElse(rules.percent(), GrayTargeting.ALL));
        String problem = audience.validationError();
        if (problem != null) {
            throw ProblemException.badRequest(problem);
        }
        return audience;
    }

    private void changeAudience(ApiRequest request) {
        String namespace = request.namespace();
        int number = request.number("number", "the gray release number");
        AudienceRequest body = request.body(AudienceRequest.class);
        GrayWrite write = new GrayWrite.ChangeAudience(
                namespace, number, targeting(body.audience()), requireNonNullElse(body.version(), -1));
        new ConfigWriteService(loop).applyAndRespond(request, new GrayWrite.Manual(namespace, number, write), done -> {
            GrayRelease changed = GrayReleaseStore.read(done.after().tree(), namespace).stream()
                    .filter(release -> release.number() == number)
                    .findFirst()
                    .orElseThrow();
            return ApiResponse.ok(status(request, done.after().tree(), changed, done.warnings()));
        });
    }

    private void abort(ApiRequest request) {
        String namespace = request.namespace();
        int number = request.number("number", "the gray release number");
        GrayWrite write = new GrayWrite.Manual(namespace, number, new GrayWrite.Abort(namespace, number));
        new ConfigWriteService(loop).applyAndRespond(request, write, done -> ApiResponse.noContent());
    }

    private void promote(ApiRequest request) {
        String namespace = request.namespace();
        PromotionRequest body = request.body(PromotionRequest.class);
        GrayWrite.ExpectedVersions seen = new GrayWrite.ExpectedVersions(body.versions(), body.force());
        int number = request.number("number", "the gray release number");
        ConfigWrite write = new GrayWrite.Manual(namespace, number, new GrayWrite.Promote(namespace, number, seen));
        new ConfigWriteService(loop)
                .promoteAndRespond(
                        request,
                        body.signature(),
                        write,
                        gray -> gray.number() == number,
                        done -> ReleaseRoutes.released(request, done, ReleaseOutcome.Remainder.NONE));
    }
}
