package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.runtime.EngineConfig;
import io.latchkey.zab.runtime.PeerTransport;
import io.latchkey.zab.runtime.engine.EngineEnvironment;
import io.latchkey.zab.storage.DiskConfig;
import io.latchkey.zab.storage.MemoryStorage;
import io.latchkey.zab.storage.Storage;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Servers report their status when they connect, which can be before the engine has started. */
class StartingServerStatusTest {
    private final CompletableFuture<Void> resumed = new CompletableFuture<>();

    private final NodeEnvironment slowToStart = new NodeEnvironment() {
        @Override
        public Storage open(DiskConfig config) {
            return MemoryStorage.empty();
        }

        @Override
        public EngineEnvironment engineEnvironment(EngineConfig config, Storage storage, PeerTransport peers) {
            return EngineEnvironment.of(config, storage, pausedAfterStart(peers));
        }
    };

    private PeerTransport pausedAfterStart(PeerTransport peers) {
        return (PeerTransport) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PeerTransport.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(peers, arguments);
                    if (method.getName().equals("start")) {
                        resumed.join();
                    }
                    return result;
                });
    }

    private static String roleOfServer3(EmbeddedNodes nodes) {
        return nodes.cluster(1).getJsonArray("servers").getJsonObject(2).getString("role");
    }

    @Test
    void peers_learn_the_status_of_a_server_whose_engine_is_still_starting() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            nodes.start(1, Map.of());
            nodes.start(2, Map.of());
            assertThat(roleOfServer3(nodes)).isEqualTo("UNKNOWN");

            CompletableFuture<?> started = nodes.deploy(
                    3,
                    nodes.config(3, Path.of("memory"), Map.of(Settings.HTTP_ADMIN_KEY_REQUIRED, "false")),
                    slowToStart);
            try {
                Waiting.until(
                        "server 1 has the status of server 3",
                        () -> !roleOfServer3(nodes).equals("UNKNOWN"));
                assertThat(started).isNotDone();
            } finally {
                resumed.complete(null);
                Waiting.get(started);
            }
        }
    }
}
