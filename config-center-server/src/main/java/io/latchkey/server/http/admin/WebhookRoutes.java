package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.BodyFields;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.webhook.Webhook;
import io.latchkey.server.webhook.WebhookCredentials;
import io.latchkey.server.webhook.WebhookFormat;
import io.latchkey.server.webhook.WebhookQueue;
import io.latchkey.server.webhook.WebhookSender;
import io.latchkey.server.webhook.WebhookStatus;
import io.latchkey.server.webhook.WebhookStore;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Webhook endpoints. They require every permission of the admin role, because a webhook discloses the key names of all
 * namespaces and makes the server open connections. Confined to one event loop.
 */
public final class WebhookRoutes {
    private static final String WEBHOOKS = "/api/v1/webhooks";
    private static final Set<String> FIELDS =
            Set.of("name", "url", "events", "namespaces", "format", "authorization", "serviceSecret");
    private static final int ATTEMPTS_MAX = 20;

    private final HttpLoopContext loop;
    private @Nullable WebhookSender sender;

    public WebhookRoutes(HttpLoopContext loop) {
        this.loop = loop;
    }

    public List<Endpoint> endpoints() {
        return List.of(
                endpoint(GET, WEBHOOKS, this::list),
                endpoint(POST, WEBHOOKS, this::add),
                endpoint(DELETE, WEBHOOKS + "/{webhook}", this::remove),
                endpoint(POST, WEBHOOKS + "/{webhook}/test", this::test));
    }

    private Endpoint endpoint(HttpMethod method, String path, Function<ApiRequest, Future<ApiResponse>> handler) {
        return Endpoint.of(method, path, RequiredPermission.cluster(Action.ADMINISTER), request -> {
                    PrivilegeEscalationGuard.requireFullAdmin(
                            request.caller(), request.caller().policy(), "webhooks receive events from all namespaces");
                    loop.requireServing();
                    request.respond(handler.apply(request));
                })
                .forAdministrators();
    }

    private Future<WebhookStore> currentStore() {
        return loop.withTimeout(loop.view().sync()).map(WebhookStore::new);
    }

    private Future<ApiResponse> list(ApiRequest request) {
        return currentStore()
                .map(store -> ApiResponse.ok(new JsonObject()
                        .put("webhooks", ApiJson.array(store.all(), each -> json(store, each)))));
    }

    /** The response is the only place where the signing secret appears. */
    private Future<ApiResponse> add(ApiRequest request) {
        JsonObject body = BodyFields.of(request, FIELDS);
        Webhook webhook = BodyFields.parseOrReject(() -> Webhook.create(
                BodyFields.text(body, "name"),
                BodyFields.text(body, "url"),
                body.containsKey("events") ? BodyFields.texts(body, "events") : List.of(),
                body.containsKey("namespaces") ? BodyFields.texts(body, "namespaces") : List.of(),
                WebhookFormat.parse(BodyFields.text(body, "format", WebhookFormat.STANDARD.externalName())),
                new WebhookCredentials(optional(body, "authorization"), optional(body, "serviceSecret")),
                loop.passwords().random()));
        return change(request, store -> planAdd(store, webhook), 1)
                .map(store -> new ApiResponse(
                        201,
                        Map.of(),
                        json(store, webhook).put("secret", webhook.secret().text())));
    }

    private static @Nullable String optional(JsonObject body, String field) {
        return body.containsKey(field) ? BodyFields.text(body, field, "") : null;
    }

    private static Request planAdd(WebhookStore store, Webhook webhook) {
        if (store.get(webhook.name()) != null) {
            throw ProblemException.conflict(
                    "webhook '" + webhook.name() + "' already exists; remove it first or choose another name");
        } else if (store.count() >= WebhookStore.WEBHOOKS_MAX) {
            throw ProblemException.conflict(
                    "a cluster must not have more than " + WebhookStore.WEBHOOKS_MAX + " webhooks; remove one first");
        }
        return store.add(webhook);
    }

    private Future<ApiResponse> remove(ApiRequest request) {
        return change(request, store -> store.remove(required(store, request)), 1)
                .map(store -> ApiResponse.noContent());
    }

    private Future<ApiResponse> test(ApiRequest request) {
        BodyFields.of(request, Set.of());
        WebhookSender own = sender == null
                ? WebhookSender.forTestEvents(
                        request.context().vertx(), loop.dependencies().webhooks())
                : sender;
        sender = own;
        return currentStore()
                .compose(store -> own.sendTest(required(store, request)))
                .map(result -> ApiResponse.ok(new JsonObject()
                        .put("delivered", result.succeeded())
                        .put("status", result.status() == 0 ? null : result.status())
                        .put("error", result.succeeded() ? null : result.error())));
    }

    private static Webhook required(WebhookStore store, ApiRequest request) {
        String name = request.pathParam("webhook");
        Webhook webhook = store.get(name);
        if (webhook == null) {
            throw ProblemException.notFound("webhook '" + name + "' not found; see 'latchkey webhooks list'");
        }
        return webhook;
    }

    /** Submits a change as the caller, and plans it again after a concurrent update. */
    private Future<WebhookStore> change(ApiRequest request, Function<WebhookStore, Request> plan, int attempt) {
        return currentStore()
                .compose(store -> loop.submit(
                        new Submission(0, 0, request.caller().attribution().caller(), null, plan.apply(store))))
                .compose(committed -> {
                    ErrorCode error = committed.result().error();
                    if (error == ErrorCode.OK) {
                        return Future.succeededFuture(new WebhookStore(committed.tree()));
                    }
                    return attempt < ATTEMPTS_MAX
                            ? change(request, plan, attempt + 1)
                            : Future.failedFuture(
                                    ProblemException.conflict("the change was rejected with " + error + "; retry"));
                });
    }

    private static JsonObject json(WebhookStore store, Webhook webhook) {
        WebhookQueue queue = store.queue(webhook);
        WebhookStatus status = queue.status();
        return new JsonObject()
                .put("name", webhook.name())
                .put("url", webhook.url().text())
                .put("format", webhook.format().externalName())
                .put("hasAuthorization", webhook.credentials().authorization() != null)
                .put("hasServiceSecret", webhook.credentials().serviceSecret() != null)
                .put("events", new JsonArray(webhook.effectiveEvents()))
                .put("namespaces", new JsonArray(webhook.namespaces()))
                .put("pending", queue.pending())
                .put("delivered", status.delivered())
                .put("lost", queue.lost())
                .put("lastAttemptMs", status.attemptMs() == 0 ? null : status.attemptMs())
                .put("lastError", status.error().isEmpty() ? null : status.error());
    }
}
