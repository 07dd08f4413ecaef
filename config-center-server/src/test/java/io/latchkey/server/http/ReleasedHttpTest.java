package io.latchkey.server.http;

import io.latchkey.testing.api.ApiBaseline;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Clients that were written for an earlier server keep working. */
class ReleasedHttpTest {
    @Test
    void released_http_api_is_still_supported() throws IOException {
        ApiBaseline.check("http", new ApiSurface(Path.of("src/main/resources/openapi.yaml")).lines);
    }

    /** The API that a document describes, as one line for each operation, parameter and field. */
    static final class ApiSurface {
        final SortedSet<String> lines = new TreeSet<>();
        private final JsonObject document;

        ApiSurface(Path openApi) throws IOException {
            document = OpenApiDocument.parse(Files.readString(openApi));
            JsonObject paths = document.getJsonObject("paths");
            for (String path : paths.fieldNames()) {
                JsonObject item = paths.getJsonObject(path);
                for (String method : item.fieldNames()) {
                    if (item.getValue(method) instanceof JsonObject operation && operation.containsKey("operationId")) {
                        String name = method.toUpperCase(Locale.ROOT) + " " + path;
                        lines.add(name);
                        parameters(name, item);
                        parameters(name, operation);
                        content(name + " body", operation.getJsonObject("requestBody"), true);
                        operation
                                .getJsonObject("responses")
                                .forEach(response -> content(
                                        response.getKey().equals("default") ? "problem" : name + " answers",
                                        (JsonObject) response.getValue(),
                                        false));
                    }
                }
            }
        }

        private void parameters(String operation, JsonObject from) {
            for (Object each : from.getJsonArray("parameters", new JsonArray())) {
                JsonObject parameter = resolve((JsonObject) each);
                String name = parameter.getString("in") + " " + parameter.getString("name");
                lines.add(operation + " with " + name);
                if (parameter.getBoolean("required", false)) {
                    lines.add(operation + ApiBaseline.NEEDS + name);
                }
            }
        }

        private void content(String at, JsonObject reference, boolean inRequest) {
            JsonObject content = reference == null ? null : resolve(reference).getJsonObject("content");
            if (content != null) {
                content.forEach(type -> {
                    lines.add(at + " " + type.getKey());
                    schema(at, ((JsonObject) type.getValue()).getValue("schema"), inRequest);
                });
            }
        }

        /** @param inRequest whether the schema describes a request instead of a response */
        private void schema(String at, Object any, boolean inRequest) {
            if (!(any instanceof JsonObject reference)) {
                return;
            }
            JsonObject schema = resolve(reference);
            for (String several : List.of("allOf", "oneOf", "anyOf")) {
                schema.getJsonArray(several, new JsonArray()).forEach(one -> schema(at, one, inRequest));
            }
            schema(at + "[]", schema.getValue("items"), inRequest);
            schema(at + " *", schema.getValue("additionalProperties"), inRequest);
            schema.getJsonObject("properties", new JsonObject()).forEach(property -> {
                String field = at + " " + property.getKey();
                lines.add(field);
                schema(field, property.getValue(), inRequest);
            });
            if (inRequest) {
                lines.add(at);
                schema.getJsonArray("required", new JsonArray())
                        .forEach(name -> lines.add(at + ApiBaseline.NEEDS + name));
            }
        }

        private JsonObject resolve(JsonObject object) {
            String reference = object.getString("$ref");
            if (reference == null) {
                return object;
            }
            JsonObject at = document;
            for (String part : reference.substring(2).split("/")) {
                at = at.getJsonObject(part);
            }
            return resolve(at);
        }
    }
}
