package io.latchkey.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.cli.support.ExitCode;
import io.latchkey.server.ProcessContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user who starts the server with an existing zoo.cfg must not get an empty tree. */
class ZooKeeperDataTest {
    @TempDir
    Path dir;

    private String problem() throws IOException {
        return ServerLauncher.ZooKeeperDataCheck.problem(
                dir.resolve("data"), dir.resolve("log"), dir.resolve("log/journal"));
    }

    private void createFile(String file) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.createFile(dir.resolve(file));
    }

    @Test
    void zookeeper_data_is_detected_and_the_import_command_is_suggested() throws IOException {
        assertThat(problem()).isNull();
        createFile("data/myid");
        createFile("data/version-2/acceptedEpoch");
        assertThat(problem()).as("no data yet").isNull();
        createFile("log/version-2/log.1");
        assertThat(problem())
                .startsWith(dir.resolve("log/version-2") + " contains Apache ZooKeeper data (files: 1)")
                .contains("latchkey import zookeeper " + dir.resolve("data") + " --zookeeper-logs " + dir.resolve("log")
                        + " --data-dir " + dir.resolve("data") + " --data-log-dir " + dir.resolve("log"))
                .contains("latchkey import zookeeper --live")
                .contains("data.ignoreZooKeeper: true");
        createFile("data/version-2/snapshot.0");
        assertThat(problem()).startsWith(dir.resolve("data/version-2") + " contains Apache ZooKeeper data (files: 2)");
    }

    @Test
    void interrupted_import_is_not_treated_as_an_empty_directory() throws IOException {
        Files.createDirectories(dir.resolve("data/importing"));
        assertThat(problem()).contains("an import or restore into " + dir.resolve("data") + " was interrupted");
        Files.createDirectories(dir.resolve("log/journal"));
        assertThat(problem()).isNull();
    }

    /** An earlier version started in this directory, and the data that it has written since must stay available. */
    @Test
    void existing_latchkey_journal_takes_precedence_over_zookeeper_data() throws IOException {
        createFile("data/version-2/snapshot.0");
        Files.createDirectories(dir.resolve("log/journal"));
        assertThat(problem()).isNull();
    }

    /** If startup continued, the server would report the port conflict instead. */
    @Test
    void server_does_not_start_on_a_zookeeper_data_directory() throws IOException {
        createFile("data/version-2/snapshot.0");
        StringWriter err = new StringWriter();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ProcessContext context = new ProcessContext(
                    Map.of(), "ann", dir, InputStream.nullInputStream(), () -> List.of("no-such-java"), action -> {});
            Integer code = ServerLauncher.runIfSimple(
                    context,
                    new PrintWriter(err),
                    "server",
                    "--data-dir",
                    dir.resolve("data").toString(),
                    "--client-address",
                    "127.0.0.1",
                    "--client-port",
                    Integer.toString(taken.getLocalPort()));
            assertThat(code).isEqualTo(ExitCode.FAILED);
        }
        assertThat(err.toString())
                .startsWith("latchkey server: " + dir.resolve("data/version-2")
                        + " contains Apache ZooKeeper data (files: 1)");
        assertThat(dir.resolve("data/journal")).doesNotExist();
    }
}
