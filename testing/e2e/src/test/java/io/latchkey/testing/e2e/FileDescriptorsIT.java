package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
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

/** Tests a server whose file descriptor limit is lower than its number of clients. */
@Tag("e2e")
class FileDescriptorsIT {
    private static final int LIMIT = 300;

    @TempDir
    Path dir;

    private final int clientPort = Ports.free();
    private final int httpPort = Ports.free();

    private Program start() {
        List<String> command = new ArrayList<>(
                List.of("sh", "-c", "ulimit -n " + LIMIT + " && exec \"$@\"", "sh", Program.java(), "-Xmx256m"));
        command.addAll(Program.SHORT_LIVED);
        command.addAll(List.of("--sun-misc-unsafe-memory-access=allow", "-jar", Program.JAR.toString()));
        command.addAll(List.of("server", "--data-dir", dir.resolve("data").toString()));
        command.addAll(List.of("--client-port", "" + clientPort, "--http-port", "" + httpPort));
        command.addAll(List.of("--client-max-per-address", "0"));
        return Program.start(dir.resolve("server.log"), command, Map.of());
    }

    private String health() throws IOException, InterruptedException {
        URI address = URI.create("http://127.0.0.1:" + httpPort + "/readyz?verbose");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** Opens more connections than the limit allows. */
    private void openConnections(List<Socket> sockets) throws IOException {
        for (int i = 0; i < LIMIT; i++) {
            sockets.add(new Socket(InetAddress.getLoopbackAddress(), clientPort));
        }
    }

    @Test
    void server_near_the_descriptor_limit_rejects_connections_and_keeps_writing() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try (Program server = start()) {
            server.awaitOutput("is accepting clients");
            try (ZooKeeper client = StockClients.connect("127.0.0.1:" + clientPort)) {
                openConnections(sockets);
                Waiting.until("the health endpoint reports the shortage", server::output, () -> {
                    assertThat(server.running()).isTrue();
                    client.create("/one", new byte[100_000], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT_SEQUENTIAL);
                    return health().contains("of " + LIMIT + " file descriptors are in use");
                });
                assertThat(server.output()).contains("new connections are rejected");
            }
            for (Socket socket : sockets) {
                socket.close();
            }
            StockClients.connect("127.0.0.1:" + clientPort).close();
            assertThat(server.running()).isTrue();
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }
}
