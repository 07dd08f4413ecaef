package io.latchkey.server.http;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** The server's openapi.yaml, parsed once. */
final class OpenApiDocument {
    /** The fields of a path item that are operations. */
    static final Set<String> METHODS = Set.of("get", "put", "post", "delete", "patch", "head", "options");

    static final String TEXT = read();

    /** Shared by all tests, which must not modify it. */
    static final JsonObject ROOT = parse(TEXT);

    private OpenApiDocument() {}

    /** @param method in upper case */
    record Operation(String method, String path, JsonObject definition) {}

    static List<Operation> operations() {
        List<Operation> operations = new ArrayList<>();
        for (Map.Entry<String, Object> path : ROOT.getJsonObject("paths")) {
            for (Map.Entry<String, Object> field : (JsonObject) path.getValue()) {
                if (METHODS.contains(field.getKey())) {
                    String method = field.getKey().toUpperCase(Locale.ROOT);
                    operations.add(new Operation(method, path.getKey(), (JsonObject) field.getValue()));
                }
            }
        }
        return operations;
    }

    private static String read() {
        try (InputStream in = HttpApi.class.getResourceAsStream("/openapi.yaml")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SuppressWarnings("unchecked")
    static JsonObject parse(String yaml) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setMaxAliasesForCollections(Integer.MAX_VALUE);
        return new JsonObject(new JsonObject((Map<String, Object>) new Yaml(options).load(yaml)).encode());
    }

    /** Follows {@code $ref}, if the object has one. */
    static JsonObject resolve(JsonObject object) {
        if (!(object.getValue("$ref") instanceof String reference)) {
            return object;
        }
        JsonObject target = reference.startsWith("#/") ? ROOT : null;
        for (String part : reference.substring(2).split("/", -1)) {
            target = target == null ? null : target.getJsonObject(part);
        }
        if (target == null) {
            throw new AssertionError("openapi.yaml has an unresolved reference: " + reference);
        }
        return resolve(target);
    }
}
