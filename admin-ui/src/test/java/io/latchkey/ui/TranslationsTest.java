package io.latchkey.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every message exists in every language with the same placeholders, and none is unused. */
class TranslationsTest {
    private static final Path ROOT = Path.of("src/main/resources/admin-ui");
    private static final Pattern ENTRY =
            Pattern.compile("^\\s*\"([^\"]+)\": \"((?:[^\"\\\\]|\\\\.)*)\",?$", Pattern.MULTILINE);
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\w+}");
    /** Matches a literal key, as in {@code t('key')}. {@link #PREFIX} matches the start of a computed one. */
    private static final Pattern WHOLE = Pattern.compile("'([a-z]+(?:\\.[A-Za-z]+)*)'");

    private static final Pattern PREFIX = Pattern.compile("`((?:[a-z]+\\.)+)\\$\\{");

    private static Map<String, String> words(String language) throws IOException {
        String json = Files.readString(ROOT.resolve("i18n").resolve(language + ".json"));
        Map<String, String> words = new TreeMap<>();
        for (MatchResult m : ENTRY.matcher(json).results().toList()) {
            assertThat(words.put(m.group(1), m.group(2)))
                    .as("%s twice in %s", m.group(1), language)
                    .isNull();
        }
        assertThat(words)
                .hasSize((int) json.lines().filter(l -> l.contains("\": \"")).count());
        return words;
    }

    private static String scripts() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("js"))) {
            StringBuilder all = new StringBuilder();
            for (Path f : files.filter(p -> p.toString().endsWith(".js")).toList()) {
                all.append(Files.readString(f)).append('\n');
            }
            return all.toString();
        }
    }

    private static Set<String> placeholders(String text) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void both_languages_have_the_same_keys_and_placeholders() throws IOException {
        Map<String, String> en = words("en");
        Map<String, String> zh = words("zh");
        assertThat(zh.keySet()).isEqualTo(en.keySet());
        en.forEach((key, text) -> assertThat(placeholders(zh.get(key))).as(key).isEqualTo(placeholders(text)));
    }

    @Test
    void every_referenced_key_exists_and_none_is_unused() throws IOException {
        String scripts = scripts();
        Set<String> known = words("en").keySet();
        Set<String> whole =
                WHOLE.matcher(scripts).results().map(m -> m.group(1)).collect(Collectors.toSet());
        Set<String> prefixes =
                PREFIX.matcher(scripts).results().map(m -> m.group(1)).collect(Collectors.toSet());

        Set<String> referenced = Pattern.compile("\\bt\\('([^']+)'")
                .matcher(scripts)
                .results()
                .map(m -> m.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(known).as("keys passed to t('...')").containsAll(referenced);
        // A table prefixes its column keys with its name, as in access.area.locks.
        assertThat(prefixes)
                .isNotEmpty()
                .allSatisfy(p -> assertThat(known).anyMatch(k -> k.startsWith(p) || k.contains("." + p)));

        Set<String> unused = new TreeSet<>(known);
        unused.removeAll(whole);
        unused.removeIf(k -> prefixes.stream().anyMatch(k::startsWith));
        assertThat(unused).as("keys that no script references").isEmpty();
    }
}
