package io.latchkey.cli.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.EmbeddedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command that writes values to files. */
@DisabledOnOs(OS.WINDOWS)
class FileModesTest {
    @TempDir
    private Path dir;

    private record Writer(String file, String... command) {}

    private String path(String name) {
        return dir.resolve(name).toString();
    }

    private List<Writer> writers(int version) {
        return List.of(
                new Writer("got", "get", "web/password", "--file", path("got")),
                new Writer("old", "history", "web/password", "--version=" + version, "--file", path("old")),
                new Writer("exported/password", "export", "web", path("exported")),
                new Writer("web.zip", "export", "web", path("web.zip")),
                new Writer("nacos.zip", "export", "web", path("nacos.zip"), "--for", "nacos"),
                new Writer("web.yaml", "export", "web", path("web.yaml"), "--format", "yaml"),
                new Writer("synced/password", "sync", "web", path("synced"), "--once"),
                new Writer("single", "sync", "web/password", path("single"), "--once"));
    }

    @Test
    void a_new_file_is_private_and_an_existing_file_keeps_its_mode() throws Exception {
        try (EmbeddedServer server = new EmbeddedServer(dir.resolve("data"))) {
            Map<String, byte[]> before = new HashMap<>();
            server.runOk("put", "web/password", "a long first value");
            for (Writer writer : writers(1)) {
                Path file = dir.resolve(writer.file());
                server.runOk(writer.command());
                assertThat(mode(file)).as(writer.file()).isEqualTo("rw-------");
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
                before.put(writer.file(), Files.readAllBytes(file));
            }

            server.runOk("put", "web/password", "second");
            for (Writer writer : writers(2)) {
                Path file = dir.resolve(writer.file());
                server.runOk(writer.command());
                assertThat(Files.readAllBytes(file)).as(writer.file()).isNotEqualTo(before.get(writer.file()));
                assertThat(mode(file)).as(writer.file()).isEqualTo("rw-r-----");
            }
            assertThat(dir.resolve("got")).hasContent("second");
        }
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
