package io.latchkey.server.webhook;

import io.latchkey.server.common.WallClock;
import io.netty.handler.proxy.HttpProxyHandler.HttpProxyConnectException;
import io.netty.handler.proxy.ProxyConnectException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * One request, which is sent over the first connection that any of the receiver's addresses accepts. A response whose
 * body never ends is judged by the part that has arrived. Confined to one event loop.
 */
final class WebhookAttempt {
    /** How long an address may be unresponsive before the next one is tried concurrently, as in RFC 8305. */
    private static final long NEXT_ADDRESS_MS = 500;

    private static final Pattern PROXY_STATUS = Pattern.compile("status: (\\d{3})");

    private final Vertx vertx;
    private final HttpClient client;
    private final WebhookFormat format;
    private final byte[] body;
    private final boolean proxied;
    private final Promise<AttemptResult> result = Promise.promise();
    private final Queue<RequestOptions> untried = new ArrayDeque<>();
    private int connecting;
    private @Nullable String connectError;
    private @Nullable HttpClientRequest request;
    private @Nullable ReceiverResponse response;

    WebhookAttempt(Vertx vertx, HttpClient client, WebhookFormat format, byte[] body, boolean proxied) {
        this.vertx = vertx;
        this.client = client;
        this.format = format;
        this.body = body;
        this.proxied = proxied;
    }

    /**
     * @param candidates the request for each address, in order of preference
     * @return a future that never fails
     */
    Future<AttemptResult> run(Future<List<RequestOptions>> candidates, long timeoutMs) {
        long timer = vertx.setTimer(timeoutMs, elapsed -> abort("timed out"));
        candidates.onComplete(
                all -> {
                    untried.addAll(all);
                    connectNext();
                },
                failure -> abort(describeUnresolved(failure)));
        return result.future().andThen(done -> vertx.cancelTimer(timer));
    }

    private void connectNext() {
        RequestOptions next = request == null && !result.future().isComplete() ? untried.poll() : null;
        if (next == null) {
            return;
        }
        connecting++;
        long timer = vertx.setTimer(NEXT_ADDRESS_MS, elapsed -> connectNext());
        Future.succeededFuture(next) // Turns an exception from the client into a failure.
                .compose(client::request)
                .andThen(done -> vertx.cancelTimer(timer))
                .onComplete(this::send, this::onConnectFailure);
    }

    private void onConnectFailure(Throwable failure) {
        // A failed handshake is more informative than an address without a listener.
        String error = connectError == null || !(failure instanceof SocketException) ? describe(failure) : connectError;
        connectError = error;
        connecting--;
        connectNext();
        if (connecting == 0) {
            abort(error);
        }
    }

    private void send(HttpClientRequest connected) {
        if (request != null || result.future().isComplete()) {
            connected.exceptionHandler(closed -> {}).connection().close();
            return;
        }
        request = connected;
        connected
                .send(Buffer.buffer(body))
                .compose(head -> {
                    ReceiverResponse received = new ReceiverResponse(head.statusCode(), head.headers());
                    response = received;
                    return head.handler(received::append).end().map(received);
                })
                .onComplete(
                        ended -> result.tryComplete(ended.result(format, WallClock.nowMs())),
                        failure -> abort(describe(failure)));
    }

    private void abort(String error) {
        boolean first = result.tryComplete(
                response == null ? new AttemptResult(0, error) : response.result(format, WallClock.nowMs()));
        if (first && request != null) {
            request.connection().close();
        }
    }

    private String describeUnresolved(Throwable failure) {
        return switch (failure) {
            case ReceiverResolver.ForbiddenAddressException _ ->
                "the host resolves to a link-local, wildcard or multicast address";
            case UnknownHostException _ ->
                "cannot resolve the host name"
                        + (proxied ? "; set http.webhookProxyResolves if only the proxy can resolve it" : "");
            default -> describe(failure);
        };
    }

    /** Exception messages are not used, because they contain the receiver's address. */
    private String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            switch (cause) {
                case HttpProxyConnectException _ -> {
                    Matcher status = PROXY_STATUS.matcher(String.valueOf(cause.getMessage()));
                    return "the proxy rejected the connection" + (status.find() ? " with HTTP " + status.group(1) : "");
                }
                case ProxyConnectException _ -> {
                    return "cannot connect through the proxy";
                }
                case SSLException _ -> {
                    return "TLS handshake failed; the certificate must match the host and be trusted by the JVM truststore"
                            + " or http.webhookCa";
                }
                case SocketException _, UnknownHostException _
                when request == null -> {
                    return proxied ? "cannot connect to the proxy" : "cannot connect";
                }
                default -> {}
            }
        }
        return "no valid response (" + failure.getClass().getSimpleName() + ")";
    }
}
