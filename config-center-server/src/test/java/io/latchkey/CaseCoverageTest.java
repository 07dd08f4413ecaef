package io.latchkey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case in {@code src/test/cases} is covered by a test, in any module, that is tagged with its number. */
class CaseCoverageTest {
    private static final Pattern ROW = Pattern.compile("^\\| (\\d\\d) \\|", Pattern.MULTILINE);

    private static List<String> found(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"locks.md, trap", "access.md, access"})
    void documented_cases_and_test_tags_match(String page, String tag) throws IOException {
        Pattern tagged = Pattern.compile("@Tag\\(\"" + tag + "-(\\w+)\"\\)");
        Set<String> covered = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("..").toAbsolutePath().normalize())) {
            for (Path file : files.filter(file -> file.toString().matches(".*/src/test/java/.*\\.java"))
                    .toList()) {
                covered.addAll(found(tagged, file));
            }
        }
        assertThat(found(ROW, Path.of("src/test/cases", page)))
                .hasSizeGreaterThan(40)
                .containsExactlyInAnyOrderElementsOf(covered);
    }
}
