package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.http.support.AdminKey;
import io.latchkey.server.settings.Settings;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class AdminKeyFileTest {
    @TempDir
    Path dir;

    private String generatedText() throws IOException {
        return Files.readString(dir.resolve("admin.key")).strip();
    }

    @Test
    @Tag("access-55")
    void generated_admin_key_is_persistent_unique_and_readable_only_by_its_owner() throws IOException {
        AdminKey key = AdminKeyFile.loadOrCreate(dir);
        assertThat(key.file()).isEqualTo(dir.resolve("admin.key"));
        String text = generatedText();
        assertThat(AdminKey.isGenerated(text)).isTrue();
        assertThat(key.matches(text)).isTrue();
        assertThat(AdminKeyFile.loadOrCreate(dir).matches(text)).isTrue();
        assertThat(AdminKeyFile.loadOrCreate(Files.createDirectory(dir.resolve("other")))
                        .matches(text))
                .isFalse();
        assertThat(Files.getPosixFilePermissions(dir.resolve("admin.key")))
                .containsExactlyInAnyOrder(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);
        assertThat(key.toString()).doesNotContain(text);
    }

    @Test
    void partial_key_file_from_a_crashed_start_is_replaced() throws IOException {
        Files.writeString(dir.resolve("admin.key.new"), "latchkey-adm");
        AdminKeyFile.loadOrCreate(dir);
        assertThat(AdminKey.isGenerated(generatedText())).isTrue();
        assertThat(dir.resolve("admin.key.new")).doesNotExist();
    }

    @Test
    void invalid_key_file_is_reported_without_its_content() throws IOException {
        Path file = Files.writeString(dir.resolve("admin.key"), "sesame");
        assertThatThrownBy(() -> AdminKeyFile.loadOrCreate(dir))
                .hasMessageContaining(file.toString())
                .hasMessageContaining("http.adminKeyFile")
                .hasMessageNotContaining("sesame");
    }

    @Test
    void deleting_the_generated_file_replaces_the_key() throws IOException {
        AdminKey key = AdminKeyFile.loadOrCreate(dir);
        String previous = generatedText();
        Files.delete(dir.resolve("admin.key"));

        new AdminKeyFile(key, dir.resolve("admin.key"), new ActiveAlerts()).reload();

        assertThat(key.matches(previous)).isFalse();
        assertThat(key.matches(generatedText())).isTrue();
    }

    @Test
    void missing_empty_or_half_written_file_keeps_the_configured_key() throws IOException {
        AdminKey key = new AdminKey("the previous admin key");
        ActiveAlerts alerts = new ActiveAlerts();
        Path file = dir.resolve("configured");
        AdminKeyFile source = new AdminKeyFile(key, file, alerts);
        source.reload();
        assertThat(alerts.active()).hasSize(1);

        for (String text : List.of("", "", "the next admin key, h", "the next admin key, here in full")) {
            Files.writeString(file, text);
            source.reload();
            assertThat(key.matches("the previous admin key")).isTrue();
        }
        source.reload();

        assertThat(key.matches("the next admin key, here in full")).isTrue();
        assertThat(alerts.active()).isEmpty();
    }

    @Test
    void running_server_accepts_the_new_key_and_ends_the_streams_of_the_previous_one() throws Exception {
        Path file = Files.writeString(dir.resolve("configured"), ApiUser.ADMIN_KEY);
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, dir.resolve("data"), Map.of(Settings.HTTP_ADMIN_KEY_FILE, file.toString()));
            ApiUser previous = new ApiUser(nodes, "admin");
            previous.ok("PUT", "access/users/root", "{\"password\":\"root-secret-12\",\"roles\":[\"admin\"]}");
            previous.ok("PUT", "namespaces/orders/keys/a", "1");
            HttpRequest.Builder events = nodes.request(1, "/api/v1/namespaces/orders/events")
                    .header("Authorization", "Bearer " + ApiUser.ADMIN_KEY);
            try (Stream<String> lines =
                    EmbeddedNodes.send(1, events, BodyHandlers.ofLines()).body()) {
                Files.writeString(file, "the next admin key\n");
                assertThat(lines.anyMatch(line -> line.contains("the admin key was replaced")))
                        .isTrue();
            }

            assertThat(previous.send("GET", "access/users", "").statusCode()).isEqualTo(401);
            HttpRequest.Builder users =
                    nodes.request(1, "/api/v1/access/users").header("Authorization", "Bearer the next admin key");
            assertThat(EmbeddedNodes.send(1, users, BodyHandlers.ofString()).statusCode())
                    .isEqualTo(200);
        }
    }
}
