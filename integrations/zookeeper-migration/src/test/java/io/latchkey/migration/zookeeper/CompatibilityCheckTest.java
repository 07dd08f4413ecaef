package io.latchkey.migration.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports snapshots that ZooKeeper's own classes wrote. */
class CompatibilityCheckTest {
    @TempDir
    Path dir;

    private final DataTree source = new DataTree();

    private void create(String path, int bytes, Id id) throws Exception {
        source.createNode(path, new byte[bytes], List.of(new ACL(ZooDefs.Perms.ALL, id)), 0, -1, 1, 1);
    }

    private void create(String path, int bytes) throws Exception {
        create(path, bytes, ZooDefs.Ids.ANYONE_ID_UNSAFE);
    }

    private OfflineImport.ImportResult runImport() throws IOException {
        Path from = dir.resolve("zk");
        source.lastProcessedZxid = 1;
        FileTxnSnapLog files = new FileTxnSnapLog(from.toFile(), from.toFile());
        files.save(source, new ConcurrentHashMap<>(), true);
        files.close();
        return new OfflineImport(line -> {}).run(from, from, dir.resolve("data"), dir.resolve("data"));
    }

    @Test
    void import_reports_the_settings_that_the_data_requires() throws Exception {
        create("/" + "n".repeat(20_000), 0);
        create("/synonyms", 2_000_000);
        create("/secret", 0, new Id("digest", "super:wjySwxg860UATFtciuZ1lpzrCHrPeov6SPu/ZD56uig="));
        create("/custom", 0, new Id("kerberos-group", "ops"));
        assertThat(runImport().notices())
                .anyMatch(line -> line.startsWith("/synonyms") && line.contains("client.frameBytesMax"))
                .anyMatch(line -> line.startsWith("/secret") && line.contains("client.digestAlgorithm"))
                .anyMatch(line -> line.startsWith("/custom") && line.contains("'kerberos-group'"))
                .noneMatch(line -> line.contains("nnn"));
    }

    @Test
    void the_import_fails_and_names_each_exceeded_limit() throws Exception {
        create("/config", 0);
        create("/config/" + "n".repeat(5_000), 0);
        create("/config/large", 2_000_000);
        assertThatIOException()
                .isThrownBy(this::runImport)
                .withMessageContainingAll("key length limit", "/config/large exceeds the value size limit");
    }
}
