package io.latchkey.compat.nacos;

import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.server.common.RateLimitedLogger;
import io.latchkey.server.common.SharedPort;
import io.latchkey.server.common.Timeouts;
import io.latchkey.server.http.support.ConnectionSlot;
import io.latchkey.server.http.support.Http2Flusher;
import io.latchkey.server.http.support.HttpAuthenticator;
import io.latchkey.server.http.support.HttpConfig;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.security.account.CredentialBindings;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.json.JsonObject;
import io.vertx.grpc.common.GrpcStatus;
import io.vertx.grpc.server.GrpcServer;
import io.vertx.grpc.server.GrpcServerOptions;
import io.vertx.grpc.server.GrpcServerRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The gRPC port for Nacos clients. Each client has one connection, which carries its requests and a stream of change
 * notifications. Confined to the event loop.
 */
final class NacosGrpcServer {
    private static final String REQUEST = "Request/request";
    private static final String STREAM = "BiRequestStream/requestBiStream";
    private static final int STREAMS_PER_CONNECTION = 100;
    /** The flow control window, as in Nacos. A smaller one would be slow over high-latency links. */
    private static final int WINDOW_BYTES = 1 << 20;

    /** Clients time out a health check and their first request after 3 s. */
    private static final int CLIENT_TIMEOUT_MS = 2_000;
    /** The time in which clients find another server, if there is one. */
    private static final int DRAIN_MS = 1_000;

    /** The labels in a setup message are retained for the life of the connection. */
    private static final int SETUP_BYTES_MAX = 8 << 10;

    private final RateLimitedLogger rejectionLog =
            new RateLimitedLogger(LoggerFactory.getLogger(NacosGrpcServer.class), System::nanoTime);
    private final Vertx vertx;
    private final HttpLoopContext loop;
    private final ConfigContentService contents;
    private final NacosConfigService configs;
    private final GrpcRequestHandler handler;
    private final GrpcMemory memory;
    private final CredentialBindings bindings;
    private final Map<HttpConnection, NacosGrpcConnection> clients = new HashMap<>();
    private @Nullable HttpServer server;
    /** Set when the server is stopping. */
    private @Nullable Promise<Void> drained;

    private long connections;
    private boolean closing;

    NacosGrpcServer(
            Vertx vertx,
            HttpLoopContext loop,
            ConfigContentService contents,
            NacosConfigService configs,
            NacosAuthenticator authenticator) {
        this.vertx = vertx;
        this.loop = loop;
        this.contents = contents;
        this.memory = new GrpcMemory(vertx, loop.dependencies().ledger());
        this.configs = configs;
        this.bindings =
                CredentialBindings.attach(vertx, loop.view(), loop.passwords().tokens(), loop::wallClockMs);
        this.handler = new GrpcRequestHandler(loop, contents, configs, authenticator, new HttpAuthenticator(loop));
    }

    Future<Void> open(SharedPort port) {
        HttpConfig config = loop.config();
        HttpServerOptions options = new HttpServerOptions()
                .setInitialSettings(new Http2Settings()
                        .setMaxConcurrentStreams(STREAMS_PER_CONNECTION)
                        .setInitialWindowSize(WINDOW_BYTES))
                .setHttp2ConnectionWindowSize(WINDOW_BYTES);
        GrpcServer calls = GrpcServer.server(
                        vertx,
                        new GrpcServerOptions()
                                .setMaxMessageSize(config.limits().releaseBytesMax()))
                .callHandler(this::dispatch);
        HttpServer created = vertx.createHttpServer(config.applyTo(
                        vertx,
                        options,
                        "the Nacos client",
                        "the client must set nacos.remote.client.rpc.tls.enable=true"))
                .exceptionHandler(NacosGrpcServer::onConnectionFailure)
                .connectionHandler(connection -> {
                    connection.exceptionHandler(NacosGrpcServer::onConnectionFailure);
                    Http2Flusher.install(connection);
                })
                .requestHandler(request -> admit(request, calls));
        server = created;
        return created.listen(port.requestedPort(), config.address())
                .onSuccess(bound -> port.onBound(bound.actualPort()))
                .mapEmpty();
    }

    /** Does nothing, because failed TLS handshakes are logged separately and the rest are ordinary disconnects. */
    private static void onConnectionFailure(Throwable failure) {}

    /** Browsers cannot send such a request to another site's port, as they could with HTTP/1.1. */
    private void admit(HttpServerRequest request, GrpcServer calls) {
        if (request.version() == HttpVersion.HTTP_2) {
            if (memory.admit(request)) {
                calls.handle(request);
            }
        } else {
            rejectionLog.warn(
                    "http",
                    request.remoteAddress().hostAddress() + " requested " + request.path()
                            + " on the gRPC port; the client must use http.port");
            request.response().setStatusCode(505).end("this port serves gRPC for Nacos 2 and later clients\n");
        }
    }

    private void dispatch(GrpcServerRequest<Buffer, Buffer> call) {
        call.invalidMessageHandler(tooLong -> call.response()
                .status(GrpcStatus.RESOURCE_EXHAUSTED)
                .statusMessage("a message must not exceed "
                        + loop.config().limits().releaseBytesMax() + " bytes, and a value must not exceed "
                        + loop.config().limits().valueBytesMax() + " bytes")
                .end());
        switch (call.fullMethodName()) {
            case REQUEST -> call.handler(bytes -> respond(call, bytes));
            case STREAM -> call.handler(bytes -> onStreamMessage(call, bytes));
            default -> call.response().status(GrpcStatus.UNIMPLEMENTED).end();
        }
    }

    // Unary calls.

    private void respond(GrpcServerRequest<Buffer, Buffer> call, Buffer bytes) {
        GrpcPayload request = read(call, bytes);
        if (request != null) {
            memory.serve(
                    call,
                    bytes.length(),
                    request.type().equals("ConfigQueryRequest"),
                    () -> respond(call, request).map(reply -> contents.encodings.get(reply, reply::write)),
                    () -> GrpcRequestHandler.error(503, "this server is short of memory; retry later")
                            .write());
        }
    }

    private Future<GrpcPayload> respond(GrpcServerRequest<Buffer, Buffer> call, GrpcPayload request) {
        HttpConnection connection = call.connection();
        NacosGrpcConnection known = clients.get(connection);
        NacosGrpcConnection client = known == null || known.isDisconnected() ? null : known;
        if (client != null) {
            client.onActivity();
        }
        Future<GrpcPayload> response = switch (request.type()) {
            case "ServerCheckRequest" -> awaitServing().map(ignored -> serverCheckResponse());
            case "HealthCheckRequest" -> awaitServing().map(ignored -> healthCheckResponse(client));
            default -> handler.respond(request, client, connection);
        };
        return response.recover(failure -> Future.succeededFuture(
                GrpcRequestHandler.error(503, "this server has no leader or is shutting down; use another server")));
    }

    private @Nullable GrpcPayload read(GrpcServerRequest<Buffer, Buffer> call, Buffer bytes) {
        ConnectionSlot slot = ConnectionSlot.of(call.connection());
        if (slot != null) {
            slot.messageDecoded(bytes.length());
        }
        try {
            return GrpcPayload.read(bytes);
        } catch (GrpcPayload.MalformedPayloadException e) {
            rejectionLog.warn(
                    "malformed",
                    "malformed Nacos message from " + call.connection().remoteAddress() + ": " + e);
            call.response().status(GrpcStatus.INVALID_ARGUMENT).end();
            return null;
        }
    }

    /** Waits out a leader election, because an error makes the client switch servers. */
    private Future<Void> awaitServing() {
        if (closing) {
            return Future.failedFuture("the server is shutting down");
        }
        Future<Void> serving = loop.reads().until(() -> loop.view().state().serving());
        return Timeouts.within(loop.view().vertx(), CLIENT_TIMEOUT_MS, serving)
                .onFailure(failure -> loop.reads().cancel(serving));
    }

    private GrpcPayload serverCheckResponse() {
        return GrpcRequestHandler.success(
                "ServerCheckResponse",
                new JsonObject()
                        .put("connectionId", loop.view().state().serverId() + "-" + ++connections)
                        .put("supportAbilityNegotiation", true));
    }

    private static GrpcPayload healthCheckResponse(@Nullable NacosGrpcConnection client) {
        return client == null
                ? GrpcRequestHandler.unknownConnection()
                : GrpcRequestHandler.success("HealthCheckResponse", new JsonObject());
    }

    // Streams.

    /** The first message sets up the connection. Later ones acknowledge change notifications. */
    private void onStreamMessage(GrpcServerRequest<Buffer, Buffer> call, Buffer bytes) {
        GrpcPayload message = read(call, bytes);
        HttpConnection connection = call.connection();
        if (message == null || !message.type().equals("ConnectionSetupRequest") || clients.containsKey(connection)) {
            return;
        }
        if (bytes.length() > SETUP_BYTES_MAX) {
            call.response()
                    .status(GrpcStatus.RESOURCE_EXHAUSTED)
                    .statusMessage("a connection setup must not exceed " + SETUP_BYTES_MAX + " bytes")
                    .end();
            return;
        }
        NacosGrpcConnection client = new NacosGrpcConnection(
                contents,
                configs,
                bindings,
                loop.dependencies().ledger().watches,
                call.response(),
                ConnectionLabels.of(message.body()));
        clients.put(connection, client);
        if (message.body().getValue("abilityTable") instanceof JsonObject) {
            client.confirmSetup();
        }
        if (closing) {
            client.requestReconnect();
        }
        call.endHandler(ended -> client.end());
        call.errorHandler(broken -> client.onDisconnected());
        connection.closeHandler(closed -> {
            client.onDisconnected();
            clients.remove(connection);
            if (drained != null && clients.isEmpty()) {
                drained.tryComplete();
            }
        });
    }

    /** Redirects all clients to other servers, and keeps serving briefly while they move. */
    Future<?> close() {
        closing = true;
        boolean hasPeers =
                loop.cluster().membership().of(loop.latest()).members().size() > 1;
        Future<Void> moved = Future.succeededFuture();
        if (hasPeers && !clients.isEmpty()) {
            Promise<Void> last = Promise.promise();
            drained = last;
            clients.values().forEach(NacosGrpcConnection::requestReconnect);
            moved = Timeouts.within(loop.view().vertx(), DRAIN_MS, last.future());
        }
        return moved.transform(done -> {
            List.copyOf(clients.values()).forEach(NacosGrpcConnection::end);
            return server == null ? Future.succeededFuture() : server.close();
        });
    }

    /** The labels that a client reports when it connects, used to target gray releases. */
    private static final class ConnectionLabels {
        /** The prefix that clients add to the labels set with {@code nacos.app.conn.labels}. */
        private static final String APPLICATION_PREFIX = "app_";

        private ConnectionLabels() {}

        /** The application's labels keep their original names and take precedence over the client's own. */
        static Map<String, String> of(JsonObject setup) {
            Map<String, String> labels = new HashMap<>();
            if (setup.getValue("labels") instanceof JsonObject sent) {
                sent.forEach(label -> {
                    if (label.getValue() instanceof String value && !value.isEmpty()) {
                        if (label.getKey().startsWith(APPLICATION_PREFIX)) {
                            labels.put(label.getKey().substring(APPLICATION_PREFIX.length()), value);
                        } else {
                            labels.putIfAbsent(label.getKey(), value);
                        }
                    }
                });
            }
            return labels;
        }
    }
}
