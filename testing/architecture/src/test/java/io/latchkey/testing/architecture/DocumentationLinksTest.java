package io.latchkey.testing.architecture;

import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The documentation index lists every page, and every link resolves. */
class DocumentationLinksTest {
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:)([^)\\s#]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.+)$");
    private static final Pattern TABLE_HEADER = Pattern.compile("(?m)^\\|.*(?=\n\\| *:?---)");

    private static final Pattern RELEASED = Pattern.compile("(?m)^## (\\S+), \\d{4}-");
    private static final Pattern VERSION = Pattern.compile("<version>(.*)</version>");
    static final Pattern DEPENDENCY = Pattern.compile(
            "(?:io\\.latchkey:[a-z-]+:|<groupId>io\\.latchkey</groupId>\\s*<artifactId>[a-z-]+</artifactId>\\s*<version>)"
                    + "([0-9][\\w.-]*)");

    private static List<Path> pages() throws IOException {
        try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            docs.filter(page -> page.toString().endsWith(".md")),
                            Stream.of(
                                            "README.md",
                                            "README.zh.md",
                                            "CHANGELOG.md",
                                            "CONTRIBUTING.md",
                                            "SECURITY.md",
                                            "benchmarks/results/README.md",
                                            "samples/README.md")
                                    .map(ROOT::resolve))
                    .toList();
        }
    }

    /** Returns the page without its code blocks. */
    private static String text(Path page) throws IOException {
        return Files.readString(page).replaceAll("(?s)```.*?```", "");
    }

    /** Returns the anchors that GitHub generates for the headings. */
    private static Set<String> headings(Path page) throws IOException {
        return HEADING.matcher(text(page))
                .results()
                .map(heading -> heading.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .collect(Collectors.toSet());
    }

    @Test
    void the_index_lists_every_page() throws IOException {
        Set<String> listed = LINK.matcher(text(ROOT.resolve("docs/README.md")))
                .results()
                .map(link -> "docs/" + link.group(1))
                .collect(Collectors.toSet());
        for (Path page : pages()) {
            String name = ROOT.relativize(page).toString();
            if (name.startsWith("docs/") && !name.equals("docs/README.md")) {
                assertThat(listed).contains(name);
            }
        }
    }

    @Test
    void every_link_resolves_to_a_file_and_a_heading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            for (MatchResult link : LINK.matcher(text(page)).results().toList()) {
                Path to = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                boolean resolves = Files.exists(to)
                        && (link.group(2) == null || headings(to).contains(link.group(2)));
                if (!resolves) {
                    broken.add(ROOT.relativize(page) + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void every_table_column_has_a_header() throws IOException {
        for (Path page : pages()) {
            assertThat(TABLE_HEADER.matcher(text(page)).results().map(MatchResult::group))
                    .as("%s", ROOT.relativize(page))
                    .noneMatch(header -> header.matches(".*\\| *\\|.*"));
        }
    }

    /** Returns the latest released version, or the POM's version before the first release. */
    private static String version() throws IOException {
        return Stream.of(
                        RELEASED.matcher(Files.readString(ROOT.resolve("CHANGELOG.md"))),
                        VERSION.matcher(Files.readString(ROOT.resolve("pom.xml"))))
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void dependency_examples_use_the_latest_released_version() throws IOException {
        Set<String> named = new TreeSet<>();
        for (Path page : pages()) {
            DEPENDENCY.matcher(Files.readString(page)).results().forEach(found -> named.add(found.group(1)));
        }
        assertThat(named).as("'bin/release VERSION --pages' changes all").containsExactly(version());
    }
}
