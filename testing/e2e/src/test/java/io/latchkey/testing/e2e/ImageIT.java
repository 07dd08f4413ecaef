package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Repository;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Builds and runs the container image without Docker, in a temporary copy of this machine. Requires root. */
@Tag("e2e")
class ImageIT {
    private static final Path SCRIPT = Path.of("src/test/resources/package/image.sh");
    private static final int NO_COPY = 77;
    /** The JVM's exit code after SIGTERM. */
    private static final int TERMINATED = 143;

    @TempDir
    Path dir;

    @Test
    void image_serves_with_a_read_only_root_and_a_data_volume() throws Exception {
        assumeTrue(
                System.getProperty("user.name").equals("root") && Files.isExecutable(Path.of("/usr/bin/unshare")),
                "requires root on Linux");
        int port = Ports.free();
        Map<String, String> environment = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "LATCHKEY_CLIENT_PORT",
                String.valueOf(port),
                "LATCHKEY_CLIENT_SIGN_IN_REQUIRED",
                "false",
                "LATCHKEY_HTTP_PORT",
                "0",
                "LATCHKEY_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1");
        List<String> command = List.of(
                "unshare",
                "--mount",
                "sh",
                SCRIPT.toString(),
                archive().toString(),
                Files.createDirectory(dir.resolve("copy")).toString());
        try (Program server = Program.start(dir.resolve("output"), command, environment)) {
            Waiting.until(
                    "the server is serving or has exited",
                    server::output,
                    () -> server.output().contains("is accepting clients") || !server.running());
            assumeTrue(
                    server.running() || server.awaitExit() != NO_COPY,
                    "cannot create an isolated copy of the file system");
            server.awaitOutput("data in /var/lib/latchkey/data");
            try (ZooKeeper client = StockClients.connect("127.0.0.1:" + port)) {
                client.create("/written", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            server.terminate();
            assertThat(server.awaitExit()).as(server.output()).isEqualTo(TERMINATED);
            assertThat(server.output().lines().filter(ImageIT::isWarningOrError))
                    .isEmpty();
        }
    }

    /** Ignores blocked-thread warnings, which a busy machine causes regardless of the image. */
    private static boolean isWarningOrError(String line) {
        return (line.contains(" WARN ") || line.contains(" ERROR ")) && !line.contains(" BlockedThreadChecker ");
    }

    private static Path archive() throws Exception {
        try (Stream<Path> files = Files.list(Repository.DISTRIBUTION.resolve("target"))) {
            return files.filter(file -> file.toString().endsWith(".tar.gz"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
