package io.latchkey.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** A client for the HTTP API that fails over between servers. Every failure is a {@link CliException}. */
public final class ApiClient {
    private static final String ROOT = "/api/v1";
    /** The root of the Apollo-compatible endpoints, outside the API. */
    public static final String APOLLO = "/apollo";

    /** Identifies the CLI in the audit log. */
    private static final String USER_AGENT =
            userAgent(ApiClient.class.getPackage().getImplementationVersion());

    /** The text with which Java reports that the peer rejected the certificate. */
    public static final String REFUSED = "Received fatal alert";

    /** How long a command without a timeout waits for the replacement of a rejected token. */
    public static final Duration TOKEN_WAIT = Duration.ofMinutes(5);

    private static final Duration CONNECT = Duration.ofSeconds(15);
    /** The connect timeout when another server is available. */
    private static final Duration FAILOVER_CONNECT_TIMEOUT = Duration.ofSeconds(3);
    /** Longer than for plaintext, because the key exchange is slow on a busy host. */
    private static final Duration TLS_CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration ANSWER = Duration.ofSeconds(15);
    /** The response timeout when another server is available. */
    private static final Duration FAILOVER_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    /** How long a request waits for a leader election. */
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(5);

    private static final long ELECTION_PAUSE_MILLIS = 250;
    private static final String NOT_SERVING = "not-serving";
    /** The problem types with which a server declines a request that another server may accept. */
    private static final Set<String> DECLINED = Set.of(NOT_SERVING, "read-only", "overloaded");

    private static final Exchange AS_TEXT =
            (client, request, wait) -> client.send(request.timeout(wait).build(), HttpResponse.BodyHandlers.ofString());

    final HttpClient http;
    final List<URI> nodes;
    private final CredentialSources credentials;

    private final Exchange exchange;
    private final Consumer<HttpHeaders> onResponse;

    /** The index of the server that last responded. */
    private volatile int responding;
    /** Whether a server has required authentication without offering an admin key that this user can read. */
    private volatile boolean lacksAdminKey;

    /** Sends a request and receives the response. */
    public interface Exchange {
        /** The body is empty if it was saved elsewhere. */
        HttpResponse<String> send(HttpClient http, HttpRequest.Builder request, Duration wait)
                throws IOException, InterruptedException;
    }

    /** @param version null for a build without a jar */
    private static String userAgent(@Nullable String version) {
        return "latchkey-cli" + (version == null ? "" : "/" + version);
    }

    /** Tries these servers in order, without authentication. At least one is required. */
    public ApiClient(List<URI> nodes) {
        this(nodes, null, CredentialSources.only(null), headers -> {});
    }

    /**
     * @param tls the trust configuration, or null for the JVM truststore
     * @param onResponse receives the headers of each response
     */
    ApiClient(
            List<URI> nodes,
            @Nullable SSLContext tls,
            CredentialSources credentials,
            Consumer<HttpHeaders> onResponse) {
        this.nodes = List.copyOf(nodes);
        this.onResponse = onResponse;
        this.credentials = credentials;
        boolean byTls = nodes.stream().anyMatch(node -> "https".equals(node.getScheme()));
        this.http = byTls
                ? HttpClients.withTls(TLS_CONNECT_TIMEOUT, tls)
                : HttpClients.plaintext(nodes.size() > 1 ? FAILOVER_CONNECT_TIMEOUT : CONNECT);
        this.exchange = AS_TEXT;
    }

    private ApiClient(ApiClient other, CredentialSources credentials, Exchange exchange) {
        this.http = other.http;
        this.nodes = other.nodes;
        this.credentials = credentials;
        this.responding = other.responding;
        this.onResponse = other.onResponse;
        this.exchange = exchange;
    }

    private ApiClient(ApiClient other, URI node) {
        this.http = other.http;
        this.nodes = List.of(node);
        this.credentials = other.credentials;
        this.onResponse = other.onResponse;
        this.exchange = other.exchange;
    }

    /** Returns a copy for each server, which does not fail over. */
    public List<ApiClient> perServer() {
        return nodes.stream().map(node -> new ApiClient(this, node)).toList();
    }

    /** Returns a new, empty JSON object. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Returns a copy that receives responses through another exchange. */
    public ApiClient withExchange(Exchange other) {
        return new ApiClient(this, credentials, other);
    }

    /** Returns a copy that sends only these credentials. */
    public ApiClient withCredentials(ClientCredentials other) {
        return new ApiClient(this, CredentialSources.only(other), AS_TEXT);
    }

    /** Returns the token from the token file that requests currently carry, or null if there is no such file. */
    public @Nullable ClientCredentials fileToken() {
        TokenFile file = credentials.file();
        return file == null ? null : file.credentials();
    }

    /** Returns whether replacing the token file can resolve this failure. */
    boolean needsNewToken(CliException failure) {
        TokenFile file = credentials.file();
        return failure instanceof AuthenticationRequiredException && file != null && file.isReloadable();
    }

    /** Switches to the token in the token file if it is new and valid. */
    public void refreshToken() throws InterruptedException {
        refreshToken(false);
    }

    /** Returns whether another token has replaced the one that a server rejected. */
    boolean replaceToken(@Nullable ClientCredentials rejected) throws InterruptedException {
        if (Objects.equals(rejected, fileToken())) {
            refreshToken(true);
        }
        return !Objects.equals(rejected, fileToken());
    }

    /** A call to the API that can be repeated. */
    public interface Query<T> {
        T send() throws InterruptedException;
    }

    /** Sends a request of a long-running command. If its token is rejected, waits for a new one in the token file. */
    public <T> T awaitingNewToken(Duration atMost, Query<T> query) throws InterruptedException {
        try {
            return query.send();
        } catch (AuthenticationRequiredException e) {
            TokenFile file = credentials.file();
            if (file == null || !file.awaitReplacement(e.detail(), atMost, this::caller)) {
                throw e;
            }
            return query.send();
        }
    }

    private void refreshToken(boolean rejected) throws InterruptedException {
        TokenFile file = credentials.file();
        if (file != null) {
            file.refresh(rejected, this::caller);
        }
    }

    private JsonNode caller(String token) throws InterruptedException {
        try {
            return withCredentials(ClientCredentials.token(token)).get("/access/me");
        } catch (CliException e) {
            if (e.exitCode() == ExitCode.UNAVAILABLE) {
                throw e;
            }
            return object(); // A proxy that does not forward this request cannot verify the token.
        }
    }

    /** Returns the JSON at a path under the API root. */
    public JsonNode get(String path) throws InterruptedException {
        return send("GET", path, Map.of(), null);
    }

    /** Sends a JSON body: a node, a map, or null for none. */
    public JsonNode sendJson(String method, String path, Map<String, String> headers, @Nullable Object body)
            throws InterruptedException {
        return sendJson(method, path, headers, body, Kind.of(method, Kind.WRITE));
    }

    /** Like {@link #sendJson}, for a caller that repeats a denied write with the admin key of a local server. */
    JsonNode sendAdministrative(String method, String path, Map<String, String> headers, @Nullable Object body)
            throws InterruptedException {
        return sendJson(method, path, headers, body, Kind.of(method, Kind.ADMINISTRATIVE_WRITE));
    }

    private JsonNode sendJson(String method, String path, Map<String, String> headers, @Nullable Object body, Kind kind)
            throws InterruptedException {
        Map<String, String> all = new TreeMap<>(headers);
        all.put("Content-Type", "application/json");
        byte[] bytes = body == null ? null : Json.compact(Json.tree(body)).getBytes(StandardCharsets.UTF_8);
        refreshToken();
        return sendAuthorized(new Call(method, path, all, bytes, kind, Duration.ZERO));
    }

    public JsonNode sendJson(String method, String path, Object body) throws InterruptedException {
        return sendJson(method, path, Map.of(), body);
    }

    /**
     * Sends a request, starting with the server that last responded. A write whose server does not respond may have
     * been applied, so it fails over only if the server was never reached or has declined it. A read also fails over if
     * the server does not respond. Both wait briefly for a leader election.
     *
     * <p>If a local server requires authentication and there are no other credentials, a read uses the admin key if the
     * caller can read it. A write does not, because the history needs the author's name.
     */
    public JsonNode send(String method, String path, Map<String, String> headers, byte @Nullable [] body)
            throws InterruptedException {
        refreshToken();
        return sendAuthorized(new Call(method, path, headers, body, Kind.of(method, Kind.WRITE), Duration.ZERO));
    }

    /**
     * Sends a long poll, which fails over like a read. A subscription belongs to one identity, so the poll keeps its
     * token until a server rejects it or the caller calls {@link #refreshToken()}.
     *
     * @param body null for a GET request; otherwise the request is a POST
     * @param wait how long the server may delay its response
     */
    public JsonNode poll(String path, @Nullable JsonNode body, Duration wait) throws InterruptedException {
        return sendAuthorized(
                body == null
                        ? new Call("GET", path, Map.of(), null, Kind.READ, wait)
                        : new Call(
                                "POST",
                                path,
                                Map.of("Content-Type", "application/json"),
                                Json.compact(body).getBytes(StandardCharsets.UTF_8),
                                Kind.READ,
                                wait));
    }

    private enum Kind {
        READ,
        WRITE,
        ADMINISTRATIVE_WRITE;

        static Kind of(String method, Kind write) {
            return method.equals("GET") ? READ : write;
        }
    }

    private record Call(
            String method,
            String path,
            Map<String, String> headers,
            byte @Nullable [] body,
            Kind kind,
            Duration delay) {}

    private JsonNode sendAuthorized(Call call) throws InterruptedException {
        List<URI> order = new ArrayList<>(nodes);
        Collections.rotate(order, -responding);
        try {
            return sendAuthenticated(order, call);
        } catch (AuthenticationRequiredException e) {
            String key = e.localAdminKey();
            if (key == null || call.kind() != Kind.READ) {
                throw e;
            }
            Map<String, String> all = new TreeMap<>(call.headers());
            all.put("Authorization", "Bearer " + key);
            return send(
                    List.of(e.node()), new Call(call.method(), call.path(), all, call.body(), Kind.READ, call.delay()));
        }
    }

    /** Repeats a request that a server could not authenticate, if there is another token. */
    private JsonNode sendAuthenticated(List<URI> order, Call call) throws InterruptedException {
        ClientCredentials sent = fileToken();
        boolean variableWithheld = credentials.variable() != null && mayUseAdminKey(call);
        try {
            return send(order, call);
        } catch (AccessDeniedException e) {
            URI node = e.unauthenticatedBy();
            if (node == null || call.headers().containsKey("Authorization")) {
                throw e;
            } else if (variableWithheld && credentials.select(node, false) == null && e.localAdminKey() == null) {
                lacksAdminKey = true;
            } else if (!replaceToken(sent)) {
                throw e;
            }
            return send(order, call);
        }
    }

    /** A server offers its admin key only to a request without credentials. */
    private boolean mayUseAdminKey(Call call) {
        return call.kind() != Kind.WRITE && !lacksAdminKey;
    }

    private JsonNode send(List<URI> nodes, Call call) throws InterruptedException {
        long end = System.nanoTime() + ELECTION_WAIT.toNanos();
        while (true) {
            JsonNode response = tryEach(nodes, call, end);
            if (response != null) {
                return response;
            }
            TimeUnit.MILLISECONDS.sleep(ELECTION_PAUSE_MILLIS);
        }
    }

    /** Tries each server once. Returns null instead of failing if one has no leader and the deadline has not passed. */
    private @Nullable JsonNode tryEach(List<URI> nodes, Call call, long deadlineNanos) throws InterruptedException {
        boolean question = call.kind() == Kind.READ;
        boolean electing = false;
        CliException declined = null;
        byte[] body = call.body();
        URI last = nodes.get(nodes.size() - 1);
        CliException error = new CliException(ExitCode.UNAVAILABLE, noServerReachable(this.nodes));
        for (URI node : nodes) {
            Duration wait = call.delay().plus(question && !node.equals(last) ? FAILOVER_RESPONSE_TIMEOUT : ANSWER);
            HttpRequest.Builder request = request(node, call.path(), !mayUseAdminKey(call))
                    .method(
                            call.method(),
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofByteArray(body));
            call.headers().forEach(request::setHeader);
            try {
                HttpResponse<String> response = exchange.send(http, request, wait);
                onResponse.accept(response.headers());
                JsonNode content = parse(response);
                if (response.statusCode() / 100 == 2) {
                    responding = this.nodes.indexOf(node);
                    return content;
                }
                error = toFailure(node, response.statusCode(), content);
                String type = content.path("type").asText().replaceFirst(".*:", "");
                if (isDeclined(type, response.request())) {
                    electing |= type.equals(NOT_SERVING);
                    declined = declined == null ? error : declined;
                    continue;
                }
            } catch (SSLHandshakeException e) {
                error = new CliException(ExitCode.UNAVAILABLE, untrusted(node, e));
                continue; // The request has not been sent yet.
            } catch (HttpConnectTimeoutException e) {
                error = new CliException(ExitCode.UNAVAILABLE, "timed out connecting to " + node);
                continue;
            } catch (ConnectException e) {
                if (node.equals(nodes.get(0))
                        && e.getCause() instanceof ConnectException cause
                        && cause.getCause() instanceof UnresolvedAddressException) {
                    error = new CliException(
                            ExitCode.UNAVAILABLE, "cannot resolve host " + node.getHost() + " of " + node);
                }
                continue; // Try the next server. An error from a reachable server is more useful than this one.
            } catch (HttpTimeoutException e) {
                error = outcomeUnknown(question, node + " did not respond within " + wait.toSeconds() + " s");
            } catch (IOException e) {
                error = outcomeUnknown(
                        question,
                        "connection to " + node + " was lost (" + e.getMessage() + ")" + schemeMismatch(node, e));
            } catch (CliException e) {
                error = e;
            }
            if (!question || error.exitCode() != ExitCode.UNAVAILABLE) {
                throw error;
            }
        }
        if (electing && System.nanoTime() - deadlineNanos < 0) {
            return null;
        }
        throw declined == null ? error : declined;
    }

    /** Admin keys differ between servers, and a new server accepts no other credential until it has synchronized. */
    private static boolean isDeclined(String problemType, HttpRequest request) {
        return DECLINED.contains(problemType)
                || (problemType.equals("admin-key-required")
                        && request.headers().firstValue("Authorization").isPresent());
    }

    /** Detects a plaintext request to a TLS port, or vice versa. */
    private static String schemeMismatch(URI node, IOException failure) {
        String reason = String.valueOf(failure.getMessage());
        if ("http".equals(node.getScheme()) && reason.contains("received no bytes")) {
            return "; check that this is the HTTP port, and use https:// if it has TLS enabled";
        }
        return reason.contains("plaintext connection")
                ? "; this port does not use TLS, so use http://" + node.getAuthority()
                : "";
    }

    private static CliException outcomeUnknown(boolean question, String reason) {
        return new CliException(
                ExitCode.UNAVAILABLE,
                question ? reason : reason + "; the change may have been applied, so check before retrying");
    }

    /** Starts a request that accepts JSON. */
    HttpRequest.Builder request(URI node, String path) {
        return request(node, path, true);
    }

    private HttpRequest.Builder request(URI node, String path, boolean withVariable) {
        String address = path.startsWith(APOLLO + "/") ? path : ROOT + path;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + address))
                .headers("Accept", "application/json", "User-Agent", USER_AGENT);
        ClientCredentials proof = credentials.select(node, withVariable);
        return proof == null ? request : request.header("Authorization", proof.header());
    }

    /** @param requested all servers tried, which are listed because none is more relevant than another */
    static String noServerReachable(List<URI> requested) {
        return "cannot connect to " + requested.stream().map(URI::toString).collect(Collectors.joining(" or "))
                + "; specify a running server with --api, or, without a cluster, start one with: bin/latchkey dev";
    }

    /** Describes a failed TLS handshake. */
    static String untrusted(URI node, SSLHandshakeException failure) {
        String reason = "TLS handshake with " + node + " failed (" + TlsHandshakeDiagnostics.describe(failure) + ")";
        return reason.contains(REFUSED) ? reason + clientCertificateAdvice("http.tlsCa") : reason + trustAdvice(reason);
    }

    /** Returns advice for when the CLI rejects the server's certificate. */
    public static String trustAdvice(String reason) {
        return reason.contains(TlsHandshakeDiagnostics.PEER_CERTIFICATE_EXPIRED)
                ? "; replace the certificate file on the server, which reloads it automatically"
                : "; pass the CA certificate with --ca FILE, and use a host name listed in the server's certificate";
    }

    /** Returns advice for when the server rejects the handshake. The setting names the server's trusted CAs. */
    public static String clientCertificateAdvice(String setting) {
        return ": the server rejected the connection; pass a client certificate with --cert FILE that is signed by"
                + " the CA in the server's " + setting + " and is neither expired nor revoked";
    }

    private static JsonNode parse(HttpResponse<String> response) {
        String text = response.body();
        if (text.isBlank()) {
            return object();
        }
        try {
            return Json.parse(text);
        } catch (JsonProcessingException e) {
            if (response.statusCode() >= 500 || response.statusCode() == 429) {
                return object(); // A proxy's error page, which means that the server is unavailable.
            }
            throw new CliException(response.uri() + " returned status " + response.statusCode()
                    + " with a body that is not JSON; check that it is a Latchkey server");
        }
    }

    /** Converts an RFC 9457 problem to a command failure. */
    static CliException toFailure(URI node, int status, JsonNode problem) {
        String detail = problem.path("detail").asText(problem.path("title").asText("HTTP " + status));
        if (status == 401 && problem.path("type").asText().endsWith(":sign-in-required")) {
            return new AuthenticationRequiredException(
                    node, detail, problem.path("keyFile").asText());
        } else if (status == 401) {
            // Remove the advice that applies only to raw HTTP requests.
            String notified = detail.replace(": send it as Authorization: Bearer KEY, or ", ": ");
            return new AccessDeniedException(
                    notified, node, problem.path("keyFile").asText());
        }
        if (status == 403) {
            return new AccessDeniedException(detail);
        }
        if (status == 405) {
            return new UnsupportedMethodException(detail);
        }
        if (problem.has("longestMs")) {
            return tokenOutlivesParent(problem.path("longestMs").asLong());
        }
        boolean otherScheme = problem.path("type").asText().endsWith(":other-scheme");
        int exitCode = switch (otherScheme ? 503 : status) {
            case 404, 410 -> ExitCode.NOT_FOUND;
            case 409, 412, 428 -> ExitCode.CONFLICT;
            case 502, 503, 504 -> ExitCode.UNAVAILABLE;
            default -> ExitCode.FAILED;
        };
        return new ProblemResponseException(exitCode, status, otherScheme ? node + ": " + detail : detail);
    }

    /** Reports that a new token would outlive the token used to create it. */
    private static CliException tokenOutlivesParent(long longestMs) {
        long hours = TimeUnit.MILLISECONDS.toHours(longestMs);
        String longest = hours > 0 ? hours + "h" : TimeUnit.MILLISECONDS.toSeconds(longestMs) + "s";
        return new CliException(
                ExitCode.CONFLICT,
                "a token cannot outlive the token that creates it; use --expires " + longest + " or less");
    }
}
