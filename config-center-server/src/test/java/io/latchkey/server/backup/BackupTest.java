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
import io.latchkey.zab.tree.Submission;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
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
    private long nowMs = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();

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
    void wrong_clock_is_rejected_by_both_methods_unless_the_operator_gives_an_epoch() throws IOException {
        BootstrapBackup backup = new BootstrapBackup(file, () -> nowMs);
        for (String time : List.of("1970-01-01T00:00:00Z", "2100-01-01T00:00:00Z")) {
            nowMs = Instant.parse(time).toEpochMilli();
            assertThatThrownBy(() -> backup.nextEpoch(backup.read())).hasMessageContaining("correct the clock");
            assertThatThrownBy(() -> restore("data", PLAIN)).hasMessageContainingAll("correct the clock", "--epoch");
            assertThat(restore(time.substring(0, 4), new BackupRestore.Options(500L, false, false))
                            .epoch())
                    .isEqualTo(500);
        }
        assertThat(dir.resolve("data")).doesNotExist();
    }

    @Test
    void epoch_option_cannot_lower_the_epoch() throws IOException {
        assertThat(restore("given", new BackupRestore.Options(196_608L, false, false))
                        .epoch())
                .isEqualTo(restore("plain", PLAIN).epoch());
    }

    /** Every restore is of the same old backup onto empty disks, so only the clock can order them. */
    @Test
    void epoch_increases_over_decades_of_restores_by_either_method() throws IOException {
        Random random = new Random(1);
        BootstrapBackup bootstrap = new BootstrapBackup(file, () -> nowMs);
        DataTree backup = bootstrap.read();
        // An earlier release counted the seconds since 2025, and added up to 98,304 in each of 100 offline restores.
        long seen = nowMs / 1_000 - Instant.parse("2025-01-01T00:00:00Z").getEpochSecond() + 100 * 98_304;
        for (int i = 0; nowMs < Instant.parse("2090-01-01T00:00:00Z").toEpochMilli(); i++) {
            long epoch = random.nextInt(100) == 0 ? storedEpoch("data-" + i) : bootstrap.nextEpoch(backup);
            assertThat(epoch + 1)
                    .as("the first leader at %s", Instant.ofEpochMilli(nowMs))
                    .isGreaterThan(seen);
            long seconds = 1 + random.nextLong(1L << random.nextInt(24));
            seen = epoch + 1 + random.nextLong(seconds); // Elections.
            assertThat(Zxid.of(seen, 1)).isPositive();
            nowMs += seconds * 1_000;
        }
    }

    private long storedEpoch(String to) throws IOException {
        restore(to, PLAIN);
        return OfflineServerData.read(dir.resolve(to), null).journal().epochs().acceptedEpoch();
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
    void restore_gives_every_server_the_same_snapshot_at_any_time() throws IOException {
        BackupRestore.RestoreResult one = restore("one", PLAIN);
        assertThat(one.tokens()).isEqualTo(1);
        nowMs += 60_000;
        restore("two", PLAIN);
        List<OfflineServerData> both = List.of(
                OfflineServerData.read(dir.resolve("one"), null), OfflineServerData.read(dir.resolve("two"), null));
        assertThat(both)
                .extracting(data -> data.journal().epochs().acceptedEpoch() - one.epoch())
                .as("a later restore uses a higher epoch, so zxids are never reused")
                .containsExactly(0L, 60L);
        assertThat(both).allSatisfy(data -> {
            assertThat(data.files().problem()).isNull();
            assertThat(data.journal().epochs().currentEpoch()).isEqualTo(8);
            assertThat(data.journal().last()).isEqualTo(Zxid.of(8, 1));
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
        long first = restore("data", PLAIN).epoch();
        assertThatThrownBy(() -> restore("data", PLAIN)).hasMessageContaining("--replace");
        nowMs -= 3_600_000;
        assertThatThrownBy(() -> restore("data", REPLACE))
                .as("clients may have seen the epoch of the replaced data")
                .hasMessageContaining("correct the clock");
        assertThat(data.resolve("damaged-1")).doesNotExist();
        nowMs += 3_600_000;
        BackupRestore.RestoreResult again = restore("data", REPLACE);
        assertThat(again.epoch()).isGreaterThan(first);
        assertThat(again.quarantineDir()).isEqualTo(data.resolve("damaged-1"));
        assertThat(OfflineServerData.read(data.resolve("damaged-1"), null)
                        .journal()
                        .epochs()
                        .acceptedEpoch())
                .isEqualTo(first);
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
