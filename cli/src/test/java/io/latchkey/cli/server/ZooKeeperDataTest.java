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

/** Nobody who hands over the zoo.cfg that he has is to find an empty tree. */
class ZooKeeperDataTest {
    @TempDir
    Path dir;

    private String problem() throws IOException {
        return ServerLauncher.ZooKeeperDataCheck.problem(
                dir.resolve("data"), dir.resolve("log"), dir.resolve("log/journal"));
    }

    private void make(String file) throws IOException {
        Files.createDirectories(dir.resolve(file).getParent());
        Files.createFile(dir.resolve(file));
    }

    @Test
    void data_of_zookeeper_is_named_with_what_to_do() throws IOException {
        assertThat(problem()).isNull();
        make("data/myid");
        make("data/version-2/acceptedEpoch");
        assertThat(problem()).as("no data yet").isNull();
        make("log/version-2/log.1");
        assertThat(problem())
                .startsWith(dir.resolve("log/version-2") + " contains Apache ZooKeeper data (files: 1)")
                .contains("latchkey import zookeeper " + dir.resolve("data") + " --zookeeper-logs " + dir.resolve("log")
                        + " --data-dir " + dir.resolve("data") + " --data-log-dir " + dir.resolve("log"))
                .contains("latchkey import zookeeper --live")
                .contains("data.ignoreZooKeeper: true");
        make("data/version-2/snapshot.0");
        assertThat(problem()).startsWith(dir.resolve("data/version-2") + " contains Apache ZooKeeper data (files: 2)");
    }

    @Test
    void an_import_that_did_not_end_is_not_taken_for_an_empty_directory() throws IOException {
        Files.createDirectories(dir.resolve("data/importing"));
        assertThat(problem()).contains("an import or restore into " + dir.resolve("data") + " was interrupted");
        Files.createDirectories(dir.resolve("log/journal"));
        assertThat(problem()).isNull();
    }

    /** It was begun there by an earlier version, and what it has since is to be found again. */
    @Test
    void a_server_that_has_data_of_its_own_there_goes_on() throws IOException {
        make("data/version-2/snapshot.0");
        Files.createDirectories(dir.resolve("log/journal"));
        assertThat(problem()).isNull();
    }

    /** If it began to start, it would complain of its port instead. */
    @Test
    void a_server_does_not_start_there() throws IOException {
        make("data/version-2/snapshot.0");
        StringWriter said = new StringWriter();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            ProcessContext context = new ProcessContext(
                    Map.of(), "ann", dir, InputStream.nullInputStream(), () -> List.of("no-such-java"), action -> {});
            Integer code = ServerLauncher.runIfSimple(
                    context,
                    new PrintWriter(said),
                    "server",
                    "--data-dir",
                    dir.resolve("data").toString(),
                    "--client-address",
                    "127.0.0.1",
                    "--client-port",
                    Integer.toString(taken.getLocalPort()));
            assertThat(code).isEqualTo(ExitCode.FAILED);
        }
        assertThat(said.toString())
                .startsWith("latchkey server: " + dir.resolve("data/version-2")
                        + " contains Apache ZooKeeper data (files: 1)");
        assertThat(dir.resolve("data/journal")).doesNotExist();
    }
}
