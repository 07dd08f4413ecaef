package io.latchkey.migration.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.backup.DataVerifier;
import io.latchkey.server.backup.OfflineServerData;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates a tree of the size that large installations have. */
@Tag("long")
class MillionZnodesTest {
    private static final int PARENTS = 1_000;
    private static final int CHILDREN = 1_000;

    @TempDir
    Path dir;

    @Test
    void million_znodes_are_imported_and_exported() throws Exception {
        DataTree source = new DataTree();
        long zxid = 0;
        for (int i = 0; i < PARENTS; i++) {
            String parent = "/service-" + i;
            source.createNode(parent, null, Ids.OPEN_ACL_UNSAFE, 0, i + 1, ++zxid, zxid);
            for (int j = 0; j < CHILDREN; j++) {
                String child = parent + "/key-" + j;
                byte[] data = ("value of " + child).repeat(3).getBytes(StandardCharsets.UTF_8);
                source.createNode(child, data, Ids.OPEN_ACL_UNSAFE, 0, j + 1, ++zxid, zxid);
            }
        }
        source.lastProcessedZxid = zxid;
        save(source);
        List<String> progress = new ArrayList<>();
        Path data = dir.resolve("data");
        long start = System.nanoTime();
        OfflineImport.ImportResult outcome =
                new OfflineImport(progress::add).run(dir.resolve("zk"), dir.resolve("zk"), data, data);
        System.out.println("import: " + (System.nanoTime() - start) / 1_000_000 + " ms");
        assertThat(outcome.znodes()).isEqualTo(source.getNodeCount() - 1);
        assertThat(progress).contains("read 1,000,000 znodes", "made 1,000,000 znodes");
        assertThat(TreeComparison.check(
                        source,
                        Objects.requireNonNull(DataVerifier.of(OfflineServerData.read(data, null))
                                .tree())))
                .isEqualTo(outcome.znodes());
        start = System.nanoTime();
        OfflineExport.ExportResult exported = new OfflineExport(progress::add).run(data, null, dir.resolve("back"));
        System.out.println("export: " + (System.nanoTime() - start) / 1_000_000 + " ms");
        assertThat(exported.znodes()).isEqualTo(outcome.znodes());
    }

    private void save(DataTree tree) throws IOException {
        FileTxnSnapLog files =
                new FileTxnSnapLog(dir.resolve("zk").toFile(), dir.resolve("zk").toFile());
        files.save(tree, new ConcurrentHashMap<>(), false);
        files.close();
    }
}
