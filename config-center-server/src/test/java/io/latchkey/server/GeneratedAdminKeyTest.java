package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.http.support.AdminKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GeneratedAdminKeyTest {
    @TempDir
    Path dir;

    @Test
    @Tag("access-55")
    void generated_admin_key_is_persistent_unique_and_readable_only_by_its_owner() throws IOException {
        AdminKey key = NodeComponentFactory.GeneratedAdminKey.loadOrCreate(dir);
        assertThat(key.file()).isEqualTo(dir.resolve("admin.key"));
        assertThat(AdminKey.isGenerated(key.text())).isTrue();
        assertThat(NodeComponentFactory.GeneratedAdminKey.loadOrCreate(dir)).isEqualTo(key);
        assertThat(NodeComponentFactory.GeneratedAdminKey.loadOrCreate(Files.createDirectory(dir.resolve("other")))
                        .text())
                .isNotEqualTo(key.text());
        assertThat(Files.getPosixFilePermissions(dir.resolve("admin.key")))
                .containsExactlyInAnyOrder(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
        assertThat(key.toString()).doesNotContain(key.text());
    }

    @Test
    void partial_key_file_from_a_crashed_start_is_replaced() throws IOException {
        Files.writeString(dir.resolve("admin.key.new"), "latchkey-adm");
        assertThat(AdminKey.isGenerated(
                        NodeComponentFactory.GeneratedAdminKey.loadOrCreate(dir).text()))
                .isTrue();
        assertThat(dir.resolve("admin.key.new")).doesNotExist();
    }

    @Test
    void invalid_key_file_is_reported_without_its_content() throws IOException {
        Path file = Files.writeString(dir.resolve("admin.key"), "sesame");
        assertThatThrownBy(() -> NodeComponentFactory.GeneratedAdminKey.loadOrCreate(dir))
                .hasMessageContaining(file.toString())
                .hasMessageContaining("http.adminKeyFile")
                .hasMessageNotContaining("sesame");
    }
}
