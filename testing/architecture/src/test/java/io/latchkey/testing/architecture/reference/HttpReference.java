package io.latchkey.testing.architecture.reference;

import static io.latchkey.testing.architecture.reference.Page.code;
import static io.latchkey.testing.architecture.reference.Page.prose;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Generates the endpoint reference from the OpenAPI specification. */
final class HttpReference {
    private static final String SPECIFICATION = "config-center-server/src/main/resources/openapi.yaml";

    private final JsonNode api;
    private final Page page = new Page("HTTP endpoint reference", "openapi.yaml");

    private HttpReference(JsonNode api) {
        this.api = api;
    }

    static String generate() throws IOException {
        return new HttpReference(Page.yaml(Repository.ROOT.resolve(SPECIFICATION))).render();
    }

    private String render() {
        page.block("""
                [Using the HTTP API](../use/http-api.md) explains authentication, conventions and [errors](../use/http-api.md#errors).
                The [OpenAPI specification](../../%s) has the full request and
                response schemas, and [Security](../run/security.md#required-permissions) lists the required permissions.
                """.formatted(SPECIFICATION));
        List<Operation> operations = new ArrayList<>();
        for (Map.Entry<String, JsonNode> path : api.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                if (method.getValue().has("responses")) {
                    String name = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
                    operations.add(new Operation(name, path.getValue(), method.getValue()));
                }
            }
        }
        for (String tag : operations.stream().map(Operation::tag).distinct().toList()) {
            page.block("## " + Character.toUpperCase(tag.charAt(0)) + tag.substring(1));
            operations.stream().filter(each -> each.tag().equals(tag)).forEach(this::describe);
        }
        return page.toString();
    }

    private record Operation(String name, JsonNode path, JsonNode definition) {
        String tag() {
            return definition.required("tags").required(0).asText();
        }
    }

    private void describe(Operation operation) {
        JsonNode definition = operation.definition();
        page.block("### " + code(operation.name()));
        page.block(prose(definition.required("summary").asText()) + ".");
        if (definition.has("description")) {
            page.block(definition.get("description").asText());
        }
        page.table(List.of("Parameter", "In", "Description"), parameters(operation));
        List<List<String>> responses = new ArrayList<>();
        for (Map.Entry<String, JsonNode> response : definition.get("responses").properties()) {
            if (!response.getKey().equals("default")) {
                responses.add(List.of(response.getKey(), description(response.getValue())));
            }
        }
        page.table(List.of("Status", "Response"), responses);
    }

    private List<List<String>> parameters(Operation operation) {
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode owner : List.of(operation.path(), operation.definition())) {
            for (JsonNode reference : owner.path("parameters")) {
                JsonNode parameter = resolve(reference);
                String name = name(
                        parameter.get("name").asText(),
                        parameter.path("required").asBoolean());
                rows.add(List.of(name, parameter.get("in").asText(), description(parameter)));
            }
        }
        JsonNode body = resolve(operation.definition().path("requestBody"));
        JsonNode schema = resolve(body.path("content").path("application/json").path("schema"));
        List<String> required = new ArrayList<>();
        schema.path("required").forEach(field -> required.add(field.asText()));
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            String name = name(field.getKey(), required.contains(field.getKey()));
            rows.add(List.of(name, "JSON body", description(field.getValue())));
        }
        return rows;
    }

    private static String name(String name, boolean required) {
        return code(name) + (required ? " (required)" : "");
    }

    private String description(JsonNode node) {
        return prose((node.has("description") ? node : resolve(node))
                .path("description")
                .asText());
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? api.requiredAt(node.get("$ref").asText().substring(1)) : node;
    }
}
