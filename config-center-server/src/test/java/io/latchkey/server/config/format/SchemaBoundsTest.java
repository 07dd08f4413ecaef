package io.latchkey.server.config.format;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each of these validations would take minutes or longer, or overflow the stack, without its bound. */
@Tag("e2e")
class SchemaBoundsTest {
    private static final String HOST = "^([a-z0-9]+\\.?){1,20}$";
    private static final String BAD_HOST = "ordersdatabaseprimaryreplica01.eucentral1.internal.example.com:5432";
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration AMPLE = Duration.ofMinutes(1);

    private static @Nullable String error(JsonObject schema, Object document, Duration cpuTime) {
        SyntaxFault fault = new SchemaValidator(cpuTime)
                .fault(schema, ValueFormat.JSON, Json.encodeToBuffer(document).getBytes());
        return fault == null ? null : fault.toString();
    }

    private static JsonObject pattern(String pattern) {
        return new JsonObject().put("pattern", pattern);
    }

    @Test
    void pattern_with_catastrophic_backtracking_still_completes() {
        assertThat(error(pattern(HOST), "db.example.com", AMPLE)).isNull();
        assertThat(error(pattern(HOST), BAD_HOST, AMPLE)).contains("does not match pattern");
    }

    @Test
    void pattern_with_a_repeated_group_matches_a_very_long_value() {
        JsonObject pem = pattern("^-----BEGIN (.|\\n)*-----$");
        assertThat(error(pem, "-----BEGIN " + "A\n".repeat(100_000) + "-----", AMPLE))
                .isNull();
        assertThat(error(pem, "-----BEGIN " + "A".repeat(200_000), AMPLE)).contains("does not match pattern");
    }

    @Test
    void patterns_stop_at_the_cpu_time_limit() {
        assertThat(error(pattern("([a-z]{1,100}){50}!"), "a".repeat(500_000), SHORT))
                .contains("CPU time");
        JsonObject silent = JsonObject.of("patternProperties", JsonObject.of("^x+" + "(|)".repeat(80) + "y", true));
        assertThat(error(silent, JsonObject.of("xx", 1), SHORT)).contains("CPU time");
        JsonObject names = new JsonObject().put("patternProperties", new JsonObject().put(HOST, true));
        assertThat(error(names, new JsonObject().put(BAD_HOST, 1), SHORT)).contains("CPU time");
        assertThat(error(new JsonObject().put("format", "url"), "http://" + "a".repeat(100_000) + " ", SHORT))
                .isNotNull();
    }

    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD) // The whole comparison takes minutes.
    void comparison_of_unique_items_stops_at_the_cpu_time_limit() {
        // "Aa" and "BB" have the same hash code, and arrays are not Comparable, so all pairs are compared.
        List<List<String>> items = IntStream.range(1 << 16, 1 << 17)
                .mapToObj(i ->
                        List.of(Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB")))
                .toList();
        assertThat(error(new JsonObject().put("uniqueItems", true), items, Duration.ofSeconds(1)))
                .contains("CPU time");
    }

    @Test
    void errors_that_would_fill_the_heap_are_not_explained() {
        JsonObject schema = JsonObject.of("items", JsonObject.of("enum", JsonArray.of("x".repeat(200_000))));
        assertThat(error(schema, Collections.nCopies(15_000, 1), AMPLE)).contains("does not match the schema");
    }

    @Test
    void exponential_and_circular_references_fail_with_an_error() {
        JsonObject definitions = new JsonObject().put("d60", new JsonObject().put("type", "number"));
        for (int i = 0; i < 60; i++) {
            JsonObject next = new JsonObject().put("$ref", "#/$defs/d" + (i + 1));
            definitions.put(
                    "d" + i,
                    new JsonObject().put("anyOf", new JsonArray().add(next).add(next.copy())));
        }
        assertThat(error(new JsonObject().put("$defs", definitions).put("$ref", "#/$defs/d0"), "x", SHORT))
                .contains("CPU time");
        assertThat(error(new JsonObject().put("$ref", "#"), "x", AMPLE)).contains("circular $ref");
    }

    @Test
    void supported_patterns_match_like_java_regular_expressions() {
        for (String pattern : List.of(
                "(?i)^ab$",
                "^[])(]+$",
                "^\\Q)(\\E$",
                "^[a\\[&]+$",
                "^(?<n>a)+",
                "^\\(a\\)$",
                "^[\\u4e00-\\u9fa5]+$",
                "^\\\\u0041$",
                "^\\p{L}{2}$",
                "^(?:[0-9a-f]{1,4}:){7}[0-9a-f]{1,4}$|^(?:[0-9a-f]{1,4}:){1,7}:$|^:(?::[0-9a-f]{1,4}){1,7}$")) {
            JsonObject names = JsonObject.of("patternProperties", JsonObject.of(pattern, false));
            assertThat(JsonSchemaLinter.validationError(pattern(pattern))).isNull();
            assertThat(JsonSchemaLinter.validationError(names)).isNull();
            for (String text : List.of("a1", "aa", "ab", "AB", ")(", "(a)", "[&", "中文", "A", "\\u0041", "::1", "")) {
                boolean matches = Pattern.compile(pattern).matcher(text).find();
                assertThat(error(pattern(pattern), text, AMPLE) == null)
                        .as("%s on %s", pattern, text)
                        .isEqualTo(matches);
                assertThat(error(names, JsonObject.of(text, 1), AMPLE) != null)
                        .as("%s on the name %s", pattern, text)
                        .isEqualTo(matches);
            }
        }
    }

    /** Earlier releases stored schemas with Java's patterns. */
    @Test
    void unsupported_pattern_is_rejected_when_declared_and_rejects_values_when_already_stored() {
        for (String pattern : List.of(
                "^(?!x)a",
                "(?<=a)b",
                "(a)\\1",
                "a++",
                "[a-z&&[^b]]",
                "[a[b]]",
                "a{2000}",
                "((a{1000}){1000}){1000}",
                "a)(b",
                "(".repeat(20_000) + "a" + ")".repeat(20_000))) {
            for (JsonObject schema : List.of(
                    pattern(pattern),
                    JsonObject.of("not", pattern(pattern)),
                    JsonObject.of("patternProperties", JsonObject.of(pattern, false)))) {
                assertThat(JsonSchemaLinter.validationError(schema)).startsWith("invalid pattern '" + pattern + "': ");
                assertThat(error(schema, "a", AMPLE)).contains("invalid schema: invalid pattern");
            }
        }
        assertThat(error(pattern("(?=a)"), "a", AMPLE)).contains("RE2 syntax", "lookaround");
    }

    @Test
    void pattern_is_evaluated_correctly_alongside_other_schema_keywords() {
        JsonObject both = pattern("^a").put("format", "email");
        assertThat(error(both, "a@example.com", AMPLE)).isNull();
        assertThat(error(both, "b@example.com", AMPLE)).contains("pattern");
        assertThat(error(both, "a", AMPLE)).contains("email");
        assertThat(error(new JsonObject().put("not", pattern("^a")), "a", AMPLE))
                .isNotNull();
        assertThat(error(new JsonObject().put("const", pattern("^a")), pattern("^a"), AMPLE))
                .isNull();
        JsonObject named = new JsonObject().put("properties", new JsonObject().put("enum", pattern("^a")));
        assertThat(error(named, new JsonObject().put("enum", "b"), AMPLE)).contains("pattern");
        JsonObject url = new JsonObject().put("format", "url");
        for (String valid : List.of(
                "HTTPS://example.com/a", "ftp://u:p@a-b.例子.cn:21", "http://8.8.8.8", "http://10.0.0.1.example.com")) {
            assertThat(error(url, valid, AMPLE)).as(valid).isNull();
        }
        for (String invalid :
                List.of("example", "http://localhost", "http://a-.com", "http://10.0.0.1/a", "http://172.16.0.1:80")) {
            assertThat(error(url, invalid, AMPLE)).as(invalid).contains("url");
        }
    }
}
