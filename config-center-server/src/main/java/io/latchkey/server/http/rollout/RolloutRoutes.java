package io.latchkey.server.http.rollout;

import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.server.api.config.PublicationPlan;
import io.latchkey.server.api.config.Signature;
import io.latchkey.server.api.rollout.ClaimRequest;
import io.latchkey.server.api.rollout.RetryRequest;
import io.latchkey.server.api.rollout.RolloutAction;
import io.latchkey.server.api.rollout.RolloutList;
import io.latchkey.server.api.rollout.RolloutPromotion;
import io.latchkey.server.api.rollout.RolloutRequest;
import io.latchkey.server.api.rollout.RolloutStatus;
import io.latchkey.server.change.ConfigWriter;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.NamespaceSettings;
import io.latchkey.server.config.write.ConfigWrite;
import io.latchkey.server.config.write.KeyClaims;
import io.latchkey.server.config.write.KeyWrite;
import io.latchkey.server.http.config.ConfigRoutes;
import io.latchkey.server.http.config.ConfigWriteService;
import io.latchkey.server.http.config.ReleaseBody;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.ConfigMessages;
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
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Endpoints for rollouts and scheduled releases. */
public record RolloutRoutes(HttpLoopContext loop) {
    private static final String ROLLOUTS = ConfigRoutes.NAMESPACE + "/rollouts";
    private static final String ONE = ROLLOUTS + "/{number}";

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
                Endpoint.of(POST, ONE + "/promote", write, this::promote),
                Endpoint.of(POST, ONE + "/retry", write, this::retry),
                Endpoint.of(POST, ONE + "/abort", write, request -> control(request, UserAction.ABORT)));
    }

    private RolloutMessages messages(ApiRequest request, DataTree tree) {
        return new RolloutMessages(
                new RolloutStore(tree, request.namespace()),
                request.caller(),
                loop.reader(tree, request.caller()),
                loop.wallClockMs());
    }

    private void list(ApiRequest request) {
        String namespace = request.namespace();
        loop.readInBackground(request, tree -> {
            RolloutMessages messages = messages(request, tree);
            if (messages.store().newest() == 0) {
                new ConfigTree(tree).requireNamespace(namespace);
            }
            return ApiResponse.ok(new RolloutList(
                    ApiJson.list(messages.store().all().stream().filter(messages::isVisible), messages::summary)));
        });
    }

    private void get(ApiRequest request) {
        int number = request.number("number", "the rollout number");
        loop.readInBackground(request, tree -> {
            RolloutMessages messages = messages(request, tree);
            if (!messages.isVisible(messages.store().require(number))) {
                throw messages.store().notFound(number);
            }
            return ApiResponse.ok(messages.detail(
                    messages.store().require(number), loop.dependencies().deliveries()));
        });
    }

    private RolloutStatus detailAfterWrite(ApiRequest request, ConfigWriter.AppliedChange done, int number) {
        RolloutMessages messages = messages(request, done.after().tree());
        return messages.detailAfterWrite(
                messages.store().require(number),
                loop.dependencies().deliveries(),
                loop.config().limits().memoryBytes(),
                ConfigMessages.findings(done.warnings()));
    }

    /** @throws ProblemException if the plan is invalid */
    static RolloutPlan requestedPlan(HttpLoopContext loop, String namespace, PublicationPlan body) {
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
        RolloutRequest body = request.body(RolloutRequest.class);
        List<KeyWrite> edits = ReleaseBody.edits(namespace, body.changes());
        RolloutPlan plan = requestedPlan(loop, namespace, body.plan());
        ConfigWrite start = new RolloutWrite.Create(namespace, edits, plan, loop.wallClockMs());
        int replaced = body.replaces();
        ConfigWrite write =
                ReleaseBody.fenced(replaced == 0 ? start : new RolloutReplacement(start, replaced), body.ifClaim());
        if (!body.dryRun()) {
            if (replaced != 0) {
                throw ProblemException.badRequest(
                        "\"replaces\" requires \"dryRun\"; abort rollout " + replaced + " first");
            }
            create(request, body.signature(), write);
            return;
        }
        RolloutMessages messages = messages(request, loop.latest());
        request.respond(new ConfigWriteService(loop)
                .preview(request, ConfigWriteService.provenance(request, body.signature()), write)
                .compose(checked -> request.context()
                        .vertx()
                        .executeBlocking(
                                () -> ApiResponse.ok(messages.preview(
                                        plan,
                                        KeyWrite.names(edits),
                                        loop.dependencies().deliveries(),
                                        checked)),
                                false)));
    }

    private void claim(ApiRequest request) {
        String namespace = request.namespace();
        ClaimRequest body = request.body(ClaimRequest.class);
        new ConfigWriteService(loop)
                .applyAndRespond(
                        request,
                        Signature.NONE,
                        new KeyClaims.Claim(namespace, body.keys(), body.verify()),
                        done -> ApiResponse.ok(new ClaimRequest.Granted(
                                body.verify() == 0 ? new KeyClaims(namespace).latest(done.after()) : body.verify())));
    }

    private void retry(ApiRequest request) {
        int number = request.number("number", "the rollout number");
        RetryRequest body = request.body(RetryRequest.class);
        create(
                request,
                body.signature(),
                new RolloutRetry(request.namespace(), number, body.overwrite(), loop.wallClockMs()));
    }

    private void create(ApiRequest request, Signature signature, ConfigWrite write) {
        new ConfigWriteService(loop).applyAndRespond(request, signature, write, done -> {
            int number = new RolloutStore(done.after().tree(), request.namespace()).newest();
            return new ApiResponse(201, Map.of(), detailAfterWrite(request, done, number));
        });
    }

    private void control(ApiRequest request, UserAction action) {
        int number = request.number("number", "the rollout number");
        RolloutAction body = request.body(RolloutAction.class);
        new ConfigWriteService(loop)
                .applyAndRespond(
                        request,
                        new Signature(body.author(), body.comment(), false),
                        write(request, number, action, body.version()),
                        done -> ApiResponse.ok(detailAfterWrite(request, done, number)));
    }

    private void promote(ApiRequest request) {
        int number = request.number("number", "the rollout number");
        RolloutPromotion body = request.body(RolloutPromotion.class);
        new ConfigWriteService(loop)
                .promoteAndRespond(
                        request,
                        body.signature(),
                        write(request, number, UserAction.PROMOTE, body.version()),
                        gray -> gray.rollout() == number,
                        done -> ApiResponse.ok(detailAfterWrite(request, done, number)));
    }

    private ConfigWrite write(ApiRequest request, int number, UserAction action, @Nullable Integer version) {
        return new RolloutWrite.Control(
                request.namespace(), number, action, version == null ? -1 : version, loop.wallClockMs());
    }
}
