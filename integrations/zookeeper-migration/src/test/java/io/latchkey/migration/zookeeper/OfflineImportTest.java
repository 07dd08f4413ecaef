package io.latchkey.migration.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.backup.DataVerifier;
import io.latchkey.server.backup.ImportTarget;
import io.latchkey.server.backup.OfflineServerData;
import io.latchkey.zab.tree.DataTree;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Imports data files that ZooKeeper's own classes wrote. */
class OfflineImportTest {
    @TempDir
    Path dir;

    private final List<String> progress = new ArrayList<>();

    @AfterEach
    void uncompressed() {
        SnapStream.setStreamMode(SnapStream.StreamMode.CHECKED);
    }

    private RandomHistory history(long seed) throws IOException {
        return new RandomHistory(seed, dir.resolve("zk" + seed), dir.resolve("zk-log" + seed));
    }

    private OfflineImport.ImportResult importOf(long seed) throws IOException {
        Path logs = dir.resolve("zk-log" + seed);
        Path to = dir.resolve("data" + seed);
        return new OfflineImport(progress::add).run(dir.resolve("zk" + seed), logs, to, to);
    }

    private DataTree read(long seed) throws IOException {
        return new OfflineImport(progress::add).read(dir.resolve("zk" + seed), dir.resolve("zk-log" + seed));
    }

    /** Reads the tree as {@code latchkey inspect} does, verifying all checksums and digests. */
    private DataTree imported(long seed) throws IOException {
        DataVerifier verified = DataVerifier.of(OfflineServerData.read(dir.resolve("data" + seed), null));
        assertThat(verified.problems()).isEmpty();
        return Objects.requireNonNull(verified.tree());
    }

    /** Snapshots are fuzzy, so replaying a transaction that a snapshot already contains must be idempotent. */
    @Test
    void random_histories_import_to_identical_trees() throws IOException {
        for (long seed = 1; seed <= 40; seed++) {
            try (RandomHistory history = history(seed)) {
                history.advance(60);
                history.snapshot();
                history.advance(30);
                history.roll();
                history.nextEpoch();
                history.advance(10);
                history.snapshot();
                history.advance((int) seed % 3 * 10);
                DataTree latchkeyTree = read(seed);
                assertThat(TreeComparison.check(history.tree(), latchkeyTree))
                        .isEqualTo(history.tree().getNodeCount() - 1);
                assertThat(latchkeyTree.zxid()).isEqualTo(history.zxid());
                assertThat(latchkeyTree.sessions())
                        .as("seed " + seed)
                        .extracting(session -> Map.entry(session.id(), session.timeoutMs()))
                        .containsExactlyInAnyOrderElementsOf(history.sessions().entrySet());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SnapStream.StreamMode.class)
    void snapshot_is_read_in_every_compression_mode(SnapStream.StreamMode mode) throws IOException {
        SnapStream.setStreamMode(mode);
        try (RandomHistory history = history(1)) {
            history.advance(3_000);
            history.snapshot();
            Files.delete(dir.resolve("zk1/version-2/snapshot.0" + mode.getFileExtension()));
            TreeComparison.check(history.tree(), read(1));
        }
    }

    /** ZooKeeper preallocates its logs, and a crash can leave a partial transaction. */
    @Test
    void torn_log_tail_is_skipped_but_corruption_fails_the_import() throws IOException {
        Path log = dir.resolve("zk-log1/version-2/log.1");
        long last;
        try (RandomHistory history = history(1)) {
            history.advance(20);
            last = history.zxid();
        }
        long end = endOf(log);
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(end - 3);
            file.write(new byte[3]);
        }
        assertThat(importOf(1).zxid()).isEqualTo(last - 1);
        try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(100);
            file.write(77);
        }
        assertThatThrownBy(() -> new OfflineImport(progress::add)
                        .run(dir.resolve("zk1"), dir.resolve("zk-log1"), dir.resolve("other"), dir.resolve("other")))
                .hasMessageContaining(log + " is corrupt at offset")
                .hasMessageContaining("another ZooKeeper server");
        assertThat(dir.resolve("other")).isEmptyDirectory();
    }

    /** A server does not start while this marker exists. */
    @Test
    void import_that_is_interrupted_while_reading_is_marked_as_unfinished() throws IOException {
        Path to = dir.resolve("data1");
        try (RandomHistory history = history(1)) {
            history.advance(20);
            OfflineImport interrupted = new OfflineImport(line -> {
                throw new CancellationException(line);
            });
            assertThatThrownBy(() -> interrupted.run(dir.resolve("zk1"), dir.resolve("zk-log1"), to, to))
                    .isInstanceOf(CancellationException.class);
            assertThat(to.resolve(ImportTarget.UNFINISHED)).exists();

            importOf(1);
            assertThat(to.resolve(ImportTarget.UNFINISHED)).doesNotExist();
            TreeComparison.check(history.tree(), imported(1));
        }
    }

    private static long endOf(Path log) throws IOException {
        byte[] all = Files.readAllBytes(log);
        int end = all.length;
        while (all[end - 1] == 0) {
            end--;
        }
        return end;
    }

    @Test
    void truncated_snapshot_falls_back_to_an_older_one() throws IOException {
        try (RandomHistory history = history(1)) {
            history.advance(50);
            history.snapshot();
            history.advance(5);
            Path newest;
            try (var files = Files.list(dir.resolve("zk1/version-2"))) {
                newest = files.filter(file -> !file.endsWith("snapshot.0"))
                        .findFirst()
                        .orElseThrow();
            }
            try (RandomAccessFile file = new RandomAccessFile(newest.toFile(), "rw")) {
                file.setLength(file.length() / 2);
            }
            OfflineImport.ImportResult outcome = importOf(1);
            assertThat(outcome.notices()).singleElement().asString().contains(newest + ": the file is truncated");
            TreeComparison.check(history.tree(), imported(1));
            Files.delete(dir.resolve("zk1/version-2/snapshot.0"));
            assertThatThrownBy(() -> importOf(1)).hasMessageContaining("already exists");
        }
    }

    /** ZooKeeper's own classes read the exported files. */
    @Test
    void export_restores_the_same_tree_in_zookeeper() throws IOException {
        try (RandomHistory history = history(1)) {
            history.advance(2_000);
            importOf(1);
            DataTree latchkeyTree = imported(1);
            Path exportDir = dir.resolve("back");
            OfflineExport.ExportResult outcome =
                    new OfflineExport(progress::add).run(dir.resolve("data1"), null, exportDir);
            org.apache.zookeeper.server.DataTree zooKeeperTree = new org.apache.zookeeper.server.DataTree();
            Map<Long, Integer> sessions = new HashMap<>();
            FileTxnSnapLog files = new FileTxnSnapLog(exportDir.toFile(), exportDir.toFile());
            assertThat(files.restore(zooKeeperTree, sessions, (header, txn, digest) -> {}))
                    .isEqualTo(history.zxid());
            files.close();
            assertThat(TreeComparison.check(zooKeeperTree, latchkeyTree)).isEqualTo(outcome.znodes());
            assertThat(sessions).isEqualTo(history.sessions());
            assertThatThrownBy(() -> new OfflineExport(progress::add).run(dir.resolve("data1"), null, exportDir))
                    .hasMessageContaining("already exists");
        }
    }

    @Test
    void snapshot_without_a_log_is_reported_and_its_zxid_is_read_from_its_content() throws IOException {
        long last;
        try (RandomHistory history = history(1)) {
            history.advance(40);
            history.snapshot();
            last = history.zxid();
        }
        Path snapshot;
        try (Stream<Path> files = Files.list(dir.resolve("zk1/version-2"))) {
            snapshot = files.filter(file -> !file.endsWith("snapshot.0"))
                    .findFirst()
                    .orElseThrow();
        }
        Path snapshotOnly = Files.createDirectory(dir.resolve("alone"));
        Files.copy(snapshot, snapshotOnly.resolve("snapshot.5"));
        Path to = dir.resolve("data");
        OfflineImport.ImportResult outcome = new OfflineImport(progress::add).run(snapshotOnly, snapshotOnly, to, to);
        assertThat(outcome.zxid()).isBetween(6L, last);
        assertThat(outcome.notices())
                .anyMatch(notice -> notice.contains("a snapshot but no transaction log"))
                .anyMatch(notice -> notice.contains("the file was renamed"));
        assertThatThrownBy(() -> new OfflineImport(progress::add).read(snapshot, snapshot))
                .hasMessageContaining("is not a directory");
    }

    @Test
    void missing_transaction_log_is_reported() throws IOException {
        try (RandomHistory history = history(1)) {
            history.advance(20);
            history.roll();
            history.advance(20);
        }
        Files.delete(dir.resolve("zk-log1/version-2/log.1"));
        assertThat(importOf(1).notices()).singleElement().asString().contains("are not in any log");
        assertThatThrownBy(() ->
                        new OfflineImport(progress::add).run(dir, dir, dir.resolve("other"), dir.resolve("other")))
                .hasMessageContaining("specify the dataDir from zoo.cfg");
    }
}
