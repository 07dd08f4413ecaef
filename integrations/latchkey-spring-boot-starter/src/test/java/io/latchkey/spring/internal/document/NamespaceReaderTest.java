package io.latchkey.spring.internal.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.latchkey.client.ConfigCipher;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.springframework.boot.origin.OriginTrackedValue;

class NamespaceReaderTest {
    private final NamespaceReader reader =
            new NamespaceReader("latchkey:orders", Set.of("application"), ConfigCipher.NO_KEY);

    private static Map<String, String> plain(List<PropertyDocument> documents) {
        Map<String, String> values = new HashMap<>();
        documents.forEach(document -> document.properties()
                .forEach((name, value) -> values.put(
                        name,
                        String.valueOf(value instanceof OriginTrackedValue tracked ? tracked.getValue() : value))));
        return values;
    }

    private List<PropertyDocument> readAll(Map<String, String> keys) {
        Map<String, KeyContent> contents = new HashMap<>();
        keys.forEach((key, text) -> contents.put(key, reader.read(key, text)));
        return reader.empty().with(contents).documents();
    }

    private String errorOf(String key, String text) {
        return catchThrowableOfType(UnreadableKeysException.class, () -> reader.read(key, text))
                .getMessage();
    }

    @Test
    void key_paths_become_dotted_names_and_files_are_merged_by_directory() {
        Map<String, String> keys = Map.of(
                "pool/max", "20",
                "application.yaml", "pool:\n  max: 10\n  min: 1\n",
                "db/main.properties", "url=jdbc:h2\n");
        assertThat(plain(readAll(keys)))
                .containsExactlyInAnyOrderEntriesOf(Map.of("pool.max", "20", "pool.min", "1", "db.url", "jdbc:h2"));
    }

    @Test
    void parse_error_reports_the_line_and_the_cause() {
        assertThat(errorOf("a.yaml", "y: 1\nx: 1\nx: 2"))
                .isEqualTo("latchkey:orders/a.yaml, line 3: found duplicate key x");
        assertThat(errorOf("b.yaml", "y: 1\nx: a\u0007b")).contains("b.yaml, line 2: ", "special characters");
        assertThat(errorOf("c.properties", "# C:\\users\na=\\\\u\ndir=C:\\users"))
                .contains("line 3: \\u must be followed by four");
        assertThat(errorOf("d.yaml", "spring.profiles: prod\nx: 1")).contains("spring.config.activate.on-profile");
        assertThat(errorOf("e.yaml", "spring.config.activate.on-profile: a & b | c\nx: 1"))
                .contains("Malformed profile expression");
        assertThat(errorOf("f.yaml", "spring.config.activate.on-cloud-platform: moon\nx: 1"))
                .contains("on-cloud-platform");
        assertThat(errorOf("application-prod.yaml", "spring.profiles.active: eu"))
                .contains("spring.profiles.active must not be set");
        assertThat(errorOf("spring/config/activate/on-profile", "prod")).contains("must be set in a file");
    }

    @Test
    void values_are_read_as_utf_8_and_single_lines_lose_the_trailing_newline() {
        Map<String, String> keys = Map.of(
                "a.properties", "greeting=Grüße 你好 \uD83D\uDE00\nescaped=\\u00fc\nü.你=1\nodd=\\你\neven=\\\\你",
                "b.yaml", "yaml: Grüße 你好");
        assertThat(plain(readAll(keys)))
                .containsEntry("greeting", "Grüße 你好 \uD83D\uDE00")
                .containsEntry("escaped", "ü")
                .containsEntry("ü.你", "1")
                .containsEntry("odd", "你")
                .containsEntry("even", "\\你")
                .containsEntry("yaml", "Grüße 你好");
    }
}
