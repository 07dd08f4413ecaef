package io.latchkey.migration.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.HiddenDefaultNodes;
import io.latchkey.zab.tree.Stat;
import io.latchkey.zab.tree.TimeToLive;
import io.latchkey.zab.tree.ZNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Samples that servers of old versions have written, see the README beside them. */
class OldVersionsTest {
    private static final Path SAMPLES = Path.of("src/test/resources/zookeeper");

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.5.10", "3.6.4"})
    void each_znode_is_what_the_old_server_told(String version) throws IOException {
        Path sample = SAMPLES.resolve(version);
        check(sample, sample);
    }

    /** A new server of 3.4 had no snapshot before the first of its log was full. */
    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.5.10", "3.6.4"})
    void the_log_alone_will_do_if_it_is_whole(String version) throws IOException {
        Path sample = SAMPLES.resolve(version);
        Files.copy(sample.resolve("version-2/log.1"), dir.resolve("log.1"));
        check(sample, dir);
    }

    private static void check(Path sample, Path files) throws IOException {
        List<String> notices = new ArrayList<>();
        DataTree tree = new OfflineImport(notices::add).read(files, files);
        List<String> expected = Files.readAllLines(sample.resolve("expected.txt"));
        assertThat(expected).hasSizeGreaterThan(20);
        for (String line : expected) {
            String path = line.substring(0, line.indexOf(' '));
            if (!path.startsWith("/zookeeper")) { // what is there from the start has the times of no transaction
                assertThat(told(path, Objects.requireNonNull(tree.node(path), path)))
                        .isEqualTo(line);
            }
        }
        assertThat(tree.sessions()).hasSize(2);
        assertThat(tree.ephemeralCount()).isEqualTo(6);
    }

    private static String told(String path, ZNode node) {
        Stat s = HiddenDefaultNodes.stat(path, node);
        StringBuilder acl = new StringBuilder();
        for (Acl entry : TimeToLive.without(node.acl())) {
            acl.append(acl.isEmpty() ? "" : ",")
                    .append(entry.perms() + ",s{'" + entry.id().scheme() + ",'"
                            + entry.id().id() + "}");
        }
        return path + " " + s.czxid() + " " + s.mzxid() + " " + s.pzxid() + " " + s.ctime() + " " + s.mtime() + " "
                + s.version() + " " + s.cversion() + " " + s.aversion() + " " + s.ephemeralOwner() + " "
                + s.numChildren()
                + " " + Arrays.toString(node.data()) + " [" + acl + "]";
    }
}
