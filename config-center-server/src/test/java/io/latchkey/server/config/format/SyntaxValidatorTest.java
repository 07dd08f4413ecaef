package io.latchkey.server.config.format;

import static io.latchkey.server.config.format.ValueFormat.JSON;
import static io.latchkey.server.config.format.ValueFormat.PROPERTIES;
import static io.latchkey.server.config.format.ValueFormat.TEXT;
import static io.latchkey.server.config.format.ValueFormat.TOML;
import static io.latchkey.server.config.format.ValueFormat.XML;
import static io.latchkey.server.config.format.ValueFormat.YAML;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which documents are rejected and at which position, and that validation is bounded in time and memory. */
class SyntaxValidatorTest {
    private static void assertValid(ValueFormat format, String text) {
        assertThat(SyntaxValidator.fault(format, text.getBytes(UTF_8))).as(text).isNull();
    }

    private static void assertInvalid(ValueFormat format, String text, int line, int column, String message) {
        assertInvalid(format, text.getBytes(UTF_8), line, column, message);
    }

    private static void assertInvalid(ValueFormat format, byte[] bytes, int line, int column, String message) {
        SyntaxFault fault = SyntaxValidator.fault(format, bytes);
        assertThat(fault).isNotNull();
        assertThat(fault.message()).contains(message).hasSizeLessThan(300);
        assertThat(fault.line() + ":" + fault.column()).as(fault.message()).isEqualTo(line + ":" + column);
    }

    @Test
    void format_is_derived_from_the_key_extension() {
        assertThat(ValueFormat.ofKey("app.yml")).isEqualTo(YAML);
        assertThat(ValueFormat.ofKey("team/a.b/Limits.JSON")).isEqualTo(JSON);
        assertThat(ValueFormat.ofKey("a.json/b")).isEqualTo(ValueFormat.ANY);
        assertThat(ValueFormat.ofKey("json")).isEqualTo(ValueFormat.ANY);
        assertThat(ValueFormat.ofKey("pool.max")).isEqualTo(ValueFormat.ANY);
    }

    @Test
    void valid_real_world_documents_are_accepted() {
        assertValid(JSON, "\uFEFF{\"a\": [1, 2.5e3, null]}\r\n");
        assertValid(JSON, "true");
        assertValid(YAML, "\uFEFFa: 1\r\nb: &x [1, 2]\r\nc: *x\r\n---\r\nd: !!str 1\r\n");
        assertValid(YAML, "");
        assertValid(YAML, "base: &base {a: 1}\nother:\n  <<: *base\n  <<: *base\n  1: one\n  \"1\": text\n");
        assertValid(TOML, "\uFEFF[a.b]\r\nc = 1979-05-27T07:32:00Z\r\n");
        assertValid(PROPERTIES, "# caf\\u\na=\\u00e9\nb : c:\\\\users\nc");
        assertValid(XML, "\uFEFF<?xml version='1.0' encoding='UTF-8'?><a b='c'>&lt;</a>");
        assertValid(
                XML,
                "<!DOCTYPE configuration PUBLIC \"-//mybatis.org//DTD Config 3.0//EN\""
                        + " \"http://localhost:1/mybatis-3-config.dtd\">\n<configuration/>");
        assertThat(SyntaxValidator.fault(
                        XML, "<?xml version='1.0' encoding='GBK'?><a>\u4e2d</a>".getBytes(Charset.forName("GBK"))))
                .isNull();
        assertValid(TEXT, "{ neither this nor that");
    }

    @Test
    void syntax_errors_report_line_column_and_reason() {
        assertInvalid(JSON, "{\"a\": 1,\n \"b\": }", 2, 7, "expected a value");
        assertInvalid(JSON, "{\n// why\n}", 2, 1, "comments are not allowed in JSON");
        assertInvalid(JSON, "{\"a\": 1,\n \"a\": 2}", 2, 5, "Duplicate field 'a'");
        assertInvalid(JSON, "{}\n{}", 2, 1, "after the end of the document");
        assertInvalid(JSON, "{\"a\": [1", 1, 9, "unexpected end of the document");
        assertInvalid(JSON, "", 1, 1, "expected a JSON value");
        assertInvalid(YAML, "a: 1\n b: 2", 2, 3, "mapping values are not allowed here");
        assertInvalid(YAML, "a:\n  b: 1\n  b: 2", 3, 3, "duplicate key 'b'");
        assertInvalid(YAML, "pool: 1\n\"pool\": 2", 2, 1, "duplicate key 'pool'");
        assertInvalid(YAML, "a: 1\nb: *c", 2, 4, "undefined alias");
        assertInvalid(YAML, "a: 1\nb: \u0001", 2, 4, "U+0001");
        assertInvalid(YAML, "pool:\n  min: 1\n\t\n  max: 9", 3, 1, "tab");
        assertInvalid(YAML, "a: 'x\u2028y'\nb: !prod", 2, 4, "quote a value that starts with !");
        assertInvalid(YAML, "pages:\n- 404: a", 2, 1, "within a list must be a string");
        assertInvalid(TOML, "a = 1\nb = = 2", 2, 5, "Unknown token");
        assertInvalid(XML, "<a>\n <b></a>", 2, 7, "end tag");
        assertInvalid(PROPERTIES, "# \\u\na=1\nb=c:\\users", 3, 5, "four hexadecimal digits");
        assertInvalid(YAML, "a: \u4e2d".getBytes(Charset.forName("GBK")), 1, 4, "as UTF-8");
        assertInvalid(TEXT, "a".getBytes(StandardCharsets.UTF_16), 1, 1, "UTF-16");
        assertInvalid(PROPERTIES, "a=1".getBytes(StandardCharsets.UTF_16LE), 1, 2, "UTF-16");
    }

    /** Inserts each punctuation character at each position, so that the parsers report as many kinds of errors as possible. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JSON | {"a": "QZQZ", "b": [7979]}
            JSON | {"a": QZQZ}
            YAML | a: QZQZ
            YAML | a: "QZQZQZQZ7979"
            YAML | a: !QZ QZQZ
            YAML | %QZQZ 7979
            TOML | a = "QZQZ"
            TOML | a = 79799797979797979797979
            XML  | <a b="QZQZ">QZQZ</a>
            XML  | <?xml version="7979" encoding="QZQZ"?><a/>
            """)
    void syntax_errors_quote_no_character_of_a_value(ValueFormat format, String text) {
        List<String> messages = new ArrayList<>();
        for (int at = 0; at <= text.length(); at++) {
            for (String insertion : "! \" # % & ' * , - : < > @ [ \\ \\u \\x ] { | } \t \n".split(" ", -1)) {
                String mistyped = text.substring(0, at) + insertion + text.substring(at);
                SyntaxFault fault = SyntaxValidator.fault(format, mistyped.getBytes(UTF_8));
                if (fault != null) {
                    messages.add(fault.message());
                }
            }
        }
        assertThat(messages).isNotEmpty().noneMatch(message -> message.matches("(?s).*[QZ79].*"));
    }

    @Test
    void xml_limits_do_not_depend_on_the_jdk() {
        assertValid(XML, "<a>".repeat(1_000) + "</a>".repeat(1_000));
        assertValid(XML, "<a>" + "&lt;".repeat(150_000) + "</a>");
        StringBuilder element = new StringBuilder("<a");
        for (int i = 0; i < 300; i++) {
            element.append(" b").append(i).append("=''");
        }
        assertValid(XML, element + "/>");
    }

    @Test
    void deep_nesting_and_entity_expansion_are_bounded() {
        assertInvalid(JSON, "[".repeat(900_000), 1, 1_002, "nesting depth");
        assertInvalid(JSON, "\n" + "1".repeat(900_000), 2, 900_001, "Number value length");
        assertInvalid(YAML, "[".repeat(900_000), 1, 52, "levels");
        assertInvalid(YAML, "- ".repeat(400_000), 1, 103, "levels");
        assertInvalid(XML, "<a>".repeat(300_000), 1, 3_004, "elements");
        StringBuilder laughs = new StringBuilder("a0: &a0 [ha, ha]\n");
        for (int i = 1; i < 60; i++) {
            laughs.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        assertInvalid(YAML, laughs.toString(), 2, 1, "aliases must not add");
        assertInvalid(YAML, "a: !!int " + "9".repeat(900_000), 1, 4, "1024 characters");
        assertValid(XML, "<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/passwd'><!ENTITY c '&b;&b;'>]><a>&c;</a>");
        assertThat(SyntaxValidator.fault(TOML, ("a=" + "[".repeat(900_000)).getBytes(UTF_8)))
                .isNotNull();
        assertThat(SyntaxValidator.fault(TOML, ("a" + ".a".repeat(400_000) + "=1").getBytes(UTF_8)))
                .isNotNull();
    }
}
