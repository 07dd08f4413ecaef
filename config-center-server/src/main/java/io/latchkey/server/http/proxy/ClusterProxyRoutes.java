package io.latchkey.server.http.proxy;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.server.api.cluster.OtherClusterList;
import io.latchkey.server.http.support.ApiJson;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpAuthenticator;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.http.support.Responses;
import io.latchkey.server.http.support.TrustedProxies;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.server.security.tls.ClientTls;
import io.netty.handler.codec.http.cookie.ClientCookieDecoder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.RequestOptions;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Proxies namespace requests to other clusters, so that the admin UI needs only one origin. The user authenticates
 * separately with each cluster, and one cluster's credentials are never sent to another. Confined to the event loop.
 */
public final class ClusterProxyRoutes {
    private static final String CLUSTERS = "/api/v1/clusters";
    private static final String PASSED = CLUSTERS + "/{cluster}/{operation}";
    /** The number of path segments before {@code {operation}}. */
    private static final int LEVELS = 6;

    /** Excludes event streams, which would hold one connection per user. */
    private static final Pattern NAMESPACES = Pattern.compile("namespaces(?!/[^/]+/events$)(/.+)?");

    private static final String SIGN_IN = "sign-in";
    /**
     * These paths are directly under the cluster's name, because browsers scope a cookie to the directory of the URL
     * that set it.
     */
    private static final Map<String, String> AUTH_PATHS =
            Map.of("me", "access/me", SIGN_IN, "access/sign-in", "sign-out", "access/sign-out");

    /** Carries a token for the other cluster, which the page holds while it is open. */
    private static final String TOKEN = "Latchkey-Cluster-Token";

    private static final List<String> REQUEST_HEADERS = List.of(
            "Accept",
            "Content-Type",
            "If-Match",
            "If-None-Match",
            "Latchkey-Author",
            "Latchkey-Check",
            "Latchkey-Comment",
            "Latchkey-Unattended",
            "User-Agent");
    private static final List<String> RESPONSE_HEADERS =
            List.of("Content-Length", "Content-Type", "ETag", "Retry-After");

    private static final int CONNECT_MS = 5_000;
    private static final int IDLE_TIMEOUT_MS = 15_000;
    private static final int TOTAL_TIMEOUT_MS = 60_000;

    private final HttpConfig config;
    private @Nullable Future<HttpClient> client;

    public ClusterProxyRoutes(HttpConfig config) {
        this.config = config;
    }

    public List<Endpoint> endpoints() {
        return List.of(
                Endpoint.of(GET, CLUSTERS, RequiredPermission.SIGNED_IN, this::list),
                Endpoint.of(GET, PASSED, RequiredPermission.SIGNED_IN, this::forward)
                        .ignoringUnknownQuery(),
                Endpoint.of(PUT, PASSED, RequiredPermission.SIGNED_IN, this::forward)
                        .withBody(RequestBodyType.VALUE)
                        .ignoringUnknownQuery(),
                Endpoint.of(POST, PASSED, RequiredPermission.SIGNED_IN, this::forward)
                        .withBody(RequestBodyType.VALUES)
                        .ignoringUnknownQuery(),
                Endpoint.of(DELETE, PASSED, RequiredPermission.SIGNED_IN, this::forward)
                        .ignoringUnknownQuery());
    }

    private void list(ApiRequest request) {
        request.respond(ApiResponse.ok(new OtherClusterList(ApiJson.list(
                config.remoteClusters().addresses().entrySet(),
                cluster -> new OtherClusterList.Cluster(
                        cluster.getKey(), cluster.getValue().toString())))));
    }

    private void forward(ApiRequest request) {
        HttpServerRequest requested = request.context().request();
        Buffer body = request.context().body().buffer();
        Vertx vertx = request.context().vertx();
        ProxyTarget way = proxyTarget(request);
        client(vertx)
                .compose(
                        to -> to.request(way.options(requested, request.caller().address())))
                .compose(sent -> {
                    long late = vertx.setTimer(TOTAL_TIMEOUT_MS, id -> sent.reset());
                    return send(sent, body)
                            .compose(answer -> way.relayResponse(answer, requested))
                            .onComplete(done -> vertx.cancelTimer(late));
                })
                .onFailure(cause -> Responses.fail(
                        request.context(),
                        cause instanceof ProblemException problem ? problem : way.unreachable(cause)));
    }

    private static Future<HttpClientResponse> send(HttpClientRequest sent, @Nullable Buffer body) {
        return body == null ? sent.send() : sent.send(body);
    }

    private ProxyTarget proxyTarget(ApiRequest request) {
        String name = request.pathParam("cluster");
        Map<String, URI> known = config.remoteClusters().addresses();
        URI address = known.get(name);
        if (address == null) {
            throw ProblemException.notFound("cluster '" + name
                    + "' is not listed in http.otherClusters; configured clusters: " + known.keySet());
        }
        String operation = request.context().request().path().split("/", LEVELS)[LEVELS - 1];
        String there = NAMESPACES.matcher(operation).matches() ? operation : AUTH_PATHS.get(operation);
        if (there == null) {
            throw ProblemException.notFound(
                    "only namespace operations are proxied, excluding event streams; send this request directly to "
                            + address);
        }
        String user = TokenFormat.hash(request.caller().identity().toString());
        return new ProxyTarget(config.proxies(), name, address, "/api/v1/" + there, operation.equals(SIGN_IN), user);
    }

    /** Returns this event loop's client. The first call reads a file. */
    private Future<HttpClient> client(Vertx vertx) {
        Future<HttpClient> created = client;
        if (created == null || created.failed()) {
            created = vertx.executeBlocking(() -> ClientTls.clientOptions(
                                    null, config.remoteClusters().authority())
                            .getTrustOptions())
                    .map(trust -> vertx.createHttpClient(new HttpClientOptions()
                            .setConnectTimeout(CONNECT_MS)
                            .setTrustOptions(trust)));
            client = created;
        }
        return created;
    }

    /**
     * A proxied call to one operation of one cluster.
     *
     * @param user a hash of the local caller's identity
     */
    private record ProxyTarget(
            TrustedProxies proxies, String name, URI address, String path, boolean signsIn, String user) {
        /** Returns this cluster's cookie from among those of all clusters. */
        private String cookie() {
            return HttpAuthenticator.COOKIE + "-" + name;
        }

        /** Returns the cookie that identifies the local user who signed in, so that the browser's next user cannot continue. */
        private String userCookie() {
            return "latchkey-user-" + name;
        }

        RequestOptions options(HttpServerRequest requested, String sender) {
            String query = requested.query() == null ? "" : "?" + requested.query();
            RequestOptions options = new RequestOptions()
                    .setMethod(requested.method())
                    .setAbsoluteURI(address + path + query)
                    .setIdleTimeout(IDLE_TIMEOUT_MS)
                    .putHeader("X-Forwarded-For", sender);
            for (String header : REQUEST_HEADERS) {
                String value = requested.getHeader(header);
                if (value != null) {
                    options.putHeader(header, value);
                }
            }
            String token = requested.getHeader(TOKEN);
            Cookie session = requested.getCookie(cookie());
            Cookie owner = requested.getCookie(userCookie());
            if (token != null) {
                options.putHeader("Authorization", "Bearer " + token);
            } else if (session != null && owner != null && owner.getValue().equals(user)) {
                options.putHeader("Cookie", HttpAuthenticator.COOKIE + "=" + session.getValue());
            }
            return options;
        }

        /** Streams the response, so that it need not fit in memory. */
        Future<Void> relayResponse(HttpClientResponse answer, HttpServerRequest requested) {
            if (answer.statusCode() == 401) {
                answer.request().reset();
                return Future.failedFuture(remoteSignInRequired());
            }
            HttpServerResponse response = requested.response().setStatusCode(answer.statusCode());
            for (String header : RESPONSE_HEADERS) {
                String value = answer.getHeader(header);
                if (value != null) {
                    response.putHeader(header, value);
                }
            }
            for (String line : answer.cookies()) {
                var given = ClientCookieDecoder.LAX.decode(line);
                if (given != null && given.name().equals(HttpAuthenticator.COOKIE)) {
                    for (Cookie set :
                            List.of(Cookie.cookie(cookie(), given.value()), Cookie.cookie(userCookie(), user))) {
                        response.addCookie(set.setHttpOnly(true)
                                .setSecure(proxies.isSecure(requested))
                                .setSameSite(CookieSameSite.STRICT)
                                .setMaxAge(given.maxAge()));
                    }
                }
            }
            response.setChunked(answer.getHeader("Content-Length") == null && answer.statusCode() != 204);
            return answer.pipeTo(response);
        }

        /**
         * Uses a different problem type from this cluster's own, which would make the page prompt for a local sign-in.
         */
        private ProblemException remoteSignInRequired() {
            return ProblemException.fromRemoteCluster(
                    name,
                    401,
                    "sign-in-there",
                    "Authentication required at " + name,
                    signsIn ? "invalid user name or password for " + address : "sign in to " + address + " first");
        }

        ProblemException unreachable(Throwable cause) {
            String reason = cause instanceof SSLException
                    ? "TLS handshake failed: " + TlsHandshakeDiagnostics.describe(cause)
                            + "; set http.otherClustersCa to the CA certificate of that cluster"
                    : cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
            return ProblemException.fromRemoteCluster(
                    name,
                    502,
                    "cluster-unreachable",
                    "No response from " + name,
                    address + " is not responding (" + reason
                            + "); check that it is running and that http.otherClusters is correct");
        }
    }
}
