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
    void it_stays_from_start_to_start_and_no_two_servers_have_the_same() throws IOException {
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
    void half_a_key_from_a_start_that_died_does_no_harm() throws IOException {
        Files.writeString(dir.resolve("admin.key.new"), "latchkey-adm");
        assertThat(AdminKey.isGenerated(
                        NodeComponentFactory.GeneratedAdminKey.loadOrCreate(dir).text()))
                .isTrue();
        assertThat(dir.resolve("admin.key.new")).doesNotExist();
    }

    @Test
    void a_file_with_something_else_is_named_and_not_repeated() throws IOException {
        Path file = Files.writeString(dir.resolve("admin.key"), "sesame");
        assertThatThrownBy(() -> NodeComponentFactory.GeneratedAdminKey.loadOrCreate(dir))
                .hasMessageContaining(file.toString())
                .hasMessageContaining("http.adminKeyFile")
                .hasMessageNotContaining("sesame");
    }
}
