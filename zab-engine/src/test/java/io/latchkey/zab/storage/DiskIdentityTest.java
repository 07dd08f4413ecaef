package io.latchkey.zab.storage;

import static io.latchkey.zab.storage.Disk.z;
import static io.latchkey.zab.storage.StoppedServer.active;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.latchkey.zab.core.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the detection of directories that do not belong together, and of a journal that has lost its end. */
class DiskIdentityTest {
    private static final ServerIdentity MEMBER = new ServerIdentity(2, -7, Map.of(1, 1, 2, 3, 4, 0), true);
    private static final KnownCommits COMMITS =
            KnownCommits.NONE.withEpochAfter(0, 1).upTo(z(20));

    @TempDir
    private Path root;

    private Path dir;

    @BeforeEach
    void runTwice() throws IOException {
        StoppedServer server = new StoppedServer(root);
        dir = server.dir();
        server.stopAfter(1, 10);
        try (DiskStorage storage = Disk.open(dir)) {
            storage.recover();
            Disk.append(storage.journal(), 11, 20, StoppedServer.BYTES);
            storage.journal().force();
            storage.identities().store(MEMBER);
            storage.identities().store(COMMITS);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 0, 4096, 18_000, Disk.FILE_BYTES / 2})
    void short_or_missing_last_segment_is_detected_in_the_files_of_an_earlier_release(int bytes) throws IOException {
        removeIdentity();
        Path last = active(dir);
        if (bytes < 0) {
            Files.delete(last);
        } else {
            Files.write(last, Arrays.copyOf(Files.readAllBytes(last), bytes));
        }
        assertCorrupt("truncated or lost");
    }

    @Test
    void zeroed_tail_is_detected_if_it_was_committed() throws IOException {
        Disk.overwrite(active(dir), Disk.offsetOf(active(dir), z(15)), new byte[8192]);
        assertCorrupt("it ends at 1:14, but 1:20 was committed");
    }

    @Test
    void emptied_journal_directory_is_detected_before_the_first_snapshot() throws IOException {
        Disk.delete(dir.resolve("journal"));
        Files.createDirectory(dir.resolve("journal"));
        assertCorrupt("segment 100002 is missing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"journal/identity", "snapshots/identity", "journal/committed"})
    void one_corrupt_file_needs_no_operator(String file) throws IOException {
        Disk.flipBit(dir.resolve(file), 11);
        try (DiskStorage storage = Disk.open(dir)) {
            assertThat(storage.recover().log()).hasSize(20);
            assertThat(storage.identities().identity()).isEqualTo(MEMBER);
            assertThat(storage.identities().commits())
                    .isEqualTo(file.endsWith("committed") ? KnownCommits.NONE : COMMITS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "D:\\users\\new", "/日志 ", "/a\nserver=9\nlogDir=\ncrc32c=0"})
    void journal_path_is_stored_literally(String logDir) throws IOException {
        IdentityFile file = new IdentityFile(-1, 7, logDir, MEMBER);
        file.write(root);
        assertThat(Files.readString(root.resolve(IdentityFile.NAME))).contains("\nlogDir=" + logDir + "\ncrc32c=");
        assertThat(IdentityFile.read(root)).isEqualTo(file);
    }

    @Test
    void corruption_of_both_identity_files_is_reported() throws IOException {
        Disk.flipBit(dir.resolve("journal/identity"), 11);
        Disk.flipBit(dir.resolve("snapshots/identity"), 11);
        assertCorrupt("no identity file");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void journal_must_move_with_the_setting(boolean earlierRelease) throws IOException {
        if (earlierRelease) {
            removeIdentity();
        }
        Path logDir = root.resolve("fast disk");
        assertMismatch(dir, logDir, "but the journal is in " + dir);
        assertThat(logDir).doesNotExist();

        Files.move(dir.resolve("journal"), Files.createDirectory(logDir).resolve("journal"));
        assertMismatch(dir, root.resolve("unmounted"), "is missing from");
        assertMismatch(root.resolve("unmounted"), logDir, "another data directory");
        try (DiskStorage storage = open(dir, logDir)) {
            assertThat(storage.recover().log()).hasSize(20);
        }
        assertMismatch(dir, dir, "last used: " + logDir);
    }

    @Test
    void journal_of_another_server_is_rejected() throws IOException {
        Disk.stateOf(root.resolve("other"));
        assertMismatch(dir, root.resolve("other"), "requires journal");
    }

    @Test
    void quarantine_removes_the_identity() throws IOException {
        try (DiskStorage storage = Disk.open(dir)) {
            storage.quarantine("test");
            storage.recover();
            assertThat(storage.identities().identity()).isEqualTo(ServerIdentity.NONE);
            assertThat(storage.identities().commits()).isEqualTo(KnownCommits.NONE);
        }
    }

    @Test
    void only_the_latest_epoch_changes_are_stored() throws IOException {
        KnownCommits commits = KnownCommits.NONE;
        for (int epoch = 1; epoch <= KnownCommits.EPOCHS_MAX + 1; epoch++) {
            commits = commits.withEpochAfter(Zxid.of(epoch, 5), epoch + 1)
                    .withProposalAfter(Zxid.NONE, Disk.proposal(Zxid.of(epoch, 1), 20));
        }
        new CommitFile(root, commits).close();
        assertThat(CommitFile.read(root)).isEqualTo(commits);
        assertThat(commits.gaps().firstKey()).isEqualTo(Zxid.of(2, 5));
    }

    private void removeIdentity() throws IOException {
        for (String file : List.of("journal/identity", "journal/committed", "snapshots/identity")) {
            Files.delete(dir.resolve(file));
        }
    }

    private void assertCorrupt(String message) throws IOException {
        assertThat(DataFiles.of(dir, dir).problem()).contains(message);
        assertThat(DataFiles.of(dir, dir).problem(false))
                .as("obstacle to a backup")
                .isNull();
        StoppedServer.assertRejected(dir).withMessageContaining(message);
    }

    private static void assertMismatch(Path dataDir, Path logDir, String message) throws IOException {
        assertThat(DataFiles.of(dataDir, logDir).problem()).contains(message);
        assertThatIOException().isThrownBy(() -> open(dataDir, logDir)).withMessageContaining(message);
    }

    private static DiskStorage open(Path dataDir, Path logDir) throws IOException {
        return DiskStorage.open(new DiskConfig(dataDir, logDir, Disk.SEGMENT_BYTES, Disk.RECORD_BYTES_MAX, true, 0));
    }
}
