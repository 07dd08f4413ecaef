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

/** One connection as Nacos' clients from version 2 on make it, for what they don't do by themselves. */
public final class GrpcConnection implements AutoCloseable {
    /** Stands for the end of the stream. */
    public static final String END = "end";

    private static final int PATIENCE_SECONDS = 60;
    private static final int BYTES_MAX = 10 << 20;

    private final Vertx vertx = Vertx.vertx();
    private final io.vertx.grpc.client.GrpcClient calls = io.vertx.grpc.client.GrpcClient.client(
            vertx, new GrpcClientOptions().setMaxMessageSize(BYTES_MAX), new HttpClientOptions());
    private final SocketAddress server;
    private final Map<String, String> headers;
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    /** @param token that the sign-in has given; empty for none */
    public GrpcConnection(int port, String token) {
        this.server = SocketAddress.inetSocketAddress(port, "127.0.0.1");
        this.headers = Map.of("accessToken", token, "Client-AppName", "billing");
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    /** What the server answers, with the name of the message as {@code type}. */
    public JsonObject ask(String type, JsonObject body) throws Exception {
        Buffer answer = await(call("Request/request")
                .compose(call -> {
                    call.end(new GrpcPayload(type, headers, body).write());
                    return call.response();
                })
                .compose(response -> response.last()));
        GrpcPayload payload = GrpcPayload.read(answer);
        return payload.body().copy().put("type", payload.type());
    }

    /** How the server refuses bytes that are no message of Nacos. */
    public String refusal(Buffer bytes) throws Exception {
        return await(call("Request/request")
                .compose(call -> {
                    call.end(bytes);
                    return call.response();
                })
                .compose(response -> response.end()
                        .transform(ended ->
                                Future.succeededFuture(response.status().name() + " " + response.statusMessage()))));
    }

    /** Asks, and does not wait for the answer. */
    public void hangUp(String type, JsonObject body) throws Exception {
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

    /** @param labels what the client says of itself */
    public GrpcConnection setUp(JsonObject labels) throws Exception {
        return setUpWith(new JsonObject().put("labels", labels));
    }

    /** @param setup what the client says first */
    public GrpcConnection setUpWith(JsonObject setup) throws Exception {
        ask("ServerCheckRequest", new JsonObject());
        call("BiRequestStream/requestBiStream")
                .onSuccess(call -> {
                    call.write(new GrpcPayload("ConnectionSetupRequest", headers, setup).write());
                    call.response()
                            .onSuccess(stream -> stream.handler(this::hear)
                                    .endHandler(ended -> told.add(END))
                                    .exceptionHandler(broken -> told.add(END)));
                })
                .toCompletionStage()
                .toCompletableFuture()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        while (ask("HealthCheckRequest", new JsonObject()).getInteger("resultCode") != 200) {
            // the stream is another request, and may be later
        }
        return this;
    }

    private void hear(Buffer bytes) {
        try {
            GrpcPayload push = GrpcPayload.read(bytes);
            told.add(push.body().getString("dataId", push.type()));
        } catch (GrpcPayload.MalformedPayloadException e) {
            told.add(e.toString());
        }
    }

    /** The data id of the next change that the server tells of. */
    public String next() throws InterruptedException {
        return String.valueOf(told.poll(PATIENCE_SECONDS, TimeUnit.SECONDS));
    }

    /** Which of these the server calls changed; the client has none of them yet. */
    public JsonObject listen(String tenant, String... dataIds) throws Exception {
        JsonArray contexts = new JsonArray();
        for (String dataId : dataIds) {
            contexts.add(key(tenant, dataId).put("md5", ""));
        }
        return ask(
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
