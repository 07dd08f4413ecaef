package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Ports;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.PauseEntry;
import io.latchkey.server.backup.Backup;
import io.latchkey.server.backup.BackupRestore;
import io.latchkey.server.http.CheckedHttpClient;
import io.latchkey.server.settings.Setting;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.DataTree;
import io.vertx.core.json.JsonObject;
import java.io.OutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The backup knows no holder, but one may have acquired any lock since. */
class LocksAfterRestoreTest {
    private static final Duration SESSION_MAX = Duration.ofSeconds(4);

    @TempDir
    Path dir;

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final Map<Setting<?>, String> settings = new HashMap<>();
    private Path backup;

    @BeforeEach
    void save() throws Exception {
        settings.put(Settings.CLIENT_PORT, Integer.toString(Ports.free()));
        settings.put(Settings.HTTP_PORT, Integer.toString(Ports.free()));
        backup = dir.resolve("a.backup");
        try (OutputStream out = Files.newOutputStream(backup)) {
            Backup.write(DataTree.empty(), out);
        }
    }

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private String address() {
        return "127.0.0.1:" + settings.get(Settings.CLIENT_PORT);
    }

    private HttpResponse<String> send(String method, String path, JsonObject body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + settings.get(Settings.HTTP_PORT) + "/api/v1/" + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body.isEmpty() ? "" : body.encode()))
                .build();
        return CheckedHttpClient.create().send(request, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void every_recipe_waits_for_the_longest_session_timeout() throws Exception {
        settings.put(Settings.CLIENT_MAX_SESSION_TIMEOUT_MS, Long.toString(SESSION_MAX.toMillis()));
        settings.put(Settings.BOOTSTRAP_BACKUP_FILE, backup.toString());
        nodes.start(1, dir.resolve("data"), settings);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                LockClient client = LockClient.connect(address());
                CuratorFramework curator = CuratorFrameworkFactory.newClient(address(), new RetryForever(100));
                LeaderLatch latch = new LeaderLatch(curator, "/latch")) {
            curator.start();
            latch.start();
            Map<String, Callable<Object>> recipes = Map.of(
                    "lock", () -> client.lock("a").acquire(),
                    "reader", () -> client.readWriteLock("b").readLock().acquire(),
                    "multi-lock", () -> client.all("e", "f").acquire(),
                    "semaphore", () -> client.semaphore("c", 3).acquire(),
                    "election", () -> Waiting.get(client.election("d").campaign()),
                    "Curator mutex", () -> new InterProcessMutex(curator, "/mutex").acquire(1, TimeUnit.MINUTES),
                    "Curator reader",
                            () -> new InterProcessReadWriteLock(curator, "/rw")
                                    .readLock()
                                    .acquire(1, TimeUnit.MINUTES),
                    "Curator semaphore", () -> new InterProcessSemaphoreV2(curator, "/permits", 3).acquire(),
                    "Curator latch", () -> latch.await(1, TimeUnit.MINUTES));
            Map<String, Future<Long>> grantedMs = new HashMap<>();
            recipes.forEach((name, acquire) -> grantedMs.put(name, threads.submit(() -> {
                assertThat(acquire.call()).isNotEqualTo(false);
                return curator.setData().forPath("/config").getMtime();
            })));

            long restoredMs =
                    curator.checkExists().forPath("/latchkey/beginning").getMtime();
            for (Map.Entry<String, Future<Long>> each : grantedMs.entrySet()) {
                assertThat(each.getValue().get(1, TimeUnit.MINUTES) - restoredMs)
                        .as(each.getKey())
                        .isGreaterThanOrEqualTo(SESSION_MAX.toMillis());
            }
            assertThat(send("GET", "cluster", JsonObject.of()).body()).doesNotContain(PauseEntry.REASON);
            assertThat(send("GET", "locks/history", JsonObject.of()).body())
                    .as("the pause is not a lost lock")
                    .contains("HELD")
                    .doesNotContain("SESSION_EXPIRED");
        }
    }

    @Test
    void new_leader_continues_the_pause() throws Exception {
        Map<Setting<?>, String> restore = Map.of(
                Settings.CLIENT_MAX_SESSION_TIMEOUT_MS, "3600000", Settings.BOOTSTRAP_BACKUP_FILE, backup.toString());
        try (EmbeddedNodes cluster = EmbeddedNodes.three()) {
            List<CompletableFuture<?>> starts = new ArrayList<>();
            for (int id = 1; id <= 3; id++) {
                starts.add(cluster.deploy(id, cluster.config(id, dir.resolve("data" + id), restore)));
            }
            for (CompletableFuture<?> start : starts) {
                Waiting.get(start);
            }
            cluster.awaitAll();
            int first = cluster.leader();
            cluster.stop(first);
            cluster.awaitAll();

            int second = cluster.leader();
            assertThat(cluster.cluster(second).encode()).contains(PauseEntry.REASON, "3600 s");
            try (LockClient client = LockClient.connect("127.0.0.1:" + cluster.clientPort(second))) {
                assertThat(client.lock("a").tryAcquire()).isEmpty();
            }
        }
    }

    @Test
    void pause_survives_a_restart_explains_itself_and_spares_configuration() throws Exception {
        Path data = dir.resolve("data");
        settings.put(Settings.CLIENT_MAX_SESSION_TIMEOUT_MS, "3600000");
        new BackupRestore(_ -> {}).run(backup, data, data, new BackupRestore.Options(null, false, false));
        nodes.start(1, data, settings);
        assertThat(send("PUT", "namespaces/orders/keys/limit", JsonObject.of("value", "30"))
                        .statusCode())
                .isBetween(200, 201);
        nodes.stop(1);
        nodes.start(1, data, settings);

        assertThat(send("GET", "cluster", JsonObject.of()).body()).contains(PauseEntry.REASON, "3600 s");
        JsonObject lease = new JsonObject(
                send("POST", "leases", JsonObject.of("ttlMs", 30_000)).body());
        assertThat(lease.getString("warning")).contains(PauseEntry.REASON);
        for (int waitMs : new int[] {0, 50}) {
            for (String path : new String[] {"locks/acquire?lock=a", "elections/campaign?election=a"}) {
                HttpResponse<String> response =
                        send("POST", path, JsonObject.of("lease", lease.getString("lease"), "waitMs", waitMs));
                assertThat(response.statusCode()).as(response.body()).isEqualTo(409);
                assertThat(response.body()).contains(PauseEntry.REASON);
            }
        }
        assertThat(send("GET", "locks?path=/elections/a", JsonObject.of()).body())
                .doesNotContain(PauseEntry.PREFIX);
        try (LogCapture log = new LogCapture(Class.forName("io.latchkey.client.internal.lock.PauseLogger"));
                LockClient client = LockClient.connect(address())) {
            assertThat(client.lock("b").tryAcquire()).isEmpty();
            assertThat(client.all("c", "d").tryAcquire()).isEmpty();
            assertThat(client.semaphore("e", 3).tryAcquire()).isEmpty();
            CompletableFuture<?> waiting = client.election("a").campaign().toCompletableFuture();
            EmbeddedNodes.until(
                    "the client logs why it waits",
                    () -> log.messages().stream().anyMatch(message -> message.contains(PauseEntry.REASON)));
            assertThat(Waiting.get(client.election("a").leader())).isEmpty();
            assertThat(waiting).isNotDone();
        }
    }
}
