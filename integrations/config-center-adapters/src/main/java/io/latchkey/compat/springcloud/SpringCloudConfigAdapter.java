package io.latchkey.compat.springcloud;

import static io.vertx.core.http.HttpMethod.GET;

import io.latchkey.compat.common.ClientDescriptor;
import io.latchkey.compat.common.ClientNamespaceView;
import io.latchkey.compat.common.ConfigContentService;
import io.latchkey.compat.common.DeliveredKeys;
import io.latchkey.compat.common.PropertyDocument;
import io.latchkey.server.common.WallClock;
import io.latchkey.server.config.ConfigKey;
import io.latchkey.server.config.ConfigTree;
import io.latchkey.server.config.format.SyntaxValidator;
import io.latchkey.server.delivery.HeldKeys;
import io.latchkey.server.http.support.ApiRequest;
import io.latchkey.server.http.support.ApiResponse;
import io.latchkey.server.http.support.AuthenticatedCaller;
import io.latchkey.server.http.support.CompatAdapter;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.server.http.support.ProblemException;
import io.latchkey.server.http.support.RequiredPermission;
import io.latchkey.server.security.authz.Action;
import io.latchkey.server.security.authz.Resource;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Serves Spring Cloud Config clients at {@code spring.config.import=configserver:http://HOST:8080/spring}. The
 * application {@code shop} with the profile {@code prod} gets the namespaces {@code shop-prod}, {@code
 * application-prod}, {@code shop} and {@code application}.
 */
public record SpringCloudConfigAdapter(ConfigContentService contents) implements CompatAdapter {
    /** The branch names that denote the live configuration. */
    private static final Set<String> LIVE = Set.of("", "main", "master");

    private static final String BINARY = "application/octet-stream";
    private static final String STATE = "X-Config-State";
    /**
     * The header, set with {@code spring.cloud.config.headers}, that carries an application's labels for gray releases.
     */
    private static final String LABELS = "Latchkey-Labels";

    @Override
    public List<Endpoint> endpoints() {
        return List.of(
                of("/spring/{name}", request -> rejectFile()),
                of("/spring/{name}/{profiles}", request -> respond(request, "")),
                of("/spring/{name}/{profiles}/{label}", request -> {
                    if (hasNoLabel(request)) {
                        file(request, "name", "", request.pathParam("label"));
                    } else {
                        respond(request, request.pathParam("label"));
                    }
                }),
                of("/spring/{namespace}/{profiles}/{label}/{key}", this::file));
    }

    private static Endpoint of(String path, Endpoint.EndpointHandler action) {
        return Endpoint.of(GET, path, RequiredPermission.checkedByHandler(Action.READ), action)
                .ignoringUnknownQuery();
    }

    private static void rejectFile() {
        throw ProblemException.notFound(
                "single-file rendering is not supported; request /spring/APPLICATION/PROFILE, for example"
                        + " /spring/shop/prod");
    }

    /**
     * Serves one key, such as the {@code logback.xml} named by {@code logging.config}, with placeholders resolved. For
     * the profile {@code prod}, {@code logback-prod.xml} takes precedence.
     */
    private void file(ApiRequest request) {
        String label = request.pathParam("label");
        String key = request.key().key();
        if (hasNoLabel(request)) {
            file(request, "namespace", "", label + "/" + key);
        } else {
            file(request, "namespace", label, key);
        }
    }

    /** Returns whether the path continues with the file name, without a label. */
    private static boolean hasNoLabel(ApiRequest request) {
        return request.query("useDefaultLabel") != null;
    }

    private void file(ApiRequest request, String names, String label, String key) {
        Sources sources = sources(request, names, label);
        ClientDescriptor requester = identifyClient(request, sources);
        boolean binary = acceptsBinary(request);
        boolean asItIs = "false".equalsIgnoreCase(request.query("resolvePlaceholders"));
        request.respond(contents.syncedTree().compose(tree -> {
            request.requireStillAuthorized(tree);
            List<ClientNamespaceView> namespaces = views(tree, sources, requester).values().stream()
                    .filter(Objects::nonNull)
                    .toList();
            for (ClientNamespaceView namespace : namespaces) {
                for (String file : sources.files(key)) {
                    namespace.reader().requireUnprotected(file);
                    byte[] value = namespace.value(file);
                    if (value != null && binary) {
                        return Future.succeededFuture(
                                new ApiResponse(200, Map.of("Content-Type", BINARY), Buffer.buffer(value)));
                    } else if (value != null) {
                        String text = asItIs ? null : namespace.text(file);
                        return text == null || !text.contains("${")
                                ? Future.succeededFuture(text(Buffer.buffer(value)))
                                : contents.compute(
                                        namespaces,
                                        () -> text(
                                                Buffer.buffer(withPlaceholdersResolved(value, sources, namespaces))));
                    }
                }
            }
            request.require(Action.READ, Resource.key(requester.application(), key));
            throw ProblemException.notFound(
                    "key '" + key + "' not found in any of " + String.join(", ", sources.namespaces()));
        }));
    }

    /** Returns whether the client names the binary type, with which it downloads a file unchanged. */
    private static boolean acceptsBinary(ApiRequest request) {
        return request.context().parsedHeaders().accept().stream()
                .filter(type -> type.weight() > 0)
                .map(type -> type.value().strip())
                .anyMatch(type -> type.equalsIgnoreCase(BINARY) || type.equalsIgnoreCase("application/*"));
    }

    private static ApiResponse text(Buffer text) {
        return new ApiResponse(200, Map.of("Content-Type", "text/plain;charset=UTF-8"), text);
    }

    /** Decodes the value again, so that a request holds no copy of it while it waits for memory. */
    private String withPlaceholdersResolved(byte[] value, Sources sources, List<ClientNamespaceView> namespaces) {
        String text = Objects.requireNonNull(SyntaxValidator.text(value));
        List<Map<String, Object>> all = new ArrayList<>();
        namespaces.forEach(namespace -> all.addAll(
                sources.of(namespace.name(), contents.documents(namespace)).values()));
        return PlaceholderResolver.of(text, name -> {
            for (Map<String, Object> each : all) {
                if (each.containsKey(name)) {
                    return String.valueOf(each.get(name));
                }
            }
            return null;
        });
    }

    private static Sources sources(ApiRequest request, String part, String label) {
        if (!LIVE.contains(label)) {
            throw ProblemException.notFound("label '" + label
                    + "' is not supported because Latchkey has no branches; omit spring.cloud.config.label, or set it to"
                    + " main");
        }
        Sources sources = new Sources(list(request.pathParam(part)), list(request.pathParam("profiles")));
        if (sources.profiles().stream().anyMatch(profile -> profile.matches(".*\\.(ya?ml|json|properties)"))) {
            rejectFile(); // A branch followed by the name of such a file.
        }
        for (String namespace : sources.namespaces()) {
            String problem = ConfigKey.namespaceValidationError(namespace);
            if (problem != null) {
                throw ProblemException.badName("invalid namespace name '" + namespace + "': " + problem);
            }
        }
        for (String name : sources.names()) {
            if (!name.equals(Sources.ALL) && !request.caller().canReadAnyUnder(Resource.namespace(name))) {
                request.require(Action.READ, Resource.namespace(name));
            }
        }
        return sources;
    }

    private static ClientDescriptor identifyClient(ApiRequest request, Sources sources) {
        return new ClientDescriptor(
                request.caller(),
                sources.names().get(0),
                request.caller().address(),
                ClientDescriptor.labels(request.header(LABELS)));
    }

    private void respond(ApiRequest request, String label) {
        Sources sources = sources(request, "name", label);
        ClientDescriptor requester = identifyClient(request, sources);
        WatchState state = WatchState.parse(request.header(STATE));
        Future<DataTree> tree = state == null ? contents.syncedTree() : changed(request, sources, requester, state);
        request.respond(tree.compose(now -> reply(request, now, sources, contents.reauthorize(requester, now))
                .recover(failure -> state != null && ProblemException.isUnreadableFile(failure)
                        ? keepValues(request, now, sources, state, failure)
                        : Future.failedFuture(failure))));
    }

    /**
     * Responds without sources, so that a watching client keeps its values; an error would end its watch. Its state
     * stays behind, so it is not reported as up to date, and it loads the corrected file.
     */
    private Future<ApiResponse> keepValues(
            ApiRequest request, DataTree tree, Sources sources, WatchState state, Throwable problem) {
        contents.warn(problem);
        long unreadable = changedAt(tree, sources);
        return contents.awaitChange(
                        request,
                        sources.applications(),
                        now -> changedAt(now, sources) != unreadable,
                        state.waitMs(WallClock.nowMs()))
                .map(_ -> ApiResponse.ok(json(
                        sources,
                        new WatchState(state.changed(), WallClock.nowMs()),
                        DeliveredKeys.parse(request.header(STATE)))));
    }

    /** Returns the tree once it has a change that the client lacks, or the timeout elapses. */
    private Future<DataTree> changed(
            ApiRequest request, Sources sources, ClientDescriptor requester, WatchState state) {
        return contents.syncedTreeOrLocal(state.changed()).compose(tree -> {
            if (changedAt(tree, sources) == state.changed()) {
                sources.namespaces().stream()
                        .filter(name -> contents.changedAt(tree, name) > 0
                                && requester.caller().canReadAnyUnder(Resource.namespace(name)))
                        .forEach(name -> contents.polling.acknowledge(requester.asSubscriber(name), tree.zxid()));
            }
            return contents.awaitChange(
                    request,
                    sources.applications(),
                    now -> changedAt(now, sources) != state.changed(),
                    state.waitMs(WallClock.nowMs()));
        });
    }

    /**
     * Covers all namespaces that the application may have, because it sends the same state with and without its
     * profiles.
     */
    private long changedAt(DataTree tree, Sources sources) {
        return sources.applications().stream()
                .mapToLong(application -> contents.changedAtAny(tree, application))
                .max()
                .orElse(0);
    }

    /** Returns the readable namespaces, with null for those that do not exist. */
    private Map<String, @Nullable ClientNamespaceView> views(
            DataTree tree, Sources sources, ClientDescriptor requester) {
        Map<String, @Nullable ClientNamespaceView> namespaces = new LinkedHashMap<>();
        for (String name : sources.namespaces()) {
            ClientNamespaceView namespace = contents.namespace(tree, name, requester);
            if (namespace == null || namespace.isVisible()) {
                namespaces.put(name, namespace);
            } else if (!name.matches(Sources.ALL + "(-.*)?")) {
                throw ProblemException.notAllowed(
                        "permission denied: these credentials cannot read the application's namespace '" + name + "'");
            }
        }
        return namespaces;
    }

    /** The client keeps one state for its requests with and without profiles, so this covers every profile. */
    private static DeliveredKeys deliveredKeys(DataTree tree, Sources sources, AuthenticatedCaller caller) {
        Set<String> applications = sources.applications();
        List<String> namespaces = new ConfigTree(tree)
                .namespaces().stream()
                        .filter(name -> applications.stream()
                                .anyMatch(each -> name.equals(each) || name.startsWith(each + "-")))
                        .filter(name -> caller.canReadAnyUnder(Resource.namespace(name)))
                        .toList();
        return DeliveredKeys.of(tree, caller, namespaces, (namespace, key) -> true);
    }

    private Future<ApiResponse> reply(ApiRequest request, DataTree tree, Sources sources, ClientDescriptor requester) {
        DeliveredKeys.parse(request.header(STATE)).requireAvailable(tree, requester.caller(), sources.namespaces());
        Map<String, @Nullable ClientNamespaceView> namespaces = views(tree, sources, requester);
        if (namespaces.entrySet().stream()
                .allMatch(each -> each.getValue() == null && HeldKeys.isUnknown(tree, each.getKey()))) {
            namespaces.clear(); // The data may be lost. A client keeps an omitted source, but clears an empty one.
        }
        WatchState state = new WatchState(changedAt(tree, sources), WallClock.nowMs());
        List<ClientNamespaceView> existing =
                namespaces.values().stream().filter(Objects::nonNull).toList();
        Object content = ClientNamespaceView.contentOf(existing, List.of(sources, List.copyOf(namespaces.keySet())));
        return contents.compute(existing, () -> {
                    Map<String, List<PropertyDocument>> documents = new LinkedHashMap<>();
                    namespaces.forEach((name, namespace) ->
                            documents.put(name, namespace == null ? List.of() : contents.documents(namespace)));
                    Sources all = sources.withActivatedProfiles(documents);
                    return new Rendering(
                            all,
                            all.equals(sources)
                                    ? ApiResponse.endingWith(
                                            json(sources, state, deliveredKeys(tree, sources, requester.caller())),
                                            contents.encodings.get(content, () -> propertySources(sources, documents)))
                                    : null);
                })
                .compose(rendering -> rendering.response() == null
                        ? reply(request, tree, rendering.sources(), requester)
                        : Future.succeededFuture(rendering.response()));
    }

    /** @param response null if the files activate further profiles, whose namespaces must be read too */
    private record Rendering(Sources sources, @Nullable ApiResponse response) {}

    private static Buffer propertySources(Sources sources, Map<String, List<PropertyDocument>> namespaces) {
        List<JsonObject> list = new ArrayList<>();
        namespaces.forEach((name, documents) -> {
            sources.of(name, documents)
                    .forEach((title, properties) ->
                            list.add(new JsonObject().put("name", title).put("source", new JsonObject(properties))));
        });
        return ApiResponse.ending(list);
    }

    /** Returns a response without property sources. */
    private static JsonObject json(Sources sources, WatchState state, DeliveredKeys keys) {
        return new JsonObject()
                .put("name", String.join(",", sources.names()))
                .put("profiles", new JsonArray(sources.profiles()))
                .put("label", null)
                .put("version", Long.toString(state.changed()))
                .put("state", state + keys.suffix())
                .put("propertySources", List.of());
    }

    private static List<String> list(String text) {
        List<String> parts = Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
        if (parts.isEmpty()) {
            throw ProblemException.badRequest("the path must be /spring/APPLICATION/PROFILE");
        }
        return parts;
    }

    /**
     * The state that a client echoes from its last response. It includes a timestamp, because the client stops polling
     * if two responses have the same state.
     *
     * @param changed the last change that the client knows
     * @param issuedMs when the state was issued, on the issuing server's clock
     */
    private record WatchState(long changed, long issuedMs) {
        /** An application that is shutting down waits for its request, as may its other scheduled tasks. */
        static final long HOLD_MS = 10_000;

        private static final Pattern FORM = Pattern.compile("(\\d{1,18})\\.(\\d{1,18})(?:\\..*)?");

        /** Returns null if the state is absent or comes from another kind of server. */
        static @Nullable WatchState parse(@Nullable String text) {
            Matcher parts = FORM.matcher(text == null ? "" : text.strip());
            return parts.matches()
                    ? new WatchState(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)))
                    : null;
        }

        /**
         * Returns how long a request with this state may wait. A client sends two consecutive requests with the same
         * state, so the time is measured from the previous response and the second does not wait again.
         */
        long waitMs(long nowMs) {
            return Math.clamp(issuedMs + HOLD_MS - nowMs, 0, HOLD_MS);
        }

        @Override
        public String toString() {
            return changed + "." + issuedMs;
        }
    }

    /**
     * The sources of one request, in the order of Spring Cloud Config Server: the last profile comes first, and {@code
     * application} applies to all applications.
     *
     * @param names the application names
     * @param profiles the active profiles
     */
    private record Sources(List<String> names, List<String> profiles) {
        /** The namespace shared by all applications. */
        static final String ALL = "application";

        /** The profile that a client sends if it has none or has not determined its profiles yet. */
        private static final String NO_PROFILE = "default";

        /** The properties with which a client selects its profiles. Once it has done so, it fails if it sees them. */
        private static final String PROFILES = "spring.profiles.";

        private static final int NAMESPACES_MAX = 1_000;

        Sources {
            long namespaces = (names.size() + 1L) * (profiles.size() + 1L);
            if (namespaces > NAMESPACES_MAX) {
                throw ProblemException.badRequest(
                        "the applications and profiles of a request must not combine to more than " + NAMESPACES_MAX
                                + " namespaces, but combine to " + namespaces + "; request fewer of them");
            }
        }

        /** Returns all applications whose namespaces apply. */
        Set<String> applications() {
            Set<String> applications = new LinkedHashSet<>();
            applications.add(ALL);
            applications.addAll(names);
            return applications;
        }

        /** Returns the namespaces, highest precedence first. */
        List<String> namespaces() {
            List<String> namespaces = new ArrayList<>(applications());
            for (String profile : profiles) {
                applications().forEach(application -> namespaces.add(application + "-" + profile));
            }
            return namespaces.reversed();
        }

        /**
         * Adds the profiles that the files activate. A client without a profile activates them itself: it may not have
         * determined its profiles yet, and must then not receive the group of the default profile.
         *
         * @param namespaces the documents by namespace, highest precedence first
         */
        Sources withActivatedProfiles(Map<String, List<PropertyDocument>> namespaces) {
            if (profiles.equals(List.of(NO_PROFILE))) {
                return this;
            }
            List<PropertyDocument> ordered = new ArrayList<>();
            namespaces.forEach((namespace, documents) -> {
                List<PropertyDocument> own = new ArrayList<>(isForProfile(namespace) ? List.of() : documents);
                own.sort(Comparator.comparing(
                                (PropertyDocument document) -> document.name().isEmpty())
                        .thenComparing(Sources::fileOrder));
                Collections.reverse(own);
                ordered.addAll(own);
            });
            List<String> all = ProfileGroups.expand(profiles, ordered);
            return profiles.containsAll(all) ? this : new Sources(names, all);
        }

        /** Returns the candidate names of a text file, in order of preference. */
        List<String> files(String key) {
            int dot = key.indexOf('.', key.lastIndexOf('/') + 1) < 0 ? key.length() : key.lastIndexOf('.');
            List<String> files = new ArrayList<>();
            for (String profile : profiles) {
                if (!profile.equals(NO_PROFILE)) {
                    files.add(key.substring(0, dot) + "-" + profile + key.substring(dot));
                }
            }
            files.add(key);
            return files;
        }

        /**
         * Returns a namespace's property sources, highest precedence first: keys, profile-specific files, other files.
         * A client never drops a source that is no longer sent, so anything that can disappear is placed in a source
         * that is always present, even if empty.
         */
        Map<String, Map<String, Object>> of(String namespace, List<PropertyDocument> documents) {
            Map<PropertyDocument, List<PropertyDocument>> some = new LinkedHashMap<>();
            if (!isForProfile(namespace)) {
                profiles.forEach(profile -> some.put(PropertyDocument.forProfile(profile), new ArrayList<>()));
            }
            List<PropertyDocument> keys = new ArrayList<>();
            List<PropertyDocument> files = new ArrayList<>();
            for (PropertyDocument document : resolvePrecedence(documents)) {
                if (!document.isUnconditional()) {
                    some.computeIfAbsent(document.withoutProperties(), first -> new ArrayList<>())
                            .add(document);
                } else if (document.name().isEmpty()) {
                    keys.add(document);
                } else {
                    files.add(document);
                }
            }
            Map<String, Map<String, Object>> sources = new LinkedHashMap<>();
            sources.put(sourceName(namespace, ""), PropertyDocument.merged(keys));
            List<PropertyDocument> last = new ArrayList<>(some.keySet());
            last.sort(Comparator.comparingInt(this::place));
            Collections.reverse(last);
            for (PropertyDocument each : last) {
                Map<String, Object> properties = PropertyDocument.merged(some.getOrDefault(each, List.of()));
                properties.putAll(each.activation());
                // A profile-specific file and a section of another file can have the same condition.
                String title = sourceName(namespace, " for " + each.conditions());
                sources.put(sources.containsKey(title) ? title + " in other files" : title, properties);
            }
            sources.put(sourceName(namespace, " files"), PropertyDocument.merged(files));
            if (!profiles.equals(List.of(NO_PROFILE))) {
                sources.values().forEach(source -> source.keySet().removeIf(name -> name.startsWith(PROFILES)));
            }
            return sources;
        }

        /**
         * Returns the active documents in Spring Boot's order, lowest precedence first. They are served in a few merged
         * sources, which cannot express every order, so each file's document yields to the ones above it.
         */
        private List<PropertyDocument> resolvePrecedence(List<PropertyDocument> documents) {
            List<PropertyDocument> ordered = new ArrayList<>(documents.stream()
                    .filter(document -> document.isActiveFor(profiles)) // Many clients do not filter by profile.
                    .sorted(Comparator.comparingInt(this::place).thenComparing(Sources::fileOrder))
                    .toList());
            // The client may still deactivate a conditional document, so unconditional ones do not yield to it.
            OverridingProperties always = new OverridingProperties();
            OverridingProperties active = new OverridingProperties();
            for (int i = ordered.size() - 1; i >= 0; i--) {
                PropertyDocument document = ordered.get(i);
                if (!document.name().isEmpty()) {
                    ordered.set(i, (document.isUnconditional() ? always : active).removeFrom(document));
                    boolean overrides = ordered.subList(0, i).stream()
                            .anyMatch(lower -> !lower.name().isEmpty());
                    if (overrides && document.onPlatform() == null) {
                        active.add(document);
                    }
                    if (overrides && document.isUnconditional()) {
                        always.add(document);
                    }
                }
            }
            return ordered;
        }

        /** Orders files by name; of files with the same base name, {@code .properties} overrides YAML. */
        private static String fileOrder(PropertyDocument document) {
            return document.name().replaceFirst(" #\\d+$", "").replaceFirst("\\.properties$", ".yml~");
        }

        private boolean isForProfile(String namespace) {
            return !applications().contains(namespace);
        }

        private int place(PropertyDocument document) {
            return document.profile() == null ? -1 : profiles.indexOf(document.profile());
        }

        /**
         * Returns the name of a source. The client ranks a source above the application's own files if its name has a
         * profile after a hyphen or comma, as in {@code shop-prod}, so no other name may look like that.
         */
        private String sourceName(String namespace, String part) {
            String title = "latchkey:" + namespace + part;
            if (isForProfile(namespace)) {
                return title;
            }
            for (String profile : profiles) {
                title = title.replace("-" + profile, "_" + profile).replace("," + profile, "_" + profile);
            }
            return title;
        }
    }
}
