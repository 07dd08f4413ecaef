package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code latchkey dev}, the first command that a new user runs. */
@Tag("e2e")
class DevIT {
    /** The servers use consecutive ports. */
    private static final int SERVERS_MAX = 3;

    private static final String READY = "Try these in another terminal";
    /** Vert.x prints this when a busy machine stalls a thread. */
    private static final String BLOCKED_THREAD_WARNING = "VertxException: Thread blocked";

    @TempDir
    Path dir;

    private final int clientPort = Ports.firstOf(SERVERS_MAX);
    private final int httpPort = Ports.firstOf(SERVERS_MAX);

    private Program dev(String... more) {
        return Program.latchkey(dir.resolve("dev-" + System.nanoTime() + ".log"), devArguments(more));
    }

    private List<String> devArguments(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "dev",
                "--data-dir",
                dir.resolve("data").toString(),
                "--client-port",
                String.valueOf(clientPort),
                "--http-port",
                String.valueOf(httpPort)));
        arguments.addAll(List.of(more));
        return arguments;
    }

    private String server() {
        return "127.0.0.1:" + clientPort;
    }

    @Test
    void starts_with_an_initial_heap_above_its_default_maximum() throws Exception {
        List<String> command = new ArrayList<>(List.of(Program.java(), "-Xms1g", "-jar", Program.JAR.toString()));
        command.addAll(devArguments());

        try (Program dev = Program.start(dir.resolve("dev.log"), command, Map.of())) {
            dev.awaitOutput(READY);

            assertThat(dev.output()).contains(server()).doesNotContain("exited");
        }
    }

    @Test
    void ctrl_c_stops_dev_cleanly_and_the_data_survives_a_restart() throws Exception {
        Path other = Files.createDirectories(dir.resolve("data/nodes-3"));
        String apollo = "http://localhost:" + httpPort + "/apollo";
        try (Program dev = dev("--adapters", "apollo")) {
            dev.awaitOutput(READY);
            assertThat(dev.output())
                    .contains(server(), "http://localhost:" + httpPort, "apollo.meta=" + apollo)
                    .contains("unused data: " + other + "; to use it: latchkey dev --servers 3");
            try (ZooKeeper client = StockClients.connect(server())) {
                client.create(
                        "/kept", "here".getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            HttpRequest serviceRequest = HttpRequest.newBuilder(URI.create(apollo + "/services/config"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(serviceRequest, BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
            Path key = dir.resolve("data/nodes-1/apollo.key"); // Apollo secrets cannot be created without this key
            assertThat(key).isNotEmptyFile();
            assertThat(dir.resolve("data/nodes-1/node-1/latchkey.yaml"))
                    .content()
                    .contains("apolloKeyFile: \"" + key + "\"");
            dev.interrupt();
            assertThat(dev.awaitExit()).isIn(0, 130);
            assertThat(dev.output().replace(BLOCKED_THREAD_WARNING, "")).doesNotContain("Exception");
        }
        try (Program dev = dev()) {
            dev.awaitOutput(READY);
            try (ZooKeeper client = StockClients.connect(server())) {
                assertThat(client.getData("/kept", false, null)).isEqualTo("here".getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void three_servers_start_with_one_command_and_stop_on_ctrl_c() throws Exception {
        // the other servers use the following ports
        try (Program dev = dev("--servers", "3")) {
            dev.awaitOutput(READY);
            assertThat(dev.output()).contains("leader").contains("127.0.0.1:" + (clientPort + 2));
            try (ZooKeeper one = StockClients.connect(server());
                    ZooKeeper three = StockClients.connect("127.0.0.1:" + (clientPort + 2))) {
                one.create("/shared", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                Waiting.until("the third server has the znode", () -> three.exists("/shared", false) != null);
            }
            dev.interrupt();
            dev.awaitExit();
            for (int i = 0; i < 3; i++) {
                try (ServerSocket socket = new ServerSocket(clientPort + i, 1, InetAddress.getLoopbackAddress())) {
                    assertThat(socket.isBound()).isTrue();
                }
            }
        }
    }

    @Test
    void port_in_use_prints_one_line_with_the_flag_to_change() throws Exception {
        try (ServerSocket busy = new ServerSocket(clientPort, 1, InetAddress.getLoopbackAddress());
                Program dev = dev()) {
            assertThat(dev.awaitExit()).isEqualTo(1);
            assertThat(dev.output()).hasLineCount(1).contains(String.valueOf(busy.getLocalPort()), "--client-port");
        }
        try (ServerSocket busy = new ServerSocket(httpPort, 1, InetAddress.getLoopbackAddress());
                Program dev = dev()) {
            assertThat(dev.awaitExit()).isEqualTo(1);
            assertThat(dev.output()).hasLineCount(1).contains(String.valueOf(busy.getLocalPort()), "--http-port");
        }
    }

    @Test
    void uncreatable_data_directory_prints_one_line_with_the_flag_to_change() throws Exception {
        Files.writeString(dir.resolve("data"), "a file, where a directory should be");
        try (Program dev = dev()) {
            assertThat(dev.awaitExit()).isEqualTo(1);
            assertThat(dev.output()).hasLineCount(1).contains("--data-dir");
        }
    }
}
