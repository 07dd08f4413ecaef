package io.latchkey.testing.e2e;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.latchkey.testing.e2e.ExtremeDocuments.Document;
import io.latchkey.testing.e2e.HttpRequests.Operation;
import io.latchkey.testing.e2e.RequestType.Sample;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Derives the widest, deepest and longest inputs of an operation from the OpenAPI document. Each request is the usual one
 * of {@link HttpRequests} with one part at its extreme.
 *
 * @param bodyBytesMax the longest body that the operation accepts
 * @param reviewRequests the ID of the review request in each namespace of {@link ExtremeData}
 */
record ExtremeRequests(
        HttpRequests api, Operation operation, Sample sample, int bodyBytesMax, Map<String, String> reviewRequests) {
    /** The limit for a heap of 128 MiB, less the rest of the body. */
    private static final int JSON_VALUES_MAX = 130_000;

    private static final int STRING_LENGTH_MAX = 1_400_000;
    private static final int NAME_LENGTH = 4_000;
    private static final int URL_LENGTH = 39_000;
    private static final int HEADER_LENGTH = 15_000;

    /** Many limits are not in the schema, such as that of a release. This fraction of the longest body satisfies them. */
    private static final int FRACTION = 11;

    private static final Set<String> DOCUMENT_FIELDS =
            Set.of("value", "valueBase64", "contentBase64", "before", "after");
    private static final Set<String> DOCUMENT_NAME_FIELDS = Set.of("key", "fileName");

    /** These validate values with the same code as {@code putKey}, so they receive only {@link #FEW_DOCUMENTS}. */
    private static final Set<String> LIKE_PUT_KEY = Set.of(
            "putValue",
            "saveDraft",
            "writeZnode",
            "publishRelease",
            "saveDrafts",
            "startGrayRelease",
            "startRollout",
            "putToOtherCluster");

    private static final Set<String> FEW_DOCUMENTS =
            Set.of("laughs.yaml", "ambiguous.yaml", "tables.toml", "controls.properties");

    /** Without these, the operations in {@link HttpRequests#DEFUSED} are rejected, and the server connects to no host. */
    private static final Set<String> OMITTED_FIELDS = Set.of("address", "url", "remove", "old");

    /** @param shape which part is extreme, and how */
    record Request(String shape, Supplier<byte[]> bytes) {}

    /**
     * @param value creates distinct values for the elements of a collection
     * @param repeatable whether the value is small enough to be each element of a collection
     */
    private record Variant(String shape, IntFunction<Object> value, boolean repeatable) {
        Variant under(String name, UnaryOperator<Object> container) {
            return new Variant(name + shape, i -> container.apply(value.apply(i)), repeatable);
        }
    }

    List<Request> all() {
        List<Request> all = new ArrayList<>();
        all.add(request("maximum numbers", maximumNumbers(), this::usualBody));
        if (operation.template().contains("{namespace}")) {
            ExtremeData.NAMESPACE_NAMES.forEach(namespace -> all.addAll(stored(namespace)));
        }
        operation.parameters().forEach(parameter -> all.addAll(parameter(parameter)));
        if (operation.hasJsonBody()) {
            for (JsonObject usual : usualBodies()) {
                for (Variant variant : members(operation.schema(), i -> usual.copy())) {
                    // A document is parsed in the same way whichever format is requested.
                    String format = usual.getString("format", "");
                    if (format.isEmpty()
                            || format.equals("json")
                            || !variant.shape().matches(".*: \\w+\\.\\w+")) {
                        all.add(request(
                                "body" + variant.shape() + " " + format,
                                Map.of(),
                                () -> Json.encode(variant.value().apply(0))));
                    }
                }
            }
            all.add(request("body: deep", Map.of(), () -> "{\"a\":".repeat(100_000)));
            all.add(request("body: long", Map.of(), () -> "{\"a\":\"" + "x".repeat(bodyBytesMax - 10) + "\"}"));
            all.add(request("body: wide", Map.of(), () -> "{\"a\":[" + "{},".repeat(JSON_VALUES_MAX / 2) + "1]}"));
        } else if (!operation.type().isEmpty()) {
            for (Document document : documents(true)) {
                String path = "/config/" + ExtremeData.SCRATCH + "/" + document.name();
                all.add(request(
                        "body: " + document.name(), Map.of("key", document.name(), "path", path), document.text()));
            }
        }
        return all;
    }

    private List<Document> documents(boolean all) {
        return ExtremeDocuments.ALL.stream()
                .filter(each ->
                        (all && !LIKE_PUT_KEY.contains(operation.name())) || FEW_DOCUMENTS.contains(each.name()))
                .toList();
    }

    private Request request(String shape, Map<String, String> parameters, Supplier<String> body) {
        Map<String, String> given = new HashMap<>(Map.of("namespace", ExtremeData.SCRATCH, "waitMs", "0"));
        given.putAll(parameters);
        return new Request(
                shape.strip(),
                () -> HttpRequests.request(
                        operation, HttpRequests.target(operation, sample, given), sample, body.get()));
    }

    private String usualBody() {
        return operation.hasJsonBody() ? usualBodies().get(0).encode() : sample.value();
    }

    /** Returns one body for each format, if the operation requires one. */
    private List<JsonObject> usualBodies() {
        JsonObject body = api.body(operation, sample);
        body.fieldNames().removeAll(OMITTED_FIELDS);
        body.getMap().replace("waitMs", 0);
        return body.containsKey("format")
                ? api.resolve(properties(operation.schema()).getJsonObject("format")).getJsonArray("enum").stream()
                        .map(format -> body.copy().put("format", format))
                        .toList()
                : List.of(body);
    }

    private Map<String, String> maximumNumbers() {
        Map<String, String> numbers = new HashMap<>();
        for (JsonObject parameter : operation.parameters()) {
            JsonObject schema = api.resolve(parameter.getJsonObject("schema"));
            if (schema.containsKey("maximum") && !parameter.getString("name").equals("waitMs")) {
                numbers.put(
                        parameter.getString("name"), schema.getValue("maximum").toString());
            }
        }
        return numbers;
    }

    private List<Request> stored(String namespace) {
        Map<String, String> given = maximumNumbers();
        given.putAll(Map.of("namespace", namespace, "release", String.valueOf(ExtremeData.RELEASE), "number", "1"));
        if (operation.template().contains("{key}") || operation.template().matches(".*/(value|history|rollback)")) {
            given.put("key", ExtremeData.KEY);
        }
        Map<String, String> earlier = new HashMap<>(given);
        earlier.putAll(Map.of("at", "6", ExtremeData.REQUEST, reviewRequests.getOrDefault(namespace, "none")));
        return List.of(
                request("stored " + namespace, given, this::usualBody),
                request(
                        "stored " + namespace + " in detail",
                        earlier,
                        () -> operation.hasJsonBody() ? storedBody() : sample.value()));
    }

    /** Refers to stored values instead of supplying them, where the operation allows that. */
    private String storedBody() {
        JsonObject properties = properties(operation.schema());
        JsonObject body = usualBodies().get(0);
        if (properties.containsKey("drafts") && body.containsKey("changes")) {
            return JsonObject.of("drafts", true).encode();
        }
        body.getMap().replace("at", "6");
        return (properties.containsKey("split") ? body.put("split", true) : body).encode();
    }

    private List<Request> parameter(JsonObject parameter) {
        String name = parameter.getString("name");
        if (parameter.getString("in").equals("header")) {
            Supplier<byte[]> usual = request("", Map.of(), this::usualBody).bytes();
            String header = "\r\n" + name + ": " + "\"1\",".repeat(HEADER_LENGTH / 4) + "\r\n";
            return List.of(new Request(
                    name + ": longest",
                    () -> new String(usual.get(), ISO_8859_1)
                            .replaceFirst("\r\n", header)
                            .getBytes(ISO_8859_1)));
        }
        List<Variant> variants = new ArrayList<>(names());
        variants.add(new Variant(": longest", i -> "9".repeat(URL_LENGTH), false));
        String prefix = name.equals("path") ? "/" : "";
        return variants.stream()
                .map(variant -> request(
                        name + variant.shape(),
                        Map.of(name, prefix + variant.value().apply(0)),
                        this::usualBody))
                .toList();
    }

    private static List<Variant> names() {
        return List.of(
                new Variant(": long", i -> "k" + i + "x".repeat(NAME_LENGTH), true),
                new Variant(": deep", i -> "k" + i + "/a".repeat(NAME_LENGTH / 2), true),
                new Variant(": dotted", i -> "k" + i + ".a".repeat(32), true));
    }

    private JsonObject properties(JsonObject schema) {
        JsonObject all = new JsonObject().mergeIn(schema.getJsonObject("properties", new JsonObject()));
        schema.getJsonArray("allOf", new JsonArray())
                .forEach(part -> all.mergeIn(properties(api.resolve((JsonObject) part))));
        return all;
    }

    /** Returns the variants of each property, within an otherwise usual object. */
    private List<Variant> members(JsonObject schema, IntFunction<JsonObject> usual) {
        List<Variant> all = new ArrayList<>();
        JsonObject properties = properties(schema);
        for (String name : properties.fieldNames()) {
            if (OMITTED_FIELDS.contains(name)) {
                continue;
            }
            for (Variant variant : variants(properties.getJsonObject(name))) {
                all.add(new Variant(
                        "." + name + variant.shape(),
                        i -> with(usual.apply(i), name, variant.value().apply(i)),
                        variant.repeatable()));
            }
            // The fields of a change are alternative encodings of one document, and the other fields name it.
            boolean alternative = name.equals("valueBase64") && properties.containsKey("value");
            if (DOCUMENT_FIELDS.contains(name) && !alternative) {
                for (Document document : documents(!name.equals("before"))) {
                    all.add(new Variant(
                            "." + name + ": " + document.name(),
                            i -> withDocument(usual.apply(i), name, document),
                            false));
                }
            }
        }
        return all;
    }

    private static JsonObject with(JsonObject object, String name, Object value) {
        if (name.equals("valueBase64")) {
            object.remove("value");
        }
        return object.put(name, value);
    }

    private static JsonObject withDocument(JsonObject object, String field, Document document) {
        DOCUMENT_NAME_FIELDS.forEach(name -> object.getMap().replace(name, document.name()));
        // JSON needs six bytes for a control character, so the longest such value does not fit in a body.
        String text = document.text().get();
        return with(
                object,
                field,
                field.endsWith("Base64")
                        ? Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1))
                        : text.contains("\1") ? text.substring(0, text.length() / 2) : text);
    }

    private List<Variant> variants(JsonObject reference) {
        JsonObject schema = api.resolve(reference);
        List<Variant> all = new ArrayList<>();
        schema.getJsonArray("oneOf", new JsonArray()).forEach(choice -> all.addAll(variants((JsonObject) choice)));
        String type = String.valueOf(schema.getValue("type"));
        if (type.contains("string") && !schema.containsKey("enum")) {
            int length = schema.getInteger("maxLength", Math.min(STRING_LENGTH_MAX, bodyBytesMax - 1_000));
            all.add(new Variant(
                    ": longest", i -> ("k" + i + "x".repeat(length)).substring(0, length), length <= NAME_LENGTH));
            all.addAll(length > NAME_LENGTH ? names() : List.of());
        } else if (type.equals("array")) {
            all.addAll(arrays(schema));
        } else if (schema.getValue("additionalProperties") instanceof JsonObject values) {
            all.addAll(maps(values));
        } else if (!properties(schema).isEmpty()) {
            all.addAll(members(schema, i -> (JsonObject) usual(schema, i)));
        } else if (type.equals("object")) {
            all.add(new Variant(
                    ": deep", i -> new JsonObject("{\"const\":".repeat(990) + "1" + "}".repeat(990)), false));
            all.add(new Variant(
                    ": wide", i -> JsonObject.of("anyOf", array(JSON_VALUES_MAX / 2, any -> new JsonObject())), false));
        }
        return all;
    }

    private Object usual(JsonObject reference, int number) {
        JsonObject schema = api.resolve(reference);
        Object value =
                api.generate("", schema, new Sample(number, "k" + number, "1", sample.token(), sample.lease(), 0));
        if (value instanceof JsonObject object) {
            object.fieldNames().removeAll(OMITTED_FIELDS);
        }
        return value instanceof String ? "k" + number : value;
    }

    private List<Variant> arrays(JsonObject schema) {
        JsonObject items = schema.getJsonObject("items");
        List<Variant> all = new ArrayList<>();
        List<Variant> elements = new ArrayList<>(variants(items));
        elements.add(new Variant(": usual", i -> usual(items, i), true));
        for (Variant element : elements) {
            if (!element.repeatable()) {
                all.add(element.under("[]", value -> new JsonArray().add(value)));
                continue;
            }
            for (int count :
                    counts(element.value().apply(JSON_VALUES_MAX), schema.getInteger("maxItems", Integer.MAX_VALUE))) {
                all.add(new Variant("[" + count + "]" + element.shape(), i -> array(count, element.value()), false));
            }
        }
        return all;
    }

    private List<Variant> maps(JsonObject values) {
        List<Variant> all = new ArrayList<>();
        variants(values)
                .forEach(value -> all.add(new Variant(
                        "{}" + value.shape(),
                        i -> JsonObject.of("*", value.value().apply(i)),
                        false)));
        List<Variant> names = new ArrayList<>(names());
        names.add(new Variant(": usual", i -> "k" + i, true));
        Object value = String.valueOf(api.resolve(values).getValue("type")).contains("integer") ? 1 : usual(values, 0);
        for (Variant name : names) {
            for (int count : counts(List.of(name.value().apply(JSON_VALUES_MAX), value), Integer.MAX_VALUE)) {
                all.add(new Variant(
                        "{" + count + "}" + name.shape(),
                        any -> {
                            JsonObject map = new JsonObject();
                            for (int i = 0; i < count; i++) {
                                map.put(name.value().apply(i).toString(), value);
                            }
                            return map;
                        },
                        false));
            }
        }
        return all;
    }

    /** Returns how many elements like this one fit in a body. */
    private List<Integer> counts(Object element, int declaredMax) {
        String json = Json.encode(element) + ",";
        int values = json.chars()
                .map(c -> c == '{' ? 2 : c == ',' || c == '[' ? 1 : 0)
                .sum();
        int fitting = Math.min((bodyBytesMax - 1_000) / json.length(), JSON_VALUES_MAX / values);
        return declaredMax <= fitting ? List.of(declaredMax) : List.of(fitting, fitting / FRACTION);
    }

    private static JsonArray array(int count, IntFunction<Object> element) {
        JsonArray array = new JsonArray();
        for (int i = 0; i < count; i++) {
            array.add(element.apply(i));
        }
        return array;
    }
}
