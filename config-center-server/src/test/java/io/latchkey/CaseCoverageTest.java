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

/** Each case in {@code src/test/cases} is shown by a test that bears its number, in whatever module. */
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
    void each_case_has_a_test_and_each_number_is_that_of_a_case(String page, String tag) throws IOException {
        Pattern tagged = Pattern.compile("@Tag\\(\"" + tag + "-(\\w+)\"\\)");
        Set<String> shown = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("..").toAbsolutePath().normalize())) {
            for (Path file : files.filter(file -> file.toString().matches(".*/src/test/java/.*\\.java"))
                    .toList()) {
                shown.addAll(found(tagged, file));
            }
        }
        assertThat(found(ROW, Path.of("src/test/cases", page)))
                .hasSizeGreaterThan(40)
                .containsExactlyInAnyOrderElementsOf(shown);
    }
}
