package io.latchkey.testing.architecture;

import static io.latchkey.client.testing.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@code docs/inside/architecture.md} with the sources of all modules. */
class ArchitecturePageTest {
    private static final String BASE = "io.latchkey.";

    private static final List<String> SHIPPED = List.of(
            "zab-engine",
            "config-center-server",
            "cli",
            "lock-client",
            "common/certificates",
            "common/protocol",
            "integrations/config-center-adapters",
            "integrations/zookeeper-migration",
            "integrations/latchkey-test",
            "integrations/latchkey-spring-boot-starter",
            "integrations/latchkey-microprofile-config");

    private static final Pattern QUOTED = Pattern.compile("`([^`\n]+)`");
    private static final Pattern PACKAGE = Pattern.compile("(zab|server|client|cli|compat|migration)(\\.[a-z]+)+");
    private static final Pattern CLASS = Pattern.compile("([A-Z]\\w*[a-z]\\w*)(?:\\.(\\w+))?");

    private record Source(String module, Path file, String text) {
        /** Returns the package name without {@link #BASE}. The API's messages count as one package. */
        String packageName() {
            Path java = ROOT.resolve(module).resolve("src/main/java");
            String name = java.relativize(file.getParent()).toString().replace('/', '.');
            return name.substring(BASE.length()).replaceFirst("^(server\\.api)\\..*", "$1");
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Source> shipped() throws IOException {
        List<Source> sources = new ArrayList<>();
        for (String module : SHIPPED) {
            try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
                files.filter(file -> file.toString().endsWith(".java"))
                        .forEach(file -> sources.add(new Source(module, file, read(file))));
            }
        }
        return sources;
    }

    /** Returns the code spans on the page, excluding diagrams. */
    private static Set<String> quoted() throws IOException {
        String page =
                Files.readString(ROOT.resolve("docs/inside/architecture.md")).replaceAll("(?s)```.*?```", "");
        Set<String> quoted = new TreeSet<>();
        QUOTED.matcher(page).results().forEach(match -> quoted.add(match.group(1)));
        return quoted;
    }

    @Test
    void architecture_page_lists_exactly_the_shipped_packages() throws IOException {
        Set<String> packages = new TreeSet<>();
        shipped().forEach(source -> packages.add(source.packageName()));
        Set<String> named = quoted();
        Set<String> missing = new TreeSet<>(packages);
        missing.removeAll(named);
        assertThat(missing).as("packages to add to docs/inside/architecture.md").isEmpty();
        named.removeIf(word -> !PACKAGE.matcher(word).matches());
        named.removeAll(packages);
        assertThat(named)
                .as("docs/inside/architecture.md names them, but there is no such package")
                .isEmpty();
    }

    @Test
    void classes_and_methods_on_the_architecture_page_exist() throws IOException {
        List<Source> sources = shipped();
        List<String> missing = new ArrayList<>();
        for (String word : quoted()) {
            Matcher name = CLASS.matcher(word);
            if (name.matches() && !exists(name.group(1), name.group(2), sources)) {
                missing.add(word);
            }
        }
        assertThat(missing)
                .as("docs/inside/architecture.md names them, but there is no such top-level class or member")
                .isEmpty();
    }

    private static boolean exists(String className, String method, List<Source> sources) throws IOException {
        if (className.equals(ArchitecturePageTest.class.getSimpleName())) {
            return true;
        }
        // A nested class must be qualified, or an unrelated one with the same name would match.
        Pattern member = Pattern.compile(" " + method + "[( \n]");
        return sources.stream()
                .filter(source -> source.file().endsWith(className + ".java"))
                .anyMatch(source ->
                        method == null || member.matcher(source.text()).find());
    }
}
