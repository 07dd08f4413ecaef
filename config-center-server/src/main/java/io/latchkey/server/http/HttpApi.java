package io.latchkey.server.http;

import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.SharedPort;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.HttpSubscribers;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.CompatConfig;
import io.latchkey.server.http.support.ConnectionGate;
import io.latchkey.server.http.support.Http2Flusher;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpReadTracker;
import io.latchkey.server.http.support.JsonEncoder;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestLimiter;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.tls.TlsDetectionHandler;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The HTTP server for the API, event streams, the admin UI and health checks. Thread-safe. */
public final class HttpApi {
    /** A client whose lease is about to end abandons an attempt after half a second. */
    private static final int HANDSHAKES_PER_LOOP = 16;

    private static final String OPEN_API = "openapi.yaml";

    private final HttpContext shared;

    private HttpApi(HttpContext shared) {
        this.shared = shared;
    }

    /**
     * Starts the server.
     *
     * @return a future that fails if the port is busy or not permitted
     */
    public static Future<HttpApi> start(Vertx vertx, HttpConfig config, HttpDependencies dependencies) {
        MemoryLedger ledger = dependencies.ledger();
        ledger.httpBodies.setLimit(config.limits().memoryBytes());
        long configured = (long) config.limits().connectionsMax() * MemoryBudget.httpClientBytes(config.tls() != null);
        ledger.httpClients.setLimit(Math.max(ledger.httpClients.limit(), configured));
        CompatConfig.Port adapterPort = config.compat().port();
        return vertx.executeBlocking(() -> new HttpContext(
                        config,
                        dependencies,
                        AdminUi.find(),
                        openApi(),
                        new KeyIndex(),
                        new AtomicLong(),
                        new HttpSubscribers(
                                dependencies.deliveries(),
                                ledger.watches,
                                charge -> charge.releaseLater(vertx),
                                System::nanoTime),
                        config.compat().adapters().apply(dependencies),
                        new SharedPort(vertx, config.port()),
                        new SharedPort(vertx, adapterPort == null ? 0 : adapterPort.number())))
                .compose(shared -> deploy(vertx, shared));
    }

    private static Future<HttpApi> deploy(Vertx vertx, HttpContext shared) {
        DeploymentOptions options =
                new DeploymentOptions().setInstances(shared.config().loops());
        return vertx.deployVerticle(() -> new HttpVerticle(shared), options)
                .map(id -> new HttpApi(shared))
                .onSuccess(api -> watchConnections(vertx, shared));
    }

    /** Counts all connections, including silent ones, and inspects their first byte, if Vert.x exposes them. */
    private static void watchConnections(Vertx vertx, HttpContext shared) {
        HttpConfig config = shared.config();
        AcceptedConnections connections = AcceptedConnections.of(vertx);
        if (connections != null) {
            boolean tls = config.tls() != null;
            SchemeMismatchResponder schemeMismatch = new SchemeMismatchResponder(vertx.getOrCreateContext(), tls);
            HttpDependencies server = shared.dependencies();
            BooleanSupplier hasDescriptors = () -> connections.descriptors().hasCapacity(false);
            ConnectionGate gate = new ConnectionGate("the HTTP port", false, config, server, hasDescriptors);
            server.usage().countConnections(gate::open);
            connections.guard(shared.port().boundPort(), gate.and(accepted -> {
                accepted.pipeline().addFirst(new TlsDetectionHandler(tls, schemeMismatch));
                return true;
            }));
            if (tls) {
                connections.pace(shared.port().boundPort(), HANDSHAKES_PER_LOOP);
            }
            CompatConfig.Port adapterPort = config.compat().port();
            if (adapterPort != null) {
                connections.guard(
                        shared.adapterPort().boundPort(),
                        new ConnectionGate(adapterPort.setting(), true, config, server, hasDescriptors));
                if (tls) {
                    connections.pace(shared.adapterPort().boundPort(), HANDSHAKES_PER_LOOP);
                }
            }
        }
    }

    private static Buffer openApi() throws IOException {
        try (InputStream in = HttpApi.class.getClassLoader().getResourceAsStream(OPEN_API)) {
            if (in == null) {
                throw new IOException(OPEN_API + " is not on the class path");
            }
            return Buffer.buffer(in.readAllBytes());
        }
    }

    /** Returns the bound port. */
    public int port() {
        return shared.port().boundPort();
    }

    /** Returns the bound port of the adapters, or 0 if there is none. */
    public int adapterPort() {
        return shared.adapterPort().boundPort();
    }

    /** Responds to clients that use {@code http://} on an {@code https://} port or vice versa. Thread-safe. */
    static final class SchemeMismatchResponder implements TlsDetectionHandler.MismatchListener {
        private final RateLimitedLogger rejections = new RateLimitedLogger(SchemeMismatchResponder.class);
        private final Context context;
        private final boolean tls;

        /**
         * @param context the context on which to log
         * @param tls whether the port uses TLS
         */
        SchemeMismatchResponder(Context context, boolean tls) {
            this.context = context;
            this.tls = tls;
        }

        /** TLS clients cannot read the response, but report the missing TLS themselves. */
        @Override
        public byte[] onMismatch(Channel from, boolean text) {
            String line = from.remoteAddress()
                    + (tls
                            ? " sent a plaintext request to the HTTP port, which requires TLS"
                            : " attempted TLS on the HTTP port, which does not have TLS enabled")
                    + "; use " + address(from) + (tls ? "" : ", or set http.tlsCertificate");
            context.runOnContext(ignored -> rejections.warn("scheme", line));
            return text || !tls ? answer() : new byte[0];
        }

        /** Returns the URL that the client should have used. */
        private String address(Channel from) {
            String scheme = tls ? "https://" : "http://";
            if (!(from.localAddress() instanceof InetSocketAddress here)) {
                return scheme + "...";
            }
            InetAddress address = here.getAddress();
            String host = address.getHostAddress();
            return scheme + (host.indexOf(':') < 0 ? host : "[" + host.replaceFirst("%.*", "") + "]") + ":"
                    + here.getPort();
        }

        private byte[] answer() {
            ProblemException problem = ProblemException.wrongScheme(
                    tls
                            ? "this port requires TLS; use an https:// URL"
                            : "TLS is not enabled on this port; use an http:// URL");
            String body = JsonEncoder.encode(problem.problem()).toString();
            return ("HTTP/1.1 400 Bad Request\r\nContent-Type: " + ProblemException.CONTENT_TYPE
                            + "\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n" + body)
                    .getBytes(StandardCharsets.US_ASCII);
        }
    }

    /** One HTTP event loop, with its view of the tree, its operations and its connections. */
    private static final class HttpVerticle extends VerticleBase {
        /** Fits a key of 4,096 three-byte, percent-encoded characters, plus the rest of the request line. */
        private static final int FIRST_LINE_BYTES_MAX = 40_000;

        private static final int HEADERS_BYTES_MAX = 16_384;
        private static final int SUBSCRIBER_EXPIRY_MS = 1_000;
        /**
         * At the HTTP/2 stream limit, Java's client fails any request, including a lease renewal (JDK-8225647), and other
         * clients queue it. {@link RequestLimiter} bounds the streams instead, because it can choose which to reject.
         */
        private static final int STREAMS_PER_CONNECTION = Integer.MAX_VALUE;

        private final HttpContext shared;
        private @Nullable LocalTreeView view;
        private @Nullable SubscriptionDispatcher hub;
        private @Nullable CompatAdapter adapters;
        private @Nullable HttpServer server;

        HttpVerticle(HttpContext shared) {
            this.shared = shared;
        }

        @Override
        public Future<?> start() {
            LocalTreeView attached =
                    LocalTreeView.attach(context, shared.dependencies().engine());
            view = attached;
            return attached.started()
                    .compose(ignored -> listen(attached, new HttpReadTracker(attached, shared.exposedZxid())));
        }

        private Future<?> listen(LocalTreeView attached, HttpReadTracker reads) {
            HttpConfig config = shared.config();
            SubscriptionDispatcher events = new SubscriptionDispatcher(vertx, attached, reads);
            attached.addObserver(events);
            hub = events;
            HttpLoopContext loop = new HttpLoopContext(
                    config,
                    shared.dependencies(),
                    attached,
                    reads,
                    shared.keys(),
                    new AccessStore(),
                    new AccessWriter(attached, reads::beforeExpose));
            CompatAdapter others = shared.adapters().create(vertx, loop, shared.adapterPort());
            adapters = others;
            HttpServerOptions options = new HttpServerOptions()
                    .setMaxInitialLineLength(FIRST_LINE_BYTES_MAX)
                    .setMaxHeaderSize(HEADERS_BYTES_MAX)
                    .setHttp2ClearTextEnabled(true)
                    .setInitialSettings(new Http2Settings()
                            .setMaxConcurrentStreams(STREAMS_PER_CONNECTION)
                            .setMaxHeaderListSize(FIRST_LINE_BYTES_MAX + HEADERS_BYTES_MAX))
                    // A client that cancels all its waiting requests must keep the connection for its renewals.
                    .setHttp2RstFloodMaxRstFramePerWindow(
                            HttpServerOptions.DEFAULT_HTTP2_RST_FLOOD_MAX_RST_FRAME_PER_WINDOW
                                    + config.limits().connectionsMax())
                    .setMaxFormAttributeSize(config.limits().releaseBytesMax())
                    .setCompressionSupported(false)
                    // There are no WebSockets, and these options would add a handler to every connection.
                    .setPerFrameWebSocketCompressionSupported(false)
                    .setPerMessageWebSocketCompressionSupported(false)
                    .setDecompressionSupported(false);
            HttpServer created = vertx.createHttpServer(
                            config.applyTo(vertx, options, "the HTTP client", "the client must use an https:// URL"))
                    .exceptionHandler(HttpVerticle::onConnectionFailure)
                    .connectionHandler(Http2Flusher::install)
                    .requestHandler(new ApiRouter(vertx, shared, loop, events, others).handler());
            server = created;
            vertx.setPeriodic(config.limits().heartbeatMs(), ignored -> events.heartbeat());
            vertx.setPeriodic(
                    SUBSCRIBER_EXPIRY_MS, ignored -> shared.subscribers().expire());
            PasswordChecker signIns = shared.dependencies().passwords();
            shared.dependencies()
                    .clock()
                    .every(
                            vertx,
                            AuditEventRecorder.FLUSH_MS,
                            () -> Future.join(
                                    signIns.audit().flush(attached),
                                    signIns.tokens().flush(attached)));
            return created.listen(shared.port().requestedPort(), config.address())
                    .onSuccess(bound -> shared.port().onBound(bound.actualPort()))
                    .compose(bound -> others.open());
        }

        /** Does nothing, because failed TLS handshakes are logged separately and the rest are ordinary disconnects. */
        private static void onConnectionFailure(Throwable failure) {}

        @Override
        public Future<?> stop() {
            return adapters == null ? stopHttp() : adapters.close().transform(left -> stopHttp());
        }

        private Future<Void> stopHttp() {
            if (hub != null) {
                hub.close();
            }
            return view == null
                    ? detachAndClose()
                    : shared.dependencies()
                            .passwords()
                            .audit()
                            .flushBeforeStop(view)
                            .transform(flushed -> detachAndClose());
        }

        private Future<Void> detachAndClose() {
            if (view != null) {
                view.detach();
            }
            return server == null ? Future.succeededFuture() : server.close();
        }
    }
}
