package io.latchkey.server.config.format;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Detects errors in a JSON Schema that would otherwise surface only when a value is published. */
public final class JsonSchemaLinter {
    private static final Set<String> TYPES =
            Set.of("object", "array", "string", "number", "integer", "boolean", "null");
    /** Keywords whose members are subschemas under arbitrary names. */
    private static final Set<String> NAMED =
            Set.of("properties", "patternProperties", "$defs", "definitions", "dependentSchemas");

    private static final int DEPTH_MAX = 100;

    private JsonSchemaLinter() {}

    /** Returns why the schema is unusable, or null if it is usable. Large patterns take too long for an event loop. */
    public static @Nullable String validationError(JsonObject schema) {
        String problem;
        try {
            problem = validationError(schema, 0);
        } catch (BoundedPattern.UnsupportedException e) {
            return e.getMessage();
        }
        String elsewhere = problem == null ? SchemaReferences.firstExternalReference(schema) : null;
        return elsewhere == null
                ? problem
                : "external reference '" + elsewhere + "' is not supported; copy the referenced schema into \"$defs\"";
    }

    private static @Nullable String validationError(JsonObject schema, int depth) {
        if (depth > DEPTH_MAX) {
            return "subschemas must not be nested more than " + DEPTH_MAX + " levels deep";
        }
        for (Map.Entry<String, Object> member : schema) {
            String name = member.getKey();
            Object value = member.getValue();
            String problem = null;
            if (NAMED.contains(name) && value instanceof JsonObject named) {
                for (Map.Entry<String, Object> one : named) {
                    problem = problem != null ? problem : below(one.getValue(), depth);
                    if (name.equals("patternProperties")) {
                        var unused = BoundedPattern.forPropertyNames(one.getKey());
                    }
                }
            } else if (!SchemaReferences.VALUES.contains(name)) {
                problem = value instanceof String text ? word(name, text) : below(value, depth);
            }
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private static @Nullable String below(@Nullable Object value, int depth) {
        if (value instanceof JsonObject schema) {
            return validationError(schema, depth + 1);
        } else if (value instanceof JsonArray list) {
            for (Object one : list) {
                String problem = below(one, depth + 1);
                if (problem != null) {
                    return problem;
                }
            }
        }
        return null;
    }

    private static @Nullable String word(String name, String text) {
        return switch (name) {
            case "type" -> TYPES.contains(text) ? null : "unknown type '" + text + "'";
            case "pattern" -> {
                BoundedPattern.check(text);
                yield null;
            }
            case "$dynamicRef" -> "$dynamicRef is not supported; use $ref";
            default -> null;
        };
    }

    /**
     * Resolves the references of one JSON Schema: to a part of it, to one of its {@code $id} values, or to an external
     * document.
     */
    private static final class SchemaReferences {
        /** Keywords that contain values rather than schemas. */
        static final Set<String> VALUES = Set.of("enum", "const", "default", "examples");

        private static final URI ROOT = URI.create("latchkey:/");

        private final Set<String> localIds = new HashSet<>(Set.of(ROOT.toString()));
        /** The references as written, keyed by their resolved form. */
        private final Map<String, String> referencesByTarget = new LinkedHashMap<>();

        private SchemaReferences() {}

        /** Returns the first external reference, or null if there is none. */
        static @Nullable String firstExternalReference(JsonObject schema) {
            SchemaReferences references = new SchemaReferences();
            references.read(schema, ROOT);
            references.referencesByTarget.keySet().removeAll(references.localIds);
            return references.referencesByTarget.values().stream().findFirst().orElse(null);
        }

        private void read(@Nullable Object value, URI above) {
            if (value instanceof JsonArray list) {
                list.forEach(one -> read(one, above));
            } else if (value instanceof JsonObject schema) {
                Object id = schema.getValue("$id", schema.getValue("id"));
                URI base = id instanceof String text && !text.startsWith("#") ? resolve(above, text) : above;
                localIds.add(withoutFragment(base));
                if (schema.getValue("$ref") instanceof String text && !text.startsWith("#")) {
                    referencesByTarget.putIfAbsent(withoutFragment(resolve(base, text)), text);
                }
                schema.stream()
                        .filter(member -> !VALUES.contains(member.getKey()))
                        .forEach(member -> read(member.getValue(), base));
            }
        }

        private static URI resolve(URI base, String text) {
            try {
                return base.resolve(text);
            } catch (IllegalArgumentException e) {
                return URI.create("unknown:/"); // Not a valid URI.
            }
        }

        private static String withoutFragment(URI reference) {
            String text = reference.toString();
            int place = text.indexOf('#');
            return place < 0 ? text : text.substring(0, place);
        }
    }
}
