package io.latchkey.server.config.split;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeyJoinerTest {
    private static final int SEEDS = 500;
    private static final List<String> ENV_LEVELS = List.of(
            ".a",
            ".a",
            ".b",
            "[0]",
            "[0]",
            "[1]",
            "[x.y]",
            ".[z]",
            ".json",
            ".yaml",
            ".properties",
            ".on",
            ".010",
            ".",
            "_C",
            "]",
            "[q");
    private static final List<String> OTHER_LEVELS =
            List.of("[/api/**]", "/c", ". d", ".=", ":", ".#", ".<<", ".名", ".😀", "\\", "\"");
    private static final List<String> FRAGMENTS = List.of(
            "x", "1", "0", "1.10", "1.5", "-", "on", "true", "null", "~", " ", "\t", "\n", "\r", "#", "!", "=", ":",
            "'", "\"", "\\", "u", "${a}", "`", "é", "😀", "\u0085", "\u2028", "\uFEFF", "[]", "*", "---", ",");

    private static JoinedFile join(FileFormat format, Map<String, String> keys, Map<String, String> descriptions)
            throws ConversionException {
        Map<String, byte[]> values = new HashMap<>();
        keys.forEach((key, value) -> values.put(key, value.getBytes(UTF_8)));
        return KeyJoiner.join(format, values, descriptions);
    }

    private static SplitFile split(FileFormat format, String text) throws ConversionException {
        return new FileSplitter("shop", List.of(), ScalarMode.STRICT).split("file", format, text.getBytes(UTF_8));
    }

    private static String some(Random random, List<String> parts) {
        return random.ints(random.nextInt(5), 0, parts.size())
                .mapToObj(parts::get)
                .collect(Collectors.joining());
    }

    /** The JDK writes the first file and reads the last one. */
    @ParameterizedTest
    @EnumSource(FileFormat.class)
    @Tag("e2e")
    void a_split_followed_by_an_export_preserves_every_property(FileFormat format) throws IOException {
        List<String> levels = format == FileFormat.ENV
                ? ENV_LEVELS
                : Stream.concat(ENV_LEVELS.stream(), OTHER_LEVELS.stream()).toList();
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Properties original = new Properties();
            for (int i = random.nextInt(30); i >= 0; i--) {
                original.setProperty("p" + random.nextInt(2) + some(random, levels), some(random, FRAGMENTS));
            }
            StringWriter file = new StringWriter();
            original.store(file, null);
            try {
                Map<String, String> keys =
                        split(FileFormat.PROPERTIES, file.toString()).values();
                Map<String, String> descriptions = new HashMap<>();
                keys.keySet().stream()
                        .filter(key -> format != FileFormat.JSON && !PropertyNames.isFile(key))
                        .forEach(key -> descriptions.put(key, "Note " + random.nextInt()));
                SplitFile again = split(format, join(format, keys, descriptions).text());
                Properties exported = new Properties();
                exported.load(new StringReader(
                        join(FileFormat.PROPERTIES, again.values(), Map.of()).text()));
                assertThat(exported).as("seed %d", seed).isEqualTo(original);
                assertThat(again.descriptions()).as("seed %d", seed).isEqualTo(descriptions);
            } catch (ConversionException e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    @Test
    void yaml_is_nested_and_keys_override_documents() throws Exception {
        JoinedFile file = join(
                FileFormat.YAML,
                Map.of(
                        "db/max-size",
                        "30",
                        "db/hosts[0].name",
                        "on",
                        "db/hosts[0].port",
                        "010",
                        "db/more.yaml",
                        "maxSize: 1\nhosts: [a, b]\nuser: ann",
                        "db/more.properties",
                        "user=bob"),
                Map.of("db/max-size", "Connections"));
        assertThat(file.text()).isEqualTo("""
                db:
                  hosts:
                    - name: "on"
                      port: "010"
                  # Connections
                  max-size: 30
                  user: bob
                """);
        assertThat(file.warnings()).singleElement().asString().contains("db/more.yaml", "db.hosts[1]");
    }

    @ParameterizedTest
    @EnumSource(names = {"YAML", "JSON", "PROPERTIES"})
    void the_order_of_a_document_is_kept(FileFormat format) throws Exception {
        assertThat(join(format, Map.of("a.yml", "rules: {'[/login]': open, '[/**]': user}"), Map.of())
                        .text())
                .containsSubsequence("[/login]", "[/**]");
    }

    @Test
    void keys_that_one_file_cannot_represent_are_rejected() {
        assertThatThrownBy(() -> join(FileFormat.YAML, Map.of("application-prod.yaml", "a: 1"), Map.of()))
                .hasMessageContaining("profile 'prod'");
        assertThatThrownBy(() -> join(FileFormat.YAML, Map.of("a.b", "1", "a/b", "2"), Map.of()))
                .hasMessageContaining("'a/b'");
        assertThatThrownBy(() -> join(FileFormat.PROPERTIES, Map.of("a[]", "1"), Map.of()))
                .hasMessageContaining("'a[]'");
        assertThatThrownBy(() -> join(FileFormat.ENV, Map.of("a b", "1"), Map.of()))
                .hasMessageContaining("'a b'");
        assertThatThrownBy(() -> KeyJoiner.join(FileFormat.JSON, Map.of("logo", new byte[] {-1}), Map.of()))
                .hasMessageContaining("'logo'");
    }
}
