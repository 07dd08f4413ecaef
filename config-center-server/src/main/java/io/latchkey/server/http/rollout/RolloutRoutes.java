package io.latchkey.server.http.rollout;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyClaims;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.config.write.Provenance;
import io.latchkey.server.http.config.ConfigRoutes;
import io.latchkey.server.http.config.ConfigWriteService;
import io.latchkey.server.http.config.ReleaseBody;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.rollout.RolloutPlan;
import io.latchkey.server.rollout.RolloutReplacement;
import io.latchkey.server.rollout.RolloutRetry;
import io.latchkey.server.rollout.RolloutStore;
import io.latchkey.server.rollout.RolloutWrite;
import io.latchkey.server.rollout.UserAction;
import io.latchkey.server.security.authz.Action;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Endpoints for rollouts and scheduled releases. */
public record RolloutRoutes(HttpLoopContext loop) {
    private static final String ROLLOUTS = ConfigRoutes.NAMESPACE + "/rollouts";
    private static final String ONE = ROLLOUTS + "/{number}";
    private static final String REPLACES = "replaces";
    private static final String OVERWRITE = "overwrite";

    private static final Set<String> OF_START = Stream.concat(
                    RolloutPlanParser.FIELDS.stream(),
                    Stream.of(
                            "changes",
                            REPLACES,
                            ReleaseBody.IF_CLAIM,
                            ReleaseBody.AUTHOR,
                            ReleaseBody.COMMENT,
                            ReleaseBody.OVERRIDE,
                            ReleaseBody.DRY_RUN))
            .collect(Collectors.toUnmodifiableSet());
    private static final Set<String> OF_CONTROL = Set.of(ReleaseBody.AUTHOR, ReleaseBody.COMMENT, BodyFields.VERSION);
    private static final Set<String> OF_PROMOTE =
            Set.of(ReleaseBody.AUTHOR, ReleaseBody.COMMENT, ReleaseBody.OVERRIDE, BodyFields.VERSION);
    private static final Set<String> OF_RETRY =
            Set.of(ReleaseBody.AUTHOR, ReleaseBody.COMMENT, ReleaseBody.OVERRIDE, OVERWRITE);

    public List<Endpoint> endpoints() {
        RequiredPermission write = RequiredPermission.someKeys(Action.WRITE);
        return List.of(
                Endpoint.read(ROLLOUTS, RequiredPermission.someKeys(), this::list),
                Endpoint.of(POST, ROLLOUTS, write, this::start).withBody(RequestBodyType.VALUES),
                Endpoint.of(POST, ConfigRoutes.NAMESPACE + "/claims", write, this::claim)
                        .withBody(RequestBodyType.JSON),
                Endpoint.read(ONE, RequiredPermission.someKeys(), this::get),
                Endpoint.of(POST, ONE + "/pause", write, request -> control(request, UserAction.PAUSE)),
                Endpoint.of(POST, ONE + "/resume", write, request -> control(request, UserAction.RESUME)),
                Endpoint.of(POST, ONE + "/repeat", write, request -> control(request, UserAction.REPEAT)),
                Endpoint.of(POST, ONE + "/promote", write, request -> control(request, UserAction.PROMOTE)),
                Endpoint.of(POST, ONE + "/retry", write, this::retry),
                Endpoint.of(POST, ONE + "/abort", write, request -> control(request, UserAction.ABORT)));
    }

    private RolloutJson json(ApiRequest request, DataTree tree) {
        return new RolloutJson(
                new RolloutStore(tree, request.namespace()),
                request.caller(),
                loop.reader(tree, request.caller()),
                loop.wallClockMs());
    }

    private void list(ApiRequest request) {
        String namespace = request.namespace();
        loop.readInBackground(request, tree -> {
            RolloutJson json = json(request, tree);
            if (json.store().newest() == 0) {
                new ConfigTree(tree).requireNamespace(namespace);
            }
            JsonArray listed = ApiJson.array(json.store().all().stream().filter(json::isVisible), json::summary);
            return ApiResponse.ok(new JsonObject().put("rollouts", listed));
        });
    }

    private void get(ApiRequest request) {
        int number = request.number("number", "the rollout number");
        loop.readInBackground(request, tree -> {
            RolloutJson json = json(request, tree);
            if (!json.isVisible(json.store().require(number))) {
                throw json.store().notFound(number);
            }
            return ApiResponse.ok(json.detail(
                    json.store().require(number), loop.dependencies().deliveries()));
        });
    }

    private JsonObject detailAfterWrite(ApiRequest request, DataTree tree, int number) {
        RolloutJson json = json(request, tree);
        return json.detailAfterWrite(
                json.store().require(number),
                loop.dependencies().deliveries(),
                loop.config().limits().memoryBytes());
    }

    /** @throws ProblemException if the plan is invalid */
    static RolloutPlan requestedPlan(HttpLoopContext loop, String namespace, JsonObject body) {
        RolloutPlan plan = RolloutPlanParser.parse(body, NamespaceSettings.rolloutPolicy(loop.latest(), namespace));
        String timeError = plan.timeError(loop.wallClockMs());
        if (timeError != null) {
            throw ProblemException.badRequest(timeError);
        }
        return plan;
    }

    private void start(ApiRequest request) {
        String namespace = request.namespace();
        loop.requireServing();
        JsonObject body = request.json(OF_START);
        List<KeyWrite> edits = ReleaseBody.edits(namespace, body);
        RolloutPlan plan = requestedPlan(loop, namespace, body);
        ConfigWrite start = new RolloutWrite.Create(namespace, edits, plan, loop.wallClockMs());
        int replaced = body.containsKey(REPLACES) ? BodyFields.number(body, REPLACES, 1, Integer.MAX_VALUE, 0) : 0;
        ConfigWrite write = ReleaseBody.fenced(replaced == 0 ? start : new RolloutReplacement(start, replaced), body);
        if (!BodyFields.isTrue(body, ReleaseBody.DRY_RUN)) {
            if (replaced != 0) {
                throw ProblemException.badRequest(
                        "\"replaces\" requires \"dryRun\"; abort rollout " + replaced + " first");
            }
            create(request, body, write);
            return;
        }
        Provenance by = ConfigWriteService.provenance(request, body);
        RolloutJson json = json(request, loop.latest());
        request.respond(request.context()
                .vertx()
                .executeBlocking(
                        () -> json.preview(
                                plan, KeyWrite.names(edits), loop.dependencies().deliveries()),
                        false)
                .compose(preview -> new ConfigWriteService(loop).dryRun(request, by, write, preview)));
    }

    private void claim(ApiRequest request) {
        String namespace = request.namespace();
        JsonObject body = request.json(Set.of("keys", "verify"));
        List<String> keys = body.containsKey("keys") ? BodyFields.texts(body, "keys") : null;
        int verified = body.containsKey("verify") ? BodyFields.number(body, "verify", 1, Integer.MAX_VALUE, 0) : 0;
        new ConfigWriteService(loop)
                .applyAndRespond(
                        request,
                        new JsonObject(),
                        new KeyClaims.Claim(namespace, keys, verified),
                        done -> ApiResponse.ok(JsonObject.of(
                                "claim", verified == 0 ? new KeyClaims(namespace).latest(done.after()) : verified)));
    }

    private void retry(ApiRequest request) {
        int number = request.number("number", "the rollout number");
        JsonObject body = request.json(OF_RETRY);
        create(
                request,
                body,
                new RolloutRetry(request.namespace(), number, BodyFields.isTrue(body, OVERWRITE), loop.wallClockMs()));
    }

    private void create(ApiRequest request, JsonObject body, ConfigWrite write) {
        String namespace = request.namespace();
        new ConfigWriteService(loop).applyAndRespond(request, body, write, done -> {
            DataTree tree = done.after().tree();
            return new ApiResponse(
                    201, Map.of(), detailAfterWrite(request, tree, new RolloutStore(tree, namespace).newest()));
        });
    }

    private void control(ApiRequest request, UserAction action) {
        int number = request.number("number", "the rollout number");
        JsonObject body = request.json(action == UserAction.PROMOTE ? OF_PROMOTE : OF_CONTROL);
        ConfigWrite write = new RolloutWrite.Control(
                request.namespace(), number, action, BodyFields.expectedVersion(body), loop.wallClockMs());
        Function<ConfigWriter.AppliedChange, ApiResponse> answer =
                done -> ApiResponse.ok(detailAfterWrite(request, done.after().tree(), number));
        if (action == UserAction.PROMOTE) {
            new ConfigWriteService(loop)
                    .promoteAndRespond(request, body, write, gray -> gray.rollout() == number, answer);
        } else {
            new ConfigWriteService(loop).applyAndRespond(request, body, write, answer);
        }
    }
}
