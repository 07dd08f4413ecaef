package io.latchkey.server.config.format;

import io.latchkey.server.common.ExpansionBudget;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.json.schema.Draft;
import io.vertx.json.schema.JsonSchema;
import io.vertx.json.schema.JsonSchemaOptions;
import io.vertx.json.schema.OutputFormat;
import io.vertx.json.schema.OutputUnit;
import io.vertx.json.schema.Validator;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Validates documents against one JSON Schema within a {@link CpuBudget}.
 *
 * <p>The validator library evaluates patterns without a bound and has a single extension point, the format callback,
 * which it calls for every subschema that it evaluates. This class therefore rewrites each {@code pattern} as a
 * synthetic {@code format}, and checks the budget in the callback. One thread at a time.
 */
final class BoundedValidator {
    private static final String SYNTHETIC_FORMAT = "latchkey-check:";

    /** Keywords whose members are subschemas under arbitrary names. */
    private static final Set<String> NAMED_SCHEMAS =
            Set.of("properties", "patternProperties", "$defs", "definitions", "dependentSchemas", "dependencies");

    /** Keywords whose values are compared with the document. */
    private static final Set<String> LITERALS = Set.of("const", "enum");

    /** The library retains every error that it explains, so only this many evaluations may be explained. */
    private static final int EXPLAINED_EVALUATIONS_MAX = 20_000;

    /** The library's patterns for these formats take quadratic time. No valid value is this long. */
    private static final Set<String> SHORT_FORMATS = Set.of("idn-hostname", "idn-email");

    private static final int SHORT_FORMAT_LENGTH_MAX = 1_024;

    /** Replaces the library's pattern for the format {@code url}, which backtracks excessively on long host names. */
    private static final String URL = "(?i)^(?:https?|ftp)://(?:\\S+@)?(?:(?:[1-9]\\d?|1\\d\\d|2[01]\\d|22[0-3])"
            + "(?:\\.(?:1?\\d{1,2}|2[0-4]\\d|25[0-5])){2}\\.(?:[1-9]\\d?|1\\d\\d|2[0-4]\\d|25[0-4])"
            + "|(?:(?:[a-z\\u00a1-\\uffff0-9]+-)*[a-z\\u00a1-\\uffff0-9]+\\.)+[a-z\\u00a1-\\uffff]{2,})"
            + "(?::\\d{2,5})?(?:/\\S*)?$";

    /** Like the library, the format {@code url} excludes private addresses. */
    private static final String PRIVATE_URL =
            "^\\w+://(?:\\S+@)?(?:(?:10|127)\\.\\d+|169\\.254|192\\.168|172\\.(?:1[6-9]|2\\d|3[01]))\\.\\d+\\.\\d+(?:[:/]|$)";

    /** A subschema exists in several copies, and in the index of the library. */
    private static final int SUBSCHEMA_BYTES = 600;

    private static final int ERROR_BYTES = 400;

    private final CpuBudget budget;
    private final JsonObject schema;

    /** The check behind each synthetic format. It returns the error, or null for a valid string. */
    private final Map<String, Function<String, @Nullable String>> checks = new HashMap<>();

    private final List<Pattern> namePatterns = new ArrayList<>();
    private final Map<String, BoundedPattern> compiled = new HashMap<>();
    private final Validator deciding;
    private long evaluationsLeft;
    private long literalLengthMax;

    /** What an evaluation can retain while errors are explained: an error has a location, and may quote a literal. */
    private long evaluationBytes;

    /** @throws BoundedPattern.UnsupportedException if {@code patternProperties} has an unusable pattern */
    BoundedValidator(JsonObject source, CpuBudget budget) {
        this.budget = budget;
        this.schema = rewriteSchema(source);
        this.deciding = validator(OutputFormat.Flag);
    }

    private Validator validator(OutputFormat output) {
        JsonSchemaOptions options = new JsonSchemaOptions()
                .setBaseUri("latchkey:/")
                .setDraft(Draft.DRAFT202012)
                .setOutputFormat(output);
        return Validator.create(JsonSchema.of(schema), options, this::onEvaluated);
    }

    /**
     * Returns null if the document is valid. Otherwise returns its errors, or none if there are too many to collect.
     *
     * @throws CpuBudget.ExceededException if the budget is used up before the verdict is known
     */
    @Nullable
    List<OutputUnit> errors(@Nullable Object document) {
        if (!namePatterns.isEmpty()) {
            rehearseNamePatterns(document);
        }
        evaluationsLeft = Long.MAX_VALUE;
        evaluationBytes = 0;
        if (Boolean.TRUE.equals(deciding.validate(document).getValid())) {
            return null;
        }
        evaluationsLeft = EXPLAINED_EVALUATIONS_MAX;
        evaluationBytes = ERROR_BYTES + pathLengthMax(document) + literalLengthMax;
        try {
            return ExpansionBudget.document(() -> Objects.requireNonNullElse(
                    validator(OutputFormat.Basic).validate(document).getErrors(), List.<OutputUnit>of()));
        } catch (CpuBudget.ExceededException | ExpansionBudget.ExceededException e) {
            return List.of();
        }
    }

    private static long pathLengthMax(@Nullable Object value) {
        long length = 0;
        if (value instanceof JsonArray array) {
            for (Object element : array) {
                length = Math.max(length, 1 + pathLengthMax(element));
            }
        } else if (value instanceof JsonObject object) {
            for (Map.Entry<String, Object> member : object) {
                length = Math.max(length, member.getKey().length() + pathLengthMax(member.getValue()));
            }
        }
        return length;
    }

    /**
     * The library must evaluate {@code patternProperties} itself. Evaluating them here first, on every property name of
     * the document, proves that it will finish within the budget.
     */
    private void rehearseNamePatterns(@Nullable Object value) {
        if (value instanceof JsonArray array) {
            array.forEach(this::rehearseNamePatterns);
        } else if (value instanceof JsonObject object) {
            for (Map.Entry<String, Object> member : object) {
                for (Pattern pattern : namePatterns) {
                    budget.check();
                    boolean unused = pattern.matcher(budget.meter(member.getKey()))
                            .useTransparentBounds(true) // Otherwise a lookahead does not ask for the length.
                            .find();
                }
                rehearseNamePatterns(member.getValue());
            }
        }
    }

    private @Nullable String onEvaluated(String type, @Nullable String format, @Nullable Object instance) {
        budget.check();
        ExpansionBudget.charge(evaluationBytes);
        if (--evaluationsLeft < 0) {
            throw new CpuBudget.ExceededException("too many errors");
        }
        Function<String, @Nullable String> check = checks.get(format);
        return check != null && instance instanceof String text ? check.apply(text) : null;
    }

    private @Nullable Object rewrite(@Nullable Object value) {
        if (value instanceof JsonArray array) {
            JsonArray rewritten = new JsonArray();
            array.forEach(element -> rewritten.add(rewrite(element)));
            return rewritten;
        }
        return value instanceof JsonObject object ? rewriteSchema(object) : value;
    }

    private JsonObject rewriteSchema(JsonObject source) {
        budget.check();
        ExpansionBudget.chargeCopy(SUBSCHEMA_BYTES);
        JsonObject result = new JsonObject();
        for (Map.Entry<String, Object> member : source) {
            String keyword = member.getKey();
            if (NAMED_SCHEMAS.contains(keyword) && member.getValue() instanceof JsonObject named) {
                JsonObject rewritten = new JsonObject();
                named.forEach(each -> rewritten.put(each.getKey(), rewrite(each.getValue())));
                result.put(keyword, rewritten);
            } else if (LITERALS.contains(keyword)) {
                literalLengthMax = Math.max(
                        literalLengthMax, Json.encode(member.getValue()).length());
                result.put(keyword, member.getValue());
            } else {
                result.put(keyword, rewrite(member.getValue()));
            }
        }
        if (source.getValue("patternProperties") instanceof JsonObject named) {
            named.fieldNames().forEach(pattern -> namePatterns.add(BoundedPattern.forPropertyNames(pattern)));
        }
        if ("url".equals(source.getValue("format"))) {
            result.remove("format");
            addCheck(
                    result,
                    text -> matches(URL, text) && !matches(PRIVATE_URL, text)
                            ? null
                            : "String does not match format \"url\"");
        } else if (source.getValue("format") instanceof String format && SHORT_FORMATS.contains(format)) {
            addCheck(result, BoundedValidator::requireShort);
        }
        if (source.getValue("pattern") instanceof String pattern) {
            result.remove("pattern");
            addCheck(result, text -> matches(pattern, text) ? null : "String does not match pattern");
        }
        return result;
    }

    /** Throws instead of returning an error, since the library would still evaluate the format after an error. */
    private static @Nullable String requireShort(String text) {
        if (text.length() > SHORT_FORMAT_LENGTH_MAX) {
            throw new CpuBudget.ExceededException(
                    "a host name or email address must not exceed " + SHORT_FORMAT_LENGTH_MAX + " characters");
        }
        return null;
    }

    /** Compiles the pattern on first use: the schema may contain annotations that only look like patterns. */
    private boolean matches(String pattern, String text) {
        return compiled.computeIfAbsent(pattern, BoundedPattern::new).find(text, budget);
    }

    private void addCheck(JsonObject target, Function<String, @Nullable String> check) {
        String format = SYNTHETIC_FORMAT + checks.size();
        checks.put(format, check);
        if (!target.containsKey("format")) {
            target.put("format", format);
            return;
        }
        JsonArray all = target.getValue("allOf") instanceof JsonArray given ? given : new JsonArray();
        target.put("allOf", all.add(new JsonObject().put("format", format)));
    }
}
