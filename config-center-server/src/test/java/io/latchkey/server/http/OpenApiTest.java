package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.Endpoint;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.openapi.contract.OpenAPIContract;
import io.vertx.openapi.contract.OpenAPIContractBuilder;
import io.vertx.openapi.mediatype.ContentAnalyser;
import io.vertx.openapi.mediatype.MediaTypeRegistration;
import io.vertx.openapi.mediatype.MediaTypeRegistry;
import io.vertx.openapi.validation.ValidationContext;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;

/**
 * The document describes what the server does: the same operations and parameters, and answers that fit its schemas.
 */
class OpenApiTest {
    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch", "head", "options");

    private static HttpTestServer server;
    private static JsonObject document;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
        server.byHttp1(); // Java 17's client misreads some long answers to the request by which it asks for HTTP/2
        document = load(server.get("/openapi.yaml").body());
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @SuppressWarnings("unchecked")
    static JsonObject load(String yaml) {
        LoadSettings settings =
                LoadSettings.builder().setAllowDuplicateKeys(false).build();
        return new JsonObject(new JsonObject((Map<String, Object>) new Load(settings).loadFromString(yaml)).encode());
    }

    /** YAML 1.2 allows an anchor to be redefined, but PyYAML rejects such a document. */
    @Test
    void anchors_are_unique() {
        List<String> anchors = new ArrayList<>();
        for (Event event : new Parse(LoadSettings.builder().build())
                .parseString(server.get("/openapi.yaml").body())) {
            if (event instanceof NodeEvent node && !(event instanceof AliasEvent)) {
                node.getAnchor().ifPresent(anchor -> anchors.add(anchor.getValue()));
            }
        }
        assertThat(anchors).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void it_is_valid() {
        Vertx vertx = Vertx.vertx();
        try {
            OpenAPIContract read = new OpenAPIContractBuilder(vertx)
                    .setContract(document.copy())
                    .mediaTypeRegistry(MediaTypeRegistry.createDefault().register(new AnyMediaType()))
                    .build()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
            assertThat(read.operations()).hasSameSizeAs(ApiOperations.ALL);
        } catch (CompletionException e) {
            String place = Stream.<Throwable>iterate(e.getCause(), Objects::nonNull, Throwable::getCause)
                    .map(Throwable::getMessage)
                    .collect(Collectors.joining("\n  "));
            throw new AssertionError("openapi.yaml is not valid:\n  " + place, e);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    /** The validator asks whether it could read what is sent, which nobody here wants it to. */
    private static final class AnyMediaType implements MediaTypeRegistration {
        @Override
        public boolean canHandle(String type) {
            return true;
        }

        @Override
        public List<String> supportedTypes() {
            return List.of();
        }

        @Override
        public ContentAnalyser createContentAnalyser(String type, Buffer content, ValidationContext context) {
            throw new UnsupportedOperationException("nothing is sent");
        }
    }

    @Test
    void it_describes_the_operations_that_there_are_and_no_others() {
        Map<String, Set<String>> described = new TreeMap<>();
        for (String path : document.getJsonObject("paths").fieldNames()) {
            JsonObject item = document.getJsonObject("paths").getJsonObject(path);
            item.fieldNames().stream()
                    .filter(METHODS::contains)
                    .forEach(method -> described.put(
                            method.toUpperCase(Locale.ROOT) + " " + path,
                            queryParameters(item, item.getJsonObject(method))));
        }
        Map<String, Set<String>> served = ApiOperations.ALL.stream()
                .collect(Collectors.toMap(
                        e -> e.method() + " " + e.template(),
                        e -> new TreeSet<>(e.query()),
                        (a, b) -> a,
                        TreeMap::new));
        assertThat(described).isEqualTo(served);
    }

    @Test
    void it_says_which_operations_want_the_administrators_key() {
        Set<String> described = new TreeSet<>();
        for (String path : document.getJsonObject("paths").fieldNames()) {
            JsonObject item = document.getJsonObject("paths").getJsonObject(path);
            for (String method : item.fieldNames()) {
                if (METHODS.contains(method) && item.getJsonObject(method).containsKey("security")) {
                    described.add(method.toUpperCase(Locale.ROOT) + " " + path);
                    assertThat(item.getJsonObject(method)
                                    .getJsonObject("responses")
                                    .getJsonObject("401"))
                            .as(method + path)
                            .isEqualTo(new JsonObject().put("$ref", "#/components/responses/AdminKeyRequired"));
                }
            }
        }
        assertThat(described)
                .isEqualTo(ApiOperations.ALL.stream()
                        .filter(Endpoint::administrative)
                        .map(e -> e.method() + " " + e.template())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    private static Set<String> queryParameters(JsonObject path, JsonObject operation) {
        Set<String> names = new TreeSet<>();
        for (JsonObject from : List.of(path, operation)) {
            for (Object parameter : from.getJsonArray("parameters", new JsonArray())) {
                JsonObject resolved = resolve((JsonObject) parameter);
                if ("query".equals(resolved.getString("in"))) {
                    names.add(resolved.getString("name"));
                }
            }
        }
        return names;
    }

    @Test
    void every_reference_leads_somewhere_and_every_operation_has_a_name_of_its_own() {
        Set<String> ids = new TreeSet<>();
        for (String path : document.getJsonObject("paths").fieldNames()) {
            JsonObject item = document.getJsonObject("paths").getJsonObject(path);
            for (String method : item.fieldNames()) {
                if (METHODS.contains(method)) {
                    JsonObject operation = item.getJsonObject(method);
                    assertThat(ids.add(operation.getString("operationId")))
                            .as(method + path)
                            .isTrue();
                    assertThat(operation.getString("summary")).isNotBlank();
                    assertThat(operation.getJsonObject("responses").fieldNames())
                            .contains("default");
                }
            }
        }
        followAll(document);
    }

    private static void followAll(Object any) {
        if (any instanceof JsonObject object) {
            assertThat(object.getMap()).as("a text that a comma has cut").doesNotContainValue(null);
            resolve(object);
            object.forEach(field -> followAll(field.getValue()));
        } else if (any instanceof JsonArray array) {
            array.forEach(OpenApiTest::followAll);
        }
    }

    private static JsonObject resolve(JsonObject object) {
        String reference = object.getValue("$ref") instanceof String s ? s : null;
        if (reference == null) {
            return object;
        }
        assertThat(reference).startsWith("#/");
        JsonObject at = document;
        for (String part : reference.substring(2).split("/")) {
            at = at.getJsonObject(part);
            assertThat(at).as(reference).isNotNull();
        }
        return resolve(at);
    }

    @Test
    void answers_fit_the_schemas() {
        String members = "/api/v1/cluster/members";
        JsonObject two = new JsonObject().put("address", "b:1").put("kind", "OBSERVER");
        fits("get", members, server.get(members));
        fits(
                "put",
                members + "/{serverId}",
                server.put(members + "/2", two.encode(), "Content-Type", "application/json"));
        fits("post", members, server.post(members, new JsonObject().put("remove", new JsonArray().add(2))));
        fits("post", members, server.post(members, new JsonObject()));
        fits(
                "post",
                "/api/v1/cluster/leader",
                server.post("/api/v1/cluster/leader", new JsonObject().put("serverId", 1)));
        String ns = "/api/v1/namespaces/";
        String at = "/api/v1/namespaces/{namespace}";
        fits("put", at, server.put(ns + "doc", ""));
        fits("put", at, server.put(ns + "doc", ""));
        fits("put", at + "/keys/{key}", server.put(ns + "doc/keys/a/b", "text"));
        fits("put", at + "/keys/{key}", server.put(ns + "doc/keys/a/b", "text"));
        server.send(server.request(ns + "doc/keys/bin").PUT(BodyPublishers.ofByteArray(new byte[] {-1})));
        fits("get", at + "/keys/{key}", server.get(ns + "doc/keys/a/b"));
        fits("get", at + "/keys/{key}", server.get(ns + "doc/keys/bin"));
        fits("get", at + "/keys/{key}", server.get(ns + "doc/keys/none"));
        fits("get", at + "/keys", server.get(ns + "doc/keys?limit=1"));
        fits("get", at + "/history/{key}", server.get(ns + "doc/history/a/b"));
        fits("get", at + "/history/{key}", server.get(ns + "doc/history/a/b?version=1"));
        fits("post", at + "/rollback/{key}", server.post(ns + "doc/rollback/a/b", new JsonObject().put("version", 1)));
        fits("get", at + "/value", server.get(ns + "doc/value?key=a/b"));
        fits("put", at + "/value", server.put(ns + "doc/value?key=a/b", "more"));
        fits("get", at + "/history", server.get(ns + "doc/history?key=a/b"));
        fits("delete", at + "/keys/{key}", server.delete(ns + "doc/keys/a/b"));
        fits("get", at + "/history/{key}", server.get(ns + "doc/history/a/b?version=5"));
        fits("get", at + "/deleted", server.get(ns + "doc/deleted"));
        fits("post", at + "/rollback/{key}", server.post(ns + "doc/rollback/a/b", new JsonObject().put("version", 1)));
        fits("put", at + "/keys/{key}", server.put(ns + "doc/keys/a/b", "x", "If-Match", "\"1\""));
        fits("delete", at, server.delete(ns + "doc"));
        fits("get", "/api/v1/namespaces", server.get("/api/v1/namespaces"));
        server.submit(new Request.Create("/locks/doc", null, Acl.OPEN, CreateMode.PERSISTENT));
        for (int i = 0; i < 2; i++) {
            server.submit(new Request.Create("/locks/doc/lock-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        String forced = "/api/v1/locks/forced-releases";
        JsonObject holder = new JsonObject(server.get("/api/v1/locks").body())
                .getJsonArray("locks")
                .getJsonObject(0)
                .getJsonArray("holders")
                .getJsonObject(0);
        JsonObject wish = new JsonObject()
                .put("path", "/locks/doc")
                .put("entry", holder.getString("entry"))
                .put("token", holder.getString("token"))
                .put("reason", "to see");
        fits("post", forced, server.post(forced, wish, "Latchkey-Author", "ann"));
        fits("post", forced, server.post(forced, wish, "Latchkey-Author", "ann"));
        fits("get", forced, server.get(forced));
        fits("get", "/api/v1/locks/deadlocks", server.get("/api/v1/locks/deadlocks"));
        leasesFit();
        releasesFit();
        fits("post", "/api/v1/memory/free", server.post("/api/v1/memory/free", new JsonObject().put("dryRun", true)));
        for (String plain : List.of("cluster", "memory", "sessions", "locks", "services", "tree")) {
            fits("get", "/api/v1/" + plain, server.get("/api/v1/" + plain));
        }
        for (String health : List.of("/livez", "/readyz", "/healthz")) {
            fits("get", health, server.get(health));
        }
        fits("get", "/readyz", server.get("/readyz?verbose"));
    }

    private static void releasesFit() {
        String ns = "/api/v1/namespaces/released";
        String at = "/api/v1/namespaces/{namespace}";
        JsonObject a = new JsonObject().put("key", "a").put("value", "1");
        JsonObject wish = new JsonObject().put("changes", new JsonArray().add(a));
        fits("post", at + "/releases", server.post(ns + "/releases", wish));
        fits("post", at + "/releases", server.post(ns + "/releases", wish));
        a.put("ifVersion", 7);
        fits("post", at + "/releases", server.post(ns + "/releases", wish));
        fits("get", at + "/releases", server.get(ns + "/releases"));
        fits("get", at + "/releases/{release}", server.get(ns + "/releases/1"));
        fits("get", at + "/values", server.get(ns + "/values?at=1"));
        fits("get", at + "/keys/{key}", server.get(ns + "/keys/a?at=1"));
        fits("post", at + "/releases/{release}/undo", server.post(ns + "/releases/1/undo", new JsonObject()));
        fits("post", at + "/preflight", server.post(ns + "/preflight", new JsonObject().put("at", "1")));
        fits("post", at + "/restore", server.post(ns + "/restore", new JsonObject().put("at", "1")));
        fits("get", "/api/v1/search", server.get("/api/v1/search?q=RELEASED&limit=1"));
        fits("put", at + "/drafts/{key}", server.put(ns + "/drafts/b", "2"));
        fits("put", at + "/drafts/{key}", server.put(ns + "/drafts/b", "3"));
        fits("get", at + "/drafts/{key}", server.get(ns + "/drafts/b"));
        fits("get", at + "/drafts", server.get(ns + "/drafts"));
        fits("post", at + "/approvals", server.post(ns + "/approvals", new JsonObject()));
        fits("delete", at + "/drafts/{key}", server.delete(ns + "/drafts/b"));
        JsonObject settings = new JsonObject().put("releases", 5);
        fits(
                "put",
                at + "/settings",
                server.put(ns + "/settings", settings.encode(), "Content-Type", "application/json"));
        fits("get", at + "/settings", server.get(ns + "/settings"));
        fits("put", at + "/formats", server.put(ns + "/formats", "{}", "Content-Type", "application/json"));
        fits("get", at + "/formats", server.get(ns + "/formats"));
        fits("put", at + "/keys/{key}", server.put(ns + "/keys/a.json", "{"));
        fits("put", at + "/keys/{key}", server.put(ns + "/keys/b.json", "{", "Latchkey-Check", "refuse"));
    }

    private static void leasesFit() {
        String at = "/api/v1/leases";
        HttpResponse<String> opened = server.post(at, new JsonObject().put("ttlMs", 20_000));
        fits("post", at, opened);
        fits("post", at, server.post(at, new JsonObject()));
        String lease = new JsonObject(opened.body()).getString("lease");
        String taking = "/api/v1/locks/acquire/";
        JsonObject wish = new JsonObject().put("lease", lease);
        HttpResponse<String> taken = server.post(taking + "a/b", wish);
        fits("post", taking + "{lock}", taken);
        fits("post", taking + "{lock}", server.post(taking + "a/b", wish));
        fits("get", at + "/{lease}", server.get(at + "/" + lease));
        fits("put", at + "/{lease}/keep-alive", server.put(at + "/" + lease + "/keep-alive", ""));
        JsonObject release = wish.copy().put("token", new JsonObject(taken.body()).getString("token"));
        fits("post", "/api/v1/locks/release/{lock}", server.post("/api/v1/locks/release/a/b", release));
        fits("delete", at + "/{lease}", server.delete(at + "/" + lease));
        fits("delete", at + "/{lease}", server.delete(at + "/" + lease));
    }

    private static void fits(String method, String template, HttpResponse<String> response) {
        JsonObject responses = document.getJsonObject("paths")
                .getJsonObject(template)
                .getJsonObject(method)
                .getJsonObject("responses");
        String status = Integer.toString(response.statusCode());
        JsonObject described = resolve(responses.getJsonObject(responses.containsKey(status) ? status : "default"));
        if (!described.containsKey("content")) {
            assertThat(response.body()).isEmpty();
            return;
        }
        String type = response.headers().firstValue("Content-Type").orElse("");
        JsonObject content = described.getJsonObject("content").getJsonObject(type);
        assertThat(content)
                .as("%s %s answers %s with %s", method, template, status, type)
                .isNotNull();
        OpenApiSchema.check(
                OpenApiTest::resolve, content.getJsonObject("schema"), new JsonObject(response.body()), template);
    }
}
