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
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code latchkey dev}: a newcomer's first command. */
@Tag("e2e")
class DevIT {
    /** Each node takes one port from the first on. */
    private static final int NODES_MAX = 3;

    private static final String READY = "Try these in another terminal";
    /** What is said of a thread that a busy machine lets wait. */
    private static final String WAITED = "VertxException: Thread blocked";

    @TempDir
    Path dir;

    private final int clientPort = Ports.firstOf(NODES_MAX);
    private final int httpPort = Ports.firstOf(NODES_MAX);

    private Program dev(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "dev",
                "--data-dir",
                dir.resolve("data").toString(),
                "--client-port",
                String.valueOf(clientPort),
                "--http-port",
                String.valueOf(httpPort)));
        arguments.addAll(List.of(more));
        return Program.latchkey(dir.resolve("dev-" + System.nanoTime() + ".log"), arguments);
    }

    private String server() {
        return "127.0.0.1:" + clientPort;
    }

    @Test
    void ctrl_c_stops_it_cleanly_and_the_next_start_finds_the_data() throws Exception {
        Path other = Files.createDirectories(dir.resolve("data/nodes-3"));
        String apollo = "http://localhost:" + httpPort + "/apollo";
        try (Program dev = dev("--clients-of", "apollo")) {
            dev.awaitSaid(READY);
            assertThat(dev.said())
                    .contains(server(), "http://localhost:" + httpPort, "apollo.meta=" + apollo)
                    .contains("unused data: " + other + "; to use it: latchkey dev --nodes 3");
            try (ZooKeeper client = StockClients.connect(server())) {
                client.create(
                        "/kept", "here".getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            }
            HttpRequest asksForServers = HttpRequest.newBuilder(URI.create(apollo + "/services/config"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(asksForServers, BodyHandlers.ofString())
                            .statusCode())
                    .isEqualTo(200);
            Path key = dir.resolve("data/nodes-1/apollo.key"); // without it, nobody can make secrets for these clients
            assertThat(key).isNotEmptyFile();
            assertThat(dir.resolve("data/nodes-1/node-1/latchkey.yaml"))
                    .content()
                    .contains("apolloKeyFile: \"" + key + "\"");
            dev.interrupt();
            assertThat(dev.awaitEnd()).isIn(0, 130);
            assertThat(dev.said().replace(WAITED, "")).doesNotContain("Exception");
        }
        try (Program dev = dev()) {
            dev.awaitSaid(READY);
            try (ZooKeeper client = StockClients.connect(server())) {
                assertThat(client.getData("/kept", false, null)).isEqualTo("here".getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Test
    void three_nodes_start_with_one_command_and_stop_with_one_key() throws Exception {
        // the ports behind the first ones are taken by the other nodes
        try (Program dev = dev("--nodes", "3")) {
            dev.awaitSaid(READY);
            assertThat(dev.said()).contains("leader").contains("127.0.0.1:" + (clientPort + 2));
            try (ZooKeeper one = StockClients.connect(server());
                    ZooKeeper three = StockClients.connect("127.0.0.1:" + (clientPort + 2))) {
                one.create("/shared", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                Waiting.until("the third node shows it", () -> three.exists("/shared", false) != null);
            }
            dev.interrupt();
            dev.awaitEnd();
            for (int i = 0; i < 3; i++) {
                try (ServerSocket socket = new ServerSocket(clientPort + i, 1, InetAddress.getLoopbackAddress())) {
                    assertThat(socket.isBound()).isTrue();
                }
            }
        }
    }

    @Test
    void a_busy_port_is_one_line_with_the_flag_that_changes_it() throws Exception {
        try (ServerSocket busy = new ServerSocket(clientPort, 1, InetAddress.getLoopbackAddress());
                Program dev = dev()) {
            assertThat(dev.awaitEnd()).isEqualTo(1);
            assertThat(dev.said()).hasLineCount(1).contains(String.valueOf(busy.getLocalPort()), "--client-port");
        }
        try (ServerSocket busy = new ServerSocket(httpPort, 1, InetAddress.getLoopbackAddress());
                Program dev = dev()) {
            assertThat(dev.awaitEnd()).isEqualTo(1);
            assertThat(dev.said()).hasLineCount(1).contains(String.valueOf(busy.getLocalPort()), "--http-port");
        }
    }

    @Test
    void a_directory_that_cannot_be_made_is_one_line_with_the_flag_that_changes_it() throws Exception {
        Files.writeString(dir.resolve("data"), "a file, where a directory should be");
        try (Program dev = dev()) {
            assertThat(dev.awaitEnd()).isEqualTo(1);
            assertThat(dev.said()).hasLineCount(1).contains("--data-dir");
        }
    }
}
