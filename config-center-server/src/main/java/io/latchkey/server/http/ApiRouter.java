package io.latchkey.server.http;

import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.HEAD;

import io.latchkey.server.common.FanOutScheduler;
import io.latchkey.server.common.WorkerThrottle;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.http.admin.AccessRoutes;
import io.latchkey.server.http.admin.AdminServerRoutes;
import io.latchkey.server.http.admin.BackupRoutes;
import io.latchkey.server.http.admin.ClusterRoutes;
import io.latchkey.server.http.admin.HealthRoutes;
import io.latchkey.server.http.admin.LoginRoutes;
import io.latchkey.server.http.admin.MemberRoutes;
import io.latchkey.server.http.admin.MemoryRoutes;
import io.latchkey.server.http.admin.MetricsRoutes;
import io.latchkey.server.http.admin.OidcRoutes;
import io.latchkey.server.http.admin.ServiceRoutes;
import io.latchkey.server.http.admin.TimelineRoutes;
import io.latchkey.server.http.admin.TokenRotationRoutes;
import io.latchkey.server.http.admin.TokenRoutes;
import io.latchkey.server.http.admin.TreeRoutes;
import io.latchkey.server.http.admin.WebhookRoutes;
import io.latchkey.server.http.config.AttentionRoutes;
import io.latchkey.server.http.config.ConfigRoutes;
import io.latchkey.server.http.config.DeliveryRoutes;
import io.latchkey.server.http.config.DescriptionRoutes;
import io.latchkey.server.http.config.DraftRoutes;
import io.latchkey.server.http.config.EventRoutes;
import io.latchkey.server.http.config.GrayRoutes;
import io.latchkey.server.http.config.InstanceRoutes;
import io.latchkey.server.http.config.PlanRoutes;
import io.latchkey.server.http.config.PointInTimeRoutes;
import io.latchkey.server.http.config.PreflightRoutes;
import io.latchkey.server.http.config.PropertyChangeRoutes;
import io.latchkey.server.http.config.ReleaseRoutes;
import io.latchkey.server.http.config.SearchRoutes;
import io.latchkey.server.http.config.SettingsRoutes;
import io.latchkey.server.http.config.SplitRoutes;
import io.latchkey.server.http.config.SubscriptionRoutes;
import io.latchkey.server.http.locks.ForcedReleaseRoutes;
import io.latchkey.server.http.locks.LeaseRoutes;
import io.latchkey.server.http.locks.LockCleanupRoutes;
import io.latchkey.server.http.locks.LockEventRoutes;
import io.latchkey.server.http.locks.LockHistoryRoutes;
import io.latchkey.server.http.locks.LockRoutes;
import io.latchkey.server.http.locks.LockViewRoutes;
import io.latchkey.server.http.locks.QueueKind;
import io.latchkey.server.http.proxy.ClusterProxyRoutes;
import io.latchkey.server.http.rollout.RolloutAttention;
import io.latchkey.server.http.rollout.RolloutDrafts;
import io.latchkey.server.http.rollout.RolloutRoutes;
import io.latchkey.server.http.rollout.UserRollouts;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.AuthorizationHandler;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpLimits;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.JsonBody;
import io.latchkey.server.http.support.PendingOutput;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.ReadBarrier;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequestCredential;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.http.support.RequestTrace;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.Responses;
import io.latchkey.server.http.support.TrustedProxies;
import io.latchkey.server.rollout.RolloutIndex;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routes requests to operations, on one event loop. */
final class ApiRouter {
    private static final String EVENTS = "/events";

    private final Vertx vertx;
    private final HttpContext shared;
    private final CrossSiteGuard guard;
    private final AuthorizationHandler accessCheck;
    private final ReadBarrier readBarrier;
    private final CompatAdapter adapter;
    private final List<Endpoint> endpoints;
    private final RequestLimiter limiter;

    /** @param adapter adds the routes of other configuration centers, which are not in the OpenAPI document */
    ApiRouter(
            Vertx vertx,
            HttpContext shared,
            HttpLoopContext loop,
            SubscriptionDispatcher events,
            CompatAdapter adapter) {
        this.vertx = vertx;
        this.shared = shared;
        this.accessCheck = new AuthorizationHandler(vertx, loop, adapter);
        this.readBarrier = new ReadBarrier(loop);
        this.adapter = adapter;
        this.guard = new CrossSiteGuard(shared.config(), accessCheck::isOpen);
        EventRoutes streams =
                new EventRoutes(events, shared.dependencies().deliveries().anonymous());
        List<Endpoint> all = new ArrayList<>(endpoints(loop, streams, shared.subscribers(), shared.openApi()));
        all.addAll(adapter.endpoints());
        this.endpoints = List.copyOf(all);
        PendingOutput output =
                new PendingOutput(shared.dependencies().ledger(), FanOutScheduler.on(vertx.getOrCreateContext()));
        vertx.setPeriodic(PendingOutput.SWEEP_MS, timer -> output.sweep());
        this.limiter = new RequestLimiter(loop, output, endpoints);
    }

    /** Returns all operations in the OpenAPI document. */
    static List<Endpoint> endpoints(
            HttpLoopContext loop, EventRoutes streams, HttpSubscribers subscribers, Buffer openApi) {
        RolloutIndex rollouts = new RolloutIndex();
        WorkerThrottle previews = new WorkerThrottle(loop.view().vertx());
        List<Endpoint> endpoints = new ArrayList<>();
        endpoints.addAll(new HealthRoutes(loop).endpoints());
        endpoints.addAll(new MetricsRoutes(loop, rollouts::writeMetrics).endpoints());
        endpoints.addAll(new AdminServerRoutes(loop).endpoints());
        endpoints.addAll(new ClusterRoutes(loop).endpoints());
        endpoints.addAll(new MemoryRoutes(loop).endpoints());
        endpoints.addAll(new TreeRoutes(loop).endpoints());
        endpoints.addAll(new ServiceRoutes(loop).endpoints());
        endpoints.addAll(new TimelineRoutes(loop).endpoints());
        endpoints.addAll(new BackupRoutes(loop).endpoints());
        endpoints.addAll(new LockViewRoutes(loop).endpoints());
        endpoints.addAll(new LockHistoryRoutes(loop).endpoints());
        endpoints.addAll(new ForcedReleaseRoutes(loop).endpoints());
        endpoints.addAll(new LockCleanupRoutes(loop).endpoints());
        endpoints.addAll(new LeaseRoutes(loop).endpoints());
        endpoints.addAll(new LockRoutes(loop, QueueKind.LOCK).endpoints());
        endpoints.addAll(new LockRoutes(loop, QueueKind.ELECTION).endpoints());
        endpoints.addAll(new MemberRoutes(loop).endpoints());
        endpoints.addAll(new ConfigRoutes(loop).endpoints());
        endpoints.addAll(new DeliveryRoutes(loop).endpoints());
        endpoints.addAll(new GrayRoutes(loop).endpoints());
        endpoints.addAll(new RolloutRoutes(loop).endpoints());
        endpoints.addAll(new AttentionRoutes(loop, new RolloutAttention(loop, rollouts)::list).endpoints());
        endpoints.addAll(new InstanceRoutes(loop).endpoints());
        endpoints.addAll(new ReleaseRoutes(loop, new RolloutDrafts(loop)).endpoints());
        endpoints.addAll(new PlanRoutes(loop).endpoints());
        endpoints.addAll(new PreflightRoutes(loop).endpoints());
        endpoints.addAll(new PropertyChangeRoutes(loop, previews).endpoints());
        endpoints.addAll(new SplitRoutes(loop, previews).endpoints());
        endpoints.addAll(new PointInTimeRoutes(loop).endpoints());
        endpoints.addAll(new DraftRoutes(loop, new RolloutDrafts(loop)).endpoints());
        endpoints.addAll(new SettingsRoutes(loop, new RolloutDrafts(loop)).endpoints());
        endpoints.addAll(new DescriptionRoutes(loop).endpoints());
        endpoints.addAll(new SearchRoutes(loop).endpoints());
        endpoints.addAll(new LoginRoutes(loop).endpoints());
        endpoints.addAll(new OidcRoutes(loop).endpoints());
        endpoints.addAll(new AccessRoutes(loop, new UserRollouts(rollouts)::activeByUser).endpoints());
        endpoints.addAll(new TokenRoutes(loop).endpoints());
        endpoints.addAll(new TokenRotationRoutes(loop).endpoints());
        endpoints.addAll(new WebhookRoutes(loop).endpoints());
        endpoints.addAll(new ClusterProxyRoutes(loop.config()).endpoints());
        endpoints.addAll(streams.endpoints());
        endpoints.addAll(new SubscriptionRoutes(loop, streams.hub(), subscribers).endpoints());
        endpoints.addAll(new LockEventRoutes(loop, streams).endpoints());
        endpoints.add(Endpoint.of(
                GET, "/openapi.yaml", RequiredPermission.NOTHING, request -> sendOpenApi(request, openApi)));
        return List.copyOf(endpoints);
    }

    /** A router tries its routes in turn, so each method has its own. */
    Handler<HttpServerRequest> handler() {
        Map<HttpMethod, Router> routers = new HashMap<>();
        endpoints.forEach(endpoint -> routers.computeIfAbsent(endpoint.method(), this::router));
        // The router for GET also serves HEAD, and rejects the methods that no endpoint has.
        Router reads = Objects.requireNonNull(routers.get(GET));
        return request -> {
            limiter.beforeRouting(request);
            routers.getOrDefault(request.method(), reads).handle(request);
        };
    }

    private Router router(HttpMethod method) {
        Router router = Router.router(vertx);
        // HAProxy's health check defaults to this method, and to the root path.
        router.optionsWithRegex("/(readyz|healthz)?").handler(context -> context.reroute(GET, "/readyz"));
        router.route()
                .handler(RequestTrace::capture)
                .handler(Responses::closeAfterHttp10Stream)
                .handler(limiter::enter)
                .handler(guard::check);
        for (Endpoint endpoint : endpoints) {
            if (endpoint.method().equals(method)) {
                addHandlers(router.route(method, endpoint.route()), endpoint);
            }
        }
        router.route("/*").method(GET).method(HEAD).handler(shared.ui()::serve);
        router.route().failureHandler(context -> RequestTrace.of(context).runWith(() -> fail(context)));
        router.errorHandler(404, this::notFound);
        router.errorHandler(405, this::methodNotAllowed);
        router.errorHandler(400, context -> Responses.fail(context, ProblemException.ofStatus(400)));
        return router;
    }

    private void addHandlers(Route route, Endpoint endpoint) {
        if (endpoint.acceptsConsistency()) {
            route.handler(readBarrier::sync);
        }
        route.handler(context -> accessCheck.check(context, endpoint));
        if (endpoint.writes()) {
            int bytesMax = endpoint.content().bytesMax(shared.config().limits());
            BodyHandler body = BodyHandler.create(false).setBodyLimit(bytesMax);
            // Wrapped, because Vert.x would otherwise require reading the body before authorizing.
            route.handler(context -> checkContent(context, endpoint, bytesMax))
                    .handler(context -> body.handle(context))
                    .handler(context -> perform(context, endpoint));
        } else {
            route.method(HEAD).handler(context -> performRead(context, endpoint));
        }
    }

    private static void checkContent(RoutingContext context, Endpoint endpoint, int bytesMax) {
        try {
            endpoint.content().check(context.request());
            RequestLimiter.expectBody(context, bytesMax);
        } catch (ProblemException rejection) {
            Responses.fail(context, rejection);
            return;
        }
        context.next();
    }

    private static void perform(RoutingContext context, Endpoint endpoint) {
        RequestLimiter.bodyRead(context);
        RequestTrace.of(context).runWith(() -> {
            try {
                Buffer body = context.body().buffer();
                if (body != null && endpoint.content().isJson()) {
                    RequestLimiter.retain(context, JsonBody.parsedBytes(body));
                }
                RequestCredential.of(context).startOperation();
                ApiRequest request = new ApiRequest(context, endpoint);
                if (endpoint.writes() && request.loop().view().hasServed()) {
                    request.requireStillAuthorized(request.loop().latest()); // The body may have arrived much later.
                }
                endpoint.action().perform(request);
            } catch (RuntimeException e) {
                Responses.fail(context, ProblemException.of(e, endpoint.changesData()));
            }
        });
    }

    /** HEAD returns only headers and never starts a stream. */
    private static void performRead(RoutingContext context, Endpoint endpoint) {
        if (context.request().method().equals(HEAD) && endpoint.template().endsWith(EVENTS)) {
            context.response()
                    .putHeader("Content-Type", EventRoutes.CONTENT_TYPE)
                    .end();
        } else {
            perform(context, endpoint);
        }
    }

    private void fail(RoutingContext context) {
        if (context.statusCode() == 413) {
            Responses.fail(context, tooLarge(context));
            return;
        }
        if (context.statusCode() == 404) {
            notFound(context);
            return;
        }
        Throwable failure = context.failure();
        ProblemException problem = context.statusCode() > 0 && context.statusCode() < 500
                ? ProblemException.ofStatus(context.statusCode())
                : ProblemException.of(
                        failure == null ? new IllegalStateException("request failed without a cause") : failure, false);
        Responses.fail(context, problem);
    }

    private void notFound(RoutingContext context) {
        ProblemException lost = adapter.explainNotFound(context.request());
        Responses.fail(context, lost == null ? ProblemException.ofStatus(404) : lost);
    }

    private ProblemException tooLarge(RoutingContext context) {
        HttpLimits limits = shared.config().limits();
        String path = context.normalizedPath();
        boolean several = endpoints.stream()
                .anyMatch(one -> one.content() == RequestBodyType.VALUES
                        && one.method().equals(context.request().method())
                        && one.matches(path));
        return several
                ? ProblemException.tooLarge("request body exceeds the limit of " + limits.releaseBytesMax()
                        + " bytes; each value must be at most " + limits.valueBytesMax()
                        + " bytes, and many values require several requests")
                : ProblemException.tooLarge("value exceeds the limit of " + limits.valueBytesMax() + " bytes");
    }

    /** Responds with 404 instead if no other method matches the path. */
    private void methodNotAllowed(RoutingContext context) {
        String path = context.normalizedPath();
        String allowed = endpoints.stream()
                .filter(endpoint -> endpoint.matches(path))
                .flatMap(endpoint -> endpoint.method().equals(GET)
                        ? Stream.of("GET", "HEAD")
                        : Stream.of(endpoint.method().name()))
                .sorted()
                .collect(Collectors.joining(", "));
        if (allowed.isEmpty()) {
            notFound(context);
        } else {
            context.response().putHeader("Allow", allowed);
            Responses.fail(context, ProblemException.methodNotAllowed(allowed));
        }
    }

    private static void sendOpenApi(ApiRequest request, Buffer document) {
        request.context().response().putHeader("Content-Type", "application/yaml");
        Responses.end(request.context(), document);
    }

    /**
     * Rejects cross-site browser requests. Until a user exists, any client that reaches the port can change everything.
     * The port is then bound to loopback, but a local browser can still reach it.
     *
     * <p>DNS rebinding is detected from the Host header. CSRF is detected from Sec-Fetch-Site, which browsers send at
     * least over TLS and on loopback, and otherwise from the Origin header.
     */
    private static final class CrossSiteGuard {
        private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1");

        private final String address;
        private final TrustedProxies proxies;
        private final BooleanSupplier open;
        private final int strictSeconds;

        /**
         * @param open whether authentication is disabled. Otherwise Host is not checked, because a page on another host
         *     name has no cookie and cannot read anything
         */
        CrossSiteGuard(HttpConfig config, BooleanSupplier open) {
            this.open = open;
            this.proxies = config.proxies();
            this.strictSeconds = config.lifetimes().hstsMaxAgeSeconds();
            this.address = stripBrackets(config.address());
        }

        /** Strips the brackets that enclose an IPv6 address in a URL. */
        private static String stripBrackets(String host) {
            boolean enclosed = host.startsWith("[") && host.endsWith("]");
            return (enclosed ? host.substring(1, host.length() - 1) : host).toLowerCase(Locale.ROOT);
        }

        /** Passes the request on or rejects it. */
        void check(RoutingContext context) {
            context.response()
                    .putHeader("X-Content-Type-Options", "nosniff")
                    .putHeader("Content-Security-Policy", AdminUi.CONTENT_SECURITY_POLICY)
                    .putHeader("Referrer-Policy", "no-referrer")
                    .putHeader("Cross-Origin-Resource-Policy", "same-origin")
                    .putHeader("Cache-Control", "no-store");
            // max-age=0 must be sent too: omitting the header leaves the policy in force (RFC 6797, section 6.1.1).
            if (proxies.isSecure(context.request())) {
                context.response().putHeader("Strict-Transport-Security", "max-age=" + strictSeconds);
            }
            ProblemException problem = problem(context.request());
            if (problem == null) {
                context.next();
            } else {
                Responses.fail(context, problem);
            }
        }

        private @Nullable ProblemException problem(HttpServerRequest request) {
            if (request.version() == HttpVersion.HTTP_1_0 && request.getHeader("Host") == null) {
                return null; // A health check, for example. Browsers always send the header.
            }
            HostAndPort authority = request.authority();
            if (authority == null || authority.host() == null) {
                return ProblemException.badRequest("the request must have a valid Host header");
            }
            String host = stripBrackets(authority.host());
            if (open.getAsBoolean()
                    && !address.equals(host)
                    && !LOOPBACK.matcher(host).matches()) {
                return ProblemException.forbidden("host '" + authority.host()
                        + "' is not allowed: until the first user is created, the server accepts only localhost. Use localhost"
                        + " in the URL, or create a user");
            }
            if (request.method().equals(HttpMethod.GET)) {
                return null; // The request changes nothing, and other sites cannot read the response.
            }
            String site = request.getHeader("Sec-Fetch-Site");
            if ("same-origin".equals(site)) {
                return null; // Trust the browser's comparison, because a proxy may have terminated TLS and changed
                // Host.
            }
            if ("cross-site".equals(site) || "same-site".equals(site)) {
                return ProblemException.forbidden("cross-origin write requests are not allowed");
            }
            String origin = request.getHeader("Origin");
            String called = request.getHeader("Host"); // HTTP/2 has no Host header.
            String own = (proxies.isSecure(request) ? "https://" : "http://") + (called == null ? authority : called);
            if (origin != null && !origin.equalsIgnoreCase(own)) {
                return ProblemException.forbidden("cross-origin write from " + origin + " to " + own
                        + " is not allowed. If the server is behind a proxy, list the proxy in http.proxies and configure it"
                        + " to forward the Host header and, with TLS, X-Forwarded-Proto");
            }
            return null;
        }
    }
}
