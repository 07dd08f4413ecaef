package io.latchkey.server.http;

import static io.latchkey.server.http.OpenApiDocument.resolve;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.Message;
import io.latchkey.server.api.MessageType;
import io.latchkey.server.api.MessageType.Field;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares every record under {@code io.latchkey.server.api} with its schema in openapi.yaml. */
class OpenApiMessagesTest {
    /** EndedRolloutReport adds this field to the response of any write. */
    private static final String ENDED_ROLLOUTS = "endedRollouts";

    /** Its responses are those of ZooKeeper's AdminServer. */
    private static final String ZOOKEEPER_COMMAND = "runCommand";

    private final Set<String> mismatches = new TreeSet<>();
    private final Set<Class<?>> checked = new HashSet<>();
    private final Set<List<Object>> compared = new HashSet<>();
    /** The properties of the schemas that have a record. */
    private final Set<Map<String, JsonObject>> typed = new HashSet<>();

    /** A schema with its references and {@code allOf} parts merged. */
    private static final class Schema {
        final Set<Object> types = new HashSet<>();
        final Set<Object> required = new HashSet<>();
        final Set<Object> constants = new HashSet<>();
        final List<Schema> choices = new ArrayList<>();
        final Map<String, JsonObject> properties = new LinkedHashMap<>();
        final JsonObject keywords = new JsonObject();

        Schema(JsonObject source) {
            add(source);
        }

        /** Returns the schema for a record that stands for any of several forms. */
        static Schema union(List<Schema> forms) {
            Schema union = new Schema(new JsonObject());
            union.required.addAll(forms.getFirst().required);
            forms.forEach(form -> {
                union.properties.putAll(form.properties);
                union.required.retainAll(form.required);
            });
            return union;
        }

        private void add(JsonObject reference) {
            JsonObject source = resolve(reference);
            keywords.mergeIn(source);
            list(source, "allOf").forEach(part -> add((JsonObject) part));
            list(source, "type").forEach(types::add);
            list(source, "required").forEach(required::add);
            list(source, "enum").forEach(constants::add);
            source.getJsonObject("properties", new JsonObject())
                    .forEach(field -> properties.put(field.getKey(), (JsonObject) field.getValue()));
            JsonArray alternatives = list(source, "oneOf");
            boolean orNull = alternatives.contains(Map.of("type", "null"));
            alternatives.forEach(choice -> {
                if (orNull) {
                    add((JsonObject) choice);
                } else {
                    choices.add(new Schema((JsonObject) choice));
                }
            });
        }

        private static JsonArray list(JsonObject source, String keyword) {
            Object value = source.getValue(keyword);
            return value instanceof JsonArray array ? array : value == null ? new JsonArray() : JsonArray.of(value);
        }
    }

    @Test
    void records_match_their_schemas() throws Exception {
        List<Class<?>> records = records();
        for (Class<?> type : records) {
            Message message = type.getAnnotation(Message.class);
            if (message == null) {
                continue;
            }
            for (String id : message.request()) {
                compareBody(type, id, bodies(operation(id), true), true);
            }
            for (String id : message.response()) {
                compareBody(type, id, bodies(operation(id), false), false);
            }
            for (String name : message.schema()) {
                compareBody(type, name, List.of(JsonObject.of("$ref", "#/components/schemas/" + name)), false);
            }
        }
        records.stream()
                .filter(type -> !checked.contains(type))
                .forEach(type -> mismatches.add(type.getName() + " needs @Message, or a place in such a record"));

        for (OpenApiDocument.Operation operation : OpenApiDocument.operations()) {
            String id = operation.definition().getString("operationId");
            for (boolean request : List.of(true, false)) {
                List<Map<String, JsonObject>> forms = bodies(operation.definition(), request).stream()
                        .map(body -> new Schema(body).properties)
                        .filter(properties -> !properties.isEmpty())
                        .toList();
                if (!forms.isEmpty() && forms.stream().noneMatch(typed::contains) && !id.equals(ZOOKEEPER_COMMAND)) {
                    mismatches.add(id + " has no record for its " + (request ? "request" : "response"));
                }
            }
        }

        assertThat(String.join("\n", mismatches)).isEmpty();
    }

    private static List<Class<?>> records() throws Exception {
        Path root = Path.of(Message.class.getResource("Message.class").toURI()).getParent();
        List<Class<?>> records = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                String name = root.relativize(file).toString().replace(".class", "");
                Class<?> type = Class.forName(Message.class.getPackageName() + "." + name.replaceAll("[/\\\\]", "."));
                if (type.isRecord() && type.getNestHost() != MessageType.class) {
                    records.add(type);
                }
            }
        }
        return records;
    }

    private static JsonObject operation(String id) {
        return OpenApiDocument.operations().stream()
                .map(OpenApiDocument.Operation::definition)
                .filter(operation -> id.equals(operation.getString("operationId")))
                .findAny()
                .orElseThrow(() -> new AssertionError("openapi.yaml has no operation " + id));
    }

    /** Returns the JSON schemas of the request, or of the successful responses. */
    private static List<JsonObject> bodies(JsonObject operation, boolean request) {
        JsonObject responses = operation.getJsonObject("responses");
        Stream<JsonObject> messages = request
                ? Stream.ofNullable(operation.getJsonObject("requestBody"))
                : responses.fieldNames().stream()
                        .filter(status -> status.startsWith("2"))
                        .map(responses::getJsonObject);
        return messages.flatMap(message -> Stream.ofNullable(resolve(message).getJsonObject("content")))
                .flatMap(content -> Stream.ofNullable(content.getJsonObject("application/json")))
                .flatMap(media -> Stream.ofNullable(media.getJsonObject("schema")))
                .toList();
    }

    /** If an operation has several forms, the record is compared with the most similar one, or with their union. */
    private void compareBody(Class<?> type, String id, List<JsonObject> bodies, boolean request) {
        Set<String> names = MessageType.of(type).fields().keySet();
        List<Schema> forms = bodies.stream()
                .map(Schema::new)
                .flatMap(schema -> schema.choices.isEmpty() ? Stream.of(schema) : schema.choices.stream())
                .toList();
        assertThat(forms).as("the JSON bodies of " + id).isNotEmpty();
        Schema closest = Stream.concat(forms.stream(), Stream.of(Schema.union(forms)))
                .min(Comparator.comparingLong(schema -> schema.properties.size()
                        - 2
                                * names.stream()
                                        .filter(schema.properties::containsKey)
                                        .count()))
                .orElseThrow();
        compareRecord(type, closest, request);
    }

    private void compareRecord(Class<?> type, Schema schema, boolean request) {
        typed.add(schema.properties);
        if (!compared.add(List.of(type, schema.properties, schema.required, request))) {
            return;
        }
        for (String name : schema.properties.keySet()) {
            if (!MessageType.of(type).fields().containsKey(name) && !name.equals(ENDED_ROLLOUTS)) {
                mismatches.add(type.getSimpleName() + "." + name + " is documented, but not in the record");
            }
        }
        compareFields(type, schema, request, false);
    }

    /** @param optional whether the record is inlined and may be absent as a whole */
    private void compareFields(Class<?> type, Schema schema, boolean request, boolean optional) {
        checked.add(type);
        for (Field field : MessageType.of(type).components()) {
            String where = type.getSimpleName() + "." + field.name();
            if (field.inline()) {
                boolean mayBeAbsent =
                        optional || field.nullable() || field.alternatives().size() > 1;
                field.alternatives().forEach(part -> compareFields(part, schema, request, mayBeAbsent));
                continue;
            } else if (!schema.properties.containsKey(field.name())) {
                mismatches.add(where + " is not documented");
                continue;
            }
            Schema property = new Schema(schema.properties.get(field.name()));
            boolean required = !optional && field.isRequired();
            boolean alwaysWritten = required || (!optional && field.writeNull());
            if (schema.required.contains(field.name()) ? !alwaysWritten : required) {
                mismatches.add(where + " is required only in " + (required ? "the record" : "openapi.yaml"));
            }
            boolean allowsNull = field.writeNull() || rawType(field.type()) == Optional.class;
            if (allowsNull != property.types.contains("null") && !property.types.isEmpty()) {
                mismatches.add(where + " may be null only in " + (allowsNull ? "the record" : "openapi.yaml"));
            }
            compareType(where, field.type(), property, request);
        }
    }

    private void compareType(String where, Type type, Schema schema, boolean request) {
        Class<?> raw = rawType(type);
        String expected = raw.isRecord()
                ? "object"
                : raw.isEnum()
                        ? "string"
                        : switch (raw.getSimpleName()) {
                            case "String" -> "string";
                            case "boolean", "Boolean" -> "boolean";
                            case "int", "Integer", "long", "Long" -> "integer";
                            case "double", "Double" -> "number";
                            case "List" -> "array";
                            case "Map" -> "object";
                            default -> raw.getSimpleName();
                        };
        if (raw == Optional.class) {
            compareType(where, lastArgument(type), schema, request);
        } else if (raw == Object.class) {
            if (!schema.properties.isEmpty() || schema.types.equals(Set.of("string"))) {
                mismatches.add(where + " needs a type other than Object");
            }
        } else if (!schema.types.contains(expected)) {
            mismatches.add(where + " is " + expected + " in the record, but " + schema.types + " in openapi.yaml");
        } else if (raw.isRecord()) {
            compareRecord(raw, schema, request);
        } else if (raw == List.class) {
            compareType(where + "[]", lastArgument(type), child(schema, "items"), request);
        } else if (raw == Map.class && !schema.properties.isEmpty()) {
            mismatches.add(where + " has documented fields, so it must be a record");
        } else if (raw == Map.class) {
            compareType(where + "{}", lastArgument(type), child(schema, "additionalProperties"), request);
        } else if ((raw == int.class || raw == Integer.class) && "int64".equals(schema.keywords.getString("format"))) {
            mismatches.add(where + " must be a long");
        } else if (raw.isEnum()) {
            List<String> constants =
                    Arrays.stream(raw.getEnumConstants()).map(Object::toString).toList();
            schema.constants.remove(null);
            if (!schema.constants.equals(Set.copyOf(constants))) {
                mismatches.add(
                        where + " has the values " + constants + ", but " + schema.constants + " are documented");
            }
        }
    }

    private static Schema child(Schema schema, String keyword) {
        return new Schema(schema.keywords.getValue(keyword) instanceof JsonObject child ? child : new JsonObject());
    }

    private static Class<?> rawType(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type lastArgument(Type type) {
        return List.of(((ParameterizedType) type).getActualTypeArguments()).getLast();
    }
}
