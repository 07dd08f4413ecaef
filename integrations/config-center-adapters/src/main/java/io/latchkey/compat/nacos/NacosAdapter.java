package io.latchkey.compat.nacos;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.server.common.SharedPort;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.JsonEncoder;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequestBodyType;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.NamespaceUse;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves Nacos clients at {@code serverAddr=HOST:8080}: over HTTP up to version 1.4, and over gRPC for later versions.
 * A tenant is a namespace, defaulting to {@code public}. A data ID in the default group is a key; in any other group it
 * is under the group's name.
 */
public final class NacosAdapter implements CompatAdapter {
    /** The name of this adapter in the audit log. */
    public static final String CHANNEL = "Nacos";

    static final String NO_NAMING = "only the Nacos configuration API is supported, not service discovery; point"
            + " spring.cloud.nacos.discovery.server-addr to a Nacos server";

    private static final String V1 = "/nacos/v1";
    private static final String CONFIGS = V1 + "/cs/configs";
    private static final String CONFIG_V2 = "/nacos/v2/cs/config";
    /** The response must arrive before the client times out. */
    private static final int TIMEOUT_MARGIN_MS = 500;

    private static final String MD5_CONDITION = "casMd5";

    private final ConfigContentService contents;
    private final NacosAuthenticator signIn;
    private final NacosConfigService configs;
    private final NacosListRoutes lists;
    private final NacosGrpcServer grpcServer;
    private final SharedPort port;

    /** @param port the port for gRPC clients */
    public NacosAdapter(Vertx vertx, ConfigContentService contents, HttpLoopContext loop, SharedPort port) {
        this.contents = contents;
        this.signIn = new NacosAuthenticator(loop);
        this.configs = new NacosConfigService(contents, loop);
        this.lists = new NacosListRoutes(contents, signIn, configs);
        this.grpcServer = new NacosGrpcServer(vertx, loop, contents, configs, signIn);
        this.port = port;
    }

    @Override
    public List<Endpoint> endpoints() {
        List<Endpoint> endpoints = new ArrayList<>(List.of(
                of(GET, CONFIGS, this::readOrList, RequestBodyType.NONE),
                of(
                        POST,
                        CONFIGS,
                        request -> request.respond(publish(request).map(NacosAdapter::published)),
                        RequestBodyType.FORM),
                of(
                        DELETE,
                        CONFIGS,
                        request -> request.respond(remove(request).map(NacosAdapter::plain)),
                        RequestBodyType.NONE),
                of(GET, CONFIG_V2, this::readV2, RequestBodyType.NONE),
                of(
                        POST,
                        CONFIG_V2,
                        request -> request.respond(NacosListRoutes.toV2Reply(publish(request), true)),
                        RequestBodyType.FORM),
                of(
                        DELETE,
                        CONFIG_V2,
                        request -> request.respond(NacosListRoutes.toV2Reply(remove(request), true)),
                        RequestBodyType.NONE),
                of(POST, CONFIGS + "/listener", this::listen, RequestBodyType.FORM),
                of(POST, V1 + "/auth/users/login", this::logIn, RequestBodyType.FORM),
                of(POST, V1 + "/auth/login", this::logIn, RequestBodyType.FORM),
                of(POST, "/nacos/v3/auth/user/login", this::logIn, RequestBodyType.FORM)));
        endpoints.addAll(lists.endpoints());
        for (HttpMethod method : List.of(GET, POST, PUT, DELETE)) {
            endpoints.add(of(method, V1 + "/ns/{key}", NacosAdapter::rejectNamingService, RequestBodyType.NONE));
        }
        return endpoints;
    }

    @Override
    public Future<?> open() {
        return grpcServer.open(port);
    }

    @Override
    public Future<?> close() {
        return grpcServer.close();
    }

    /** Permissions are checked here, because these clients authenticate with parameters. */
    private static Endpoint of(
            HttpMethod method, String path, Endpoint.EndpointHandler action, RequestBodyType content) {
        return Endpoint.of(method, path, RequiredPermission.NOTHING, action)
                .withBody(content)
                .ignoringUnknownQuery();
    }

    private static void rejectNamingService(ApiRequest request) {
        throw ProblemException.notFound(NO_NAMING);
    }

    /** Returns a query or form parameter, or an empty string if it is absent. */
    static String parameter(ApiRequest request, String name) {
        String value = request.query(name);
        return Objects.requireNonNullElse(
                value == null ? request.context().request().getFormAttribute(name) : value, "");
    }

    static NacosKey key(ApiRequest request) {
        String tenant = parameter(request, "tenant");
        return new NacosKey(
                parameter(request, "dataId"),
                parameter(request, "group"),
                tenant.isEmpty() ? parameter(request, "namespaceId") : tenant);
    }

    private static ApiResponse plain(Object text) {
        return new ApiResponse(200, Map.of("Content-Type", "text/plain;charset=UTF-8"), Buffer.buffer(text.toString()));
    }

    /** Version 1 clients treat any 200 as success, regardless of the body. */
    private static ApiResponse published(boolean done) {
        ApiResponse reply = plain(done);
        return done ? reply : new ApiResponse(500, reply.headers(), reply.body());
    }

    static ClientDescriptor identifyClient(ApiRequest request, AuthenticatedCaller caller) {
        String application = request.header("Client-AppName");
        return new ClientDescriptor(caller, application == null ? "unknown" : application, caller.address(), Map.of());
    }

    private void logIn(ApiRequest request) {
        request.respond(signIn.logIn(
                        parameter(request, "username"),
                        parameter(request, "password"),
                        request.caller().attribution())
                .map(token -> ApiResponse.ok(new JsonObject()
                        .put("accessToken", token)
                        .put("tokenTtl", NacosAuthenticator.TOKEN_SECONDS)
                        .put("globalAdmin", false))));
    }

    private void readOrList(ApiRequest request) {
        if (request.query("search") != null) {
            lists.search(request);
        } else if ("all".equals(request.query("show"))) {
            lists.detail(request);
        } else {
            request.respond(found(request)
                    .map(found -> contents.responses.get(
                            found,
                            () -> new ApiResponse(
                                    200, headers(found, "text/plain;charset=UTF-8"), Buffer.buffer(text(found))))));
        }
    }

    private void readV2(ApiRequest request) {
        Future<NacosConfigService.NacosValue> read = found(request);
        request.respond(NacosListRoutes.toV2Reply(read.map(NacosAdapter::text), false)
                .map(reply -> read.succeeded()
                        ? new ApiResponse(reply.status(), headers(read.result(), "application/json"), reply.body())
                        : reply));
    }

    private static String text(NacosConfigService.NacosValue found) {
        return new String(found.value(), StandardCharsets.UTF_8);
    }

    private static Map<String, String> headers(NacosConfigService.NacosValue found, String type) {
        return Map.of("Content-Type", type, "Content-MD5", found.md5(), "Config-Type", found.type());
    }

    private Future<NacosConfigService.NacosValue> found(ApiRequest request) {
        return contents.syncedTree()
                .compose(tree -> signIn.authenticate(request, tree)
                        .map(caller -> configs.read(
                                tree,
                                identifyClient(request, caller),
                                key(request).toConfigKey())));
    }

    // Writes.

    private Future<Boolean> publish(ApiRequest request) {
        return change(
                request,
                UnsupportedWriteParameters::reject,
                (tree, caller) -> configs.publish(
                        tree,
                        caller,
                        new NacosConfigService.Publication(
                                key(request).toPublishableKey(),
                                parameter(request, "content"),
                                Objects.requireNonNullElse(
                                        request.header(MD5_CONDITION), parameter(request, MD5_CONDITION)),
                                parameter(request, "type"))));
    }

    private Future<Boolean> remove(ApiRequest request) {
        return change(
                request,
                UnsupportedWriteParameters::rejectForDeletion,
                (tree, caller) -> configs.remove(tree, caller, key(request).toConfigKey()));
    }

    private Future<Boolean> change(
            ApiRequest request,
            Consumer<UnaryOperator<String>> parameterCheck,
            BiFunction<DataTree, AuthenticatedCaller, Future<Boolean>> change) {
        return contents.syncedTree()
                .compose(tree -> signIn.authenticate(request, tree).compose(caller -> {
                    parameterCheck.accept(name -> anyValue(request, name));
                    return change.apply(tree, caller);
                }));
    }

    /** Joins the values in the query, the form and the headers, so that an empty one cannot hide another. */
    private static String anyValue(ApiRequest request, String name) {
        HttpServerRequest http = request.context().request();
        return Stream.of(http.params(), http.formAttributes(), http.headers())
                .flatMap(values -> values.getAll(name).stream())
                .distinct()
                .collect(Collectors.joining());
    }

    // Change notifications.

    private void listen(ApiRequest request) {
        List<ListenedKey> listened = NacosKey.parseListeningConfigs(parameter(request, "Listening-Configs"));
        listened.forEach(each -> each.key().toConfigKey());
        Set<String> names =
                listened.stream().map(each -> each.key().namespace()).collect(Collectors.toSet());
        long waitMs = "true".equals(request.header("Long-Pulling-Timeout-No-Hangup"))
                ? 0
                : waitMs(request.header("Long-Pulling-Timeout"));
        request.respond(contents.syncedTree()
                .compose(tree -> signIn.authenticate(request, tree).compose(caller -> {
                    ClientDescriptor requester = identifyClient(request, caller);
                    names.forEach(name -> contents.polling.touchOrRegister(requester.asSubscriber(name), 0));
                    boolean withheld = listened.stream()
                            .anyMatch(each -> NacosConfigService.withheld(tree, requester, each) != null);
                    if (!withheld && changed(tree, requester, listened).isEmpty()) {
                        names.forEach(name -> contents.polling.acknowledge(requester.asSubscriber(name), tree.zxid()));
                    }
                    return contents.awaitChange(
                                    request,
                                    names,
                                    now -> !changed(now, requester, listened).isEmpty(),
                                    withheld ? Math.min(waitMs, NacosConfigService.WITHHELD_PAUSE_MS) : waitMs)
                            .map(now -> listenResponse(now, contents.reauthorize(requester, now), listened));
                })));
    }

    /** A withheld key is reported as an error, which the client logs, once no other key has changed. */
    private ApiResponse listenResponse(DataTree tree, ClientDescriptor requester, List<ListenedKey> listened) {
        String changed = changed(tree, requester, listened);
        if (changed.isEmpty()) {
            listened.forEach(each -> NacosConfigService.requireAvailable(tree, requester, each));
        }
        return plain(URLEncoder.encode(changed, StandardCharsets.UTF_8));
    }

    private static long waitMs(@Nullable String header) {
        return header == null || !header.matches("\\d{1,8}")
                ? 0
                : Math.clamp(Integer.parseInt(header) - TIMEOUT_MARGIN_MS, 0, ConfigContentService.POLL_MS_MAX);
    }

    /** Returns the keys for which the client has a different value, in the response format. */
    private String changed(DataTree tree, ClientDescriptor requester, List<ListenedKey> listened) {
        List<ListenedKey> available = listened.stream()
                .filter(each -> NacosConfigService.withheld(tree, requester, each) == null)
                .toList();
        return configs.changed(tree, requester, available).stream()
                .map(NacosKey::toListenerResponse)
                .collect(Collectors.joining());
    }

    /**
     * The Nacos HTTP endpoints for pipelines, scripts and consoles: search and history, in API versions 1 and 2.
     * Version 2 uses {@code namespaceId} instead of {@code tenant} and wraps every response in an object with a code.
     */
    private record NacosListRoutes(
            ConfigContentService contents, NacosAuthenticator signIn, NacosConfigService configs) {
        private static final String V1 = "/nacos/v1/cs/history";
        private static final String V2 = "/nacos/v2/cs/history";

        /** An allowance for the author and the names in one history entry. */
        private static final int HISTORY_ENTRY_BYTES = 500;

        /**
         * A query, with the bounds from which its memory is estimated.
         *
         * @param listsKeys whether the query lists all keys of the namespace
         * @param bytesMax the maximum total length of the values or history entries in the response
         * @param answer computes the content of the response, on any thread
         */
        private record ListQuery(
                boolean listsKeys, long bytesMax, BiFunction<DataTree, ClientDescriptor, Object> answer) {}

        List<Endpoint> endpoints() {
            return List.of(
                    of(V1, this::past),
                    of(V1 + "/previous", request -> plain(request, change(request, ""))),
                    of(V1 + "/configs", request -> plain(request, names(request))),
                    of("/nacos/v2/cs/config/searchDetail", this::search),
                    of(V2 + "/list", request -> toV2Reply(request, history(request))),
                    of(V2, request -> toV2Reply(request, change(request, NacosAdapter.parameter(request, "nid")))),
                    of(V2 + "/previous", request -> toV2Reply(request, change(request, ""))),
                    of(V2 + "/configs", request -> toV2Reply(request, names(request))));
        }

        private static Endpoint of(String path, Endpoint.EndpointHandler action) {
            return Endpoint.of(GET, path, RequiredPermission.NOTHING, action).ignoringUnknownQuery();
        }

        /** Handles {@code search=accurate} and {@code search=blur}. */
        void search(ApiRequest request) {
            NacosListResponses.Search search = new NacosListResponses.Search(
                    NacosAdapter.parameter(request, "dataId"),
                    NacosAdapter.parameter(request, "group"),
                    "accurate".equals(request.query("search")),
                    NacosAdapter.parameter(request, "config_detail"),
                    NacosAdapter.parameter(request, "types"));
            NacosKey place = NacosAdapter.key(request);
            NacosListResponses.Page page = page(request);
            plain(
                    request,
                    new ListQuery(
                            true,
                            Math.min(contents.pageBytesMax(), page.size() * contents.valueBytesMax()),
                            (tree, requester) ->
                                    new NacosListResponses(contents).search(tree, requester, place, search, page)));
        }

        /** Handles {@code show=all}, which returns the details of one configuration. */
        void detail(ApiRequest request) {
            NacosKey key = NacosAdapter.key(request);
            plain(
                    request,
                    new ListQuery(
                            false,
                            contents.valueBytesMax(),
                            (tree, requester) -> new NacosListResponses(contents)
                                    .detail(
                                            tree,
                                            requester,
                                            key,
                                            configs.read(tree, requester, key.toConfigKey())
                                                    .value())));
        }

        private void past(ApiRequest request) {
            plain(
                    request,
                    request.query("search") == null
                            ? change(request, NacosAdapter.parameter(request, "nid"))
                            : history(request));
        }

        private ListQuery history(ApiRequest request) {
            NacosKey key = NacosAdapter.key(request);
            NacosListResponses.Page page = page(request);
            return new ListQuery(
                    false,
                    (long) page.size() * (HISTORY_ENTRY_BYTES + key.name().length()),
                    (tree, requester) -> new NacosListResponses(contents).history(tree, requester, key, page));
        }

        private ListQuery change(ApiRequest request, String nid) {
            NacosKey key = NacosAdapter.key(request);
            return new ListQuery(
                    false,
                    contents.valueBytesMax(),
                    (tree, requester) -> new NacosListResponses(contents).change(tree, requester, key, nid));
        }

        private ListQuery names(ApiRequest request) {
            NacosKey place = NacosAdapter.key(request);
            return new ListQuery(
                    true, 0, (tree, requester) -> new NacosListResponses(contents).names(tree, requester, place));
        }

        private static NacosListResponses.Page page(ApiRequest request) {
            return NacosListResponses.Page.of(
                    NacosAdapter.parameter(request, "pageNo"), NacosAdapter.parameter(request, "pageSize"));
        }

        /** @param encoder runs on the worker thread, because encoding is slow */
        private Future<ApiResponse> runQuery(
                ApiRequest request, ListQuery query, Function<Object, ApiResponse> encoder) {
            return contents.syncedTree()
                    .compose(tree -> signIn.authenticate(request, tree).compose(caller -> {
                        ClientDescriptor requester = NacosAdapter.identifyClient(request, caller);
                        // The memory of a namespace includes its old versions and gray values.
                        NamespaceUse use =
                                tree.namespaceUse(NacosAdapter.key(request).namespace());
                        return contents.compute(
                                query.listsKeys() ? use.nodes() : 1,
                                Math.min(query.bytesMax(), use.memoryBytes()),
                                () -> encoder.apply(query.answer().apply(tree, requester)));
                    }));
        }

        private void plain(ApiRequest request, ListQuery query) {
            request.respond(
                    runQuery(request, query, found -> new ApiResponse(200, Map.of(), JsonEncoder.encode(found))));
        }

        private void toV2Reply(ApiRequest request, ListQuery query) {
            request.respond(withV2Failure(runQuery(request, query, NacosListRoutes::toV2Success), false));
        }

        /** Wraps a result or failure in the version 2 response format. */
        static Future<ApiResponse> toV2Reply(Future<?> answer, boolean writing) {
            return withV2Failure(answer.map(NacosListRoutes::toV2Success), writing);
        }

        private static ApiResponse toV2Success(Object data) {
            return ApiResponse.ok(toV2Reply(0, "success", data));
        }

        private static Future<ApiResponse> withV2Failure(Future<ApiResponse> reply, boolean writing) {
            return reply.recover(failure -> {
                ProblemException problem = ProblemException.of(failure, writing);
                JsonObject body = switch (problem.status()) {
                    case 400 -> toV2Reply(20_002, "parameter validate error", problem.detail());
                    case 401, 403 -> toV2Reply(10_001, "access denied", problem.detail());
                    case 404 -> toV2Reply(20_004, "resource not found", problem.detail());
                    case 409, 412 -> toV2Reply(20_005, "resource conflict", problem.detail());
                    default -> toV2Reply(30_000, "server error", problem.detail());
                };
                return Future.succeededFuture(new ApiResponse(problem.status(), Map.of(), body));
            });
        }

        private static JsonObject toV2Reply(int code, String message, @Nullable Object data) {
            return new JsonObject().put("code", code).put("message", message).put("data", data);
        }
    }
}
