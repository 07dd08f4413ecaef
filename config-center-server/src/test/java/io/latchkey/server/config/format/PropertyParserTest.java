package io.latchkey.server.config.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class PropertyParserTest {
    private static List<String> parse(ValueFormat format, String text) throws MalformedValueException {
        return PropertyParser.parse(format, text.getBytes(UTF_8)).stream()
                .map(document -> document.properties().stream()
                        .map(property -> property.line() + ":" + property.name() + "=" + property.value())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static String randomText(Random random, int partsMax, String... parts) {
        return random.ints(1 + random.nextInt(partsMax), 0, parts.length)
                .mapToObj(i -> parts[i])
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void reports_names_values_and_lines(String end) throws Exception {
        assertThat(parse(
                        ValueFormat.YAML,
                        "\uFEFFa: &a {x: on, y: '010'}\nb:\n  <<: *a\n  y: 010\n---\n---\n404:\n- ~\n- []"
                                .replace("\n", end)))
                .containsExactly("1:a.x=true 1:a.y=010 4:b.y=8 1:b.x=true", "8:[404][0]= 9:[404][1]=");
        assertThat(parse(ValueFormat.PROPERTIES, "\uFEFFa=1\\\n#---\n\na : 2\n#---\nh[]=x, y".replace("\n", end)))
                .containsExactly("1:a=1#--- 4:a=2", "6:h[0]=x 6:h[1]=y");
        assertThat(parse(ValueFormat.JSON, "\uFEFF{\"a\":\n{\"b\": [1.10,\nnull]}}".replace("\n", end)))
                .containsExactly("2:a.b[0]=1.10 3:a.b[1]=");
    }

    @Test
    void scalars_resolve_as_in_snakeyaml() throws Exception {
        Random random = new Random(1);
        Yaml reference = new Yaml();
        for (int i = 0; i < 5_000; i++) {
            String text = "a: " + randomText(random, 1, "", "", "-", "+")
                    + randomText(
                            random,
                            4,
                            "0 1 7 9 _1 0_ . e e-3 :30 0x 0b 0o F on No yEs TRUE .inf .NaN ~ null".split(" ", -1));
            Map<String, Object> expected = reference.load(text);
            assertThat(parse(ValueFormat.YAML, text))
                    .as(text)
                    .containsExactly("1:a=" + Objects.toString(expected.get("a"), ""));
        }
    }

    @Test
    void properties_are_read_as_by_the_jdk() throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String text =
                    randomText(random, 14, "a", "t", "=", ":", " ", "\t", "\f", "\\", "\n", "\r\n", "#", "!", "\\u00e9")
                            + "z";
            Properties expected = new Properties();
            expected.load(new StringReader(text));
            assertThat(PropertyParser.parse(ValueFormat.PROPERTIES, text.getBytes(UTF_8))
                            .get(0)
                            .values())
                    .as(text)
                    .isEqualTo(expected);
        }
    }

    @Test
    @Tag("e2e")
    void expansion_is_bounded() {
        String ten = "a: &a [1,1,1,1,1,1,1,1,1,1]\n";
        String aliases = ten + "b: &b [" + "*a,".repeat(50) + "]\nc: [" + "*b,".repeat(50) + "]\n---\n";
        String wide = IntStream.range(0, 2_000).mapToObj(i -> "k" + i + ": 1").collect(Collectors.joining(", "));
        for (String text : List.of(
                "a: &a [*a]",
                "a: &a {<<: *a}",
                "[".repeat(5_000),
                aliases.repeat(100),
                "a: &a {" + wide + "}\nb: {<<: [" + "*a,".repeat(2_000) + "]}",
                "a: &a " + "x".repeat(100_000) + "\nb: [" + "*a,".repeat(2_000) + "]")) {
            assertThatThrownBy(() -> parse(ValueFormat.YAML, text)).isInstanceOf(MalformedValueException.class);
        }
        String name = "n".repeat(40_000);
        assertThatThrownBy(() -> parse(ValueFormat.JSON, "{\"" + name + "\": [" + "1,".repeat(9_000) + "1]}"))
                .isInstanceOf(MalformedValueException.class);
        assertThatThrownBy(() -> parse(ValueFormat.PROPERTIES, name + "[]=" + ",".repeat(9_000)))
                .isInstanceOf(MalformedValueException.class);
    }
}
