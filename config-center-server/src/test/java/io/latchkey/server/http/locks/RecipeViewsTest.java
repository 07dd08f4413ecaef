package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestServer.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ClientOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.LossReason;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.framework.recipes.locks.Lease;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryForever;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the API reports about the locks and semaphores of each library is what its clients experience. */
class RecipeViewsTest {
    private static HttpTestServer server;
    private static String address;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<CuratorFramework> curators = new ArrayList<>();

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
        address = "127.0.0.1:" + server.clientPort();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void stopClients() {
        threads.shutdownNow();
        curators.forEach(CuratorFramework::close);
    }

    private CuratorFramework curator(String owner) {
        CuratorFramework curator = CuratorFrameworkFactory.builder()
                .connectString(address)
                .retryPolicy(new RetryForever(50))
                .defaultData(owner.getBytes(UTF_8))
                .build();
        curators.add(curator);
        curator.start();
        return curator;
    }

    private static CompletableFuture<Void> sessionLoss(CuratorFramework curator) {
        CompletableFuture<Void> lost = new CompletableFuture<>();
        curator.getConnectionStateListenable().addListener((client, state) -> {
            if (state == ConnectionState.LOST) {
                lost.complete(null);
            }
        });
        return lost;
    }

    private static void await(Future<?> task) throws Exception {
        task.get(Waiting.BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    private static AcquireOptions as(String owner) {
        return AcquireOptions.waitForever().withOwnerInfo(owner);
    }

    private static List<JsonObject> objects(JsonObject json, String field) {
        return json.getJsonArray(field).stream().map(JsonObject.class::cast).toList();
    }

    private static List<JsonObject> get(String query, String field) {
        return objects(json(server.get("/api/v1/locks" + query)), field);
    }

    /** Returns all listed locks whose path starts with this one, as in {@code LOCK /a [holder] [waiter]}. */
    private static List<String> listed(String path) {
        return get("?order=held", "locks").stream()
                .filter(lock -> lock.getString("path").startsWith(path))
                .map(lock -> String.join(
                        " ",
                        lock.getString("kind"),
                        lock.getString("path"),
                        owners(lock, "holders"),
                        owners(lock, "queue")))
                .toList();
    }

    private static String owners(JsonObject lock, String side) {
        return objects(lock, side).stream()
                // kazoo's semaphore names its waiters with the Python literal of their bytes.
                .map(entry -> entry.getString("owner").replaceFirst("^b'(.*)'$", "$1"))
                .toList()
                .toString();
    }

    private static void awaitSemaphore(String path, String owners) throws TimeoutException {
        List<String> expected = List.of("SEMAPHORE " + path + " " + owners);
        Waiting.until("the list shows " + expected, () -> listed(path).equals(expected));
    }

    private static List<String> sessionsWith(String side, String path) {
        return objects(json(server.get("/api/v1/sessions")), "sessions").stream()
                .filter(session -> objects(session, side).stream()
                        .anyMatch(lock -> lock.getString("path").equals(path)))
                .map(session -> session.getString("application"))
                .toList();
    }

    private static JsonObject first(String path, String side) {
        return objects(get("?path=" + path, "locks").getFirst(), side).getFirst();
    }

    private static JsonObject forceRelease(String path, JsonObject entry) {
        JsonObject body = new JsonObject()
                .put("path", path)
                .put("entry", entry.getString("entry"))
                .put("token", entry.getString("token"))
                .put("reason", "stuck");
        HttpResponse<String> response = server.post("/api/v1/locks/forced-releases", body, "Latchkey-Author", "ann");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response);
    }

    /** Waits for a deadlock that includes the lock, and removes the wait for it, as the admin UI's button does. */
    private static void breakDeadlockAt(String path) throws TimeoutException {
        Waiting.until("the deadlock is reported", () -> !waitsFor(path).isEmpty());
        JsonObject wait = waitsFor(path).getFirst();
        assertThat(wait.getBoolean("closesSession")).isTrue();
        JsonObject done = forceRelease(path, wait);
        assertThat(done.getBoolean("sessionClosed")).isTrue();
        assertThat(get("/forced-releases", "forcedReleases").getFirst().getString("path"))
                .isEqualTo(path);
    }

    private static List<JsonObject> waitsFor(String path) {
        return get("/deadlocks", "deadlocks").stream()
                .flatMap(deadlock -> objects(deadlock, "cycle").stream())
                .map(wait -> wait.getJsonObject("waitsFor"))
                .filter(lock -> lock.getString("path").equals(path))
                .toList();
    }

    private Future<?> lockBoth(CuratorFramework client, String first, String second, CyclicBarrier bothHold) {
        return threads.submit(() -> {
            InterProcessMutex outer = new InterProcessMutex(client, first);
            InterProcessMutex inner = new InterProcessMutex(client, second);
            outer.acquire();
            bothHold.await();
            inner.acquire();
            inner.release();
            outer.release();
            return null;
        });
    }

    @Test
    void breaking_a_deadlock_of_curator_clients_unblocks_both_and_notifies_the_one_that_loses_its_lock()
            throws Exception {
        CuratorFramework ann = curator("ann");
        CuratorFramework bob = curator("bob");
        CompletableFuture<Void> annLost = sessionLoss(ann);
        CompletableFuture<Void> bobLost = sessionLoss(bob);
        CyclicBarrier bothHold = new CyclicBarrier(2);
        Future<?> annWorks = lockBoth(ann, "/curator/a", "/curator/b", bothHold);
        Future<?> bobWorks = lockBoth(bob, "/curator/b", "/curator/a", bothHold);

        breakDeadlockAt("/curator/b");

        await(annWorks);
        await(bobWorks);
        Waiting.get(annLost);
        assertThat(bobLost).isNotDone();
    }

    @Test
    @Tag("e2e")
    void breaking_a_deadlock_of_kazoo_clients_unblocks_both_and_notifies_the_one_that_loses_its_lock()
            throws Exception {
        try (Kazoo kazoo = new Kazoo(address, """
                both_hold = threading.Barrier(2, lambda: say("both hold"))

                def work(name: str, first: str, second: str) -> None:
                    client = connect(name)
                    with client.Lock(first, name):
                        both_hold.wait()
                        with client.Lock(second, name):
                            pass
                    say(f"{name} done")

                threading.Thread(target=work, args=("ann", "/kazoo/a", "/kazoo/b")).start()
                threading.Thread(target=work, args=("bob", "/kazoo/b", "/kazoo/a")).start()
                """)) {
            kazoo.said(1);
            breakDeadlockAt("/kazoo/b");
            assertThat(kazoo.said(3))
                    .containsExactlyInAnyOrder("ann lost", "ann done", "bob done")
                    .containsSubsequence("ann lost", "ann done");
        }
    }

    @Test
    void a_curator_semaphore_shows_its_holders_and_a_forced_release_notifies_one() throws Exception {
        String path = "/pool/curator";
        Lease ann = new InterProcessSemaphoreV2(curator("ann"), path, 2).acquire();
        CuratorFramework bob = curator("bob");
        CompletableFuture<Void> bobLost = sessionLoss(bob);
        new InterProcessSemaphoreV2(bob, path, 2).acquire();
        awaitSemaphore(path, "[ann, bob] []");
        InterProcessSemaphoreV2 cats = new InterProcessSemaphoreV2(curator("cat"), path, 2);
        Future<Lease> cat = threads.submit(() -> cats.acquire());
        Waiting.until("the waiter creates its lease", () -> server.tree().leaseCount(path + "/leases") == 3);
        assertThat(listed(path)).containsExactly("SEMAPHORE " + path + " [ann, bob] [cat]");
        assertThat(get("/history?path=" + path + "/locks", "holds")).isEmpty();
        assertThat(sessionsWith("holds", path)).containsExactlyInAnyOrder("ann", "bob");
        assertThat(sessionsWith("waits", path)).containsExactly("cat");

        JsonObject holder =
                objects(get("?path=" + path, "locks").getFirst(), "holders").getLast();
        JsonObject done = forceRelease(path, holder);
        assertThat(done.getInteger("otherHolders")).isEqualTo(1);
        Waiting.get(bobLost);
        await(cat);
        ann.close();
        awaitSemaphore(path, "[cat] []");
        long catsLeaseMs = first(path, "holders").getLong("sinceMs");
        Waiting.until(
                "the grant is dated after the lease was created",
                () -> first(path, "holders").getLong("heldSinceMs") > catsLeaseMs);
    }

    @Test
    @Tag("e2e")
    void a_kazoo_semaphore_shows_its_holders_with_and_without_waiters() throws Exception {
        String path = "/pool/kazoo";
        try (Kazoo kazoo = new Kazoo(address, """
                for name in ("ann", "bob", "cat"):
                    connect(name).Semaphore("/pool/kazoo", name, max_leases=2).acquire()
                    say(f"{name} holds")
                """)) {
            kazoo.said(2);
            awaitSemaphore(path, "[ann, bob] [cat]");
            forceRelease(path, first(path, "holders"));
            assertThat(kazoo.said(2)).containsExactlyInAnyOrder("ann lost", "cat holds");
            awaitSemaphore(path, "[bob, cat] []");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void our_semaphore_shows_its_holders_and_a_forced_release_ends_one_acquisition(boolean stockProtocol)
            throws Exception {
        String name = "pool-" + stockProtocol;
        String path = "/locks/" + name;
        try (LockClient client = LockClient.connect(ClientOptions.builder(address)
                        .stockProtocol(stockProtocol)
                        .build());
                LockLease ann = Waiting.get(client.semaphore(name, 3).acquireAsync(2, as("ann")));
                LockLease bob = Waiting.get(client.semaphore(name, 3).acquireAsync(1, as("bob")))) {
            awaitSemaphore(path, "[ann, ann, bob] []");
            var cat = client.semaphore(name, 3).acquireAsync(1, as("cat"));
            awaitSemaphore(path, "[ann, ann, bob] [cat]");
            var dan = client.semaphore(name, 3).acquireAsync(2, as("dan"));
            awaitSemaphore(path, "[ann, ann, bob] [cat, dan]");

            assertThat(forceRelease(path, first(path, "queue")).getBoolean("held"))
                    .isFalse();
            assertThatThrownBy(() -> Waiting.get(cat)).hasCauseInstanceOf(LockUnavailableException.class);
            JsonObject done = forceRelease(path, first(path, "holders"));
            assertThat(done.getBoolean("sessionClosed")).isFalse();
            assertThat(done.getInteger("otherHolders")).isEqualTo(1);
            assertThat(Waiting.get(ann.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
            try (LockLease _ = Waiting.get(dan);
                    LockLease _ = client.lock(name).acquire()) {
                bob.ensureValid();
                assertThat(get("?path=" + path, "locks"))
                        .extracting(lock -> lock.getString("kind"))
                        .containsExactly("LOCK", "SEMAPHORE");
            }
            assertThat(get("/history?path=" + path + "/locks", "holds")).isEmpty();
        }
    }

    @Test
    void a_forced_release_of_one_reader_reports_the_other() throws Exception {
        try (LockClient client = LockClient.connect(address);
                LockLease ann = client.readWriteLock("shared").readLock().acquire();
                LockLease bob = client.readWriteLock("shared").readLock().acquire()) {
            String path = "/locks/shared";
            assertThat(forceRelease(path, first(path, "holders")).getInteger("otherHolders"))
                    .isEqualTo(1);
            Waiting.get(ann.lost());
            bob.ensureValid();
            assertThat(forceRelease(path, first(path, "holders")).getInteger("otherHolders"))
                    .isZero();
        }
    }
}
