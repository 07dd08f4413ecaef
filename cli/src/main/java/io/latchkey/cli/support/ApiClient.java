package io.latchkey.cli.support;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.latchkey.cli.support.ApiCall.Kind;
import io.latchkey.server.api.JsonField;
import io.latchkey.server.api.MessageType;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The operations with which commands call the HTTP API. Every failure is a {@link CliException}. */
public final class ApiClient {
    /** The root of the Apollo-compatible endpoints, outside the API. */
    public static final String APOLLO = "/apollo";

    /** How long a command without a timeout waits for the replacement of a rejected token. */
    public static final Duration TOKEN_WAIT = Duration.ofMinutes(5);

    final ApiAuthenticator authenticator;

    /** Sends a request and receives the response. */
    public interface Exchange {
        /** The body is empty if it was saved elsewhere. */
        HttpResponse<String> send(HttpClient http, HttpRequest.Builder request, Duration wait)
                throws IOException, InterruptedException;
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
        this(new ApiAuthenticator(new ApiTransport(nodes, tls, onResponse), credentials));
    }

    private ApiClient(ApiAuthenticator authenticator) {
        this.authenticator = authenticator;
    }

    /** Returns a copy for each server, which does not fail over. */
    public List<ApiClient> perServer() {
        return authenticator.transport().nodes.stream().map(this::only).toList();
    }

    /** Returns a client for one of the servers, which does not fail over. */
    public ApiClient only(URI node) {
        return new ApiClient(authenticator.over(authenticator.transport().only(node)));
    }

    /** Returns a new, empty JSON object. */
    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** Returns a copy that receives responses through another exchange. */
    public ApiClient withExchange(Exchange other) {
        return new ApiClient(authenticator.over(authenticator.transport().withExchange(other)));
    }

    /** Returns a copy that sends only these credentials. */
    public ApiClient withCredentials(ClientCredentials other) {
        return new ApiClient(authenticator.with(other));
    }

    /** Returns the token from the token file that requests currently carry, or null if there is no such file. */
    public @Nullable ClientCredentials fileToken() {
        return authenticator.fileToken();
    }

    /** Switches to the token in the token file if it is new and valid. */
    public void refreshToken() throws InterruptedException {
        authenticator.refreshToken();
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
            if (!authenticator.awaitNewToken(e.detail(), atMost)) {
                throw e;
            }
            return query.send();
        }
    }

    /** Returns the resource at a path under the API root. */
    public <T extends Record> T get(String path, Class<T> type) throws InterruptedException {
        return Json.bind(document(path), type);
    }

    /** Returns the items at a path under the root of the Apollo-compatible endpoints. */
    public Map<String, String> getApolloItems(String path) throws InterruptedException {
        Map<String, String> items = new LinkedHashMap<>();
        document(APOLLO + path).forEachEntry((name, value) -> items.put(name, value.asText()));
        return items;
    }

    private JsonNode document(String path) throws InterruptedException {
        return send(call("GET", path, Map.of(), null, Kind.READ, Duration.ZERO));
    }

    /** Returns a paged list: the first page, with the elements of all pages. */
    public <T extends Record> T getAll(String path, Class<T> type) throws InterruptedException {
        return getUpTo(Integer.MAX_VALUE, path, type).page();
    }

    /** The start of a paged list, and whether more elements may follow. */
    public record Listing<T extends Record>(
            @JsonField(inline = true) T page,
            @JsonField(omitEmpty = true) boolean more) {}

    /** Like {@link #getAll}, but stops at a number of elements. */
    public <T extends Record> Listing<T> getUpTo(int max, String path, Class<T> type) throws InterruptedException {
        String field = MessageType.of(type).pagedField();
        JsonNode first = document(path);
        if (!(first instanceof ObjectNode all) || !(all.get(field) instanceof ArrayNode elements)) {
            return new Listing<>(Json.bind(first, type), false); // Reports the missing list.
        }
        JsonNode next = all.remove("next");
        while (next != null && elements.size() < max) {
            JsonNode page =
                    document(path + (path.contains("?") ? "&" : "?") + "after=" + KeyName.encode(next.asText()));
            page.path(field).forEach(elements::add);
            next = page.get("next");
        }
        boolean more = next != null || elements.size() > max;
        all.putArray(field).addAll(elements.valueStream().limit(max).toList());
        return new Listing<>(Json.bind(all, type), more);
    }

    public <T extends Record> T send(String method, String path, @Nullable Record body, Class<T> type)
            throws InterruptedException {
        return send(method, path, Map.of(), body, type);
    }

    /**
     * Sends a request, starting with the server that last responded. A write whose server does not respond may have
     * been applied, so it fails over only if the server was never reached or has declined it. A read also fails over if
     * the server does not respond. Both wait briefly for a leader election.
     *
     * <p>If a local server requires authentication and there are no other credentials, a read uses the admin key if the
     * caller can read it. A write does not, because the history needs the author's name.
     *
     * @param body null for none
     */
    public <T extends Record> T send(
            String method, String path, Map<String, String> headers, @Nullable Record body, Class<T> type)
            throws InterruptedException {
        return Json.bind(send(call(method, path, headers, body, Kind.of(method, Kind.WRITE), Duration.ZERO)), type);
    }

    /** Like {@link #send}, for raw bytes such as a value. */
    public <T extends Record> T sendBytes(
            String method, String path, Map<String, String> headers, byte @Nullable [] body, Class<T> type)
            throws InterruptedException {
        return Json.bind(
                send(new ApiCall(method, path, headers, body, Kind.of(method, Kind.WRITE), Duration.ZERO)), type);
    }

    /** Like {@link #send}, for a caller that repeats a denied write with the admin key of a local server. */
    <T extends Record> T sendAdministrative(
            String method, String path, Map<String, String> headers, @Nullable Record body, Class<T> type)
            throws InterruptedException {
        Kind kind = Kind.of(method, Kind.ADMINISTRATIVE_WRITE);
        return Json.bind(send(call(method, path, headers, body, kind, Duration.ZERO)), type);
    }

    /**
     * Sends a POST request that checks a write and changes nothing. It fails over like a read, but never uses the admin
     * key, which would pass a check that the write fails.
     *
     * @param wait how long the server may delay its response
     */
    public <T extends Record> T checkWrite(String path, Record body, Duration wait, Class<T> type)
            throws InterruptedException {
        return Json.bind(send(call("POST", path, Map.of(), body, Kind.WRITE_CHECK, wait)), type);
    }

    /**
     * Sends a long poll, which fails over like a read. A subscription belongs to one identity, so the poll keeps its
     * token until a server rejects it or the caller calls {@link #refreshToken()}.
     *
     * @param body null for a GET request; otherwise the request is a POST
     * @param wait how long the server may delay its response
     */
    public <T extends Record> T poll(String path, @Nullable Record body, Duration wait, Class<T> type)
            throws InterruptedException {
        return Json.bind(
                authenticator.send(call(body == null ? "GET" : "POST", path, Map.of(), body, Kind.READ, wait)), type);
    }

    private JsonNode send(ApiCall call) throws InterruptedException {
        refreshToken();
        return authenticator.send(call);
    }

    private static ApiCall call(
            String method, String path, Map<String, String> headers, @Nullable Record body, Kind kind, Duration wait) {
        byte[] bytes = body == null ? null : Json.compact(Json.tree(body)).getBytes(StandardCharsets.UTF_8);
        ApiCall call = new ApiCall(method, path, headers, bytes, kind, wait);
        return method.equals("GET") ? call : call.withHeader("Content-Type", "application/json");
    }
}
