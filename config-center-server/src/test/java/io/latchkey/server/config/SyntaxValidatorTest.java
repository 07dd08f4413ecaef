package io.latchkey.server.config;

import static io.latchkey.server.config.ValueFormat.JSON;
import static io.latchkey.server.config.ValueFormat.PROPERTIES;
import static io.latchkey.server.config.ValueFormat.TEXT;
import static io.latchkey.server.config.ValueFormat.TOML;
import static io.latchkey.server.config.ValueFormat.XML;
import static io.latchkey.server.config.ValueFormat.YAML;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What is refused, and where; and that nothing takes long or much. */
class SyntaxValidatorTest {
    private static void sound(ValueFormat format, String text) {
        assertThat(SyntaxValidator.fault(format, text.getBytes(UTF_8))).as(text).isNull();
    }

    private static void wrong(ValueFormat format, String text, int line, int column, String why) {
        wrong(format, text.getBytes(UTF_8), line, column, why);
    }

    private static void wrong(ValueFormat format, byte[] bytes, int line, int column, String why) {
        SyntaxFault fault = SyntaxValidator.fault(format, bytes);
        assertThat(fault).isNotNull();
        assertThat(fault.message()).contains(why).hasSizeLessThan(300);
        assertThat(fault.line() + ":" + fault.column()).as(fault.message()).isEqualTo(line + ":" + column);
    }

    @Test
    void a_key_tells_what_it_holds() {
        assertThat(ValueFormat.ofKey("app.yml")).isEqualTo(YAML);
        assertThat(ValueFormat.ofKey("team/a.b/Limits.JSON")).isEqualTo(JSON);
        assertThat(ValueFormat.ofKey("a.json/b")).isEqualTo(ValueFormat.ANY);
        assertThat(ValueFormat.ofKey("json")).isEqualTo(ValueFormat.ANY);
        assertThat(ValueFormat.ofKey("pool.max")).isEqualTo(ValueFormat.ANY);
    }

    @Test
    void documents_as_people_have_them_are_sound() {
        sound(JSON, "\uFEFF{\"a\": [1, 2.5e3, null]}\r\n");
        sound(JSON, "true");
        sound(YAML, "\uFEFFa: 1\r\nb: &x [1, 2]\r\nc: *x\r\n---\r\nd: !Ref e\r\n");
        sound(YAML, "");
        sound(YAML, "base: &base {a: 1}\nother:\n  <<: *base\n  <<: *base\n  1: one\n  \"1\": text\n");
        sound(TOML, "\uFEFF[a.b]\r\nc = 1979-05-27T07:32:00Z\r\n");
        sound(PROPERTIES, "# caf\\u\na=\\u00e9\nb : c:\\\\users\nc");
        sound(XML, "\uFEFF<?xml version='1.0' encoding='UTF-8'?><a b='c'>&lt;</a>");
        sound(
                XML,
                "<!DOCTYPE configuration PUBLIC \"-//mybatis.org//DTD Config 3.0//EN\""
                        + " \"http://localhost:1/mybatis-3-config.dtd\">\n<configuration/>");
        assertThat(SyntaxValidator.fault(
                        XML, "<?xml version='1.0' encoding='GBK'?><a>\u4e2d</a>".getBytes(Charset.forName("GBK"))))
                .isNull();
        sound(TEXT, "{ neither this nor that");
    }

    @Test
    void the_place_and_the_reason_are_told() {
        wrong(JSON, "{\"a\": 1,\n \"b\": }", 2, 7, "Unexpected character ('}'");
        wrong(JSON, "{\n// why\n}", 2, 1, "comments are not allowed in JSON");
        wrong(JSON, "{\"a\": 1,\n \"a\": 2}", 2, 5, "Duplicate field 'a'");
        wrong(JSON, "{}\n{}", 2, 1, "after the end of the document");
        wrong(JSON, "{\"a\": [1", 1, 9, "Unexpected end-of-input");
        wrong(JSON, "", 1, 1, "expected a JSON value");
        wrong(YAML, "a: 1\n b: 2", 2, 3, "mapping values are not allowed here");
        wrong(YAML, "a:\n  b: 1\n  b: 2", 3, 3, "duplicate key 'b'");
        wrong(YAML, "pool: 1\n\"pool\": 2", 2, 1, "duplicate key 'pool'");
        wrong(YAML, "a: 1\nb: *c", 2, 4, "&c");
        wrong(YAML, "a: 1\nb: \u0001", 2, 4, "U+0001");
        wrong(TOML, "a = 1\nb = = 2", 2, 5, "Unknown token");
        wrong(XML, "<a>\n <b></a>", 2, 7, "</b>");
        wrong(PROPERTIES, "# \\u\na=1\nb=c:\\users", 3, 5, "four hexadecimal digits");
        wrong(YAML, "a: \u4e2d".getBytes(Charset.forName("GBK")), 1, 4, "as UTF-8");
        wrong(TEXT, "a".getBytes(StandardCharsets.UTF_16), 1, 1, "UTF-16");
    }

    @Test
    void what_was_made_to_be_expensive_is_not() {
        wrong(JSON, "[".repeat(900_000), 1, 1_002, "nesting depth");
        wrong(JSON, "\n" + "1".repeat(900_000), 2, 900_001, "Number value length");
        wrong(YAML, "[".repeat(900_000), 1, 201, "levels");
        wrong(YAML, "- ".repeat(400_000), 1, 401, "levels");
        wrong(XML, "<a>".repeat(300_000), 1, 3_004, "elements");
        StringBuilder laughs = new StringBuilder("a0: &a0 [ha, ha]\n");
        for (int i = 1; i < 60; i++) {
            laughs.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        sound(YAML, laughs.toString()); // 2^60 of them, of which none is made
        sound(XML, "<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/passwd'><!ENTITY c '&b;&b;'>]><a>&c;</a>");
        assertThat(SyntaxValidator.fault(TOML, ("a=" + "[".repeat(900_000)).getBytes(UTF_8)))
                .isNotNull();
        assertThat(SyntaxValidator.fault(TOML, ("a" + ".a".repeat(400_000) + "=1").getBytes(UTF_8)))
                .isNotNull();
    }
}
