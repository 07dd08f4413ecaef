package io.latchkey.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.certificates.TlsHandshakeDiagnostics;
import io.latchkey.cli.support.CredentialOptions.SignInProof;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Asks the HTTP API of the first node that can be reached. Every failure is a {@link CliException}. */
public final class ApiClient {
    public static final ObjectMapper JSON = new ObjectMapper();
    private static final String ROOT = "/api/v1";
    /** What applications with clients of Apollo ask for lies below it, beside the API. */
    public static final String APOLLO = "/apollo";

    /** By which the audit trail tells commands from other programs. */
    private static final String PROGRAM = program(ApiClient.class.getPackage().getImplementationVersion());

    /** How Java says that the other side did not like what it was shown. */
    public static final String REFUSED = "Received fatal alert";

    private static final Duration CONNECT = Duration.ofSeconds(15);
    /** How long to wait for a connection if another node can be asked after this one. */
    private static final Duration CONNECT_OR_NEXT = Duration.ofSeconds(3);
    /** Longer than without TLS: both sides have to compute keys, which takes a while on a busy machine. */
    private static final Duration CONNECT_BY_TLS = Duration.ofSeconds(30);

    private static final Duration ANSWER = Duration.ofSeconds(15);
    /** How long to wait for an answer if another node can be asked after this one. */
    private static final Duration ANSWER_OR_NEXT = Duration.ofSeconds(5);

    final HttpClient http;
    final List<URI> nodes;
    /** What to send each node as a proof of who asks; null to send none. */
    private final Function<URI, @Nullable SignInProof> proofs;

    private final Exchange exchange;

    /** Sends a request and receives the answer. */
    public interface Exchange {
        /** The body is empty if it was saved elsewhere. */
        HttpResponse<String> send(HttpClient http, HttpRequest.Builder request, Duration wait)
                throws IOException, InterruptedException;
    }

    /** @param version null for a build without a jar */
    private static String program(@Nullable String version) {
        return "latchkey-cli" + (version == null ? "" : "/" + version);
    }

    /** Asks these nodes, in this order; at least one. Never signs in. */
    public ApiClient(List<URI> nodes) {
        this(nodes, null, node -> null);
    }

    /** @param tls tells which certificates are trusted; null for those that Java trusts */
    ApiClient(List<URI> nodes, @Nullable SSLContext tls, Function<URI, @Nullable SignInProof> proofs) {
        this.nodes = List.copyOf(nodes);
        this.proofs = proofs;
        boolean byTls = nodes.stream().anyMatch(node -> "https".equals(node.getScheme()));
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(byTls ? CONNECT_BY_TLS : nodes.size() > 1 ? CONNECT_OR_NEXT : CONNECT);
        this.http = (tls == null ? builder : builder.sslContext(tls)).build();
        this.exchange = (client, request, wait) ->
                client.send(request.timeout(wait).build(), HttpResponse.BodyHandlers.ofString());
    }

    private ApiClient(ApiClient other, Exchange exchange) {
        this.http = other.http;
        this.nodes = other.nodes;
        this.proofs = other.proofs;
        this.exchange = exchange;
    }

    /** An object of JSON, to be filled. */
    public static ObjectNode object() {
        return JSON.createObjectNode();
    }

    /** The same client, but with another way to receive answers. */
    public ApiClient by(Exchange other) {
        return new ApiClient(this, other);
    }

    /** The JSON at a path below the API's root. */
    public JsonNode get(String path) throws InterruptedException {
        return send("GET", path, Map.of(), null);
    }

    /** Sends a body that has the form of JSON: a node, or a map; null for none. */
    public JsonNode sendJson(String method, String path, Map<String, String> headers, @Nullable Object body)
            throws InterruptedException {
        Map<String, String> all = new TreeMap<>(headers);
        all.put("Content-Type", "application/json");
        byte[] bytes = body == null ? null : JSON.valueToTree(body).toString().getBytes(StandardCharsets.UTF_8);
        return send(method, path, all, bytes);
    }

    public JsonNode sendJson(String method, String path, Object body) throws InterruptedException {
        return sendJson(method, path, Map.of(), body);
    }

    /**
     * Sends a request. If a node does not answer, a change may have been made there. So a change goes to the next node
     * only if this one was not reached at all. A read also goes to the next node if this one does not answer, or can't
     * serve. If a node on this machine has users and there is no other proof, a read is sent with the administrator's
     * key, if the caller may read the key. A change is not: the history needs the name of whoever made it.
     */
    public JsonNode send(String method, String path, Map<String, String> headers, byte @Nullable [] body)
            throws InterruptedException {
        try {
            return send(nodes, method, path, headers, body);
        } catch (AccessDeniedException.SignInRequired e) {
            String key = e.keyOfTheNode();
            if (key == null || !method.equals("GET")) {
                throw e;
            }
            Map<String, String> all = new TreeMap<>(headers);
            all.put("Authorization", "Bearer " + key);
            return send(List.of(e.node()), method, path, all, body);
        }
    }

    private JsonNode send(
            List<URI> nodes, String method, String path, Map<String, String> headers, byte @Nullable [] body)
            throws InterruptedException {
        boolean question = method.equals("GET");
        URI last = nodes.get(nodes.size() - 1);
        CliException trouble = new CliException(ExitCode.UNAVAILABLE, nobody(nodes));
        for (URI node : nodes) {
            Duration wait = question && !node.equals(last) ? ANSWER_OR_NEXT : ANSWER;
            HttpRequest.Builder request = request(node, path)
                    .method(
                            method,
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofByteArray(body));
            headers.forEach(request::setHeader);
            try {
                return answer(node, exchange.send(http, request, wait));
            } catch (SSLHandshakeException e) {
                trouble = new CliException(ExitCode.UNAVAILABLE, untrusted(node, e));
                continue; // the request was not sent yet
            } catch (HttpConnectTimeoutException e) {
                trouble = new CliException(ExitCode.UNAVAILABLE, "timed out connecting to " + node);
                continue;
            } catch (ConnectException e) {
                if (node.equals(nodes.get(0))
                        && e.getCause() instanceof ConnectException cause
                        && cause.getCause() instanceof UnresolvedAddressException) {
                    trouble = new CliException(
                            ExitCode.UNAVAILABLE, "cannot resolve host " + node.getHost() + " of " + node);
                }
                continue; // tries the next node; an error of a node that was reached is more useful than this one
            } catch (HttpTimeoutException e) {
                trouble = unknown(question, node + " did not respond within " + wait.toSeconds() + " s");
            } catch (IOException e) {
                trouble = unknown(
                        question,
                        "connection to " + node + " was lost (" + e.getMessage() + ")" + otherScheme(node, e));
            } catch (CliException e) {
                trouble = e;
            }
            if (!question || trouble.exitCode() != ExitCode.UNAVAILABLE) {
                throw trouble;
            }
        }
        throw trouble;
    }

    /** A port with TLS does not understand those without, and the other way round. */
    private static String otherScheme(URI node, IOException failure) {
        String why = String.valueOf(failure.getMessage());
        if ("http".equals(node.getScheme()) && why.contains("received no bytes")) {
            return "; check that this is the HTTP port, and use https:// if it has TLS enabled";
        }
        return why.contains("plaintext connection")
                ? "; this port does not use TLS, so use http://" + node.getAuthority()
                : "";
    }

    private static CliException unknown(boolean question, String why) {
        return new CliException(
                ExitCode.UNAVAILABLE,
                question ? why : why + "; the change may have been applied, so check before retrying");
    }

    /** Starts a request that accepts JSON. */
    HttpRequest.Builder request(URI node, String path) {
        String address = path.startsWith(APOLLO + "/") ? path : ROOT + path;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + address))
                .headers("Accept", "application/json", "User-Agent", PROGRAM);
        SignInProof proof = proofs.apply(node);
        return proof == null ? request : request.header("Authorization", proof.header());
    }

    /** @param asked all of them, since none is better than another */
    static String nobody(List<URI> asked) {
        return "cannot connect to " + asked.stream().map(URI::toString).collect(Collectors.joining(" or "))
                + "; specify a server with --api, or start a local one with: bin/latchkey dev";
    }

    /** Why there is no connection by TLS. */
    static String untrusted(URI node, SSLHandshakeException failure) {
        String why = "TLS handshake with " + node + " failed (" + TlsHandshakeDiagnostics.why(failure) + ")";
        return why.contains(REFUSED) ? why + refusedBy("http.tlsAuthority") : why + whatHelps(why);
    }

    /** What to do when a command has refused what the server shows. */
    public static String whatHelps(String why) {
        return why.contains(TlsHandshakeDiagnostics.SHOWN_EXPIRED)
                ? "; replace the certificate file on the server, which reloads it automatically"
                : "; pass the CA certificate with --ca FILE, and use a host name listed in the server's certificate";
    }

    /** What to do when a server has refused TLS. The setting names whom the server trusts. */
    public static String refusedBy(String setting) {
        return ": the server rejected the connection; pass a client certificate with --cert FILE that is signed by"
                + " the CA in the server's " + setting + " and is neither expired nor revoked";
    }

    private static JsonNode answer(URI node, HttpResponse<String> response) {
        JsonNode body = parse(response);
        if (response.statusCode() / 100 != 2) {
            throw refusal(node, response.statusCode(), body);
        }
        return body;
    }

    private static JsonNode parse(HttpResponse<String> response) {
        String text = response.body();
        if (text.isBlank()) {
            return object();
        }
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new CliException(response.uri() + " returned status " + response.statusCode()
                    + " with a body that is not JSON; check that it is a Latchkey server");
        }
    }

    /** Turns an RFC 9457 problem into the failure of a command. */
    static CliException refusal(URI node, int status, JsonNode problem) {
        String detail = problem.path("detail").asText(problem.path("title").asText("HTTP " + status));
        if (status == 401 && problem.path("type").asText().endsWith(":sign-in-required")) {
            return new AccessDeniedException.SignInRequired(
                    node, detail, problem.path("keyFile").asText());
        } else if (status == 401) {
            // who writes requests himself is told how to send it
            String told = detail.replace(": send it as Authorization: Bearer KEY, or ", ": ");
            return new AccessDeniedException(told, node, problem.path("keyFile").asText());
        }
        if (status == 403) {
            return new AccessDeniedException(detail);
        }
        if (problem.has("longestMs")) {
            return tokenOutlivesProof(problem.path("longestMs").asLong());
        }
        boolean otherScheme = problem.path("type").asText().endsWith(":other-scheme");
        int exitCode = switch (otherScheme ? 503 : status) {
            case 404, 410 -> ExitCode.NOT_FOUND;
            case 409, 412, 428 -> ExitCode.CONFLICT;
            case 502, 503, 504 -> ExitCode.UNAVAILABLE;
            default -> ExitCode.FAILED;
        };
        return new CliException(exitCode, otherScheme ? node + ": " + detail : detail);
    }

    /** A new token would live longer than the one by which its maker came. */
    private static CliException tokenOutlivesProof(long longestMs) {
        long hours = TimeUnit.MILLISECONDS.toHours(longestMs);
        String longest = hours > 0 ? hours + "h" : TimeUnit.MILLISECONDS.toSeconds(longestMs) + "s";
        return new CliException(
                ExitCode.CONFLICT,
                "a token cannot outlive the token that creates it; use --expires " + longest + " or less");
    }
}
