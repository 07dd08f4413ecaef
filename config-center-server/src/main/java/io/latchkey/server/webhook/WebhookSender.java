package io.latchkey.server.webhook;

import io.latchkey.server.api.webhook.WebhookPayload;
import io.latchkey.server.common.WallClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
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
    private final WebhookNetwork network;
    private final ReceiverResolver resolver;
    private final long timeoutMs;
    private @Nullable HttpClient client;

    WebhookSender(Vertx vertx, WebhookNetwork network) {
        this(vertx, network, InetAddress::getAllByName, TIMEOUT_MS);
    }

    /** Creates a sender for {@link #sendTest}. */
    public static WebhookSender forTestEvents(Vertx vertx, WebhookNetwork network) {
        return new WebhookSender(vertx, network, InetAddress::getAllByName, TEST_TIMEOUT_MS);
    }

    WebhookSender(Vertx vertx, WebhookNetwork network, ReceiverResolver.Lookup lookup, long timeoutMs) {
        this.vertx = vertx;
        this.network = network;
        this.resolver = new ReceiverResolver(vertx, lookup);
        this.timeoutMs = timeoutMs;
    }

    /** Sends a {@code webhook.test} event once, bypassing the queue. The future never fails. */
    public Future<AttemptResult> sendTest(Webhook webhook) {
        byte[] event = WebhookEvent.envelope(
                "webhook.test",
                WallClock.nowMs(),
                "Test event for Latchkey webhook " + webhook.name(),
                new WebhookPayload.Data(webhook.name(), null));
        return send(webhook, "msg_test_" + UUID.randomUUID(), event, 0);
    }

    /**
     * Makes one attempt. The future never fails.
     *
     * @param event the event in the standard format
     * @param failures the number of failed attempts. Each retry starts with another address, because an address can
     *     accept connections and still fail
     */
    Future<AttemptResult> send(Webhook webhook, String messageId, byte[] event, int failures) {
        long nowMs = WallClock.nowMs();
        WebhookFormat.Message message =
                webhook.format().render(event, webhook.credentials().serviceSecret(), nowMs);
        WebhookUrl url = webhook.url();
        WebhookNetwork.Proxy proxy = network.proxyFor(url);
        Future<List<String>> servers = proxy != null && proxy.resolves() && url.literal() == null
                ? Future.succeededFuture(List.of(url.host()))
                : resolver.resolve(url);
        Future<List<RequestOptions>> candidates = servers.map(all -> {
            List<RequestOptions> requests = new ArrayList<>();
            all.forEach(server -> requests.add(
                    withHeaders(route(url, message.query(), server, proxy), webhook, messageId, message, nowMs)));
            Collections.rotate(requests, -failures);
            return requests;
        });
        return new WebhookAttempt(vertx, client(), webhook.format(), message.body(), proxy != null)
                .run(candidates, timeoutMs);
    }

    /** The request connects to the address that was checked, so a second DNS response cannot replace it. */
    private static RequestOptions route(
            WebhookUrl url, String query, String server, WebhookNetwork.@Nullable Proxy proxy) {
        // Without TLS there is no tunnel, and the proxy takes its destination from the request line.
        String origin = proxy == null || url.isTls() ? "" : "http://" + url.authority(server);
        return new RequestOptions()
                .setMethod(HttpMethod.POST)
                .setProxyOptions(proxy == null ? null : proxy.options())
                .setServer(SocketAddress.inetSocketAddress(url.port(), WebhookUrl.bracketed(server)))
                .setHost(url.hostWithoutRoot())
                .setPort(url.port())
                .setSsl(url.isTls())
                .setURI(origin + url.requestTarget(query))
                .setFollowRedirects(false)
                .putHeader("host", url.authority(url.hostWithoutRoot()));
    }

    private static RequestOptions withHeaders(
            RequestOptions request, Webhook webhook, String messageId, WebhookFormat.Message message, long nowMs) {
        long seconds = TimeUnit.MILLISECONDS.toSeconds(nowMs);
        message.headers().forEach(request::putHeader);
        String authorization = webhook.credentials().authorization();
        if (authorization != null) {
            request.putHeader("authorization", authorization);
        }
        return request.putHeader("user-agent", "Latchkey")
                .putHeader("webhook-id", messageId)
                .putHeader("webhook-timestamp", Long.toString(seconds))
                .putHeader("webhook-signature", webhook.secret().sign(messageId, seconds, message.body()));
    }

    private HttpClient client() {
        if (client == null) {
            HttpClientOptions options = new HttpClientOptions()
                    .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
                    .setConnectTimeout((int) TIMEOUT_MS);
            if (network.trust() != null) {
                options.setTrustOptions(network.trust());
            }
            // One connection per webhook, so that webhooks on the same host do not wait for each other.
            client = vertx.createHttpClient(options, new PoolOptions().setHttp1MaxSize(WebhookStore.WEBHOOKS_MAX));
        }
        return client;
    }
}
