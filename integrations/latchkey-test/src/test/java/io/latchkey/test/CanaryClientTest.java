package io.latchkey.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigChange;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigListener;
import io.latchkey.client.ConfigView;
import io.latchkey.client.internal.snapshot.ConfigSnapshotFile;
import io.latchkey.client.internal.snapshot.SnapshotEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A Java client that has gray values. */
@LatchkeyTest
class CanaryClientTest {
    private static GrayRelease startGray(LatchkeyServer server, ConfigClient admin, String namespace) throws Exception {
        Waiting.get(admin.release()
                .put(namespace + "/max", "1")
                .put(namespace + "/old", "1")
                .publish());
        return new GrayRelease(server, namespace)
                .start("{'key': 'max', 'value': '2'}, {'key': 'new', 'value': '2'}, {'key': 'old', 'delete': true}");
    }

    private static void await(GrayRelease gray, String report) {
        Waiting.until(report, () -> gray.reports().equals(List.of(report)));
    }

    @Test
    void rejection_of_a_deleted_key_is_reported_and_survives_a_redelivery(LatchkeyServer server, ConfigClient client)
            throws Exception {
        GrayRelease gray = startGray(server, client, "reports");
        List<ConfigChange> changes = new CopyOnWriteArrayList<>();
        ConfigView view = client.view("reports").ready(Waiting.DEADLINE);
        view.onChange(changes::add);
        assertThat(view.grayKeys()).containsExactly("max", "new");

        view.refuse("old", "required");
        await(gray, "refused [old: required]");
        gray.redeliver();
        await(gray, "refused [old: required]");
        view.reportUnhealthy("errors");
        await(gray, "refused [max: unhealthy: errors, new: unhealthy: errors, old: unhealthy: errors]");

        gray.abort();
        Waiting.until("the listener has the published values", () -> changes.size() >= 3);
        assertThat(changes).extracting(ConfigChange::after).containsExactlyInAnyOrder("1", "1", null);
        assertThat(view.hasGrayChanges()).isFalse();
        assertThat(view.refused()).isEmpty();
    }

    @Test
    void a_repeated_delivery_is_acknowledged_after_the_health_check(LatchkeyServer server, ConfigClient client)
            throws Exception {
        GrayRelease gray = startGray(server, client, "checked");
        ConfigView view = client.view("checked").ready(Waiting.DEADLINE);
        await(gray, "applied []");
        BlockingQueue<CompletableFuture<Void>> checks = new LinkedBlockingQueue<>();
        view.onChange(new ConfigListener() {
            @Override
            public void onChange(ConfigChange change) {
                throw new AssertionError(change);
            }

            @Override
            public CompletionStage<?> checkHealth(ConfigView checked) {
                CompletableFuture<Void> check = new CompletableFuture<>();
                checks.add(check);
                return check;
            }
        });

        gray.redeliver();
        CompletableFuture<Void> check = checks.take();
        Waiting.get(client.publish("other/key", "1")); // follows any acknowledgment on the same connection
        assertThat(gray.reports()).containsExactly("pending []");
        check.completeExceptionally(new IllegalStateException("secret"));

        Waiting.until("the failure is reported", () -> gray.reports().get(0).startsWith("refused"));
        assertThat(view.refused())
                .containsEntry("max", "unhealthy: a health check failed: java.lang.IllegalStateException");
    }

    @Test
    void local_snapshot_contains_published_values_instead_of_gray_values(
            LatchkeyServer server, ConfigClient admin, @TempDir Path dir) throws Exception {
        startGray(server, admin, "saved");
        ConfigClient canary = server.configClient("canary", options -> options.snapshotDir(dir));
        assertThat(canary.view("saved").ready(Waiting.DEADLINE).snapshot()).isEqualTo(Map.of("max", "2", "new", "2"));
        ConfigSnapshotFile file = new ConfigSnapshotFile(dir, "/config/saved");
        Waiting.until("the snapshot exists", () -> Files.exists(file.file()));

        assertThat(startOffline(dir, "saved")).isEqualTo(Map.of("max", "1", "old", "1"));
    }

    @Test
    void local_snapshot_takes_no_unusable_value_that_a_gray_value_hides(
            LatchkeyServer server, ConfigClient admin, @TempDir Path dir) throws Exception {
        startGray(server, admin, "hidden");
        try (ConfigClient canary = server.configClient("canary", options -> options.snapshotDir(dir))) {
            ConfigView view = canary.view("hidden").ready(Waiting.DEADLINE);
            assertThat(view.getInt("max", 0)).isEqualTo(2);
            Waiting.until(
                    "the snapshot exists", () -> Files.exists(new ConfigSnapshotFile(dir, "/config/hidden").file()));
            Waiting.get(admin.release()
                    .put("hidden/max", "many")
                    .put("hidden/last", "1")
                    .publish());
            Waiting.until("the release arrives", () -> view.get("last").isPresent());
        }

        assertThat(startOffline(dir, "hidden")).isEqualTo(Map.of("max", "1", "old", "1"));
    }

    @Test
    void closing_writes_the_last_change_to_the_local_snapshot(
            LatchkeyServer server, ConfigClient admin, @TempDir Path dir) throws Exception {
        startGray(server, admin, "closed");
        for (String instance : List.of("canary", "other")) {
            ConfigClient client = server.configClient(instance, options -> options.snapshotDir(dir));
            ConfigView view = client.view("closed").ready(Waiting.DEADLINE);
            Waiting.get(admin.publish("closed/last", instance));
            Waiting.until(
                    "the change arrives", () -> instance.equals(view.snapshot().get("last")));

            if (instance.equals("other")) {
                view.close();
            }
            client.close();

            assertThat(startOffline(dir, "closed")).isEqualTo(Map.of("max", "1", "old", "1", "last", instance));
        }
    }

    @Test
    void gray_values_in_an_old_snapshot_are_not_used(@TempDir Path dir) throws Exception {
        byte[] value = "1".getBytes(StandardCharsets.UTF_8);
        new ConfigSnapshotFile(dir, "/config/old")
                .write(List.of(new SnapshotEntry("gray", -2, 1, value), new SnapshotEntry("published", 1, 1, value)));

        assertThat(startOffline(dir, "old")).containsOnlyKeys("published");
    }

    private static Map<String, String> startOffline(Path dir, String namespace) throws InterruptedException {
        try (LatchkeyServer stopped = LatchkeyServer.started()) {
            stopped.stop();
            ClientOptions options = ClientOptions.builder(stopped.connectString())
                    .snapshotDir(dir)
                    .connectTimeout(Duration.ofMillis(100))
                    .build();
            try (ConfigClient offline = ConfigClient.connect(options)) {
                return offline.view(namespace).ready(Waiting.DEADLINE).snapshot();
            }
        }
    }
}
