package io.latchkey.testing.snippets;

import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every Java snippet in the documentation compiles, and uses no deprecated API. */
class JavaSnippetsTest {
    private static final Path RESOURCES = ROOT.resolve("testing/snippets/src/test/resources");
    private static final String EMPTY_CONTEXT = "abstract class Context {}";

    @AutoClose
    private static final SnippetCompiler COMPILER = new SnippetCompiler();

    static List<String> pages() throws IOException {
        List<String> pages = new ArrayList<>();
        try (Stream<Path> files = Stream.concat(Files.list(ROOT), Files.walk(ROOT.resolve("docs")))) {
            for (Path page : files.filter(file -> file.toString().endsWith(".md"))
                    .sorted()
                    .toList()) {
                if (SnippetCompiler.BLOCK.matcher(Files.readString(page)).find()) {
                    pages.add(ROOT.relativize(page).toString());
                }
            }
        }
        return pages;
    }

    @ParameterizedTest
    @MethodSource("pages")
    void snippets_compile(String page) throws IOException {
        Path file = RESOURCES.resolve("context").resolve(page.replaceAll("^docs/|(\\.zh)?\\.md$", "") + ".java");
        String context = Files.readString(RESOURCES.resolve("imports.java"))
                + (Files.exists(file) ? Files.readString(file) : EMPTY_CONTEXT);

        assertThat(COMPILER.problems(page, Files.readString(ROOT.resolve(page)), context))
                .as("fix the snippet, or declare the names that the page assumes in %s", ROOT.relativize(file))
                .isEmpty();
    }

    @Test
    void a_problem_is_reported_with_its_line_in_the_page() throws IOException {
        String page = """
                ```java
                static int one() { return 1; }
                ```

                ```java
                String text = one();
                new java.util.Date().getYear();
                ```
                """;

        assertThat(COMPILER.problems("page.md", page, EMPTY_CONTEXT))
                .satisfiesExactlyInAnyOrder(
                        first -> assertThat(first).startsWith("page.md:6: incompatible types"),
                        second -> assertThat(second).startsWith("page.md:7: ").contains("deprecated"));
    }
}
