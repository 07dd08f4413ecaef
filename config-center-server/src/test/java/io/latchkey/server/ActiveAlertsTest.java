package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Persistent problems are not only logged, but also reported as alerts in the server's health. */
@Tag("e2e")
class ActiveAlertsTest {
    @TempDir
    Path dir;

    private static List<String> alerts(EmbeddedNodes nodes, int id) {
        return new JsonObject(nodes.http(id, "GET", "/readyz?verbose").body())
                .getJsonArray("attention").stream().map(String::valueOf).toList();
    }

    @Test
    void unwritable_audit_file_raises_an_alert_until_it_is_writable() throws Exception {
        Path file = dir.resolve("logs/audit.json");
        try (EmbeddedNodes nodes = EmbeddedNodes.standalone()) {
            nodes.start(1, dir.resolve("data"), Map.of(Settings.HTTP_AUDIT_FILE, file.toString()));
            EmbeddedNodes.until(
                    "the alert is raised",
                    () -> alerts(nodes, 1).toString().contains("cannot write the audit log to " + file));
            Files.createDirectory(file.getParent());
            EmbeddedNodes.until("the alert clears", () -> alerts(nodes, 1).isEmpty());
            assertThat(file).exists();
        }
    }

    @Test
    void quarantined_corrupt_data_is_reported_but_data_replaced_by_a_restore_is_not() throws Exception {
        Path data = dir.resolve("data");
        Path corrupt = Files.createDirectories(data.resolve("damaged-2"));
        Path replaced = Files.createDirectories(data.resolve("damaged-1"));
        Files.writeString(corrupt.resolve("reason.txt"), "2\nthe disk has lost something\n");
        Files.writeString(replaced.resolve("reason.txt"), "1\na backup was restored: x.backup\n");
        assertThat(SelfCheck.quarantined(data)).containsExactly(corrupt);
    }

    @Test
    void self_check_fails_only_if_an_existing_data_directory_disappears() throws Exception {
        Path data = dir.resolve("data");
        SelfCheck check = new SelfCheck(data, new ActiveAlerts(), null);
        check.check(); // as on a server with in-memory storage
        Files.createDirectory(data);
        check.check();
        Files.delete(data);
        assertThatThrownBy(check::check).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void disconnected_member_raises_an_alert_until_it_connects() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            Map<Setting<?>, String> defaults = Map.of();
            nodes.start(1, dir.resolve("1"), defaults);
            nodes.start(2, dir.resolve("2"), defaults);
            EmbeddedNodes.until(
                    "server 3 is reported as disconnected",
                    () -> alerts(nodes, 1).toString().contains("server 3 is not connected"));
            nodes.start(3, dir.resolve("3"), defaults);
            EmbeddedNodes.until(
                    "all servers are connected", () -> alerts(nodes, 1).isEmpty());
        }
    }
}
