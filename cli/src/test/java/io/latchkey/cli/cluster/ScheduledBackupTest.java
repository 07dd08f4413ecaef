package io.latchkey.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.AdminKeyOption;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.cli.support.NoContent;
import io.latchkey.server.backup.Backup;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScheduledBackupTest {
    @TempDir
    Path dir;

    @Test
    void only_a_stored_backup_counts_as_successful() throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            new AdminKeyOption()
                    .send(
                            new ApiClient(List.of(URI.create(server.api())))
                                    .withExchange(new BackupCommand.Download(
                                            dir, OutputStream::nullOutputStream, progress -> {})),
                            "GET",
                            "/cluster/backup",
                            Map.of(Backup.CONFIRM_HEADER, "true"),
                            null,
                            NoContent.class);
            server.runOk("put", "orders/pool.max", "20");
            Path file = dir.resolve("a.backup");

            server.runOk("backup", file.toString());
            assertThat(Backup.lastBackupMs(Backup.read(file))).isZero();
            server.runOk("backup", file.toString());
            assertThat(Backup.lastBackupMs(Backup.read(file))).isPositive();
        }
    }

    @Test
    void concurrent_runs_share_no_file_and_delete_neither_result() throws Exception {
        Instant now = Instant.parse("2030-01-01T00:00:00Z");
        List<BackupTarget> runs = List.of(
                new BackupTarget(dir, 1, now),
                new BackupTarget(dir, 1, now),
                new BackupTarget(dir, 1, now.plusSeconds(1)));
        List<Path> unfinished = new ArrayList<>();
        for (BackupTarget run : runs) {
            unfinished.add(run.begin());
        }
        assertThat(unfinished).doesNotHaveDuplicates();

        for (int i = 0; i < runs.size(); i++) {
            runs.get(i).finish(unfinished.get(i));
        }
        for (BackupTarget run : runs) {
            run.deleteOutdated();
        }

        for (BackupTarget run : runs) {
            assertThat(run.file).exists();
            if (dir.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(run.file)))
                        .isEqualTo("rw-------");
            }
        }
    }

    @Test
    void retention_keeps_the_new_backup_and_deletes_abandoned_downloads() throws Exception {
        Path backups = Files.createDirectory(dir.resolve("backups"));
        Path future = Files.createFile(backups.resolve("latchkey-29990101T000000Z.backup"));
        Path running = Files.createFile(backups.resolve("latchkey-20200102T000000Z.backup.part"));
        Path abandoned = Files.createFile(backups.resolve("latchkey-20200101T000000Z.backup.4711.part"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(1_000));
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("backup", backups.toString(), "--keep", "1");
        }

        try (Stream<Path> files = Files.list(backups)) {
            assertThat(files).hasSize(2).contains(running).doesNotContain(future, abandoned);
        }
    }
}
