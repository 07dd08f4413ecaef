package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.NodeVerticle.SelfCheck;
import io.latchkey.server.common.ActiveAlerts;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What goes wrong for longer is not only in a node's log: it tells whoever asks how it is. */
class ActiveAlertsTest {
    @TempDir
    Path dir;

    private static List<String> attention(EmbeddedNodes nodes, int id) {
        return new JsonObject(nodes.http(id, "GET", "/readyz?verbose").body())
                .getJsonArray("attention").stream().map(String::valueOf).toList();
    }

    @Test
    void an_audit_file_that_can_not_be_written_is_named_until_it_can() throws Exception {
        Path file = dir.resolve("logs/audit.json");
        try (EmbeddedNodes nodes = EmbeddedNodes.alone()) {
            nodes.start(1, dir.resolve("data"), Map.of(Settings.HTTP_AUDIT_FILE, file.toString()));
            EmbeddedNodes.until(
                    "it is named",
                    () -> attention(nodes, 1).toString().contains("cannot write the audit log to " + file));
            Files.createDirectory(file.getParent());
            EmbeddedNodes.until("all is well", () -> attention(nodes, 1).isEmpty());
            assertThat(file).exists();
        }
    }

    @Test
    void damaged_data_is_named_until_somebody_has_deleted_it_but_not_what_a_restore_has_replaced() throws Exception {
        Path data = dir.resolve("data");
        Path damaged = Files.createDirectories(data.resolve("damaged-2"));
        Path replaced = Files.createDirectories(data.resolve("damaged-1"));
        Files.writeString(damaged.resolve("reason.txt"), "2\nthe disk has lost something\n");
        Files.writeString(replaced.resolve("reason.txt"), "1\na backup was restored: x.backup\n");
        assertThat(SelfCheck.quarantined(data)).containsExactly(damaged);
    }

    @Test
    void a_data_directory_that_is_gone_is_named_and_one_that_never_was_is_not() throws Exception {
        Path data = dir.resolve("data");
        SelfCheck check = new SelfCheck(data, new ActiveAlerts(), null);
        check.check(); // as on a machine without a disk
        Files.createDirectory(data);
        check.check();
        Files.delete(data);
        assertThatThrownBy(check::check).isInstanceOf(NoSuchFileException.class);
    }

    @Test
    void a_server_that_is_down_is_named_by_the_others() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            Map<Setting<?>, String> no = Map.of();
            nodes.start(1, dir.resolve("1"), no);
            nodes.start(2, dir.resolve("2"), no);
            EmbeddedNodes.until("the third is missed", () -> attention(nodes, 1).size() == 1);
            assertThat(attention(nodes, 1)).singleElement().asString().startsWith("server 3 is not connected");
            nodes.start(3, dir.resolve("3"), no);
            EmbeddedNodes.until("all are there", () -> attention(nodes, 1).isEmpty());
        }
    }
}
