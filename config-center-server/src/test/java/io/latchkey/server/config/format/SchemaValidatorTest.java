package io.latchkey.server.config.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SchemaValidatorTest {
    private static final JsonObject SCHEMA = new JsonObject("""
            {"type": "object", "required": ["pool"], "additionalProperties": false,
             "properties": {
               "pool": {"$ref": "#/$defs/pool"},
               "hosts": {"type": "array", "items": {"type": "string", "pattern": "^[a-z.]+$"}}},
             "$defs": {"pool": {"type": "object", "properties": {"max": {"type": "integer", "minimum": 1}}}}}
            """);

    private static @Nullable SyntaxFault fault(ValueFormat format, String text) {
        return new SchemaValidator().fault(SCHEMA, format, text.getBytes(UTF_8));
    }

    private static void assertInvalid(ValueFormat format, String text, String path, String message) {
        SyntaxFault fault = fault(format, text);
        assertThat(fault).as(text).isNotNull();
        assertThat(fault.path()).isEqualTo(path);
        assertThat(fault.message()).contains(message);
    }

    @Test
    void same_schema_validates_json_yaml_and_toml() {
        assertThat(fault(ValueFormat.JSON, "{\"pool\": {\"max\": 3}, \"hosts\": [\"a.b\"]}"))
                .isNull();
        assertThat(fault(ValueFormat.YAML, "pool: {max: 3}\nhosts: [a.b]")).isNull();
        assertThat(fault(ValueFormat.TOML, "hosts = ['a.b']\n[pool]\nmax = 3")).isNull();
        assertInvalid(ValueFormat.JSON, "{\"pool\": {\"max\": 0}}", "pool/max", "less than 1");
        assertInvalid(ValueFormat.YAML, "pool: {max: many}", "pool/max", "Expected integer");
        assertInvalid(ValueFormat.YAML, "pool: {max: 3}\n---\npool: {max: 0}", "pool/max", "less than 1");
        assertInvalid(ValueFormat.TOML, "hosts = ['A']\n[pool]\nmax = 3", "hosts/0", "pattern");
        assertInvalid(ValueFormat.JSON, "{}", "", "pool");
        assertInvalid(ValueFormat.JSON, "{\"pool\": {}, \"pol\": 1}", "pol", "additional");
        assertInvalid(ValueFormat.JSON, "null", "", "Expected object");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"maximum": 1}              | 7979
            {"exclusiveMaximum": 1}     | 79.79
            {"minimum": 1}              | -7979
            {"exclusiveMinimum": 1}     | -7979
            {"multipleOf": 2}           | 7979
            {"const": "a"}              | QZ
            {"enum": ["a"]}             | QZ
            {"type": "integer"}         | QZ
            {"pattern": "a"}            | QZ
            {"format": "url"}           | QZ
            {"uniqueItems": true}       | [QZ, QZ]
            {"anyOf": [{"maximum": 1}]} | 7979
            {}                          | !QZ
            {}                          | !!int QZ
            {}                          | !!binary QZ%
            """)
    void schema_errors_quote_no_value(String schema, String value) {
        SyntaxFault fault =
                new SchemaValidator().fault(new JsonObject(schema), ValueFormat.YAML, value.getBytes(UTF_8));
        assertThat(fault).isNotNull();
        assertThat(fault.message()).doesNotContain("QZ", "79");
    }

    @Test
    void yaml_merge_keys_are_resolved_before_validation() {
        String merged = "pool:\n  <<: {max: 3}\n  <<: [{min: 2}, {max: 0}]";
        assertThat(fault(ValueFormat.YAML, merged)).isNull();
        assertInvalid(ValueFormat.YAML, "pool:\n  <<: {max: 0}", "pool/max", "less than 1");
    }

    @Test
    void linter_rejects_unknown_types_invalid_patterns_and_external_references() {
        assertThat(JsonSchemaLinter.validationError(SCHEMA)).isNull();
        assertThat(JsonSchemaLinter.validationError(
                        new JsonObject("{\"properties\": {\"type\": {\"const\": {\"type\": \"x\"}}}}")))
                .isNull();
        assertThat(JsonSchemaLinter.validationError(new JsonObject("{\"items\": {\"type\": \"strng\"}}")))
                .contains("strng");
        assertThat(JsonSchemaLinter.validationError(new JsonObject("{\"anyOf\": [{\"pattern\": \"(\"}]}")))
                .contains("invalid pattern");
        assertThat(JsonSchemaLinter.validationError(new JsonObject("{\"$ref\": \"http://localhost:1/a.json\"}")))
                .contains("external reference");
    }

    @Test
    void references_by_id_are_accepted_and_dynamic_references_rejected() {
        assertThat(JsonSchemaLinter.validationError(new JsonObject("""
                {"$id": "https://shop.example/app", "$ref": "pool",
                 "$defs": {"pool": {"$id": "https://shop.example/pool", "type": "object"}}}"""))).isNull();
        assertThat(JsonSchemaLinter.validationError(new JsonObject("{\"$defs\": {\"a\": {\"$dynamicRef\": \"#a\"}}}")))
                .contains("$dynamicRef");
    }

    private static boolean isValid(String schema, ValueFormat format, String text) {
        return new SchemaValidator().fault(new JsonObject(schema), format, text.getBytes(UTF_8)) == null;
    }

    @Test
    void draft_4_boolean_exclusive_maximum_is_supported() {
        String below = "{\"$schema\": \"http://json-schema.org/draft-04/schema#\","
                + " \"items\": {\"maximum\": 3, \"exclusiveMaximum\": %s}}";
        assertThat(isValid(below.formatted("true"), ValueFormat.JSON, "[2]")).isTrue();
        assertThat(isValid(below.formatted("true"), ValueFormat.JSON, "[3]")).isFalse();
        assertThat(isValid(below.formatted("false"), ValueFormat.JSON, "[3]")).isTrue();
    }

    /** Spring's interpretation applies, and users are warned if other parsers read a different value. */
    @ParameterizedTest
    @CsvSource({
        "NO, boolean, false",
        "yes, boolean, true",
        "0123, integer, 83",
        "'22:30', integer, 1350",
        "1_000, integer, 1000",
        "3.10, number, 3.1",
        "0x1F, integer, 31",
        "0b101, integer, 5",
        "1e3, number, 1000.0",
        ".5, number, 0.5",
        "'1:30.5', number, 90.5",
        "0123456701234567012345, integer, 1505851632739161317",
        "0, integer,",
        "089, string,",
        "nO, string,",
        "'\"NO\"', string,",
        "'\"3.10\"', string,",
        "12, integer,",
        "-7, integer,",
        "1.5, number,",
        "true, boolean,",
        "10.0.0.1, string,",
    })
    void yaml_scalars_are_typed_as_in_spring_and_ambiguous_ones_are_reported(
            String value, String type, @Nullable String springValue) throws MalformedValueException {
        String schema = "{\"properties\": {\"it\": {\"type\": \"" + type + "\"}}}";
        String text = "# what it is\nit: " + value;
        assertThat(isValid(schema, ValueFormat.YAML, text)).isTrue();
        SyntaxFault difference =
                YamlAmbiguityCheck.differences(text).stream().findFirst().orElse(null);
        if (springValue == null) {
            assertThat(difference).isNull();
        } else {
            assertThat(difference).isNotNull();
            assertThat(difference.location()).isEqualTo("line 2, column 5");
            assertThat(difference.message())
                    .contains((type.equals("boolean") ? "a boolean" : "a number") + " for Spring")
                    .doesNotContain(value);
            assertThat(YamlFlattener.parse(text).get(0).values()).containsEntry("it", springValue);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"server:\n  port:\u00a08080", "server:\n  port\uff1a8080"})
    void key_with_a_full_width_colon_or_no_break_space_is_reported(String text) {
        SyntaxFault fault = YamlAmbiguityCheck.differences(text).get(0);
        assertThat(fault.line()).isEqualTo(2);
        assertThat(fault.message()).contains("is one string").doesNotContain("8080");
        assertThat(YamlAmbiguityCheck.differences("greeting: 时间\uff1a八点\nurl: 'port\uff1a8080'"))
                .isEmpty();
    }

    @Test
    void every_ambiguous_value_of_a_file_is_reported() {
        assertThat(YamlAmbiguityCheck.differences(
                        "version: 1.10\nname: shop\ncountry: NO\n---\ncodes: [020, 7, '030']"))
                .extracting(SyntaxFault::line)
                .containsExactly(1, 3, 5);
        assertThat(YamlAmbiguityCheck.differences("- NO\n".repeat(5_000)))
                .hasSize(1_001)
                .last()
                .satisfies(last -> assertThat(last.message()).contains("not listed"));
    }
}
