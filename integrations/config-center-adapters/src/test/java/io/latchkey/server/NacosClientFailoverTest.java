package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.compat.nacos.GrpcConnection;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NacosClientFailoverTest {
    private static final Map<Setting<?>, String> FOR_NACOS =
            Map.of(Settings.HTTP_CLIENTS_OF, "nacos", Settings.HTTP_NACOS_GRPC_PORT, "0");

    @TempDir
    private Path dir;

    @Test
    void a_taken_port_is_named_with_its_setting() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                EmbeddedNodes nodes = EmbeddedNodes.alone()) {
            String port = Integer.toString(taken.getLocalPort());
            Map<Setting<?>, String> settings =
                    Map.of(Settings.HTTP_CLIENTS_OF, "nacos", Settings.HTTP_NACOS_GRPC_PORT, port);
            assertThatThrownBy(() -> nodes.start(1, dir.resolve("node-1"), settings))
                    .hasMessageContaining("cannot listen for Nacos clients at 127.0.0.1:" + port
                            + ": address already in use; choose another port with --http-nacos-grpc-port");
        }
    }

    /** Nacos' client marks what it listens to as known when it is answered, even if it has another server by then. */
    @Test
    void a_server_that_stops_does_not_answer_who_wants_to_listen() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id = 1; id <= 3; id++) {
                nodes.start(id, dir.resolve("node-" + id), FOR_NACOS);
            }
            nodes.awaitAll();
            try (GrpcConnection client = new GrpcConnection(nodes.nacosPort(1), "").setUp()) {
                assertThat(client.listen("shop", "a").getInteger("resultCode")).isEqualTo(200);
                CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> {
                    try {
                        nodes.stop(1);
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                });
                assertThat(client.next())
                        .as("a change notification, so that the client subscribes again on the next server")
                        .isEqualTo("a");
                assertThat(client.next()).isEqualTo("ConnectResetRequest");
                assertThat(answered(client)).isFalse();
                client.close();
                stopped.join();
            }
        }
    }

    /** The connection ends after a second, which may have passed. */
    private static boolean answered(GrpcConnection client) throws Exception {
        try {
            return client.listen("shop", "a").getInteger("resultCode") == 200;
        } catch (ExecutionException ended) {
            return false;
        }
    }
}
