package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.take;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.StockServer;
import io.latchkey.client.testing.Waiting;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests starting from a local snapshot while no server responds, and overriding keys with a failover file. */
class WithoutServerTest {
    @TempDir
    Path dir;

    private ClientOptions.Builder options(String address) {
        return ClientOptions.builder(address).snapshotDir(dir.resolve("snapshots"));
    }

    /** The keys in the snapshot of {@code orders}, with their values. */
    private Map<String, String> snapshotValues() {
        try {
            ConfigSnapshotFile.Contents contents =
                    new ConfigSnapshotFile(dir.resolve("snapshots"), "/config/orders").read();
            return contents == null
                    ? Map.of()
                    : contents.keys().stream()
                            .collect(Collectors.toMap(
                                    SnapshotEntry::name, key -> new String(key.value(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void client_starts_from_its_snapshot_while_the_server_is_down(@TempDir Path data) throws Exception {
        StockServer server = new StockServer(data, 2000);
        try (server) {
            try (ConfigClient client =
                            ConfigClient.connect(options(server.address()).build());
                    ConfigView view = client.view("orders").ready(Waiting.BOUND)) {
                get(client.publish("orders/max", "1"));
                get(client.publish("orders/gone", "later"));
                until("both keys are delivered", () -> view.keys().size() == 2);
                until("both keys are in the snapshot", () -> snapshotValues().size() == 2);
                assertThat(view.snapshotTime()).isEmpty();
            }
            server.stop();
            ClientOptions shortTimeout = options(server.address())
                    .connectTimeout(Duration.ofMillis(200))
                    .build();
            try (ConfigClient client = ConfigClient.connect(shortTimeout);
                    ConfigView view = client.view("orders").ready(Waiting.BOUND)) {
                assertThat(view.snapshot()).isEqualTo(Map.of("max", "1", "gone", "later"));
                assertThat(view.state()).isEqualTo(ConfigView.State.STALE);
                assertThat(view.snapshotTime()).isPresent();
                assertThatThrownBy(() -> client.view("other").ready(Duration.ofMillis(50)))
                        .isInstanceOf(ServiceUnavailableException.class);
                BlockingQueue<String> received = new LinkedBlockingQueue<>();
                view.onChange(change -> received.add(change.key() + "=" + change.after()));
                server.start();
                until("a server has responded", () -> view.state() == ConfigView.State.LIVE);
                assertThat(view.snapshotTime()).isEmpty();
                get(client.publish("orders/max", "2"));
                assertThat(take(received)).isEqualTo("max=2");
            }
        }
    }

    @Test
    void connect_fails_without_a_server_or_snapshot() {
        ClientOptions options = options("127.0.0.1:" + Ports.free())
                .connectTimeout(Duration.ofMillis(50))
                .build();
        assertThatThrownBy(() -> ConfigClient.connect(options)).isInstanceOf(ServiceUnavailableException.class);
    }

    @Test
    void failover_file_overrides_published_values(@TempDir Path data) throws Exception {
        Path file = Files.writeString(dir.resolve("failover.properties"), "orders/max=5\norders/new=x\n");
        try (StockServer server = new StockServer(data, 2000);
                LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.config.DefaultConfigView"));
                ConfigClient client = ConfigClient.connect(
                        options(server.address()).failoverFile(file).build())) {
            get(client.publish("orders/max", "1"));
            get(client.publish("orders/other", "${max}"));
            ConfigView view = client.view("orders", ViewOptions.defaults().withPlaceholders())
                    .ready(Waiting.BOUND);
            assertThat(view.snapshot()).isEqualTo(Map.of("max", "5", "new", "x", "other", "5"));
            assertThat(view.overridden()).containsExactly("max", "new");
            assertThat(log.messages())
                    .containsExactly("orders: the failover file " + file
                            + " overrides [max, new]; published values of these keys are ignored");
            BlockingQueue<String> received = new LinkedBlockingQueue<>();
            view.onChange(change -> received.add(change.key()));
            get(client.publish("orders/max", "2"));
            get(client.publish("orders/other", "y"));
            assertThat(take(received)).isEqualTo("other");
            assertThat(view.getInt("max", 0)).isEqualTo(5);
            until(
                    "the snapshot has the published values",
                    () -> snapshotValues().equals(Map.of("max", "2", "other", "y")));
        }
    }

    @Test
    void unwritable_snapshot_directory_is_logged_and_reads_still_work(@TempDir Path data) throws Exception {
        Path file = Files.writeString(dir.resolve("snapshots"), "no directory");
        try (StockServer server = new StockServer(data, 2000);
                LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.config.SnapshotPersister"));
                ConfigClient client =
                        ConfigClient.connect(options(server.address()).build())) {
            get(client.publish("orders/max", "1"));
            ConfigView view = client.view("orders").ready(Waiting.BOUND);
            assertThat(view.getInt("max", 0)).isEqualTo(1);
            until("the warning is logged", () -> !log.messages().isEmpty());
            assertThat(log.messages().get(0)).contains(file.toString(), "cannot write");
        }
    }
}
