package io.latchkey.cli.cluster;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.backup.Backup;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.RestoredTreeFactory;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up the data directory of a stopped server. */
class OfflineBackupTest {
    @TempDir
    Path dir;

    /** After the loss of a quorum, most servers have started on an empty disk and never joined a leader. */
    @Test
    void empty_server_does_not_replace_the_backup_of_the_survivor() throws Exception {
        Path survivor = dir.resolve("survivor");
        try (EmbeddedServer server = new EmbeddedServer(survivor)) {
            server.runOk("put", "orders/pool.max", "20");
        }
        Path empty = dir.resolve("empty");
        try (DiskStorage storage = DiskStorage.open(new DiskConfig(empty, empty, 1 << 18, 8 << 10, true, 0))) {
            storage.recover();
        }
        Path file = dir.resolve("latchkey.backup");
        CliRun saved = CliRun.of("backup", file.toString(), "--data-dir", survivor.toString());
        assertThat(saved.exitCode()).as(saved.err()).isZero();

        CliRun run = CliRun.of("backup", file.toString(), "--data-dir", empty.toString());

        assertThat(Backup.read(file).node("/config/orders/pool.max")).isNotNull();
        assertFails(run, ExitCode.FAILED, empty.toString());
    }

    @Test
    void journal_that_lost_its_end_is_saved_only_on_request_and_replaces_nothing() throws Exception {
        Path data = dir.resolve("data");
        Path backups = Files.createDirectory(dir.resolve("backups"));
        Path complete = backups.resolve("latchkey-20200101T000000Z.backup");
        try (EmbeddedServer server = new EmbeddedServer(data)) {
            for (String value : List.of("first", "the-lost-value", "last")) {
                server.runOk("put", "orders/" + value, value);
            }
            server.runOk("backup", complete.toString());
        }
        eraseJournalFrom(data, "the-lost-value");
        String from = "--data-dir=" + data;
        Path remains = dir.resolve("remains.backup");

        assertFails(CliRun.of("backup", complete.toString(), from), ExitCode.FAILED, "--allow-incomplete");
        assertFails(CliRun.of("backup", backups.toString(), "--keep=1", from), ExitCode.FAILED, "--allow-incomplete");
        assertFails(
                CliRun.of("backup", complete.toString(), from, "--allow-incomplete"), ExitCode.FAILED, "another name");
        assertFails(
                CliRun.of("backup", backups.toString(), "--keep=1", from, "--allow-incomplete"),
                ExitCode.USAGE,
                "--keep");
        assertThat(CliRun.of("backup", remains.toString(), from, "--allow-incomplete")
                        .exitCode())
                .isZero();

        try (Stream<Path> files = Files.list(backups)) {
            assertThat(files).containsExactly(complete);
        }
        assertThat(Backup.read(complete).node("/config/orders/last")).isNotNull();
        assertThat(Backup.read(remains).node("/config/orders").childNames()).containsExactly("first");
    }

    private static void eraseJournalFrom(Path data, String text) throws IOException {
        try (Stream<Path> files = Files.list(data.resolve("journal"))) {
            for (Path segment : files.filter(Files::isRegularFile).toList()) {
                byte[] bytes = Files.readAllBytes(segment);
                int start = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(text);
                if (start >= 0) {
                    Arrays.fill(bytes, start, bytes.length, (byte) 0);
                    Files.write(segment, bytes);
                }
            }
        }
    }

    @Test
    void server_that_is_behind_does_not_replace_a_later_backup() throws Exception {
        Path data = dir.resolve("data");
        Path backups = Files.createDirectory(dir.resolve("backups"));
        Path later = backups.resolve("latchkey-20200101T000000Z.backup");
        try (EmbeddedServer server = new EmbeddedServer(data)) {
            server.runOk("put", "orders/pool.max", "20");
        }
        try (OutputStream out = Files.newOutputStream(later)) {
            Backup.write(new RestoredTreeFactory(List.of()).of(DataTree.empty(), Zxid.of(9, 1), List.of()), out);
        }
        String from = "--data-dir=" + data;

        assertFails(CliRun.of("backup", later.toString(), from), ExitCode.FAILED, "later transactions");
        assertFails(CliRun.of("backup", backups.toString(), "--keep=1", from), ExitCode.FAILED, "later transactions");

        assertThat(Backup.read(later).zxid()).isEqualTo(Zxid.of(9, 1));
    }
}
