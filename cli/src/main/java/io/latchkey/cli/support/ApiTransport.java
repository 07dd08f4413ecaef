package io.latchkey.cli.support;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.cli.support.ApiClient.Exchange;
import io.latchkey.server.api.problem.Problem;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** Sends requests to the HTTP API, and fails over between servers. Thread-safe. */
final class ApiTransport {
    private static final String ROOT = "/api/v1";

    /** Identifies the CLI in the audit log. */
    private static final String USER_AGENT =
            userAgent(ApiClient.class.getPackage().getImplementationVersion());

    private static final Duration CONNECT = Duration.ofSeconds(15);
    /** The connect timeout when another server is available. */
    private static final Duration FAILOVER_CONNECT_TIMEOUT = Duration.ofSeconds(3);
    /** Longer than for plaintext, because the key exchange is slow on a busy host. */
    private static final Duration TLS_CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration ANSWER = Duration.ofSeconds(15);
    /** The response timeout when another server is available. */
    private static final Duration FAILOVER_RESPONSE_TIMEOUT = Duration.ofSeconds(5);

    /** A timeout includes the upload at this rate, because socket and proxy buffers hide its progress. */
    private static final int UPLOAD_BYTES_PER_SECOND = 32 * 1024;
    /** The default of nginx. A proxy may close the connection before its rejection of a larger body has been read. */
    private static final int USUAL_BODY_BYTES_MAX = 1024 * 1024;

    /** How long a request waits for a leader election. */
    private static final Duration ELECTION_WAIT = Duration.ofSeconds(5);

    private static final long ELECTION_PAUSE_MILLIS = 250;
    private static final String MAY_BE_APPLIED = "; the change may have been applied, so check before retrying";
    private static final String NOT_SERVING = "not-serving";
    /** The problem types with which a server declines a request that another server may accept. */
    private static final Set<String> DECLINED = Set.of(NOT_SERVING, "read-only", "overloaded");

    static final Exchange AS_TEXT = TextExchange::send;

    final HttpClient http;
    final List<URI> nodes;
    /** The number of servers that the user listed, which {@link #only} does not reduce. */
    private final int listed;

    private final Exchange exchange;
    private final Consumer<HttpHeaders> onResponse;

    /** The index of the server that last responded, or of the one after the last failure. */
    private volatile int responding;

    /**
     * @param tls the trust configuration, or null for the JVM truststore
     * @param onResponse receives the headers of each response
     */
    ApiTransport(List<URI> nodes, @Nullable SSLContext tls, Consumer<HttpHeaders> onResponse) {
        this.nodes = List.copyOf(nodes);
        this.listed = nodes.size();
        this.onResponse = onResponse;
        boolean byTls = nodes.stream().anyMatch(node -> "https".equals(node.getScheme()));
        this.http = byTls
                ? HttpClients.withTls(TLS_CONNECT_TIMEOUT, tls)
                : HttpClients.plaintext(nodes.size() > 1 ? FAILOVER_CONNECT_TIMEOUT : CONNECT);
        this.exchange = AS_TEXT;
    }

    private ApiTransport(ApiTransport other, List<URI> nodes, int responding, Exchange exchange) {
        this.http = other.http;
        this.nodes = nodes;
        this.listed = other.listed;
        this.responding = responding;
        this.onResponse = other.onResponse;
        this.exchange = exchange;
    }

    /** @param version null for a build without a jar */
    private static String userAgent(@Nullable String version) {
        return "latchkey-cli" + (version == null ? "" : "/" + version);
    }

    /** Returns a copy that does not fail over. */
    ApiTransport only(URI node) {
        return new ApiTransport(this, List.of(node), 0, exchange);
    }

    ApiTransport withExchange(Exchange other) {
        return new ApiTransport(this, nodes, responding, other);
    }

    /** Suggests starting a server only if all were tried, because the others may be running. */
    String cannotConnect(List<URI> tried) {
        return ConnectionFailures.cannotConnect(tried)
                + (tried.size() == listed ? ConnectionFailures.startAdvice(tried) : "");
    }

    /** Returns the servers, starting with the one that last responded. */
    List<URI> order() {
        List<URI> order = new ArrayList<>(nodes);
        Collections.rotate(order, -responding);
        return order;
    }

    /**
     * Tries the servers in order, and waits briefly for a leader election.
     *
     * @param credentials returns the credentials for a server, or null to send none
     */
    JsonNode send(List<URI> nodes, ApiCall call, Function<URI, @Nullable ClientCredentials> credentials)
            throws InterruptedException {
        long end = System.nanoTime() + ELECTION_WAIT.toNanos();
        while (true) {
            JsonNode response = tryEach(nodes, call, credentials, end);
            if (response != null) {
                return response;
            }
            TimeUnit.MILLISECONDS.sleep(ELECTION_PAUSE_MILLIS);
        }
    }

    /** Tries each server once. Returns null instead of failing if one has no leader and the deadline has not passed. */
    private @Nullable JsonNode tryEach(
            List<URI> nodes, ApiCall call, Function<URI, @Nullable ClientCredentials> credentials, long deadlineNanos)
            throws InterruptedException {
        boolean question = call.kind() == ApiCall.Kind.READ || call.kind() == ApiCall.Kind.WRITE_CHECK;
        boolean electing = false;
        CliException declined = null;
        byte[] body = call.body();
        int bodyBytes = body == null ? 0 : body.length;
        URI last = nodes.getLast();
        CliException error = new CliException(ExitCode.UNAVAILABLE, cannotConnect(this.nodes));
        for (URI node : nodes) {
            Duration wait = call.delay()
                    .plus(question && !node.equals(last) ? FAILOVER_RESPONSE_TIMEOUT : ANSWER)
                    .plusSeconds(bodyBytes / UPLOAD_BYTES_PER_SECOND);
            HttpRequest.Builder request = request(node, call.path(), credentials.apply(node))
                    .method(
                            call.method(),
                            body == null
                                    ? HttpRequest.BodyPublishers.noBody()
                                    : HttpRequest.BodyPublishers.ofByteArray(body));
            call.headers().forEach(request::setHeader);
            try {
                HttpResponse<String> response = exchange.send(http, request, wait);
                onResponse.accept(response.headers());
                if (response.statusCode() / 100 == 2) {
                    JsonNode content = parse(node, response);
                    responding = this.nodes.indexOf(node);
                    return content;
                }
                Problem problem = ProblemResponses.parse(response.body());
                error = ProblemResponses.toFailure(node, response.statusCode(), problem);
                if (call.method().equals("GET")) {
                    error = ProblemResponses.asUsageError(error);
                }
                if (problem != null && isDeclined(problem, response.request())) {
                    electing |= problem.is(NOT_SERVING);
                    declined = declined == null ? error : declined;
                    continue;
                }
            } catch (SSLHandshakeException e) {
                error = new CliException(ExitCode.UNAVAILABLE, ConnectionFailures.untrusted(node, e));
                continue; // The request has not been sent yet.
            } catch (HttpConnectTimeoutException e) {
                error = new CliException(ExitCode.UNAVAILABLE, "timed out connecting to " + node);
                continue;
            } catch (ConnectException e) {
                if (node.equals(nodes.get(0)) && e.getCause() instanceof UnresolvedAddressException) {
                    error = new CliException(
                            ExitCode.UNAVAILABLE, "cannot resolve host " + node.getHost() + " of " + node);
                }
                continue; // Try the next server. An error from a reachable server is more useful than this one.
            } catch (HttpTimeoutException e) {
                error = outcomeUnknown(question, node + " did not respond within " + wait.toSeconds() + " s");
            } catch (IOException e) {
                error = outcomeUnknown(
                        question,
                        "connection to " + node + " was lost (" + e.getMessage() + ")"
                                + ConnectionFailures.schemeMismatch(node, e)
                                + (bodyBytes > USUAL_BODY_BYTES_MAX
                                        ? "; behind a proxy, check " + ProxyResponseException.BODY_LIMIT
                                        : ""));
            } catch (CliException e) {
                error = e;
            }
            boolean failed = error.exitCode() == ExitCode.UNAVAILABLE || error instanceof ProxyResponseException;
            responding = (this.nodes.indexOf(node) + (failed ? 1 : 0)) % this.nodes.size();
            if (!question && error instanceof ProxyResponseException page && page.mayHaveBeenForwarded()) {
                throw new CliException(page.exitCode(), page.getMessage() + MAY_BE_APPLIED);
            } else if (!question || !failed) {
                throw error;
            }
        }
        if (electing && System.nanoTime() - deadlineNanos < 0) {
            return null;
        }
        throw declined == null ? error : declined;
    }

    /** Admin keys differ between servers, and a new server accepts no other credential until it has synchronized. */
    private static boolean isDeclined(Problem problem, HttpRequest request) {
        return DECLINED.stream().anyMatch(problem::is)
                || (problem.is("admin-key-required")
                        && request.headers().firstValue("Authorization").isPresent());
    }

    private static CliException outcomeUnknown(boolean question, String reason) {
        return new CliException(ExitCode.UNAVAILABLE, question ? reason : reason + MAY_BE_APPLIED);
    }

    /** Starts a request that accepts JSON. */
    static HttpRequest.Builder request(URI node, String path, @Nullable ClientCredentials proof) {
        String address = path.startsWith(ApiClient.APOLLO + "/") ? path : ROOT + path;
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(node + address))
                .headers("Accept", "application/json", "User-Agent", USER_AGENT);
        return proof == null ? request : request.header("Authorization", proof.header());
    }

    private JsonNode parse(URI node, HttpResponse<String> response) {
        String text = response.body();
        boolean lacksContent = text.isBlank() && response.statusCode() == 200 && exchange.equals(AS_TEXT);
        if (lacksContent || ProxyResponseException.isPage(response.headers())) {
            throw new ProxyResponseException(node, response.statusCode());
        } else if (text.isBlank()) {
            return ApiClient.object();
        }
        try {
            return Json.parse(text);
        } catch (JsonProcessingException e) {
            throw new ProxyResponseException(node, response.statusCode());
        }
    }
}
