package io.latchkey.server.http.admin;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;

import io.latchkey.protocol.ErrorCode;
import io.latchkey.server.api.cluster.EmptyRequest;
import io.latchkey.server.api.webhook.WebhookInfo;
import io.latchkey.server.api.webhook.WebhookList;
import io.latchkey.server.api.webhook.WebhookRequest;
import io.latchkey.server.api.webhook.WebhookTestResult;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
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
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Webhook endpoints. They require every permission of the admin role, because a webhook discloses the key names of all
 * namespaces and makes the server open connections. Confined to one event loop.
 */
public final class WebhookRoutes {
    private static final String WEBHOOKS = "/api/v1/webhooks";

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
                .map(store -> ApiResponse.ok(
                        new WebhookList(ApiJson.list(store.all(), each -> describe(store, each, null)))));
    }

    /** The response is the only place where the signing secret appears. */
    private Future<ApiResponse> add(ApiRequest request) {
        WebhookRequest body = request.smallBody(WebhookRequest.class);
        Webhook webhook = ProblemException.parseOrReject(() -> Webhook.create(
                body.name(),
                body.url(),
                body.events(),
                body.namespaces(),
                body.format() == null ? WebhookFormat.STANDARD : WebhookFormat.parse(body.format()),
                new WebhookCredentials(body.authorization(), body.serviceSecret()),
                loop.passwords().random()));
        return change(request, store -> planAdd(store, webhook), 1)
                .map(store -> new ApiResponse(
                        201, Map.of(), describe(store, webhook, webhook.secret().text())));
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
        request.smallBody(EmptyRequest.class);
        WebhookSender own = sender == null
                ? WebhookSender.forTestEvents(
                        request.context().vertx(), loop.dependencies().webhooks())
                : sender;
        sender = own;
        return currentStore()
                .compose(store -> own.sendTest(required(store, request)))
                .map(result -> ApiResponse.ok(new WebhookTestResult(
                        result.succeeded(),
                        result.status() == 0 ? null : result.status(),
                        result.succeeded() ? null : result.error())));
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

    private static WebhookInfo describe(WebhookStore store, Webhook webhook, @Nullable String secret) {
        WebhookQueue queue = store.queue(webhook);
        WebhookStatus status = queue.status();
        return new WebhookInfo(
                webhook.name(),
                webhook.url().text(),
                webhook.format().externalName(),
                webhook.credentials().authorization() != null,
                webhook.credentials().serviceSecret() != null,
                webhook.effectiveEvents(),
                webhook.namespaces(),
                queue.pending(),
                status.delivered(),
                queue.lost(),
                status.attemptMs() == 0 ? null : status.attemptMs(),
                status.error().isEmpty() ? null : status.error(),
                secret);
    }
}
