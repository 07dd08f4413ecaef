package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.OutcomeUnknownException;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.settings.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A client publishes numbers continuously during a rolling restart, each as a separate key so that none can hide
 * another. The leader restarts last.
 */
@Tag("e2e")
class RestartUnderPublishingTest {
    private static final int NUMBERS_IN_BETWEEN = 20;

    @TempDir
    Path dir;

    private final Map<Integer, String> ports = new HashMap<>();
    private final AtomicInteger published = new AtomicInteger();
    private volatile boolean ended;

    @Test
    void subscriber_receives_every_change_in_order_during_a_rolling_restart() throws Exception {
        try (EmbeddedNodes nodes = EmbeddedNodes.three()) {
            for (int id : List.of(1, 2, 3)) {
                ports.put(id, Integer.toString(Ports.free()));
                start(nodes, id);
            }
            nodes.awaitAll();
            int leader = nodes.awaitLeader();
            List<Integer> order = new ArrayList<>(List.of(1, 2, 3));
            order.sort(Comparator.comparing(id -> id == leader));
            String servers =
                    ports.values().stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
            try (ConfigClient client = ConfigClient.connect(servers);
                    ConfigView view = client.view("orders")) {
                Waiting.get(view.readyAsync());
                List<Integer> seen = new CopyOnWriteArrayList<>();
                view.onChange(change -> seen.add(Integer.valueOf(change.key())));
                CompletableFuture<Void> publishing =
                        CompletableFuture.runAsync(() -> publish(client), task -> new Thread(task).start());
                for (int id : order) {
                    awaitMoreNumbers();
                    nodes.stop(id);
                    start(nodes, id);
                    nodes.awaitAll();
                }
                awaitMoreNumbers();
                ended = true;
                Waiting.get(publishing);
                int last = published.get();
                Waiting.until("the last number arrives", () -> seen.contains(last));
                assertThat(seen.stream().distinct())
                        .containsExactlyElementsOf(
                                IntStream.rangeClosed(1, last).boxed().toList());
            }
        }
    }

    private void publish(ConfigClient client) {
        while (!ended) {
            int number = published.get() + 1;
            try {
                client.publish("orders/" + number, "value")
                        .toCompletableFuture()
                        .join();
                published.set(number);
            } catch (CompletionException e) {
                // A server has stopped. The same number is published again.
                assertThat(e.getCause())
                        .isInstanceOfAny(OutcomeUnknownException.class, ServiceUnavailableException.class);
            }
        }
    }

    private void start(EmbeddedNodes nodes, int id) throws Exception {
        nodes.start(id, data(id), Map.of(Settings.CLIENT_PORT, ports.get(id)));
    }

    private void awaitMoreNumbers() throws Exception {
        int before = published.get();
        Waiting.until("publishing continues", () -> published.get() > before + NUMBERS_IN_BETWEEN);
    }

    private Path data(int id) {
        return dir.resolve("node-" + id);
    }
}
