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
        assertThat(error(pem, "-----BEGIN " + "A".repeat(200_000) + "-----\n", AMPLE))
                .isNull();
        assertThat(error(pem, "-----BEGIN " + "A".repeat(200_000), AMPLE)).contains("does not match pattern");
    }

    @Test
    void backtracking_only_patterns_stop_at_the_cpu_time_limit() {
        assertThat(error(pattern("(?!-)" + HOST), BAD_HOST, SHORT)).contains("CPU time");
        assertThat(error(pattern("^(?!-)x+" + "(|)".repeat(80) + "y"), "xx", SHORT))
                .contains("CPU time");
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
    void schema_patterns_match_like_java_regular_expressions() {
        List<String> patterns = List.of(
                "^(?=.*\\d)(?!x)\\w+$",
                "^(a|b)\\1$",
                "(?i)^ab$",
                "^[])(]+$",
                "^\\Q)(\\E$",
                "^[a-z&&[^b]]+$",
                "(?<=a)b",
                "^(?<n>a)\\k<n>",
                "^\\(a\\)$",
                "^a++b$");
        for (String pattern : patterns) {
            for (String text : List.of("a1", "x1", "aa", "ab", "AB", ")(", "?=", "(a)", "ab\n", "")) {
                assertThat(error(pattern(pattern), text, AMPLE) == null)
                        .as("%s on %s", pattern, text)
                        .isEqualTo(Pattern.compile(pattern).matcher(text).find());
            }
        }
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
        assertThat(error(url, "HTTPS://example.com/a", AMPLE)).isNull();
        assertThat(error(url, "example", AMPLE)).contains("url");
    }
}
