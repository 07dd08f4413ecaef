package io.latchkey.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.AdminKeyOption;
import io.latchkey.cli.support.ApiClient;
import io.latchkey.server.backup.Backup;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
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
                            null);
            server.runOk("put", "orders/pool.max", "20");
            Path file = dir.resolve("a.backup");

            server.runOk("backup", file.toString());
            assertThat(Backup.lastBackupMs(Backup.read(file))).isZero();
            server.runOk("backup", file.toString());
            assertThat(Backup.lastBackupMs(Backup.read(file))).isPositive();
        }
    }

    @Test
    void retention_keeps_the_new_backup_and_deletes_abandoned_downloads() throws Exception {
        Path backups = Files.createDirectory(dir.resolve("backups"));
        Path future = Files.createFile(backups.resolve("latchkey-29990101T000000Z.backup"));
        Path running = Files.createFile(backups.resolve("latchkey-20200102T000000Z.backup.part"));
        Path abandoned = Files.createFile(backups.resolve("latchkey-20200101T000000Z.backup.part"));
        Files.setLastModifiedTime(abandoned, FileTime.fromMillis(1_000));
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            server.runOk("backup", backups.toString(), "--keep", "1");
        }

        try (Stream<Path> files = Files.list(backups)) {
            assertThat(files).hasSize(2).contains(running).doesNotContain(future, abandoned);
        }
    }
}
