package io.latchkey.testing.e2e;

import io.latchkey.testing.e2e.RequestType.Sample;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/**
 * Derives a request for every operation in the OpenAPI document from its parameters and body schema, so a new operation
 * is covered without a change here. The adapters for other configuration centers have no such document and are listed.
 */
final class HttpRequests {
    private static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch");
    private static final String FORM = "application/x-www-form-urlencoded";

    /**
     * These would change the members, revoke the harness's own credentials, or make the server open connections. They
     * are sent without a valid body.
     */
    static final Set<String> DEFUSED =
            Set.of("changeMembers", "replaceMembers", "putMember", "signOut", "changePassword", "addWebhook");

    /** Optional properties that are sent, because they are stored or make a request wait. */
    private static final Set<String> OPTIONAL =
            Set.of("changes", "value", "comment", "description", "owner", "percent", "waitMs", "keys", "roles", "at");

    private final JsonObject document;

    /**
     * An operation of the document, with its references resolved.
     *
     * @param type the content type of the body, or empty if there is none
     */
    record Operation(
            String name, String method, String template, List<JsonObject> parameters, String type, JsonObject schema) {
        boolean hasJsonBody() {
            return type.equals("application/json");
        }
    }

    @SuppressWarnings("unchecked")
    HttpRequests() throws IOException {
        try (InputStream yaml = HttpRequests.class.getResourceAsStream("/openapi.yaml")) {
            Object parsed = new Yaml().load(yaml);
            document = new JsonObject((Map<String, Object>) parsed);
        }
    }

    static List<RequestType> all() throws IOException {
        HttpRequests requests = new HttpRequests();
        List<RequestType> all = new ArrayList<>();
        for (Operation operation : requests.operations()) {
            all.add(new RequestType(operation.name(), true, sample -> requests.encode(operation, sample)));
        }
        String big = Sample.READ_NAMESPACE;
        String nacos = "/nacos/v1/cs/configs";
        all.add(get("spring.environment", s -> "/spring/" + big + "/default"));
        all.add(get("spring.file", s -> "/spring/" + big + "/default/main/" + Sample.LARGE_KEY));
        all.add(get(
                "apollo.configs",
                s -> "/apollo/configs/" + big + "/default/application?label=" + s.text(1_000) + s.number()));
        all.add(get(
                "apollo.notifications",
                s -> "/apollo/notifications/v2?appId=" + big + "&cluster=default&label=" + s.number()
                        + "&notifications="
                        + URLEncoder.encode(
                                "[{\"namespaceName\":\"x" + s.number() + "\",\"notificationId\":-1}]",
                                StandardCharsets.UTF_8)));
        all.add(get("nacos.read", s -> nacos + "?tenant=" + big + "&group=DEFAULT_GROUP&dataId=" + Sample.LARGE_KEY));
        all.add(new RequestType(
                "nacos.publish",
                true,
                s -> request(
                        "POST",
                        nacos,
                        s.token(),
                        FORM,
                        "tenant=" + s.writeNamespace() + "&group=DEFAULT_GROUP&dataId=" + s.name() + "&content="
                                + s.value())));
        all.add(new RequestType(
                "nacos.listen",
                true,
                s -> request(
                        "POST",
                        nacos + "/listener",
                        s.token(),
                        FORM,
                        "Listening-Configs=" + s.name() + "%02DEFAULT_GROUP%02%02" + big + "%01")));
        all.add(get("spring.wide", s -> "/spring/" + Sample.WIDE_NAMESPACE + "/default"));
        all.add(get("apollo.wide", s -> "/apollo/configs/" + Sample.WIDE_NAMESPACE + "/default/application"));
        all.add(get(
                "nacos.search", s -> nacos + "?search=blur&dataId=&group=&pageSize=4&tenant=" + Sample.WIDE_NAMESPACE));
        all.add(get("adminUi", s -> "/"));
        all.add(get("longUri", s -> "/readyz?verbose=" + s.text(35_000)));
        return all;
    }

    private static RequestType get(String name, Function<Sample, String> target) {
        return new RequestType(name, true, sample -> request("GET", target.apply(sample), sample.token(), "", ""));
    }

    static byte[] request(String method, String target, String token, String type, String body) {
        return (method + " " + target
                        + " HTTP/1.1\r\nHost: localhost\r\nLatchkey-Author: harness\r\nLong-Pulling-Timeout: 30000\r\n"
                        + (token.isEmpty() ? "" : "Authorization: Bearer " + token + "\r\n")
                        + (type.isEmpty()
                                ? ""
                                : "Content-Type: " + type + "\r\nContent-Length: " + body.length() + "\r\n")
                        + "\r\n" + body)
                .getBytes(StandardCharsets.ISO_8859_1);
    }

    List<Operation> operations() {
        List<Operation> all = new ArrayList<>();
        JsonObject paths = document.getJsonObject("paths");
        for (String template : paths.fieldNames()) {
            JsonObject item = paths.getJsonObject(template);
            for (String method : item.fieldNames()) {
                if (METHODS.contains(method)) {
                    all.add(operation(template, item, method));
                }
            }
        }
        return all;
    }

    private Operation operation(String template, JsonObject item, String method) {
        JsonObject operation = item.getJsonObject(method);
        List<JsonObject> parameters = Stream.of(item, operation)
                .flatMap(owner -> owner.getJsonArray("parameters", new JsonArray()).stream())
                .map(each -> resolve((JsonObject) each))
                .toList();
        JsonObject content = resolve(operation.getJsonObject("requestBody", new JsonObject()))
                .getJsonObject("content", new JsonObject());
        String type = content.fieldNames().stream().findFirst().orElse("");
        JsonObject media = content.getJsonObject(type, new JsonObject());
        return new Operation(
                operation.getString("operationId"),
                method,
                template,
                parameters,
                type.replace("*/*", "text/plain"),
                resolve(media.getJsonObject("schema", new JsonObject())));
    }

    private byte[] encode(Operation operation, Sample sample) {
        String body = operation.hasJsonBody()
                ? DEFUSED.contains(operation.name()) ? "[]" : Json.encode(body(operation, sample))
                : sample.value();
        return request(operation, target(operation, sample, Map.of()), sample, body);
    }

    static byte[] request(Operation operation, String target, Sample sample, String body) {
        return request(
                operation.method().toUpperCase(Locale.ROOT),
                target,
                operation.name().equals("signOut") ? "" : sample.token(),
                operation.type(),
                operation.type().isEmpty() ? "" : body);
    }

    /** @param given parameters to send in addition to the required ones, or instead of their usual values */
    static String target(Operation operation, Sample sample, Map<String, String> given) {
        String path = operation.template();
        StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        for (JsonObject parameter : operation.parameters()) {
            String key = parameter.getString("name");
            String value = given.getOrDefault(key, parameter(operation.name(), operation.method(), key, sample));
            if (parameter.getString("in").equals("path")) {
                path = path.replace("{" + key + "}", value);
            } else if (parameter.getString("in").equals("query")
                    && (parameter.getBoolean("required", false)
                            || given.containsKey(key)
                            || operation.name().equals("waitForChange"))) {
                query.add(key + "=" + value);
            }
        }
        return path + query;
    }

    JsonObject body(Operation operation, Sample sample) {
        JsonObject body = (JsonObject) generate("", operation.schema(), sample);
        if (operation.name().equals("plan")) {
            // Its sources exclude each other. With a prefix, it also covers the rest of the namespace.
            body.remove("at");
            return body.put("prefix", "");
        }
        // The "at" of a rollout is a time, and not a zxid as elsewhere.
        return operation.name().equals("startRollout")
                ? body.put("at", Instant.now().plus(Duration.ofDays(1)).toString())
                : body;
    }

    private static String parameter(String operation, String method, String name, Sample s) {
        boolean reads = method.equals("get") || operation.equals("pollSubscription");
        return switch (name) {
            case "namespace" ->
                operation.endsWith("Namespace") && !reads && !method.equals("post")
                        ? s.name()
                        : reads ? Sample.READ_NAMESPACE : s.writeNamespace();
            case "key" -> reads ? Sample.LARGE_KEY : method.equals("put") ? s.name() : "fill" + s.number();
            case "lease" -> method.equals("delete") ? "A".repeat(s.lease().length()) : s.lease();
            case "lock", "election" -> s.number() % 2 == 1 ? "contended" : shortName(s);
            case "path" -> "/" + s.name();
            case "release", "number" -> String.valueOf(1 + s.number() % 3);
            case "serverId" -> "200";
            case "session" -> "0x1";
            case "command" -> "dump";
            case "after" -> s.number() % 2 == 0 ? "0" : String.valueOf(s.zxid());
            case "waitMs" -> "60000";
            case "verb" -> "read";
            case "target" -> "config:" + Sample.READ_NAMESPACE;
            case "q" -> "x";
            case "window" -> "%016x".formatted(s.number());
            default -> shortName(s);
        };
    }

    private static String shortName(Sample sample) {
        return sample.name().substring(0, Math.min(sample.name().length(), 30));
    }

    Object generate(String name, JsonObject reference, Sample sample) {
        JsonObject schema = resolve(reference);
        Object known = known(name, sample);
        if (name.equals("keys") && "array".equals(schema.getValue("type"))) {
            JsonObject item = schema.getJsonObject("items");
            return new JsonArray().add(item.containsKey("properties") ? object(item, sample) : Sample.LARGE_KEY);
        } else if (known != null) {
            return known;
        } else if (schema.containsKey("oneOf")) {
            return generate(name, schema.getJsonArray("oneOf").getJsonObject(0), sample);
        } else if (schema.containsKey("enum")) {
            return schema.getJsonArray("enum").getValue(0);
        }
        return switch (String.valueOf(schema.getValue("type", "object"))) {
            case "object" -> object(schema, sample);
            case "array" -> new JsonArray().add(generate("", schema.getJsonObject("items", new JsonObject()), sample));
            case "integer", "number" -> schema.getValue("minimum", 1);
            case "boolean" -> true;
            default -> sample.text(schema.getInteger("maxLength", 200));
        };
    }

    private JsonObject object(JsonObject schema, Sample sample) {
        JsonObject object = new JsonObject();
        for (Object part : schema.getJsonArray("allOf", new JsonArray())) {
            object.mergeIn(object(resolve((JsonObject) part), sample));
        }
        JsonObject properties = schema.getJsonObject("properties", new JsonObject());
        for (String property : properties.fieldNames()) {
            if (OPTIONAL.contains(property)
                    || schema.getJsonArray("required", new JsonArray()).contains(property)) {
                object.put(property, generate(property, properties.getJsonObject(property), sample));
            }
        }
        return object;
    }

    /** Values for properties that must refer to something or have a particular syntax; null for other properties. */
    private static @Nullable Object known(String property, Sample s) {
        return switch (property) {
            case "key" -> s.name();
            case "name", "user" -> shortName(s);
            case "value" -> s.value();
            case "fileName" -> "app.properties";
            case "contentBase64", "valueBase64" ->
                Base64.getEncoder().encodeToString(("a=" + s.value()).getBytes(StandardCharsets.UTF_8));
            case "comment" -> s.text(2_000);
            case "lease" -> s.lease();
            case "ttlMs" -> 300_000;
            case "waitMs" -> 50_000;
            case "percent" -> 50;
            case "at", "token" -> "1";
            case "from" -> "/config/" + Sample.READ_NAMESPACE;
            case "to" -> "/" + s.name();
            case "path" -> "/locks/contended";
            case "roles" -> new JsonArray().add("admin");
            case "rules" -> new JsonArray().add("read " + shortName(s) + "/");
            case "keys" ->
                new JsonObject()
                        .put(
                                "schema",
                                new JsonObject()
                                        .put("format", "json")
                                        .put(
                                                "schema",
                                                new JsonObject().put("description", s.text(50_000) + s.number())));
            default -> null;
        };
    }

    JsonObject resolve(JsonObject object) {
        String reference = object.getString("$ref");
        if (reference == null) {
            return object;
        }
        JsonObject target = document;
        for (String part : reference.substring(2).split("/", -1)) {
            target = target.getJsonObject(part);
        }
        return resolve(target);
    }
}
