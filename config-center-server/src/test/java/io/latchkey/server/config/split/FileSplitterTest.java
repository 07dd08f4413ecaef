package io.latchkey.server.config.split;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FileSplitterTest {
    private static SplitFile split(String name, byte[] content, ScalarMode mode, String... existing)
            throws ConversionException {
        return new FileSplitter("shop", List.of(existing), mode)
                .split(name, requireNonNull(FileFormat.ofFile(name)), content);
    }

    private static SplitFile split(String name, String text, String... existing) throws ConversionException {
        return split(name, text.getBytes(UTF_8), ScalarMode.STRICT, existing);
    }

    private static void assertRejected(String name, String text, String... parts) {
        assertThatThrownBy(() -> split(name, text))
                .isInstanceOf(ConversionException.class)
                .hasMessageContainingAll(parts);
    }

    @Test
    void encodings_and_line_endings_do_not_change_the_keys() throws Exception {
        Map<String, String> files = Map.of(
                "a.properties", "\n# Größe\na = 你好\\n\\\n  x\n\nb:\n",
                "a.yml", "---\n# Größe\na: |-\n  你好\n  x\n\nb:\n",
                "a.json", "{\"a\": \"你好\\nx\",\n\n\t\"b\": null}",
                ".env.local", "# Größe\nexport a=\"你好\nx\" # note\n\nb=");
        for (Map.Entry<String, String> file : files.entrySet()) {
            SplitFile clean = split(file.getKey(), file.getValue());
            assertThat(clean.values()).isEqualTo(Map.of("a", "你好\nx", "b", ""));
            for (String charset : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
                for (String ending : List.of("\n", "\r\n", "\r")) {
                    byte[] content =
                            ("\uFEFF" + file.getValue().replace("\n", ending)).getBytes(Charset.forName(charset));
                    assertThat(split(file.getKey(), content, ScalarMode.STRICT)).isEqualTo(clean);
                }
            }
        }
    }

    @Test
    void an_unmarked_encoding_is_not_guessed() {
        assertThatThrownBy(() ->
                        split("a.properties", "a=1\rb=ö!".getBytes(StandardCharsets.ISO_8859_1), ScalarMode.STRICT))
                .hasMessageContainingAll("line 2", "UTF-8");
        assertThatThrownBy(() -> split("a.properties", "a=1".getBytes(StandardCharsets.UTF_16LE), ScalarMode.STRICT))
                .hasMessageContainingAll("line 1", "UTF-16");
    }

    @Test
    void ambiguous_input_is_rejected_with_its_line() {
        assertRejected("a.properties", "a=1\nb=2\na=3", "line 3", "line 1");
        assertRejected("a.properties", "a=1\n#---\nb=2", "line 3", "second document");
        assertRejected("a.properties", "a=1\n\u00a0b=2", "line 2", "U+00A0");
        assertRejected("a.properties", "a=1\n=2", "line 2", "name");
        assertRejected("a.properties", "a=\\ud800", "line 1", "surrogate");
        assertRejected("a.yaml", "a.b: 1\na:\n  b: 2", "line 3", "line 1");
        assertRejected("a.yaml", "a: 1\nspring.config.activate.onProfile: prod", "line 2", "conditional");
        assertRejected("a.yaml", "a: 1\nb:\u00a02\nc: 3", "U+00A0 on line 2");
        assertRejected("a.yaml", "pool:\n  max:\u00a09\nname: shop", "line 2", "U+00A0");
        assertRejected("a.yaml", "pool:\n  \"a\": 1\n  hosts:\n    -\u202fb", "line 4", "U+202F");
        assertRejected("a.yaml", "pool:\n  max\uff1a9", "line 2", "U+FF1A");
        assertRejected("a.yaml", "a: \u30009", "line 1", "U+3000");
        assertRejected("a.yaml", "a: 9\u00a0# note", "line 1", "U+00A0");
        assertRejected("a.json", "[1]", "line 1", "list");
        assertRejected("a.json", "{\"a\": 1,\n}", "line 2");
        assertRejected(".env", "A='1\n2'\nB=${A}", "line 3", "single quotes");
        assertRejected(".env", "A=1\nB=\"2\\", "line 2", "closing quote");
        assertRejected(".env", "A='1'2", "line 1", "closing quote");
        assertRejected(".env", "A=1\nB", "line 2", "NAME=value");
        assertRejected(".env", "# A=1", "no properties");
    }

    @Test
    void yaml_values_that_depend_on_the_reader_require_a_choice() throws Exception {
        String text = "a: True\nb: 1.10\nc: NO\nd: ~\ne: '010'";
        assertRejected("a.yaml", text, "line 2", "other lines: 3)");
        assertThat(split("a.yaml", text.getBytes(UTF_8), ScalarMode.SPRING)
                        .values()
                        .values())
                .containsExactly("true", "1.1", "false", "", "010");
        assertThat(split("a.yaml", text.getBytes(UTF_8), ScalarMode.LITERAL)
                        .values()
                        .values())
                .containsExactly("true", "1.10", "NO", "", "010");
    }

    @Test
    void text_may_contain_unicode_spaces_and_colons() throws Exception {
        assertThat(split("a.yaml", "a: 10\u00a0km\nb: Error\uff1ax\nc: 'max:\u00a09'")
                        .values()
                        .values())
                .containsExactly("10\u00a0km", "Error\uff1ax", "max:\u00a09");
    }

    @Test
    void a_map_of_paths_stays_in_one_document_in_its_order() throws Exception {
        assertThat(split("a.yaml", "rules: {'[/public/**]': open, '[/**]': user, '[**]': none}")
                        .values())
                .isEqualTo(Map.of("rules.properties", "rules[/public/**]=open\nrules[/**]=user\nrules[**]=none\n"));
    }

    @Test
    void env_quoting_follows_the_common_loaders() throws Exception {
        assertThat(split(".env", "A = x y # note\nB=a#b\nC='$A \\n'\nD=\"\\$A\\n\\d\"\nE= # note\nexport=5$")
                        .values()
                        .values())
                .containsExactly("x y", "a#b", "$A \\n", "$A\n\\d", "", "5$");
    }

    @Test
    void comments_become_descriptions_but_values_never_do() throws Exception {
        assertThat(split("a.properties", """
                # License

                # Pool size.
                ! Default: 10
                #max=10
                max=20
                # The password
                #password=old
                user=ann\\
                #secret
                next=1
                """).descriptions()).isEqualTo(Map.of("max", "Pool size. Default: 10"));
        assertThat(split("a.yaml", """
                script: |
                  run
                  # secret
                next: 1
                # Brokers
                hosts:
                  - a
                  # - secret
                  - b
                """).descriptions()).isEqualTo(Map.of("hosts[0]", "Brokers"));
        assertThat(split(".env", "A='x\n#secret'\n# Port\nB=1").descriptions()).isEqualTo(Map.of("B", "Port"));
    }

    @Test
    void existing_keys_are_updated_and_lists_are_not_mixed() throws Exception {
        assertThat(split("a.yaml", "db: {url: x}", "db/url").values()).containsOnlyKeys("db/url");
        assertThatThrownBy(() -> split("a.yaml", "hosts: [a]", "hosts[0]", "hosts[1]"))
                .hasMessageContainingAll("line 1", "hosts[1]");
    }

    @Test
    void quotes_in_a_properties_file_are_kept_with_a_warning() throws Exception {
        SplitFile file = split("a.properties", "a=\"x\"\nb=1 # note\nc=1 \nd=#fff");
        assertThat(file.values().values()).containsExactly("\"x\"", "1 # note", "1 ", "#fff");
        assertThat(file.warnings()).hasSize(3);
    }

    @Test
    void a_profile_file_names_its_namespace() throws Exception {
        assertThat(split("application-prod.yml", "a: 1").warnings())
                .singleElement()
                .asString()
                .contains("'shop-prod'");
    }

    @Test
    void expansion_of_a_file_is_bounded() throws Exception {
        String full = IntStream.range(0, 20_000).mapToObj(i -> "A" + i + "=\n").collect(Collectors.joining());
        assertThat(split(".env", full).values()).hasSize(20_000);
        assertRejected("a.properties", "n".repeat(4_000) + "[]=" + ",".repeat(40_000), "limit of 128 MB");
    }
}
