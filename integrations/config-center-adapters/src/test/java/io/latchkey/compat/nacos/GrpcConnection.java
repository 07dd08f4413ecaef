package io.latchkey.compat.nacos;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.grpc.client.GrpcClientOptions;
import io.vertx.grpc.client.GrpcClientRequest;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A raw connection that speaks the Nacos 2 gRPC protocol, for requests that the official client does not send. */
public final class GrpcConnection implements AutoCloseable {
    /** Marks the end of the stream. */
    public static final String END = "end";

    private static final int TIMEOUT_SECONDS = 60;
    private static final int BYTES_MAX = 10 << 20;

    private final Vertx vertx = Vertx.vertx();
    private final io.vertx.grpc.client.GrpcClient calls = io.vertx.grpc.client.GrpcClient.client(
            vertx, new GrpcClientOptions().setMaxMessageSize(BYTES_MAX), new HttpClientOptions());
    private final SocketAddress server;
    private final Map<String, String> headers;
    private final BlockingQueue<String> pushes = new LinkedBlockingQueue<>();

    /** @param token the access token from the login, or empty for none */
    public GrpcConnection(int port, String token) {
        this.server = SocketAddress.inetSocketAddress(port, "127.0.0.1");
        this.headers = Map.of("accessToken", token, "Client-AppName", "billing");
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Sends a request and returns the response, with the message type as {@code type}. */
    public JsonObject request(String type, JsonObject body) throws Exception {
        Buffer reply = await(call("Request/request")
                .compose(call -> {
                    call.end(new GrpcPayload(type, headers, body).write());
                    return call.response();
                })
                .compose(response -> response.last()));
        GrpcPayload payload = GrpcPayload.read(reply);
        return payload.body().copy().put("type", payload.type());
    }

    /** Sends bytes that are not a Nacos message, and returns the gRPC status and message. */
    public String sendInvalid(Buffer bytes) throws Exception {
        return await(call("Request/request")
                .compose(call -> {
                    call.end(bytes);
                    return call.response();
                })
                .compose(response -> response.end()
                        .transform(ended ->
                                Future.succeededFuture(response.status().name() + " " + response.statusMessage()))));
    }

    /** Sends a request and cancels the call without waiting for the response. */
    public void sendAndCancel(String type, JsonObject body) throws Exception {
        GrpcClientRequest<Buffer, Buffer> call = await(call("Request/request"));
        await(call.end(new GrpcPayload(type, headers, body).write()));
        call.cancel();
    }

    private Future<GrpcClientRequest<Buffer, Buffer>> call(String method) {
        return calls.request(server).map(call -> call.fullMethodName(method));
    }

    /** Opens the stream, as each client does first. */
    public GrpcConnection setUp() throws Exception {
        return setUp(new JsonObject());
    }

    /** @param labels the labels that the client reports */
    public GrpcConnection setUp(JsonObject labels) throws Exception {
        return setUpWith(new JsonObject().put("labels", labels));
    }

    /** @param setup the body of the connection setup request */
    public GrpcConnection setUpWith(JsonObject setup) throws Exception {
        request("ServerCheckRequest", new JsonObject());
        call("BiRequestStream/requestBiStream")
                .onSuccess(call -> {
                    call.write(new GrpcPayload("ConnectionSetupRequest", headers, setup).write());
                    call.response()
                            .onSuccess(stream -> stream.handler(this::onPush)
                                    .endHandler(ended -> pushes.add(END))
                                    .exceptionHandler(broken -> pushes.add(END)));
                })
                .toCompletionStage()
                .toCompletableFuture()
                .get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        while (request("HealthCheckRequest", new JsonObject()).getInteger("resultCode") != 200) {
            // the stream is a separate request and may arrive later
        }
        return this;
    }

    private void onPush(Buffer bytes) {
        try {
            GrpcPayload push = GrpcPayload.read(bytes);
            pushes.add(push.body().getString("dataId", push.type()));
        } catch (GrpcPayload.MalformedPayloadException e) {
            pushes.add(e.toString());
        }
    }

    /** Returns the data ID of the next change notification. */
    public String next() throws InterruptedException {
        return String.valueOf(pushes.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS));
    }

    /** Subscribes to these data IDs with an empty MD5, and returns the response that lists the changed ones. */
    public JsonObject listen(String tenant, String... dataIds) throws Exception {
        JsonArray contexts = new JsonArray();
        for (String dataId : dataIds) {
            contexts.add(key(tenant, dataId).put("md5", ""));
        }
        return request(
                "ConfigBatchListenRequest", new JsonObject().put("listen", true).put("configListenContexts", contexts));
    }

    public static JsonObject key(String tenant, String dataId) {
        return new JsonObject()
                .put("dataId", dataId)
                .put("group", "DEFAULT_GROUP")
                .put("tenant", tenant);
    }

    @Override
    public void close() throws Exception {
        await(vertx.close());
    }
}
