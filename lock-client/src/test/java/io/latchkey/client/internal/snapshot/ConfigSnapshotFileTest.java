package io.latchkey.client.internal.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigSnapshotFileTest {
    @TempDir
    Path dir;

    private static SnapshotEntry key(String name, String value) {
        return new SnapshotEntry(name, 3, 77, value.getBytes(StandardCharsets.UTF_8));
    }

    private static List<String> texts(ConfigSnapshotFile.Contents contents) {
        return contents.keys().stream()
                .map(key -> key.name() + "=" + new String(key.value(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void snapshot_round_trips_and_is_readable_only_by_its_owner() throws Exception {
        ConfigSnapshotFile view = new ConfigSnapshotFile(dir.resolve("new"), "/config/orders/db");
        assertThat(view.read()).isNull();
        assertThat(ConfigSnapshotFile.existsIn(dir.resolve("new"))).isFalse();
        view.write(List.of(key("pool.max", "30"), key("", ""), key("grüße", "\u0000\n")));
        view.write(List.of(key("pool.max", "40"), key("grüße", "\u0000\n")));
        assertThat(texts(view.read())).containsExactly("pool.max=40", "grüße=\u0000\n");
        assertThat(view.read().keys().get(0).zxid()).isEqualTo(77);
        assertThat(ConfigSnapshotFile.existsIn(dir.resolve("new"))).isTrue();
        try (Stream<Path> files = Files.list(dir.resolve("new"))) {
            assertThat(files).containsExactly(view.file());
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(view.file())))
                .as("values may be secrets")
                .isEqualTo("rw-------");
    }

    /** Corrupts and truncates the file at every byte. */
    @Test
    void corrupt_or_truncated_snapshot_is_rejected() throws Exception {
        ConfigSnapshotFile view = new ConfigSnapshotFile(dir, "/config/orders");
        view.write(List.of(key("a", "1"), key("b", "2")));
        byte[] whole = Files.readAllBytes(view.file());
        for (int i = 0; i < whole.length; i++) {
            byte[] bad = whole.clone();
            bad[i] ^= 0x10;
            Files.write(view.file(), bad);
            assertThatThrownBy(view::read).isInstanceOf(IOException.class).hasMessageContaining("orders");
            Files.write(view.file(), java.util.Arrays.copyOf(whole, i));
            assertThatThrownBy(view::read).isInstanceOf(IOException.class);
        }
    }

    @Test
    void each_view_has_its_own_file_and_rejects_that_of_another_view() throws Exception {
        ConfigSnapshotFile orders = new ConfigSnapshotFile(dir, "/config/orders/db");
        ConfigSnapshotFile other = new ConfigSnapshotFile(dir, "/config/" + "x".repeat(500) + "1");
        ConfigSnapshotFile another = new ConfigSnapshotFile(dir, "/config/" + "x".repeat(500) + "2");
        assertThat(orders.file()).hasFileName("config%2Forders%2Fdb.snapshot");
        assertThat(other.file()).isNotEqualTo(another.file());
        other.write(List.of(key("a", "1")));
        Files.copy(other.file(), another.file());
        assertThatThrownBy(another::read).isInstanceOf(IOException.class).hasMessageContaining("/config/xxx");
    }

    @Test
    void write_removes_stale_temporary_files_but_keeps_recent_ones() throws Exception {
        Path old = Files.writeString(dir.resolve("config%2Forders.snapshot123.tmp"), "half");
        Files.setLastModifiedTime(old, FileTime.from(Instant.EPOCH));
        Path fresh = Files.writeString(dir.resolve("config%2Forders.snapshot124.tmp"), "half");
        new ConfigSnapshotFile(dir, "/config/orders").write(List.of());
        assertThat(old).doesNotExist();
        assertThat(fresh).as("another process may be writing the file").exists();
    }

    @Test
    void failover_file_is_filtered_by_view_and_must_be_utf8() throws Exception {
        Path file = dir.resolve("failover.properties");
        assertThat(FailoverFile.read(file, "orders")).isEmpty();
        Files.writeString(file, "\uFEFForders/pool.max = 5\r\norders/db/url=grüße\nother/x=1\n");
        assertThat(FailoverFile.read(file, "orders"))
                .containsOnlyKeys("pool.max", "db/url")
                .containsEntry("db/url", "grüße");
        assertThat(FailoverFile.read(file, "orders/db")).containsOnlyKeys("url");
        Files.write(file, "a=grüße".getBytes(StandardCharsets.ISO_8859_1));
        assertThatThrownBy(() -> FailoverFile.read(file, "a"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("failover.properties");
    }
}
