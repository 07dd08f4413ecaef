package io.latchkey.client.internal.config;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.testing.FaultProxy;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotPersisterTest {
    private static final int CLOSE_SESSION = -11;

    @Test
    void listener_that_returns_while_the_client_closes_starts_no_write(@TempDir Path data, @TempDir Path snapshots)
            throws Exception {
        try (StockServer server = new StockServer(data, 2000);
                FaultProxy proxy = new FaultProxy(server.port());
                ConfigClient client = ConfigClient.connect(ClientOptions.builder(proxy.address())
                        .snapshotDir(snapshots)
                        .build())) {
            get(client.publish("orders/max", "1"));
            BlockingQueue<Runnable> listenerCalls = new LinkedBlockingQueue<>();
            DefaultConfigView view =
                    (DefaultConfigView) client.view("orders", ViewOptions.defaults(), _ -> {}, listenerCalls::add)
                            .ready(Waiting.BOUND);
            Runnable onReady = take(listenerCalls);

            proxy.holdNextRequest(CLOSE_SESSION);
            Thread closing = Thread.startVirtualThread(client::close);
            until("the client is closing its session", proxy::held);
            onReady.run();
            proxy.cut();
            closing.join();

            SnapshotPersister persister = Objects.requireNonNull(view.snapshots);
            get(persister.leave(null)); // Completes after every write that has started.
            assertThat(persister.file()).doesNotExist();
        }
    }
}
