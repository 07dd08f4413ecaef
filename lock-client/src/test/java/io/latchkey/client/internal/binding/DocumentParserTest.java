package io.latchkey.client.internal.binding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DocumentParserTest {
    record Zone(String name, List<Integer> ports) {}

    private static Map<String, String> texts(String key, String text) throws ValueConversionException {
        Map<String, String> texts = new TreeMap<>();
        DocumentParser.of(key).read(text).forEachText((name, leaf) -> texts.put(name, leaf.textOrNothing()));
        return texts;
    }

    @Test
    void properties_yaml_and_json_flatten_to_dotted_paths() throws Exception {
        assertThat(texts("a.properties", "db.pool.max=20\nhosts[1]=b"))
                .isEqualTo(Map.of("db.pool.max", "20", "hosts.1", "b"));
        assertThat(texts("a.yaml", "db:\n  pool: {max: 1.10, min: ~}\nhosts: [a, 'b']\n"))
                .isEqualTo(Map.of("db.pool.max", "1.10", "hosts.0", "a", "hosts.1", "b"));
        assertThat(texts(
                        "a/b.JSON",
                        "{\n\t\"url\": \"http:\\/\\/x\\\\/\",\n\t\"n\": null,\t\"smile\": \"\\ud83d\\ude00\"}"))
                .isEqualTo(Map.of("url", "http://x\\/", "smile", "\ud83d\ude00"));
        assertThat(texts("a.yml", "")).isEmpty();
    }

    @Test
    void properties_keep_the_order_of_the_file() throws Exception {
        assertThat(DocumentParser.PROPERTIES.read("z=1\na=2\nm=3").children.keySet())
                .containsExactly("z", "a", "m");
    }

    @Test
    void yaml_aliases_and_merge_keys_are_resolved() throws Exception {
        assertThat(texts("a.yaml", "base: &b {x: 1, y: 2}\nmore:\n  <<: *b\n  y: 3\n"))
                .isEqualTo(Map.of("base.x", "1", "base.y", "2", "more.x", "1", "more.y", "3"));
    }

    @Test
    void parse_errors_report_the_position_but_not_the_content() {
        assertThatThrownBy(() -> texts("a.yaml", "password: s3cret\n  x: s3cret"))
                .hasMessageStartingWith("has a syntax error at line 2, column 4")
                .hasMessageNotContaining("s3cret");
        assertThatThrownBy(() -> texts("a.json", "{\"a\": 1")).hasMessageContaining("line 1");
        assertThatThrownBy(() -> texts("a.yaml", "a: 1\na: 2")).hasMessage("contains the duplicate key a (line 2)");
        assertThatThrownBy(() -> texts("a.properties", "a=\\u12")).hasMessageContaining("\\u");
        assertThatThrownBy(() -> texts("a.yaml", "a: &a [*a]")).hasMessageContaining("recursive alias");
        assertThatThrownBy(() -> texts("a.yaml", "a: \u0000")).hasMessageContaining("special characters");
        assertThatThrownBy(() -> DocumentParser.of("a.conf")).hasMessageContaining(".yaml");
    }

    @Test
    void nested_alias_expansion_is_bounded() {
        StringBuilder laughs = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 9; i++) {
            laughs.append("a%d: &a%d [%s]\n".formatted(i, i, ("*a" + (i - 1) + ", ").repeat(10)));
        }
        assertThatThrownBy(() -> texts("a.yaml", laughs.toString()))
                .isInstanceOf(ValueConversionException.class)
                .hasMessageContaining("1000000");
    }

    @Test
    void binding_error_in_a_document_reports_the_path_and_line() throws Exception {
        PropertyTree tree = DocumentParser.of("a.yaml").read("zone:\n  name: eu\n  ports: [80, x]\n");
        assertThatThrownBy(() -> RecordBinder.bind(Zone.class, tree.getOrCreate("zone", ""), "zone"))
                .hasMessage("zone.ports[1] (line 3) is not a 32-bit integer");
    }
}
