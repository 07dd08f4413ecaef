package io.latchkey.testing.architecture.reference;

import static io.latchkey.testing.architecture.reference.Page.code;
import static io.latchkey.testing.architecture.reference.Page.prose;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Generates the endpoint reference from the OpenAPI specification. */
final class HttpReference {
    private static final String SPECIFICATION = "config-center-server/src/main/resources/openapi.yaml";

    /** A parameter or error that this many operations share is described once. */
    private static final int COMMON = 6;

    private static final List<String> PARAMETERS = List.of("Parameter", "In", "Values", "Description");
    private static final List<String> RESPONSES = List.of("Status", "Response");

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
                [Using the HTTP API](../use/http-api.md) explains authentication, conventions and [errors](http-conventions.md#errors).
                The [OpenAPI specification](../../%s) has the full request and
                response schemas. The example responses omit some fields. If authentication is enabled, add
                `-H "Authorization: Bearer $TOKEN"` to the example requests.

                ## Permissions

                Once authentication is enabled, the caller of an operation must have a [role](access-control.md#roles-and-permissions-rbac) whose rules
                cover the permission shown. `NS`, `KEY` and `NAME` stand for the namespace, key and lock or election of the request.

                - Lists and searches return only the items that the caller can read. A list of keys requires `read` on at least one key.
                - In a namespace with [reviews](../use/reviews.md), a change also requires approval.
                - `/app` stands for the znode that is written, whose ACL also applies. The source of a copy must be readable.
                """.formatted(SPECIFICATION));
        List<Operation> operations = new ArrayList<>();
        for (Map.Entry<String, JsonNode> path : api.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
                if (method.getValue().has("responses")) {
                    String verb = method.getKey().toUpperCase(Locale.ROOT);
                    operations.add(new Operation(verb, path.getKey(), path.getValue(), method.getValue()));
                }
            }
        }
        CommonRows parameters = new CommonRows(
                operations.stream().flatMap(each -> parameters(each).stream()),
                COMMON,
                row -> row.get(0).split(" ")[0]);
        CommonRows errors = new CommonRows(
                operations.stream()
                        .flatMap(each -> responses(each).stream())
                        .filter(row -> row.get(0).compareTo("400") >= 0),
                COMMON,
                row -> row.get(0));
        page.block("## Common parameters");
        page.block("Each operation lists the common parameters and errors that apply to it.");
        page.table(PARAMETERS, parameters.all());
        page.block("## Common errors");
        page.table(RESPONSES, errors.all());
        for (String tag : operations.stream().map(Operation::tag).distinct().toList()) {
            page.block("## " + Character.toUpperCase(tag.charAt(0)) + tag.substring(1));
            operations.stream()
                    .filter(each -> each.tag().equals(tag))
                    .forEach(each -> describe(each, parameters, errors));
        }
        return page.toString();
    }

    private record Operation(String method, String template, JsonNode path, JsonNode definition) {
        String name() {
            return method + " " + template;
        }

        String tag() {
            return definition.required("tags").required(0).asText();
        }
    }

    private void describe(Operation operation, CommonRows commonParameters, CommonRows commonErrors) {
        JsonNode definition = operation.definition();
        page.block("### " + code(operation.name()));
        page.block(prose(definition.required("summary").asText()) + ".");
        if (definition.has("description")) {
            page.block(definition.get("description").asText());
        }
        if (definition.required("summary").asText().startsWith("Same as ")) {
            return;
        }
        page.block(
                "Permission: " + permission(definition.required("x-permission").asText()) + ".");
        List<List<String>> parameters = parameters(operation);
        page.table(PARAMETERS, commonParameters.without(parameters));
        // The heading already shows the parameters of the path.
        List<List<String>> outsidePath =
                parameters.stream().filter(row -> !row.get(1).equals("path")).toList();
        refer("[Common parameters](#common-parameters)", commonParameters.namesIn(outsidePath));
        List<List<String>> responses = commonErrors.without(responses(operation));
        if (responses.size() == 1) {
            page.block("Response " + String.join(": ", responses.getFirst()) + ".");
        } else {
            page.table(RESPONSES, responses);
        }
        refer("[Common errors](#common-errors)", commonErrors.namesIn(responses(operation)));
        if (definition.has("x-example")) {
            example(operation.method(), definition.get("x-example"));
        }
    }

    private void refer(String link, List<String> names) {
        if (!names.isEmpty()) {
            page.block(link + ": " + String.join(", ", names) + ".");
        }
    }

    private List<List<String>> responses(Operation operation) {
        return operation
                .definition()
                .get("responses")
                .propertyStream()
                .filter(response -> !response.getKey().equals("default"))
                .map(response -> List.of(response.getKey(), description(response.getValue())))
                .toList();
    }

    private static String permission(String permission) {
        return switch (permission) {
            case "none" -> "none, not even authentication";
            case "authenticated" -> "any authenticated caller";
            case "admin" -> "the role `admin`";
            default -> code(permission);
        };
    }

    private void example(String method, JsonNode example) {
        List<String> lines = new ArrayList<>();
        String url = "'http://localhost:8080" + example.required("url").asText() + "'";
        lines.add(method.equals("GET") ? "curl " + url : "curl -X " + method + " " + url);
        for (Map.Entry<String, JsonNode> header : example.path("headers").properties()) {
            lines.add("-H '" + header.getKey() + ": " + header.getValue().asText() + "'");
        }
        if (example.has("body")) {
            lines.add("-d '" + example.get("body").asText().replace("\n", "\n      ") + "'");
        }
        page.block("Example, which returns " + example.required("status").asInt() + ":");
        page.block("```sh\n" + String.join(" \\\n  ", lines) + "\n```");
        if (example.has("response")) {
            page.block("```json\n" + example.get("response").asText() + "\n```");
        }
    }

    private List<List<String>> parameters(Operation operation) {
        List<List<String>> rows = new ArrayList<>();
        for (JsonNode owner : List.of(operation.path(), operation.definition())) {
            for (JsonNode reference : owner.path("parameters")) {
                JsonNode parameter = resolve(reference);
                if (parameter.path("deprecated").asBoolean()) {
                    continue;
                }
                String name = name(
                        parameter.get("name").asText(),
                        parameter.path("required").asBoolean());
                rows.add(row(name, parameter.get("in").asText(), description(parameter), parameter.path("schema")));
            }
        }
        JsonNode body = resolve(operation.definition().path("requestBody"));
        addFields(resolve(body.path("content").path("application/json").path("schema")), rows);
        for (List<String> row : rows) {
            assertThat(row.get(3))
                    .as("parameter %s of %s must have a description in openapi.yaml", row.get(0), operation.name())
                    .isNotBlank();
        }
        return rows;
    }

    private void addFields(JsonNode schema, List<List<String>> rows) {
        schema.path("allOf").forEach(part -> addFields(resolve(part), rows));
        List<String> required = new ArrayList<>();
        schema.path("required").forEach(field -> required.add(field.asText()));
        for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
            String name = name(field.getKey(), required.contains(field.getKey()));
            rows.add(row(name, "JSON body", description(field.getValue()), field.getValue()));
        }
    }

    private List<String> row(String name, String place, String description, JsonNode schema) {
        return List.of(name, place, values(resolve(schema)), description);
    }

    /** Describes the type, range and default of a parameter. */
    private String values(JsonNode schema) {
        List<String> choices = new ArrayList<>();
        if (schema.has("enum")) {
            schema.get("enum").forEach(value -> choices.add(code(value.asText())));
        } else if (schema.path("type").isTextual()) {
            choices.add(schema.get("type").asText());
        } else {
            schema.path("type").forEach(type -> choices.add(type.asText()));
            schema.path("oneOf").forEach(choice -> choices.add(values(resolve(choice))));
        }
        String text = choices.stream().distinct().collect(Collectors.joining(" or "));
        if (schema.has("minimum") && schema.has("maximum")) {
            text += ", " + schema.get("minimum") + " to " + schema.get("maximum");
        }
        return schema.has("default")
                ? text + ", default " + code(schema.get("default").asText())
                : text;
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
