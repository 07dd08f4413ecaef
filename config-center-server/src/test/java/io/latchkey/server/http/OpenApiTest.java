package io.latchkey.server.http;

import static io.latchkey.server.http.OpenApiDocument.METHODS;
import static io.latchkey.server.http.OpenApiDocument.resolve;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.Endpoint;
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
import java.io.StringReader;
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
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;

/**
 * Checks that openapi.yaml is valid and lists the server's operations and parameters. {@link CheckedHttpClient} checks
 * the responses in all other tests.
 */
class OpenApiTest {
    private final JsonObject document = OpenApiDocument.ROOT;

    @Test
    void server_serves_openapi_yaml_unchanged() {
        try (HttpTestServer server = new HttpTestServer()) {
            assertThat(server.get("/openapi.yaml").body()).isEqualTo(OpenApiDocument.TEXT);
        }
    }

    /** YAML 1.2 allows an anchor to be redefined, but PyYAML rejects such a document. */
    @Test
    void anchors_are_unique() {
        List<String> anchors = new ArrayList<>();
        for (Event event : new Yaml().parse(new StringReader(OpenApiDocument.TEXT))) {
            if (event instanceof NodeEvent node && !(event instanceof AliasEvent) && node.getAnchor() != null) {
                anchors.add(node.getAnchor());
            }
        }
        assertThat(anchors).isNotEmpty().doesNotHaveDuplicates();
    }

    @Test
    void document_is_a_valid_openapi_contract() {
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
            String causes = Stream.<Throwable>iterate(e.getCause(), Objects::nonNull, Throwable::getCause)
                    .map(Throwable::getMessage)
                    .collect(Collectors.joining("\n  "));
            throw new AssertionError("openapi.yaml is not valid:\n  " + causes, e);
        } finally {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }

    /** The validator requires a handler for each media type, although no content is validated here. */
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
    void documented_operations_and_query_parameters_match_the_server() {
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
    void document_marks_exactly_the_administrative_operations_as_secured() {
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
    void references_resolve_and_operation_ids_are_unique() {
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
        resolveAll(document);
    }

    private static void resolveAll(Object any) {
        if (any instanceof JsonObject object) {
            assertThat(object.getMap())
                    .as("an unquoted comma has split a YAML string")
                    .doesNotContainValue(null);
            resolve(object);
            object.forEach(field -> resolveAll(field.getValue()));
        } else if (any instanceof JsonArray array) {
            array.forEach(OpenApiTest::resolveAll);
        }
    }
}
