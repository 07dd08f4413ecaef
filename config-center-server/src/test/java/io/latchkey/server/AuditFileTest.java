package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The audit file contains each record once and in order, across restarts and changes to the file. */
@Tag("access-60")
@Tag("e2e")
class AuditFileTest extends AuditTestBase {
    private Path file;

    @BeforeEach
    void begin() throws Exception {
        file = Files.createDirectory(dir.resolve("log")).resolve("audit.json");
        start();
        createUser("ann");
        change(3);
        awaitAll();
    }

    private void start() throws Exception {
        start(Map.of(Settings.HTTP_AUDIT_FILE, file.toString()));
    }

    private static List<JsonObject> lines(Path... files) throws Exception {
        List<JsonObject> lines = new ArrayList<>();
        for (Path one : files) {
            Files.readAllLines(one).forEach(line -> lines.add(new JsonObject(line)));
        }
        return lines;
    }

    private void awaitAll(Path... rotated) throws Exception {
        List<JsonObject> trail = auditRecords();
        EmbeddedNodes.until(
                "the file has the last record",
                () -> Files.exists(file)
                        && Files.readString(file)
                                .contains("\"zxid\":\"" + last(trail).getString("zxid") + "\""));
        List<Path> all = new ArrayList<>(List.of(rotated));
        all.add(file);
        assertThat(lines(all.toArray(Path[]::new))).isEqualTo(trail);
    }

    @Test
    void audit_file_continues_without_gaps_after_rotation() throws Exception {
        nodes.stop(1);
        Path first = Files.move(file, dir.resolve("log/audit.json.1"));
        start();
        change(2);
        awaitAll(first);
        Path second = Files.move(file, dir.resolve("log/audit.json.2"));
        change(2);
        awaitAll(first, second);
    }

    @Test
    void audit_file_continues_without_gaps_after_truncation() throws Exception {
        Path copy = Files.copy(file, dir.resolve("copy"));
        Files.write(file, new byte[0]);
        nodes.stop(1);
        start();
        change(2);
        awaitAll(copy);
    }

    /** Simulates a crash during the last write. */
    @Test
    void partially_written_line_is_rewritten_after_a_restart() throws Exception {
        nodes.stop(1);
        List<String> lines = Files.readAllLines(file);
        Files.write(file, lines.subList(0, lines.size() - 1));
        Files.writeString(file, lines.get(lines.size() - 1).substring(0, 40), StandardOpenOption.APPEND);
        start();
        awaitAll();
    }

    /** An earlier release wrote no record numbers and no position files. */
    @Test
    void lines_written_by_an_earlier_release_are_not_repeated() throws Exception {
        nodes.stop(1);
        List<String> earlier = new ArrayList<>();
        for (JsonObject line : lines(file).subList(0, 4)) {
            line.remove("number");
            earlier.add(line.encode());
        }
        Files.write(file, earlier);
        for (String sidecar : List.of(".audit.json.last", ".audit.json.position")) {
            Files.delete(file.resolveSibling(sidecar));
        }
        start();
        change(1);
        List<JsonObject> trail = auditRecords();
        EmbeddedNodes.until(
                "the file is complete", () -> Files.readAllLines(file).size() >= trail.size());
        assertThat(lines(file).subList(4, trail.size())).isEqualTo(trail.subList(4, trail.size()));
    }

    @Test
    void audit_log_of_a_new_data_directory_is_written_from_its_first_record() throws Exception {
        nodes.stop(1);
        Files.move(dir.resolve("data"), dir.resolve("old-data"));
        int before = lines(file).size();
        start();
        createUser("ben");
        List<JsonObject> trail = auditRecords();
        EmbeddedNodes.until(
                "the first records are written", () -> Files.readAllLines(file).size() >= before + trail.size());
        assertThat(lines(file).subList(before, before + trail.size())).isEqualTo(trail);
    }

    /** The backup is from a release without record kinds and numbers. */
    @Test
    void records_from_a_backup_of_an_earlier_release_are_written() throws Exception {
        nodes.stop(1);
        Path backup =
                Path.of(Objects.requireNonNull(getClass().getResource("/users-without-rules-for-elections.backup"))
                        .toURI());
        Path data = dir.resolve("earlier");
        new BackupRestore(line -> {}).run(backup, data, data, new BackupRestore.Options(null, false, false));
        Path other = dir.resolve("log/earlier.json");
        nodes.start(1, data, Map.of(Settings.HTTP_AUDIT_FILE, other.toString()));
        EmbeddedNodes.until(
                "the records are written",
                () -> Files.exists(other) && Files.readAllLines(other).size() == 9);
        assertThat(lines(other))
                .allSatisfy(line -> assertThat(line.getString("detail"))
                        .as("the detail field is always present")
                        .isEmpty());
        assertThat(lines(other))
                .extracting(
                        line -> line.getLong("number") + " " + line.getString("who") + " " + line.getString("target"))
                .startsWith("0 administrator's key user ann", "1 ann config:orders", "2 ann config:orders/a");
    }
}
