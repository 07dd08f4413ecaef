package io.latchkey.server.http;

import io.latchkey.server.audit.AuditEventRecorder;
import io.latchkey.server.common.AcceptedConnections;
import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.common.MemoryLedger;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.SharedPort;
import io.latchkey.server.config.KeyChangeIndex;
import io.latchkey.server.config.KeyIndex;
import io.latchkey.server.delivery.SubscriptionDispatcher;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.ConnectionGate;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpDependencies;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.HttpReadTracker;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.peer.PeerAddress;
import io.latchkey.server.replica.LocalTreeView;
import io.latchkey.server.security.account.AccessWriter;
import io.latchkey.server.security.authn.PasswordChecker;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.tls.TlsDetectionHandler;
import io.latchkey.server.security.tls.TlsErrorFormatter;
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
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The HTTP server: API, event streams, admin UI, health. Any thread may use it. */
public final class HttpApi {
    private static final String OPEN_API = "openapi.yaml";

    private final Vertx vertx;
    private final String deployment;
    private final HttpContext shared;

    private HttpApi(Vertx vertx, String deployment, HttpContext shared) {
        this.vertx = vertx;
        this.deployment = deployment;
        this.shared = shared;
    }

    /**
     * Starts to serve.
     *
     * @return fails if the port is busy or not allowed
     */
    public static Future<HttpApi> start(Vertx vertx, HttpConfig config, HttpDependencies dependencies) {
        MemoryLedger ledger = dependencies.ledger();
        ledger.httpBodies.setLimit(config.limits().memoryBytes());
        long configured = (long) config.limits().connectionsMax() * MemoryBudget.httpClientBytes(config.tls() != null);
        ledger.httpClients.setLimit(Math.max(ledger.httpClients.limit(), configured));
        return vertx.executeBlocking(() -> new HttpContext(
                        config,
                        dependencies,
                        AdminUi.find(),
                        openApi(),
                        new KeyIndex(),
                        new KeyChangeIndex(),
                        new AtomicLong(),
                        CompatAdapter.of(config.clientsOf().served(), dependencies),
                        new SharedPort(vertx, config.port()),
                        new SharedPort(vertx, config.clientsOf().nacosPort())))
                .compose(shared -> deploy(vertx, shared));
    }

    private static Future<HttpApi> deploy(Vertx vertx, HttpContext shared) {
        DeploymentOptions options =
                new DeploymentOptions().setInstances(shared.config().loops());
        return vertx.deployVerticle(() -> new HttpVerticle(shared), options)
                .map(id -> new HttpApi(vertx, id, shared))
                .onSuccess(api -> watchConnections(vertx, shared));
    }

    /** Counts silent ones too, and looks at the first byte of all, if Vert.x shows them. */
    private static void watchConnections(Vertx vertx, HttpContext shared) {
        HttpConfig config = shared.config();
        AcceptedConnections connections = AcceptedConnections.of(vertx);
        if (connections != null) {
            boolean tls = config.tls() != null;
            OtherScheme strangers = new OtherScheme(vertx.getOrCreateContext(), tls);
            HttpDependencies server = shared.dependencies();
            BooleanSupplier hasDescriptors = () -> connections.descriptors().hasRoom(false);
            ConnectionGate gate = new ConnectionGate("the HTTP port", false, config, server, hasDescriptors);
            server.usage().countConnections(gate::open);
            connections.guard(shared.port().actual(), gate.and(accepted -> {
                accepted.pipeline().addFirst(new TlsDetectionHandler(tls, strangers));
                return true;
            }));
            if (shared.nacosPort().actual() != 0) {
                connections.guard(
                        shared.nacosPort().actual(),
                        new ConnectionGate("http.nacosGrpcPort", true, config, server, hasDescriptors));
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

    /** The port that is served. */
    public int port() {
        return shared.port().actual();
    }

    /** The port of Nacos' clients that speak gRPC; 0 if they are not served. */
    public int nacosPort() {
        return shared.nacosPort().actual();
    }

    /** Ends event streams, closes connections and frees the port. */
    public Future<Void> close() {
        return vertx.undeploy(deployment);
    }

    /** Tells those who use {@code http://} where {@code https://} is right, or the other way round. Any thread. */
    static final class OtherScheme implements TlsDetectionHandler.Stranger {
        private final RateLimitedLogger refusals = new RateLimitedLogger(OtherScheme.class);
        private final Context context;
        private final boolean tls;

        /**
         * @param context on which the log is written
         * @param tls whether the port speaks TLS
         */
        OtherScheme(Context context, boolean tls) {
            this.context = context;
            this.tls = tls;
        }

        /** Clients that speak TLS can't read the answer, but say by themselves that it is no TLS. */
        @Override
        public byte[] comes(Channel from, boolean text) {
            String line = from.remoteAddress()
                    + (tls
                            ? " sent a plaintext request to the HTTP port, which requires TLS"
                            : " attempted TLS on the HTTP port, which does not have TLS enabled")
                    + "; use " + address(from) + (tls ? "" : ", or set http.tlsCertificate");
            context.runOnContext(ignored -> refusals.warn("scheme", line));
            return text || !tls ? answer() : new byte[0];
        }

        /** Where the client has connected to, as it should have written it. */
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
            ProblemException problem = ProblemException.otherScheme(
                    tls
                            ? "this port requires TLS; use an https:// URL"
                            : "TLS is not enabled on this port; use an http:// URL");
            String body = problem.toJson().encode();
            return ("HTTP/1.1 400 Bad Request\r\nContent-Type: " + ProblemException.CONTENT_TYPE
                            + "\r\nContent-Length: " + body.length() + "\r\nConnection: close\r\n\r\n" + body)
                    .getBytes(StandardCharsets.US_ASCII);
        }
    }

    /**
     * One event loop that serves HTTP: a view of the tree, the operations, and the connections that this loop has
     * accepted.
     */
    private static final class HttpVerticle extends VerticleBase {
        /** Room for a key of 4096 characters, each of three bytes and percent-encoded, and for the rest of the line. */
        private static final int FIRST_LINE_BYTES_MAX = 40_000;

        private static final int HEADERS_BYTES_MAX = 16_384;
        /** With HTTP/2; a client that needs more opens another connection. */
        private static final int STREAMS_PER_CONNECTION = 100;

        private final RateLimitedLogger refusals = new RateLimitedLogger(HttpVerticle.class);
        private final HttpContext shared;
        private @Nullable LocalTreeView view;
        private @Nullable SubscriptionDispatcher hub;
        private @Nullable CompatAdapter otherClients;
        private @Nullable HttpServer server;

        HttpVerticle(HttpContext shared) {
            this.shared = shared;
        }

        @Override
        public Future<?> start() {
            LocalTreeView attached =
                    LocalTreeView.attach(context, shared.dependencies().engine());
            view = attached;
            return attached.started().compose(ignored -> {
                HttpReadTracker reads = new HttpReadTracker(attached, shared.shown());
                return mayListen(attached, reads).compose(yes -> listen(attached, reads));
            });
        }

        /**
         * Without users, a server may only serve its own machine. A server that has just joined first has to learn from
         * the others whether there are users.
         */
        private Future<Void> mayListen(LocalTreeView attached, HttpReadTracker reads) {
            if (PeerAddress.loopback(shared.config().address())) {
                return Future.succeededFuture();
            }
            return reads.until(() -> attached.state().serving())
                    .compose(ignored -> new AccessStore().of(attached.tree()).isOpen()
                            ? Future.failedFuture(new IOException(
                                    "http.address " + shared.config().address()
                                            + " is reachable from other hosts, but no user exists. Start with http.address: 127.0.0.1, create the"
                                            + " first user (latchkey users add NAME --role admin), and restart"))
                            : Future.succeededFuture());
        }

        private Future<?> listen(LocalTreeView attached, HttpReadTracker reads) {
            HttpConfig config = shared.config();
            SubscriptionDispatcher events = new SubscriptionDispatcher(vertx, shared.history(), attached, reads);
            attached.addObserver(events);
            hub = events;
            HttpLoopContext loop = new HttpLoopContext(
                    config,
                    shared.dependencies(),
                    attached,
                    reads,
                    shared.keys(),
                    new AccessStore(),
                    new AccessWriter(attached));
            CompatAdapter others = shared.otherClients().on(vertx, loop, shared.nacosPort());
            otherClients = others;
            HttpServerOptions options = new HttpServerOptions()
                    .setMaxInitialLineLength(FIRST_LINE_BYTES_MAX)
                    .setMaxHeaderSize(HEADERS_BYTES_MAX)
                    .setHttp2ClearTextEnabled(true)
                    .setInitialSettings(new Http2Settings()
                            .setMaxConcurrentStreams(STREAMS_PER_CONNECTION)
                            .setMaxHeaderListSize(FIRST_LINE_BYTES_MAX + HEADERS_BYTES_MAX))
                    .setMaxFormAttributeSize(config.limits().releaseBytesMax())
                    .setCompressionSupported(false)
                    .setDecompressionSupported(false);
            HttpServer made = vertx.createHttpServer(config.on(options))
                    .exceptionHandler(this::broken)
                    .requestHandler(new ApiRouter(vertx, shared, loop, events, others).router());
            server = made;
            vertx.setPeriodic(config.limits().heartbeatMs(), ignored -> events.beat());
            PasswordChecker signIns = shared.dependencies().passwords();
            vertx.setPeriodic(AuditEventRecorder.FLUSH_MS, ignored -> {
                signIns.audit().flush(attached);
                signIns.tokens().flush(attached);
            });
            return made.listen(shared.port().wanted(), config.address())
                    .onSuccess(bound -> shared.port().opened(bound.actualPort()))
                    .compose(bound -> others.open());
        }

        /** Others than those that TLS has refused have only gone. */
        private void broken(Throwable failure) {
            if (failure instanceof SSLException) {
                refusals.warn(
                        "tls",
                        "TLS handshake with an HTTP client failed: "
                                + TlsErrorFormatter.text(
                                        failure,
                                        "; the client must use an https:// URL",
                                        "; the client must trust http.tlsCertificate"));
            }
        }

        @Override
        public Future<?> stop() {
            return otherClients == null ? stopHttp() : otherClients.close().transform(left -> stopHttp());
        }

        private Future<Void> stopHttp() {
            if (hub != null) {
                hub.close();
            }
            if (view != null) {
                view.detach();
            }
            return server == null ? Future.succeededFuture() : server.close();
        }
    }

    /**
     * What the event loops of one HTTP server have in common.
     *
     * @param openApi the API's description, as it is served
     *
     * @param shown newest zxid that any client was told of
     * @param otherClients those of other configuration centers
     * @param port where HTTP is served
     * @param nacosPort see {@link io.latchkey.server.http.support.CompatConfig}
     */
    record HttpContext(
            HttpConfig config,
            HttpDependencies dependencies,
            AdminUi ui,
            Buffer openApi,
            KeyIndex keys,
            KeyChangeIndex history,

            AtomicLong shown,
            CompatAdapter.ForLoops otherClients,
            SharedPort port,
            SharedPort nacosPort) {}
}
