package io.latchkey.client.internal.config;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ViewOptions;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotPersisterTest {
    @Test
    void listener_that_returns_after_the_final_write_starts_no_other(@TempDir Path data, @TempDir Path snapshots)
            throws Exception {
        try (StockServer server = new StockServer(data, 2000);
                ConfigClient client = ConfigClient.connect(ClientOptions.builder(server.address())
                        .snapshotDir(snapshots)
                        .build())) {
            get(client.publish("orders/max", "1"));
            BlockingQueue<Runnable> listenerCalls = new LinkedBlockingQueue<>();
            DefaultConfigView view =
                    (DefaultConfigView) client.view("orders", ViewOptions.defaults(), _ -> {}, listenerCalls::add)
                            .ready(Waiting.BOUND);
            Runnable onReady = take(listenerCalls);
            get(view.readPublished("max")); // The event loop has finished the initial load.
            SnapshotPersister persister = Objects.requireNonNull(view.snapshots);

            get(persister.leave(null)); // As at the exit of the process, which leaves the view open.
            onReady.run();
            client.close();

            get(persister.leave(null)); // Completes after every write that has started.
            assertThat(persister.file()).doesNotExist();
        }
    }
}
