package io.latchkey.server.config.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.StringReader;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
                .containsExactly("1:a.x=true 1:a.y=010 1:b.x=true 4:b.y=8", "8:[404][0]= 9:[404][1]=");
        assertThat(parse(ValueFormat.PROPERTIES, "\uFEFFa=1\\\n#---\n\na : 2\n#---\nh[]=x, y".replace("\n", end)))
                .containsExactly("1:a=1#--- 4:a=2", "6:h[0]=x 6:h[1]=y");
        assertThat(parse(ValueFormat.JSON, "\uFEFF{\"a\":\n{\"b\": [1.10,\nnull]}}".replace("\n", end)))
                .containsExactly("2:a.b[0]=1.10 3:a.b[1]=");
    }

    @Test
    void an_empty_mapping_has_no_property() throws Exception {
        assertThat(parse(ValueFormat.YAML, "a: {}\nb: []")).containsExactly("2:b=");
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
