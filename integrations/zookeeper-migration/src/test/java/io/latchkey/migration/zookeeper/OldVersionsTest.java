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

/** Imports data that old ZooKeeper versions wrote; see the README in the samples directory. */
class OldVersionsTest {
    private static final Path SAMPLES = Path.of("src/test/resources/zookeeper");

    @TempDir
    Path dir;

    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.5.10", "3.6.4"})
    void every_znode_matches_what_the_old_server_returned(String version) throws IOException {
        Path sample = SAMPLES.resolve(version);
        check(sample, sample);
    }

    /** A new 3.4 server has no snapshot until its first log is full. */
    @ParameterizedTest
    @ValueSource(strings = {"3.4.14", "3.5.10", "3.6.4"})
    void complete_log_is_imported_without_a_snapshot(String version) throws IOException {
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
            if (!path.startsWith("/zookeeper")) { // built-in znodes have timestamps that come from no transaction
                assertThat(describe(path, Objects.requireNonNull(tree.node(path), path)))
                        .isEqualTo(line);
            }
        }
        assertThat(tree.sessions()).hasSize(2);
        assertThat(tree.ephemeralCount()).isEqualTo(6);
    }

    private static String describe(String path, ZNode node) {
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
