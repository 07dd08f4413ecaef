package io.latchkey.migration.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.backup.DataVerifier;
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
import java.util.stream.Stream;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.apache.zookeeper.server.persistence.SnapStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What ZooKeeper's own code has written, read by ours. */
class OfflineImportTest {
    @TempDir
    Path dir;

    private final List<String> told = new ArrayList<>();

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
        return new OfflineImport(told::add).run(dir.resolve("zk" + seed), logs, to, to);
    }

    private DataTree read(long seed) throws IOException {
        return new OfflineImport(told::add).read(dir.resolve("zk" + seed), dir.resolve("zk-log" + seed));
    }

    /** As {@code latchkey inspect} reads it: all checksums and digests are looked at. */
    private DataTree imported(long seed) throws IOException {
        DataVerifier verified = DataVerifier.of(OfflineServerData.read(dir.resolve("data" + seed), null));
        assertThat(verified.problems()).isEmpty();
        return Objects.requireNonNull(verified.tree());
    }

    /** Snapshots are not of one moment: what the log has again must change nothing twice. */
    @Test
    void random_histories_are_the_same_trees() throws IOException {
        for (long seed = 1; seed <= 40; seed++) {
            try (RandomHistory history = history(seed)) {
                history.go(60);
                history.snapshot();
                history.go(30);
                history.roll();
                history.nextEpoch();
                history.go(10);
                history.snapshot();
                history.go((int) seed % 3 * 10);
                DataTree ours = read(seed);
                assertThat(TreeComparison.check(history.tree(), ours))
                        .isEqualTo(history.tree().getNodeCount() - 1);
                assertThat(ours.zxid()).isEqualTo(history.zxid());
                assertThat(ours.sessions())
                        .as("seed " + seed)
                        .extracting(session -> Map.entry(session.id(), session.timeoutMs()))
                        .containsExactlyInAnyOrderElementsOf(history.sessions().entrySet());
            }
        }
    }

    @ParameterizedTest
    @EnumSource(SnapStream.StreamMode.class)
    void snapshots_may_be_compressed(SnapStream.StreamMode mode) throws IOException {
        SnapStream.setStreamMode(mode);
        try (RandomHistory history = history(1)) {
            history.go(3_000);
            history.snapshot();
            Files.delete(dir.resolve("zk1/version-2/snapshot.0" + mode.getFileExtension()));
            TreeComparison.check(history.tree(), read(1));
        }
    }

    /** ZooKeeper makes logs longer before it writes, and a crash leaves half a transaction. */
    @Test
    void a_torn_end_is_left_out_and_damage_is_not() throws IOException {
        Path log = dir.resolve("zk-log1/version-2/log.1");
        long last;
        try (RandomHistory history = history(1)) {
            history.go(20);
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
        assertThatThrownBy(() -> new OfflineImport(told::add)
                        .run(dir.resolve("zk1"), dir.resolve("zk-log1"), dir.resolve("other"), dir.resolve("other")))
                .hasMessageContaining(log + " is corrupt at offset")
                .hasMessageContaining("another ZooKeeper server");
        assertThat(dir.resolve("other")).doesNotExist();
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
    void a_snapshot_without_its_end_is_left_out_for_an_older_one() throws IOException {
        try (RandomHistory history = history(1)) {
            history.go(50);
            history.snapshot();
            history.go(5);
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
            assertThatThrownBy(() -> importOf(1)).hasMessageContaining("already exists and will not be overwritten");
        }
    }

    /** ZooKeeper's own code reads what was written for it. */
    @Test
    void the_way_back_leads_to_the_same_tree() throws IOException {
        try (RandomHistory history = history(1)) {
            history.go(2_000);
            importOf(1);
            DataTree ours = imported(1);
            Path back = dir.resolve("back");
            OfflineExport.ExportResult outcome = new OfflineExport(told::add).run(dir.resolve("data1"), null, back);
            org.apache.zookeeper.server.DataTree theirs = new org.apache.zookeeper.server.DataTree();
            Map<Long, Integer> sessions = new HashMap<>();
            FileTxnSnapLog files = new FileTxnSnapLog(back.toFile(), back.toFile());
            assertThat(files.restore(theirs, sessions, (header, txn, digest) -> {}))
                    .isEqualTo(history.zxid());
            files.close();
            assertThat(TreeComparison.check(theirs, ours)).isEqualTo(outcome.znodes());
            assertThat(sessions).isEqualTo(history.sessions());
            assertThatThrownBy(() -> new OfflineExport(told::add).run(dir.resolve("data1"), null, back))
                    .hasMessageContaining("already exists");
        }
    }

    @Test
    void a_snapshot_alone_is_called_so_and_later_zxids_are_greater_than_all_in_it() throws IOException {
        long last;
        try (RandomHistory history = history(1)) {
            history.go(40);
            history.snapshot();
            last = history.zxid();
        }
        Path snapshot;
        try (Stream<Path> files = Files.list(dir.resolve("zk1/version-2"))) {
            snapshot = files.filter(file -> !file.endsWith("snapshot.0"))
                    .findFirst()
                    .orElseThrow();
        }
        Path alone = Files.createDirectory(dir.resolve("alone"));
        Files.copy(snapshot, alone.resolve("snapshot.5"));
        Path to = dir.resolve("data");
        OfflineImport.ImportResult outcome = new OfflineImport(told::add).run(alone, alone, to, to);
        assertThat(outcome.zxid()).isBetween(6L, last);
        assertThat(outcome.notices())
                .anyMatch(notice -> notice.contains("a snapshot but no transaction log"))
                .anyMatch(notice -> notice.contains("the file was renamed"));
        assertThatThrownBy(() -> new OfflineImport(told::add).read(snapshot, snapshot))
                .hasMessageContaining("is not a directory");
    }

    @Test
    void a_missing_log_is_noticed() throws IOException {
        try (RandomHistory history = history(1)) {
            history.go(20);
            history.roll();
            history.go(20);
        }
        Files.delete(dir.resolve("zk-log1/version-2/log.1"));
        assertThat(importOf(1).notices()).singleElement().asString().contains("are not in any log");
        assertThatThrownBy(() -> new OfflineImport(told::add).run(dir, dir, dir.resolve("other"), dir.resolve("other")))
                .hasMessageContaining("specify the dataDir from zoo.cfg");
    }
}
