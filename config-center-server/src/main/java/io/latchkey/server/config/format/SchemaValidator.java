package io.latchkey.server.config.format;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.latchkey.server.common.ExpansionBudget;
import io.latchkey.server.config.format.YamlNode.Child;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.SchemaException;
import java.io.IOException;
import java.io.StringReader;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Validates the values of one request against their JSON Schemas, within one {@link CpuBudget}. It blocks, so it must not
 * run on an event loop. One thread at a time.
 */
public final class SchemaValidator {
    private static final int VALUE_BYTES = 64;

    private static final ObjectMapper JSON = new ObjectMapper();

    /** An error at one of these keywords only reports that a subschema has an error. */
    private static final Set<String> WRAPPER_KEYWORDS =
            Set.of("properties", "additionalProperties", "patternProperties", "items", "prefixItems", "allOf", "$ref");

    /** The number that starts the error of a numeric keyword. The library's other errors quote no value of the document. */
    private static final Pattern NUMBER = Pattern.compile("^\\S+(?= is (?:less than|greater than|not a multiple of) )");

    private static final String UNREADABLE = "cannot be validated against the schema: ";

    private final CpuBudget budget;
    private final IdentityHashMap<JsonObject, BoundedValidator> validators = new IdentityHashMap<>();

    public SchemaValidator() {
        this(CpuBudget.PER_REQUEST);
    }

    SchemaValidator(Duration cpuTime) {
        budget = new CpuBudget(cpuTime);
    }

    /**
     * Returns null if the value is valid. XML and plain text are not validated.
     *
     * @param value must be well-formed
     */
    public @Nullable SyntaxFault fault(JsonObject schema, ValueFormat format, byte[] value) {
        String text = SyntaxValidator.text(value);
        if (text == null || format == ValueFormat.XML || format == ValueFormat.TEXT || format == ValueFormat.ANY) {
            return null;
        }
        budget.start();
        try {
            budget.check();
            return ExpansionBudget.temporary(() -> ExpansionBudget.document(() -> firstFault(schema, format, text)))
                    .orElse(null);
        } catch (MalformedValueException e) {
            return e.fault();
        } catch (SchemaException | PatternSyntaxException e) {
            return whole("invalid schema: " + e.getMessage());
        } catch (CpuBudget.ExceededException | ExpansionBudget.ExceededException e) {
            return whole(String.valueOf(e.getMessage()));
        } catch (StackOverflowError e) {
            return whole("validation recursed too deeply; check the schema for a circular $ref, or for a pattern that"
                    + " repeats a group over a long text");
        } finally {
            budget.stop();
        }
    }

    private Optional<SyntaxFault> firstFault(JsonObject schema, ValueFormat format, String text)
            throws MalformedValueException {
        List<?> documents;
        budget.stop(); // Parsing must not reduce the time that the schema may use.
        try {
            DocumentTrees.charge(format, text);
            documents = documents(format, text);
        } catch (IOException e) {
            return Optional.of(whole(UNREADABLE + ParserMessages.reason(e.getMessage())));
        } finally {
            budget.start();
        }
        for (Object document : documents) {
            SyntaxFault fault = fault(schema, json(document));
            if (fault != null) {
                return Optional.of(fault);
            }
        }
        return Optional.empty();
    }

    private static SyntaxFault whole(String reason) {
        return new SyntaxFault(0, 0, "", reason);
    }

    private @Nullable SyntaxFault fault(JsonObject schema, @Nullable Object document) {
        List<OutputUnit> errors = validators
                .computeIfAbsent(schema, source -> new BoundedValidator(normalizeExclusiveLimits(source), budget))
                .errors(document);
        if (errors == null) {
            return null;
        } else if (errors.isEmpty()) {
            return whole("the document does not match the schema");
        }
        OutputUnit error = errors.stream()
                .filter(one -> !WRAPPER_KEYWORDS.contains(last(one.getKeywordLocation())))
                .findFirst()
                .orElse(errors.getLast());
        String path = error.getInstanceLocation().replaceFirst("^#/?", "");
        return new SyntaxFault(
                0, 0, path, NUMBER.matcher(String.valueOf(error.getError())).replaceFirst("the number"));
    }

    /**
     * Converts the draft 4 form, which has the limit in {@code maximum} and marks it as exclusive with {@code true}.
     */
    private static JsonObject normalizeExclusiveLimits(JsonObject schema) {
        JsonObject plain = new JsonObject();
        schema.forEach(member -> plain.put(member.getKey(), normalizeExclusiveLimits(member.getValue())));
        for (String limit : List.of("maximum", "minimum")) {
            String exclusive = "exclusive" + Character.toUpperCase(limit.charAt(0)) + limit.substring(1);
            if (plain.getValue(limit) instanceof Number number && plain.getValue(exclusive) instanceof Boolean is) {
                plain.remove(exclusive);
                if (is) {
                    plain.remove(limit);
                    plain.put(exclusive, number);
                }
            }
        }
        return plain;
    }

    private static @Nullable Object normalizeExclusiveLimits(@Nullable Object value) {
        if (value instanceof JsonArray list) {
            JsonArray plain = new JsonArray();
            list.forEach(one -> plain.add(normalizeExclusiveLimits(one)));
            return plain;
        }
        return value instanceof JsonObject schema ? normalizeExclusiveLimits(schema) : value;
    }

    private static String last(String location) {
        return location.substring(location.lastIndexOf('/') + 1);
    }

    private static List<?> documents(ValueFormat format, String text) throws IOException, MalformedValueException {
        return switch (format) {
            case YAML -> YamlParser.parse(text).stream().map(Child::node).toList();
            case TOML -> List.of(JSON.convertValue(SyntaxValidator.TomlSyntax.TOML.readTree(text), Map.class));
            case PROPERTIES -> {
                Properties properties = new Properties();
                properties.load(new StringReader(text));
                yield List.of(properties);
            }
            default -> Collections.singletonList(JSON.readValue(text, Object.class));
        };
    }

    /** Converts a parsed document to Vert.x JSON types. */
    private @Nullable Object json(@Nullable Object value) {
        ExpansionBudget.charge(VALUE_BYTES);
        return switch (value) {
            case YamlNode node -> json(contents(node));
            case Map<?, ?> map -> {
                Map<String, @Nullable Object> members = new TreeMap<>();
                map.forEach((name, member) -> members.put(String.valueOf(name), json(member)));
                yield new JsonObject(members);
            }
            case Iterable<?> list -> {
                List<@Nullable Object> elements = new ArrayList<>();
                list.forEach(element -> elements.add(json(element)));
                yield new JsonArray(new MeteredList(elements));
            }
            case null -> null;
            case Number _, Boolean _ -> value;
            default -> value.toString();
        };
    }

    private static @Nullable Object contents(YamlNode node) {
        return switch (node.shape()) {
            case SCALAR -> node.value();
            case SEQUENCE -> node.children().stream().map(Child::node).toList();
            case MAPPING ->
                node.children().stream().collect(Collectors.toMap(Child::key, Child::node, (_, last) -> last));
        };
    }

    /** For {@code uniqueItems}, the library compares all elements with equal hash codes, without calling back. */
    private final class MeteredList extends AbstractList<@Nullable Object> {
        private final List<@Nullable Object> elements;

        MeteredList(List<@Nullable Object> elements) {
            this.elements = elements;
        }

        @Override
        public @Nullable Object get(int index) {
            budget.check();
            return elements.get(index);
        }

        @Override
        public int size() {
            return elements.size();
        }
    }
}
