package io.latchkey.server.webhook;

import io.latchkey.server.common.WallClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Sends signed requests to receivers without blocking. Confined to one event loop. */
public final class WebhookSender {
    /** Covers the whole attempt, from name resolution to the end of the response. */
    private static final long TIMEOUT_MS = 15_000;

    /** Shorter than the time that the CLI waits for the result. */
    private static final long TEST_TIMEOUT_MS = 10_000;

    /** Shorter than the idle timeout of common HTTP servers, so that a request rarely meets a closing connection. */
    private static final int KEEP_ALIVE_SECONDS = 2;

    private final Vertx vertx;
    private final HttpClientOptions options;
    private final long timeoutMs;
    private @Nullable HttpClient client;

    /** Creates a sender that verifies receivers against the JVM truststore. */
    WebhookSender(Vertx vertx) {
        this(vertx, new HttpClientOptions(), TIMEOUT_MS);
    }

    /** Creates a sender for {@link #sendTest}. */
    public static WebhookSender forTestEvents(Vertx vertx) {
        return new WebhookSender(vertx, new HttpClientOptions(), TEST_TIMEOUT_MS);
    }

    WebhookSender(Vertx vertx, HttpClientOptions options, long timeoutMs) {
        this.vertx = vertx;
        this.options = options;
        this.timeoutMs = timeoutMs;
    }

    /** Sends a {@code webhook.test} event once, bypassing the queue. The future never fails. */
    public Future<AttemptResult> sendTest(Webhook webhook) {
        byte[] body = WebhookEvent.envelope(
                "webhook.test",
                WallClock.nowMs(),
                "Test event for Latchkey webhook " + webhook.name(),
                new JsonObject().put("webhook", webhook.name()));
        return send(webhook, "msg_test_" + UUID.randomUUID(), body);
    }

    /** Makes one attempt. The future never fails. */
    Future<AttemptResult> send(Webhook webhook, String messageId, byte[] body) {
        Attempt attempt = new Attempt();
        long timer = vertx.setTimer(timeoutMs, elapsed -> attempt.abort("timed out"));
        ((VertxInternal) vertx)
                .nameResolver()
                .resolve(webhook.url().host())
                .compose(address -> WebhookUrl.isAllowed(address)
                        ? client().request(request(webhook, address, messageId, body))
                        : Future.failedFuture(new ForbiddenAddressException()))
                .onComplete(request -> attempt.send(request, body), failure -> attempt.abort(describe(failure)));
        return attempt.result.future().andThen(done -> vertx.cancelTimer(timer));
    }

    /** The request connects to the address that was checked, so a second DNS response cannot replace it. */
    private RequestOptions request(Webhook webhook, InetAddress address, String messageId, byte[] body) {
        WebhookUrl url = webhook.url();
        long seconds = TimeUnit.MILLISECONDS.toSeconds(WallClock.nowMs());
        return new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setServer(SocketAddress.inetSocketAddress(new InetSocketAddress(address, url.port())))
                .setHost(url.host())
                .setPort(url.port())
                .setSsl(url.isTls())
                .setURI(url.requestTarget())
                .setFollowRedirects(false)
                .putHeader("content-type", "application/json")
                .putHeader("user-agent", "Latchkey")
                .putHeader("webhook-id", messageId)
                .putHeader("webhook-timestamp", Long.toString(seconds))
                .putHeader("webhook-signature", webhook.secret().sign(messageId, seconds, body));
    }

    private HttpClient client() {
        if (client == null) {
            // One connection per webhook, so that webhooks on the same host do not wait for each other.
            client = vertx.createHttpClient(
                    options.setKeepAliveTimeout(KEEP_ALIVE_SECONDS).setConnectTimeout((int) TIMEOUT_MS),
                    new PoolOptions().setHttp1MaxSize(WebhookStore.WEBHOOKS_MAX));
        }
        return client;
    }

    /** Exception messages are not used, because they contain the receiver's address. */
    private static String describe(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ForbiddenAddressException) {
                return "the host resolves to a link-local, wildcard or multicast address";
            } else if (cause instanceof UnknownHostException) {
                return "cannot resolve the host name";
            } else if (cause instanceof SSLException) {
                return "TLS handshake failed; the certificate must match the host and be trusted by the JVM truststore";
            } else if (cause instanceof ConnectException) {
                return "cannot connect";
            }
        }
        return "no valid response (" + failure.getClass().getSimpleName() + ")";
    }

    /** One request. The status decides the result, even if the response body never ends. */
    private static final class Attempt {
        private final Promise<AttemptResult> result = Promise.promise();
        private @Nullable HttpClientRequest request;
        private int status;

        void send(HttpClientRequest connected, byte[] body) {
            request = connected;
            if (result.future().isComplete()) {
                connected.connection().close();
                return;
            }
            connected
                    .send(Buffer.buffer(body))
                    .compose(response -> {
                        status = response.statusCode();
                        return response.handler(discarded -> {}).end();
                    })
                    .onComplete(
                            ended -> result.tryComplete(AttemptResult.ofStatus(status)),
                            failure -> abort(describe(failure)));
        }

        void abort(String error) {
            boolean first =
                    result.tryComplete(status == 0 ? new AttemptResult(0, error) : AttemptResult.ofStatus(status));
            if (first && request != null) {
                request.connection().close();
            }
        }
    }

    private static final class ForbiddenAddressException extends Exception {
        private static final long serialVersionUID = 1;
    }
}
