package io.latchkey.cli.cluster;

import static io.latchkey.cli.CliRun.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.CliRun;
import io.latchkey.cli.EmbeddedServer;
import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.backup.Backup;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.DiskStorage;
import java.nio.file.Path;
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
}
