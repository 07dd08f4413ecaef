package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.compat.AdapterSettings;
import io.latchkey.compat.nacos.GrpcConnection;
import io.latchkey.server.settings.Setting;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("e2e")
class NacosClientFailoverTest {
    private static final Map<Setting<?>, String> FOR_NACOS =
            Map.of(AdapterSettings.ENABLED, "nacos", AdapterSettings.NACOS_GRPC_PORT, "0");

    @TempDir
    private Path dir;

    @Test
    void grpc_port_in_use_is_reported_with_its_setting() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                EmbeddedNodes servers = EmbeddedNodes.standalone()) {
            String port = Integer.toString(taken.getLocalPort());
            Map<Setting<?>, String> settings =
                    Map.of(AdapterSettings.ENABLED, "nacos", AdapterSettings.NACOS_GRPC_PORT, port);
            assertThatThrownBy(() -> servers.start(1, dir.resolve("node-1"), settings))
                    .hasMessageContaining("cannot listen for Nacos clients at 127.0.0.1:" + port
                            + ": address already in use; choose another port with --http-nacos-grpc-port");
        }
    }

    /**
     * The Nacos client marks a subscription as registered on any successful response, even if it has switched servers
     * by then.
     */
    @Test
    void stopping_server_resets_the_connection_and_rejects_new_subscriptions() throws Exception {
        try (EmbeddedNodes servers = EmbeddedNodes.three()) {
            for (int id = 1; id <= 3; id++) {
                servers.start(id, dir.resolve("node-" + id), FOR_NACOS);
            }
            servers.awaitAll();
            try (GrpcConnection client = new GrpcConnection(servers.nacosPort(1), "").setUp()) {
                assertThat(client.listen("shop", "a").getInteger("resultCode")).isEqualTo(200);
                CompletableFuture<Void> stopped = CompletableFuture.runAsync(
                        () -> {
                            try {
                                servers.stop(1);
                            } catch (Exception e) {
                                throw new CompletionException(e);
                            }
                        },
                        task -> new Thread(task).start());
                assertThat(client.next())
                        .as("a change notification, so that the client subscribes again on the next server")
                        .isEqualTo("a");
                assertThat(client.next()).isEqualTo("ConnectResetRequest");
                assertThat(canSubscribe(client)).isFalse();
                client.close();
                stopped.join();
            }
        }
    }

    /** The server closes the connection after one second, which may already have elapsed. */
    private static boolean canSubscribe(GrpcConnection client) throws Exception {
        try {
            return client.listen("shop", "a").getInteger("resultCode") == 200;
        } catch (ExecutionException closed) {
            return false;
        }
    }
}
