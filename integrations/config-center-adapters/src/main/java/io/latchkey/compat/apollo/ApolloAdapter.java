package io.latchkey.compat.apollo;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ClientNamespaceView;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.compat.common.DeliveredKeys;
import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.delivery.ConfigSubscriber;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.HttpLoopContext;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.membership.MemberSpec;
import io.latchkey.server.security.authz.AccessPolicy;
import io.latchkey.server.security.authz.AccessStore;
import io.latchkey.server.security.authz.Authentication;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.server.security.authz.Token;
import io.latchkey.server.security.authz.TokenFormat;
import io.latchkey.zab.core.Member;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoreMarker;
import io.netty.util.NetUtil;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.HostAndPort;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Serves Apollo clients at {@code apollo.meta=http://HOST:8080/apollo}. The application {@code shop} gets the namespace
 * {@code shop} as {@code application}, and {@code shop+db} as {@code db}. A file {@code rules.yaml} is a key of that
 * name in {@code shop+rules.yaml}. If there is no such namespace, the file of that name in {@code shop} or the keys
 * under {@code db/} are used. {@code db} is also a namespace shared by all applications.
 */
public final class ApolloAdapter implements CompatAdapter {
    static final String PREFIX = "/apollo";

    private static final String PLACE = "/{application}/{cluster}/{name}";
    private static final ApiResponse NOT_MODIFIED = new ApiResponse(304, Map.of(), (Buffer) null);

    private final ConfigContentService contents;
    private final HttpLoopContext loop;
    private final @Nullable ApolloKey key;
    private final AccessStore access = new AccessStore();

    /** @param key if null, Apollo clients cannot authenticate once users exist */
    public ApolloAdapter(ConfigContentService contents, HttpLoopContext loop, @Nullable ApolloKey key) {
        this.contents = contents;
        this.loop = loop;
        this.key = key;
    }

    @Override
    public List<Endpoint> endpoints() {
        // The signature is verified here, against the latest tree.
        return List.of(
                of("/services/config", this::servers),
                of(
                        "/configs" + PLACE,
                        request -> configuration(request, true, (found, keys) -> reply(request, found, keys))),
                of(
                        "/configfiles/json" + PLACE,
                        request -> configuration(request, true, (found, keys) -> ApiResponse.ok(json(found)))),
                of(
                        "/configfiles/raw" + PLACE,
                        request -> configuration(
                                request, true, (found, keys) -> TextRenderer.raw(request.pathParam("name"), found))),
                of(
                        "/configfiles" + PLACE,
                        request -> configuration(request, true, (found, keys) -> TextRenderer.properties(found))),
                // Not Apollo's. A parameter would not do, because a server that does not know one ignores it.
                of(
                        "/configfiles/published" + PLACE,
                        request -> configuration(request, false, (found, keys) -> ApiResponse.ok(json(found)))),
                of("/notifications/v2", this::notifications));
    }

    private static Endpoint of(String path, Endpoint.EndpointHandler action) {
        return Endpoint.of(GET, PREFIX + path, RequiredPermission.NOTHING, action)
                .ignoringUnknownQuery();
    }

    private void servers(ApiRequest request) {
        JsonArray servers = new JsonArray();
        for (String address : addresses(request.context().request())) {
            servers.add(new JsonObject()
                    .put("appName", "APOLLO-CONFIGSERVICE")
                    .put("instanceId", address)
                    .put("homepageUrl", address + PREFIX + "/"));
        }
        request.respond(Future.succeededFuture(new ApiResponse(200, Map.of(), servers.toBuffer())));
    }

    /**
     * Returns the servers' URLs, such as {@code http://a.example:8080}. This server comes first, under the name that
     * the client used, which is known to work. If its peers know it by the same name, they are listed under their names
     * with the same port.
     */
    private List<String> addresses(HttpServerRequest request) {
        HostAndPort called = request.authority();
        if (called == null) {
            return List.of();
        }
        String scheme = loop.config().proxies().isSecure(request) ? "https://" : "http://";
        String port = called.port() < 0 ? "" : ":" + called.port();
        Set<String> hosts = new LinkedHashSet<>(Set.of(called.host()));
        int self = loop.view().state().serverId();
        for (Member member : loop.cluster().membership().of(loop.latest()).members()) {
            if (!member.address().isEmpty()) {
                String host = MemberSpec.of(member).peers().host();
                hosts.add(host);
                if (member.id() == self && !host.equalsIgnoreCase(called.host())) {
                    return List.of(scheme + called.host() + port);
                }
            }
        }
        return hosts.stream().map(host -> scheme + host + port).toList();
    }

    // Authentication.

    private ClientDescriptor identifyClient(ApiRequest request, DataTree tree, String application) {
        AccessPolicy policy = access.of(tree);
        AuthenticatedCaller caller = request.caller().with(policy); // The request may have waited for a leader.
        if (!policy.isOpen() && !caller.isAuthenticated()) {
            Consumer<Token> onExpired = token -> loop.passwords()
                    .tokenRejections()
                    .recordExpired(token, request.caller().address());
            ApolloSignature signature = ApolloSignature.of(request.context().request());
            Authentication authentication =
                    signature == null || key == null || !signature.application().equals(application)
                            ? null
                            : signature.verify(policy, key, loop.wallClockMs(), onExpired);
            if (authentication == null) {
                throw ProblemException.unauthenticated(
                        "the request must be signed with the secret printed by 'latchkey tokens create " + application
                                + " --role service:" + application + " --apollo' (apollo.access-key.secret)");
            }
            loop.passwords().tokens().recordUse(authentication, loop.wallClockMs());
            caller = request.authenticatedAs(authentication, policy);
        }
        if (!caller.canReadAnyUnder(Resource.namespace(application))) {
            throw ProblemException.notAllowed("permission denied: these credentials cannot read '" + application + "'");
        }
        String ip = request.query("ip");
        String label = request.query("label");
        return new ClientDescriptor(
                caller,
                application,
                ip != null && (NetUtil.isValidIpV4Address(ip) || NetUtil.isValidIpV6Address(ip))
                        ? ip
                        : caller.address(),
                label == null ? Map.of() : ClientDescriptor.labels(label.contains("=") ? label : "label=" + label),
                ClientDescriptor.Listening.IF_POLLING,
                false); // Apollo's client omits the label from its long polls.
    }

    private static String application(@Nullable String name) {
        String problem = name == null ? "appId is required" : ConfigKey.namespaceValidationError(name);
        if (name == null || problem != null) {
            throw ProblemException.badName("appId '" + name + "' is not a valid namespace name: " + problem);
        }
        return name;
    }

    // Values.

    /**
     * @param instance false if the caller wants the published values, and is not an instance that a gray release can select
     * @param form renders the values and the {@link DeliveredKeys#suffix} of the release key, on a worker thread
     */
    private void configuration(
            ApiRequest request, boolean instance, BiFunction<Map<String, String>, String, ApiResponse> form) {
        String application = application(request.pathParam("application"));
        String cluster = request.pathParam("cluster");
        String name = request.pathParam("name");
        String plain = ApolloNameResolver.stripExtension(name);
        List<String> own = ApolloNameResolver.namespaces(application, cluster, request.query("dataCenter"));
        request.respond(contents.syncedTree().compose(tree -> {
            ClientDescriptor requester = identifyClient(request, tree, application);
            Map<CandidateNamespace, ClientNamespaceView> seen = new LinkedHashMap<>();
            List<CandidateNamespace> places = CandidateNamespace.of(new ConfigTree(tree), own, plain);
            DeliveredKeys.parse(request.query("releaseKey"))
                    .requireAvailable(tree, requester.caller(), namespaces(places));
            places.forEach(place -> {
                ClientNamespaceView namespace = instance
                        ? contents.namespace(tree, place.namespace(), requester)
                        : contents.namespace(tree, place.namespace(), requester, Map.of());
                if (namespace != null && namespace.isVisible()) {
                    seen.put(place, namespace);
                } else if (namespace != null
                        && place.extent() == CandidateNamespace.Extent.WHOLE
                        && !own.contains(place.namespace())) {
                    throw ProblemException.notAllowed("permission denied: these credentials cannot read '"
                            + place.namespace() + "'"); // Do not serve other namespaces' values instead.
                }
            });
            List<ConfigSubscriber> listening = seen.values().stream()
                    .map(each -> requester.asSubscriber(each.name()))
                    .filter(subscriber -> instance && contents.polling.isPolling(subscriber))
                    .toList();
            Object content = ClientNamespaceView.contentOf(
                    seen.values(),
                    Arrays.asList(request.context().normalizedPath(), request.query("releaseKey"), places));
            Supplier<ApiResponse> render = () -> {
                Map<String, String> found = find(seen, plain, requester.caller());
                if (found == null) {
                    throw ProblemException.notFound("'" + name + "' was found neither in application '" + application
                            + "' nor as a public namespace");
                }
                DeliveredKeys keys = DeliveredKeys.of(
                        tree,
                        requester.caller(),
                        namespaces(seen.keySet()),
                        (namespace, each) -> places.stream()
                                .anyMatch(place -> place.namespace().equals(namespace) && place.covers(plain, each)));
                return form.apply(found, keys.suffix());
            };
            return compute(plain, seen.values(), () -> contents.responses.get(content, render))
                    .map(response -> {
                        listening.forEach(subscriber -> contents.polling.acknowledge(subscriber, tree.zxid()));
                        return response;
                    });
        }));
    }

    private static List<String> namespaces(Collection<CandidateNamespace> places) {
        return places.stream().map(CandidateNamespace::namespace).distinct().toList();
    }

    /** A file is a single value, so it is served however large its namespace is. */
    private <T> Future<T> compute(String name, Collection<ClientNamespaceView> namespaces, Callable<T> work) {
        if (!ApolloNameResolver.isFile(name)) {
            return contents.compute(namespaces, work);
        }
        long keys = namespaces.stream().mapToLong(ClientNamespaceView::keyCount).sum();
        long bytes =
                namespaces.stream().mapToLong(ClientNamespaceView::valueBytes).sum();
        return contents.compute(keys, Math.min(bytes, contents.valueBytesMax()), work);
    }

    /** Returns the first namespace with content, layered over the shared one, or null if it never existed. */
    private @Nullable Map<String, String> find(
            Map<CandidateNamespace, ClientNamespaceView> seen, String name, AuthenticatedCaller caller) {
        Map<String, String> own = Map.of();
        Map<String, String> shared = Map.of();
        boolean known = false;
        for (Map.Entry<CandidateNamespace, ClientNamespaceView> each : seen.entrySet()) {
            CandidateNamespace.Extent extent = each.getKey().extent();
            ClientNamespaceView namespace = each.getValue();
            known |= extent != CandidateNamespace.Extent.PART || everExisted(namespace, name, caller);
            if (extent == CandidateNamespace.Extent.SHARED) {
                shared = values(namespace, name, extent);
            } else if (own.isEmpty()) {
                own = values(namespace, name, extent);
            }
        }
        if (own.isEmpty() && shared.isEmpty()) {
            return known ? Map.of() : null;
        }
        Map<String, String> merged = new LinkedHashMap<>(shared);
        merged.putAll(own); // A file is replaced as a whole.
        return merged;
    }

    private Map<String, String> values(ClientNamespaceView namespace, String name, CandidateNamespace.Extent extent) {
        namespace.reader().requireUnprotected(key -> ApolloNameResolver.covers(name, key));
        if (ApolloNameResolver.isFile(name)) {
            String text = namespace.text(
                    ApolloNameResolver.resolveCase(name, namespace.values().keySet()));
            return text == null ? Map.of() : Map.of("content", text);
        }
        Map<String, Object> properties = extent == CandidateNamespace.Extent.PART
                ? contents.propertiesUnder(
                        namespace,
                        ApolloNameResolver.resolveCase(name, namespace.values().keySet()))
                : PropertyDocument.merged(contents.documents(namespace).stream()
                        .filter(PropertyDocument::isUnconditional)
                        .toList());
        Map<String, String> texts = new LinkedHashMap<>();
        properties.forEach((property, value) -> texts.put(property, value.toString()));
        return texts;
    }

    /** Clients keep their values on a 404, so deleting the last key must produce an empty result instead. */
    private static boolean everExisted(ClientNamespaceView namespace, String name, AuthenticatedCaller caller) {
        return new ConfigTree(namespace.tree())
                .deleted(namespace.name()).stream()
                        .anyMatch(gone ->
                                ApolloNameResolver.covers(name, gone.key().key()) && caller.canReadKey(gone.key()));
    }

    private static ApiResponse reply(ApiRequest request, Map<String, String> found, String keys) {
        // The text that is hashed exists as a builder, a string and bytes.
        ExpansionBudget.chargeBriefly(2
                * found.entrySet().stream()
                        .mapToLong(
                                each -> ExpansionBudget.bytes(each.getKey()) + ExpansionBudget.bytes(each.getValue()))
                        .sum());
        String releaseKey = TokenFormat.hash(found.toString()) + keys;
        return releaseKey.equals(request.query("releaseKey"))
                ? NOT_MODIFIED
                : ApiResponse.ok(new JsonObject()
                        .put("appId", request.pathParam("application"))
                        .put("cluster", request.pathParam("cluster"))
                        .put("namespaceName", request.pathParam("name"))
                        .put("configurations", json(found))
                        .put("releaseKey", releaseKey));
    }

    private static JsonObject json(Map<String, String> found) {
        return new JsonObject(new LinkedHashMap<>(found));
    }

    // Change notifications.

    private void notifications(ApiRequest request) {
        String application = application(request.query("appId"));
        String cluster = request.query("cluster");
        List<String> own = ApolloNameResolver.namespaces(application, cluster, request.query("dataCenter"));
        Map<String, Long> known = ApolloNameResolver.parseNotifications(request.query("notifications"));
        request.respond(contents.syncedTree().compose(tree -> {
            ClientDescriptor requester = identifyClient(request, tree, application);
            ConfigTree config = new ConfigTree(tree);
            Map<String, List<CandidateNamespace>> places = new HashMap<>();
            Set<String> names = new HashSet<>();
            known.keySet().forEach(requested -> {
                List<CandidateNamespace> visible =
                        CandidateNamespace.of(config, own, ApolloNameResolver.stripExtension(requested)).stream()
                                .filter(place ->
                                        requester.caller().canReadAnyUnder(Resource.namespace(place.namespace())))
                                .toList();
                places.put(requested, visible);
                visible.forEach(place -> names.add(place.namespace()));
            });
            long current = changed(tree, places, known).isEmpty() ? tree.zxid() : 0;
            names.stream()
                    .filter(name -> config.namespaceNode(name) != null)
                    .forEach(name -> contents.polling.touchOrRegister(requester.asSubscriber(name), current));
            return contents.awaitChange(
                            request,
                            names,
                            now -> !changed(now, places, known).isEmpty(),
                            ConfigContentService.POLL_MS_MAX)
                    .map(now -> {
                        Map<String, Long> changed = changed(now, places, known);
                        return changed.isEmpty() ? NOT_MODIFIED : reply(application, cluster, changed);
                    });
        }));
    }

    /**
     * Returns the names that have changed since the client's versions, each with its last change.
     *
     * @param places the candidate namespaces of each name that the client may see
     */
    private Map<String, Long> changed(
            DataTree tree, Map<String, List<CandidateNamespace>> places, Map<String, Long> known) {
        Map<String, Long> changed = new HashMap<>();
        known.forEach((requested, id) -> {
            List<CandidateNamespace> all = places.getOrDefault(requested, List.of());
            long last = all.stream()
                    .mapToLong(place -> contents.changedAt(tree, place.namespace()))
                    .max()
                    .orElse(0);
            long since = NotificationId.toZxid(id, last);
            // The data may have been replaced since the client last saw it.
            boolean startsOver = since <= 0
                    ? last > 0
                    : last < since || (last != since && RestoreMarker.invalidatesCache(tree, since));
            String name = ApolloNameResolver.stripExtension(requested);
            Predicate<CandidateNamespace> concerned =
                    place -> contents.hasChanged(tree, place.namespace(), since, key -> place.covers(name, key));
            if (startsOver || (since > 0 && all.stream().anyMatch(concerned))) {
                changed.put(requested, NotificationId.of(last));
            }
        });
        return changed;
    }

    private static ApiResponse reply(String application, @Nullable String cluster, Map<String, Long> changed) {
        JsonArray list = new JsonArray();
        changed.forEach((name, last) -> {
            String place = application + "+" + (cluster == null ? "default" : cluster) + "+" + name;
            list.add(new JsonObject()
                    .put("namespaceName", name)
                    .put("notificationId", last)
                    .put("messages", new JsonObject().put("details", new JsonObject().put(place, last))));
        });
        return new ApiResponse(200, Map.of(), list.toBuffer());
    }
}
