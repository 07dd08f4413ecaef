package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.testing.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the Debian package with dpkg in a temporary copy of this machine. Requires root on Debian. */
@Tag("e2e")
class DebianPackageIT {
    private static final Path SCRIPT = Path.of("src/test/resources/package/debian.sh");
    private static final int NO_COPY = 77;

    @TempDir
    Path dir;

    private static Path debianPackage() throws IOException {
        try (Stream<Path> files = Files.list(Repository.DISTRIBUTION.resolve("target"))) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Tag("long")
    @Test
    void package_installs_serves_restores_upgrades_and_purges_cleanly() throws Exception {
        assumeTrue(
                System.getProperty("user.name").equals("root") && Files.exists(Path.of("/var/lib/dpkg/status")),
                "requires root on Debian");
        Path copy = Files.createDirectory(dir.resolve("copy"));
        List<String> command = List.of(
                "unshare", "--mount", "sh", SCRIPT.toString(), debianPackage().toString(), copy.toString());
        try (Program script = Program.start(dir.resolve("output"), command, Map.of())) {
            int exitCode = script.awaitExit();
            assumeTrue(exitCode != NO_COPY, "cannot create an isolated copy of the file system");
            assertThat(exitCode).as(script.output()).isZero();
            assertThat(script.output().lines())
                    .contains(
                            "the configuration of server 1 is valid",
                            "/var/lib/latchkey: latchkey 700",
                            "/var/log/latchkey: latchkey 750",
                            "/var/log/latchkey/audit.json: latchkey 640",
                            "after the restore: hello",
                            "imported: latchkey, of others: ",
                            "after the upgrade: # changed here",
                            "left: ");
        }
    }
}
