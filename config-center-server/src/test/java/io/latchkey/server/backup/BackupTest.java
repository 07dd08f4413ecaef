package io.latchkey.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.zab.codec.TreeFormat;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.storage.JournalRecord;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Preparer;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.RestoreMarker;
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backup files, and the data directories that are restored from them. */
class BackupTest {
    private static final BackupRestore.Options PLAIN = new BackupRestore.Options(null, false, false);
    private static final BackupRestore.Options REPLACE = new BackupRestore.Options(null, true, false);

    @TempDir
    Path dir;

    private Path file;
    private long nowMs;

    @BeforeEach
    void save() throws IOException {
        DataTree tree = DataTree.empty();
        List<String> paths = List.of(
                "/app",
                "/latchkey/access",
                "/latchkey/access/tokens",
                "/latchkey/access/tokens/a",
                "/latchkey/members");
        for (int i = 0; i < paths.size(); i++) {
            Request create = new Request.Create(paths.get(i), new byte[100], Acl.OPEN, CreateMode.PERSISTENT);
            tree = new Preparer(List.of())
                    .prepare(tree, Zxid.of(7, i + 1), 0, 0, 0, Submission.ofServer(create))
                    .applied()
                    .tree();
        }
        file = dir.resolve("a.backup");
        try (OutputStream out = Files.newOutputStream(file)) {
            Backup.write(tree, out);
        }
    }

    private BackupRestore.RestoreResult restore(String to, BackupRestore.Options options) throws IOException {
        return new BackupRestore(line -> {}, () -> nowMs).run(file, dir.resolve(to), dir.resolve(to), options);
    }

    /** A server runs as a dedicated user, and only that user can read its directories. */
    @Test
    void files_restored_by_root_belong_to_the_directory_owner() throws IOException {
        Path home = Files.createDirectory(dir.resolve("home"));
        assumeTrue(Files.getAttribute(home, "unix:uid").equals(0), "requires root");
        Path zooKeeperDir = Files.createDirectories(home.resolve("data/version-2"));
        for (Path own : List.of(home, zooKeeperDir.getParent())) {
            Files.setAttribute(own, "unix:uid", 65_534);
            Files.setAttribute(own, "unix:gid", 65_534);
        }

        restore("home/data", PLAIN);
        restore("home/data", new BackupRestore.Options(1L << 20, true, false));
        restore("home/new/data", PLAIN);

        try (Stream<Path> all = Files.walk(home)) {
            assertThat(all.filter(path -> !path.equals(zooKeeperDir)))
                    .hasSizeGreaterThan(12)
                    .allSatisfy(path -> assertThat(
                                    List.of(Files.getAttribute(path, "unix:uid"), Files.getAttribute(path, "unix:gid")))
                            .containsOnly(65_534));
        }
        assertThat(Files.getAttribute(zooKeeperDir, "unix:uid"))
                .as("owner of the ZooKeeper directory")
                .isEqualTo(0);
    }

    @Test
    void bootstrap_epoch_follows_the_clock_and_rejects_a_wrong_one() throws IOException {
        BootstrapBackup backup = new BootstrapBackup(file, () -> nowMs);
        DataTree tree = backup.read();
        assertThatThrownBy(() -> backup.nextEpoch(tree)).hasMessageContaining("correct the clock");

        nowMs = 1_800_000_000_000L;
        long first = backup.nextEpoch(tree);
        nowMs += 86_400_000;
        assertThat(backup.nextEpoch(tree)).isEqualTo(first + 86_400);
    }

    @Test
    void bootstrap_uses_the_newest_finished_backup_of_a_directory() throws IOException {
        BootstrapBackup backup = new BootstrapBackup(dir, () -> nowMs);
        assertThatThrownBy(backup::version).hasMessageContaining("contains no file");

        Files.createFile(dir.resolve("latchkey-20260101T000000Z.backup"));
        Files.copy(file, dir.resolve("latchkey-20260102T000000Z.backup"));
        Files.createFile(dir.resolve("latchkey-20260103T000000Z.backup.part"));
        assertThat(backup.read().node("/app")).isNotNull();
    }

    @Test
    void truncated_or_corrupt_backup_is_rejected() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        for (int length : new int[] {0, 3, 15, 16, whole.length / 2, whole.length - 1}) {
            Files.write(file, Arrays.copyOf(whole, length));
            assertThatThrownBy(() -> restore("data", PLAIN))
                    .as("%d bytes", length)
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("a.backup");
        }
        for (int at = 0; at < whole.length; at++) {
            byte[] changed = whole.clone();
            changed[at] ^= 4;
            Files.write(file, changed);
            assertThatThrownBy(() -> Backup.read(file)).as("byte %d", at).isInstanceOf(IOException.class);
        }
        assertThatThrownBy(() -> Backup.read(dir)).hasMessageContaining("specify a backup file");
        assertThat(dir.resolve("data")).doesNotExist();
    }

    @Test
    void restore_gives_every_server_the_same_snapshot_in_a_much_higher_epoch() throws IOException {
        BackupRestore.RestoreResult one = restore("one", PLAIN);
        assertThat(one.epoch()).isEqualTo(7 + RestoreMarker.EPOCHS_AHEAD);
        assertThat(one.tokens()).isEqualTo(1);
        nowMs = 60_000;
        assertThat(restore("two", PLAIN)).isEqualTo(one);
        List<OfflineServerData> both = List.of(
                OfflineServerData.read(dir.resolve("one"), null), OfflineServerData.read(dir.resolve("two"), null));
        assertThat(both)
                .extracting(data -> data.journal().epochs().acceptedEpoch() - one.epoch())
                .as("a later restore uses a higher epoch, so zxids are never reused")
                .containsExactly(0L, 240L);
        assertThat(both).allSatisfy(data -> {
            assertThat(data.files().problem()).isNull();
            assertThat(data.journal().epochs().currentEpoch()).isEqualTo(one.epoch());
            assertThat(data.journal().last()).isEqualTo(Zxid.of(one.epoch(), 1));
        });
        assertThat(both.get(0).snapshots().get(0).file())
                .hasSameBinaryContentAs(both.get(1).snapshots().get(0).file());
    }

    @Test
    @Tag("access-09")
    void restore_can_drop_all_access_tokens() throws IOException {
        assertThat(restore("data", new BackupRestore.Options(null, false, true)).tokens())
                .isZero();
    }

    @Test
    void restore_over_existing_data_requires_replace_and_quarantines_the_old_data() throws IOException {
        Path data = dir.resolve("data");
        restore("data", PLAIN);
        assertThatThrownBy(() -> restore("data", PLAIN)).hasMessageContaining("--replace");
        assertThatThrownBy(() -> restore("data", REPLACE))
                .as("clients may have seen that epoch")
                .hasMessageContaining("--epoch 196608");
        assertThat(data.resolve("damaged-1")).doesNotExist();
        BackupRestore.RestoreResult again = restore("data", new BackupRestore.Options(196_608L, true, false));
        assertThat(again.quarantineDir()).isEqualTo(data.resolve("damaged-1"));
        assertThat(OfflineServerData.read(data.resolve("damaged-1"), null)
                        .journal()
                        .last())
                .isEqualTo(Zxid.of(7 + RestoreMarker.EPOCHS_AHEAD, 1));
        assertThat(OfflineServerData.read(data, null).journal().last()).isEqualTo(Zxid.of(196_608, 1));
    }

    /** Appends a malformed transaction to a restored directory, and a snapshot at its zxid. All checksums are valid. */
    private OfflineServerData withMalformedTransaction(boolean malformedSnapshot) throws IOException {
        restore("data", PLAIN);
        Path data = dir.resolve("data");
        DataTree restored = OfflineServerData.read(data, null).latestTree(line -> {});
        DataTree next = new Preparer(List.of())
                .prepare(restored, restored.zxid() + 1, 0, 0, 0, Submission.ofServer(new Request.Sync()))
                .applied()
                .tree();
        try (DiskStorage storage = DiskStorage.open(new DiskConfig(data, data, 1 << 18, 8 << 10, false, 0))) {
            storage.recover();
            storage.journal().append(new JournalRecord.Append(new Proposal(next.zxid(), new byte[] {9})));
            storage.journal().force();
            storage.snapshots()
                    .write(
                            next.zxid(),
                            malformedSnapshot ? out -> out.write(new byte[9]) : out -> TreeFormat.write(next, out));
        }
        return OfflineServerData.read(data, null);
    }

    @Test
    void verification_reports_a_malformed_transaction_at_the_zxid_of_a_snapshot() throws IOException {
        assertThat(DataVerifier.of(withMalformedTransaction(false)).problems())
                .singleElement()
                .asString()
                .contains("transaction ", "unsupported format version 9");
    }

    @Test
    void snapshots_without_their_journal_are_not_taken_for_the_latest_data() throws IOException {
        restore("data", PLAIN);
        Files.move(dir.resolve("data/journal"), dir.resolve("lost"));
        OfflineServerData data = OfflineServerData.read(dir.resolve("data"), null);

        assertThatThrownBy(() -> data.latestTree(line -> {})).hasMessageContaining("journal");
        assertThat(data.problem()).as("the warning of an offline backup").contains("journal");
        assertThat(data.latestTree(line -> {}, false).zxid()).isPositive();
    }

    @Test
    void offline_backup_names_a_malformed_snapshot() throws IOException {
        OfflineServerData data = withMalformedTransaction(true);
        assertThatThrownBy(() -> data.latestTree(line -> {}))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(data.snapshots().get(1).file().toString(), "another server");
    }
}
