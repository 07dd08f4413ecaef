package io.latchkey.compat.nacos;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.server.delivery.Withheld;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.HttpAuthenticator;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Handles the requests of gRPC clients. Confined to the event loop. */
record GrpcRequestHandler(
        HttpLoopContext loop,
        ConfigContentService contents,
        NacosConfigService configs,
        NacosAuthenticator authenticator,
        HttpAuthenticator credentials) {
    private static final String RESULT = "resultCode";
    private static final int SUCCESS = 200;
    private static final int FAILED = 500;
    /** The error codes that clients recognize. They only log others. */
    private static final int NO_SUCH_VALUE = 300;

    private static final int NO_SUCH_CONNECTION = 301;
    private static final int NO_SUCH_REQUEST = 302;
    private static final int NOT_ALLOWED = 403;
    private static final int CONFLICT = 409;
    private static final int SHUTTING_DOWN = 503;

    /** A request and its connection. */
    private record GrpcCall(GrpcPayload request, NacosGrpcConnection client, HttpConnection connection) {
        JsonObject body() {
            return request.body();
        }

        List<ListenedKey> listened() {
            List<ListenedKey> listened = new ArrayList<>();
            if (body().getValue("configListenContexts") instanceof JsonArray all) {
                for (Object each : all) {
                    if (each instanceof JsonObject one) {
                        listened.add(new ListenedKey(NacosKey.of(one), GrpcPayload.text(one, "md5")));
                    }
                }
            }
            return listened;
        }

        ClientDescriptor.Listening listening() {
            boolean listens = request.type().equals("ConfigBatchListenRequest")
                    || (request.type().equals("ConfigQueryRequest") && client.isListening(NacosKey.of(body())));
            return listens ? ClientDescriptor.Listening.YES : ClientDescriptor.Listening.NO;
        }

        /**
         * Returns whether the client is fetching after a notification, and will be notified again if this server is
         * still behind.
         */
        boolean isSubscribed() {
            return switch (request.type()) {
                case "ConfigBatchListenRequest" -> listened().stream().allMatch(each -> client.isListening(each.key()));
                case "ConfigQueryRequest" ->
                    "true".equals(request.headers().get("notify")) && client.isListening(NacosKey.of(body()));
                default -> false;
            };
        }
    }

    /** @param client null if the connection was not set up, in which case the client reconnects */
    Future<GrpcPayload> respond(GrpcPayload request, @Nullable NacosGrpcConnection client, HttpConnection connection) {
        if (client == null) {
            return Future.succeededFuture(unknownConnection());
        }
        GrpcCall call = new GrpcCall(request, client, connection);
        return switch (request.type()) {
            case "ConfigQueryRequest" -> reply(call, "ConfigQueryResponse", this::read);
            case "ConfigBatchListenRequest" -> reply(call, "ConfigChangeBatchListenResponse", this::listen);
            case "ConfigPublishRequest" -> reply(call, "ConfigPublishResponse", this::publish);
            case "ConfigRemoveRequest" -> reply(call, "ConfigRemoveResponse", this::remove);
            default -> Future.succeededFuture(unknown(request));
        };
    }

    static GrpcPayload success(String type, JsonObject body) {
        return response(type, body.put(RESULT, SUCCESS));
    }

    /** Returns an error that makes the client try another server or give up. */
    static GrpcPayload error(int code, String message) {
        return response("ErrorResponse", failed(code, message));
    }

    /** Some clients read one field and some the other. */
    private static GrpcPayload response(String type, JsonObject body) {
        return GrpcPayload.of(
                type,
                body.put("success", body.getInteger(RESULT) == SUCCESS)
                        .put("errorCode", body.getInteger("errorCode", 0)));
    }

    /** Returns the error that makes the client reconnect. */
    static GrpcPayload unknownConnection() {
        return error(NO_SUCH_CONNECTION, "this connection was not set up");
    }

    private static JsonObject failed(int code, String message) {
        return new JsonObject().put(RESULT, FAILED).put("errorCode", code).put("message", message);
    }

    private static GrpcPayload unknown(GrpcPayload request) {
        return error(
                NO_SUCH_REQUEST,
                "naming".equals(request.body().getValue("module"))
                        ? NacosAdapter.NO_NAMING
                        : "unsupported request type " + request.type());
    }

    private Future<GrpcPayload> reply(
            GrpcCall call, String type, BiFunction<GrpcCall, RequestContext, Future<JsonObject>> action) {
        return Future.succeededFuture()
                .compose(ignored -> call.isSubscribed() ? contents.localTree() : contents.syncedTree())
                .compose(tree -> identifyClient(call, tree)
                        .compose(client -> action.apply(call, new RequestContext(tree, client))))
                .recover(failure -> Future.succeededFuture(rejection(failure, type.startsWith("ConfigQ"))))
                .map(body -> response(type, body.put("requestId", call.body().getValue("requestId"))));
    }

    /** The latest tree and the requesting client. */
    private record RequestContext(DataTree tree, ClientDescriptor client) {}

    private Future<ClientDescriptor> identifyClient(GrpcCall call, DataTree tree) {
        Map<String, String> headers = call.request().headers();
        AuthenticatedCaller caller = credentials.authenticate(call.connection(), NacosAdapter.CHANNEL);
        return authenticator
                .authenticate(caller, headers.getOrDefault("accessToken", ""), tree)
                .map(authenticated -> new ClientDescriptor(
                        authenticated,
                        headers.getOrDefault("Client-AppName", "unknown"),
                        authenticated.address(),
                        call.client().labels,
                        call.listening(),
                        true));
    }

    private static JsonObject rejection(Throwable failure, boolean reading) {
        ProblemException problem = ProblemException.of(failure, !reading);
        int code = switch (problem.status()) {
            case 401, 403 -> NOT_ALLOWED;
            case 404 -> reading ? NO_SUCH_VALUE : problem.status();
            default -> problem.status();
        };
        return failed(code, problem.detail());
    }

    private Future<JsonObject> read(GrpcCall call, RequestContext context) {
        ListenedKey held = call.client().listened(NacosKey.of(call.body()));
        // The read itself rejects and audits a denial.
        Withheld reason = held == null ? null : NacosConfigService.withheld(context.tree(), context.client(), held);
        if (held != null && reason != null && reason.isDataLost()) {
            throw ProblemException.withheld(reason, held.key().namespace());
        }
        NacosConfigService.NacosValue found = configs.read(
                context.tree(), context.client(), NacosKey.of(call.body()).toConfigKey());
        return Future.succeededFuture(new JsonObject()
                .put(RESULT, SUCCESS)
                .put("content", new String(found.value(), StandardCharsets.UTF_8))
                .put("md5", found.md5())
                .put("contentType", found.type()));
    }

    private Future<JsonObject> publish(GrpcCall call, RequestContext context) {
        JsonObject body = call.body();
        JsonObject additions = body.getValue("additionMap") instanceof JsonObject given ? given : new JsonObject();
        UnsupportedWriteParameters.reject(name -> GrpcPayload.text(body, name) + GrpcPayload.text(additions, name));
        return configs.publish(
                        context.tree(),
                        context.client().caller(),
                        new NacosConfigService.Publication(
                                NacosKey.of(body).toPublishableKey(),
                                GrpcPayload.text(body, "content"),
                                GrpcPayload.text(body, "casMd5"),
                                GrpcPayload.text(additions, "type")))
                .map(done -> done
                        ? new JsonObject().put(RESULT, SUCCESS)
                        : failed(CONFLICT, "casMd5 does not match the current value; read it again and retry"));
    }

    private Future<JsonObject> remove(GrpcCall call, RequestContext context) {
        UnsupportedWriteParameters.rejectForDeletion(name -> GrpcPayload.text(call.body(), name));
        return configs.remove(
                        context.tree(),
                        context.client().caller(),
                        NacosKey.of(call.body()).toConfigKey())
                .map(done -> new JsonObject().put(RESULT, SUCCESS));
    }

    /**
     * A redirected client may mistake the response for one from its new server, and never register its keys there.
     */
    private Future<JsonObject> listen(GrpcCall call, RequestContext context) {
        if (call.client().isReconnectRequested()) {
            return Future.succeededFuture(
                    failed(SHUTTING_DOWN, "this server is shutting down; retry on another server"));
        }
        List<ListenedKey> listened = call.listened();
        JsonArray changed = new JsonArray();
        JsonObject response = new JsonObject().put(RESULT, SUCCESS).put("changedConfigs", changed);
        if (!Boolean.FALSE.equals(call.body().getValue("listen"))) {
            listened.forEach(each -> each.key().toConfigKey());
            call.client().listen(loop.latest(), context.client(), listened).forEach(key -> changed.add(key.json()));
            long withheld = listened.stream()
                    .filter(each -> NacosConfigService.withheld(context.tree(), context.client(), each) != null)
                    .count();
            if (withheld > 0 && withheld == changed.size()) {
                return loop.view()
                        .vertx()
                        .timer(NacosConfigService.WITHHELD_PAUSE_MS)
                        .map(response);
            }
        } else {
            call.client().unlisten(listened);
        }
        return Future.succeededFuture(response);
    }
}
