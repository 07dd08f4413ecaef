package io.latchkey.server.security.authz;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.replica.ReservedPath;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every feature that stores data under {@code /latchkey} must declare who may read it. */
class ReservedPathTest {
    private static final Pattern PATH = Pattern.compile("\"(/latchkey/[a-z-]+)");

    @Test
    @Tag("access-71")
    void every_reserved_path_in_the_sources_is_declared_exactly_once() throws IOException {
        Set<String> used = new TreeSet<>();
        for (String module : List.of("config-center-server", "zab-engine")) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    PATH.matcher(Files.readString(file)).results().forEach(found -> used.add(found.group(1)));
                }
            }
        }
        assertThat(ReservedPath.ALL).extracting(ReservedPath::path).containsExactlyInAnyOrderElementsOf(used);
    }

    @Test
    void engine_charges_exactly_the_namespace_directories_to_namespaces() {
        assertThat(ReservedPath.ALL)
                .filteredOn(reserved -> "shop".equals(DataTree.namespaceOf(reserved.path() + "/shop/x")))
                .isEqualTo(ReservedPath.NAMESPACE_DIRECTORIES);
    }
}
