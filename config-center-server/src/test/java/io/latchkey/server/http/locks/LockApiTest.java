package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestClient;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.server.settings.Settings;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Locks over HTTP: leases, waiting, release and failure handling. */
class LockApiTest {
    private static final int LONG_MS = 40_000;
    private static final int SHORTEST_MS = 300;

    /** The TTL of leases that a test keeps alive. It tolerates a pause of the machine. */
    private static final int SHORT_MS = 4_000;

    private static final String ADMIN_KEY = "the admin key of this test";
    private static final String LEASES = "/api/v1/leases";

    private static HttpTestServer server;
    private static int clientPort;

    @BeforeAll
    static void start() {
        server = new HttpTestServer(Map.of(
                Settings.HTTP_ADMIN_KEY,
                ADMIN_KEY,
                Settings.CLIENT_MIN_SESSION_TIMEOUT_MS,
                Integer.toString(SHORTEST_MS),
                Settings.CLIENT_MAX_SESSION_TIMEOUT_MS,
                Integer.toString(LONG_MS)));
        clientPort = server.clientPort();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String lease(int ttlMs) {
        HttpResponse<String> response = server.post(LEASES, new JsonObject().put("ttlMs", ttlMs));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
        return json(response).getString("lease");
    }

    private static String lease() {
        return lease(LONG_MS);
    }

    private static JsonObject withLease(String lease) {
        return new JsonObject().put("lease", lease);
    }

    private static HttpResponse<String> acquire(String lock, JsonObject requestBody) {
        return acquire(server, lock, requestBody);
    }

    private static HttpResponse<String> acquire(HttpTestClient target, String lock, JsonObject requestBody) {
        return target.post("/api/v1/locks/acquire/" + lock, requestBody);
    }

    private static CompletableFuture<HttpResponse<String>> acquiring(String lock, JsonObject requestBody) {
        return acquiring(server, lock, requestBody);
    }

    private static CompletableFuture<HttpResponse<String>> acquiring(
            HttpTestClient target, String lock, JsonObject requestBody) {
        return CompletableFuture.supplyAsync(
                () -> acquire(target, lock, requestBody), task -> new Thread(task).start());
    }

    private static HttpResponse<String> release(String lock, String lease, String token) {
        return server.post(
                "/api/v1/locks/release/" + lock,
                new JsonObject().put("lease", lease).put("token", token));
    }

    private static JsonObject held(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response);
    }

    private static long token(JsonObject hold) {
        return Long.parseLong(hold.getString("token"));
    }

    private static JsonObject join(CompletableFuture<HttpResponse<String>> response) {
        return held(response.orTimeout(5, TimeUnit.MINUTES).join());
    }

    private static void awaitTree(Predicate<DataTree> condition) throws TimeoutException {
        Waiting.until("the tree reaches the expected state", () -> condition.test(server.tree()));
    }

    private static int queued(DataTree tree, String lock) {
        return tree.queue("/locks/" + lock).size();
    }

    @Test
    void lock_is_acquired_listed_and_released() {
        String lease = lease();
        JsonObject hold = held(acquire("orders/42", withLease(lease).put("owner", "billing")));
        assertThat(hold.getString("name")).isEqualTo("orders/42");
        assertThat(hold.getString("mode")).isEqualTo("MUTEX");
        assertThat(hold.getInteger("ttlMs")).isEqualTo(LONG_MS);

        JsonObject seen = json(server.get("/api/v1/locks?path=/locks/orders/42"))
                .getJsonArray("locks")
                .getJsonObject(0)
                .getJsonArray("holders")
                .getJsonObject(0);
        assertThat(seen.getString("token")).isEqualTo(hold.getString("token"));
        assertThat(seen.getString("owner")).isEqualTo("billing");
        JsonObject own = json(server.get(LEASES + "/" + lease));
        assertThat(own.getString("session")).isEqualTo(hold.getString("session"));
        JsonArray locks = own.getJsonArray("locks");
        assertThat(locks).hasSize(1);
        assertThat(locks.getJsonObject(0).getBoolean("granted")).isTrue();

        assertThat(held(release("orders/42", lease, hold.getString("token"))).getBoolean("released"))
                .isTrue();
        assertThat(queued(server.tree(), "orders/42")).isZero();
        assertThat(json(server.get(LEASES + "/" + lease)).getJsonArray("locks")).isEmpty();
    }

    @Test
    void lock_name_can_be_a_query_parameter() {
        String lease = lease();
        JsonObject hold = held(server.post("/api/v1/locks/acquire?lock=by/query", withLease(lease)));
        assertThat(hold.getString("name")).isEqualTo("by/query");
        JsonObject release = new JsonObject().put("lease", lease).put("token", hold.getString("token"));
        assertThat(held(server.post("/api/v1/locks/release?lock=by%2Fquery", release))
                        .getBoolean("released"))
                .isTrue();
        assertProblem(server.post("/api/v1/locks/acquire", withLease(lease)), 400, "bad-request");
    }

    @Test
    @Tag("trap-33")
    void try_acquire_of_a_held_lock_reports_the_holder_without_a_transaction() {
        String holder = lease();
        held(acquire("tried", withLease(holder).put("owner", "first")));
        String other = lease();
        long before = server.tree().zxid();
        HttpResponse<String> response = acquire("tried", withLease(other));
        assertProblem(response, 409, "held");
        assertThat(json(response).getJsonObject("holder").getString("owner")).isEqualTo("first");
        assertThat(json(response).getInteger("waiting")).isZero();
        assertThat(server.tree().zxid()).isEqualTo(before);
    }

    @Test
    @Tag("trap-06")
    void timed_out_wait_leaves_no_queue_entry() {
        held(acquire("late", withLease(lease())));
        HttpResponse<String> response = acquire("late", withLease(lease()).put("waitMs", 50));
        assertProblem(response, 409, "held");
        assertThat(queued(server.tree(), "late")).isEqualTo(1);
    }

    @Test
    @Tag("e2e")
    void waiting_request_keeps_its_lease_alive_and_gets_a_higher_fencing_token() throws Exception {
        String first = lease();
        JsonObject hold = held(acquire("handed", withLease(first)));
        CompletableFuture<HttpResponse<String>> second =
                acquiring("handed", withLease(lease(SHORT_MS)).put("waitMs", LONG_MS));
        awaitTree(tree -> queued(tree, "handed") == 2);
        // Waits longer than the TTL of the waiting lease.
        assertProblem(acquire("handed", withLease(lease()).put("waitMs", SHORT_MS * 3 / 2)), 409, "held");
        assertThat(second).isNotDone();
        held(release("handed", first, hold.getString("token")));
        assertThat(token(join(second))).isGreaterThan(token(hold));
    }

    @Test
    @Tag("trap-11")
    void expired_lease_passes_its_lock_to_the_next_waiter() {
        String expiring = lease(SHORT_MS);
        JsonObject hold = held(acquire("expiring", withLease(expiring)));
        JsonObject next = held(acquire("expiring", withLease(lease()).put("waitMs", LONG_MS)));
        assertThat(token(next)).isGreaterThan(token(hold));
        assertProblem(server.put(LEASES + "/" + expiring + "/keep-alive", ""), 410, "lease-gone");
        assertProblem(server.get(LEASES + "/" + expiring), 410, "lease-gone");
        assertProblem(acquire("other", withLease(expiring)), 410, "lease-gone");
        assertProblem(release("expiring", expiring, hold.getString("token")), 410, "lease-gone");
    }

    @Test
    @Tag("e2e")
    void keep_alive_extends_a_lease_beyond_its_ttl() {
        String lease = lease(SHORT_MS);
        JsonObject hold = held(acquire("kept", withLease(lease)));
        long end = System.nanoTime() + Duration.ofMillis(SHORT_MS * 3 / 2).toNanos();
        while (System.nanoTime() < end) {
            assertThat(server.put(LEASES + "/" + lease + "/keep-alive", "").statusCode())
                    .isEqualTo(200);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
        assertThat(held(release("kept", lease, hold.getString("token"))).getBoolean("released"))
                .isTrue();
    }

    @Test
    @Tag("trap-20")
    void keep_alive_response_omits_a_force_released_lock() {
        String lease = lease();
        JsonObject hold = held(acquire("taken", withLease(lease)));
        assertThat(leased(lease)).containsExactly(hold.getString("token"));
        server.submit(new Request.Delete(hold.getString("path") + "/" + hold.getString("entry"), Request.ANY_VERSION));
        assertThat(leased(lease)).isEmpty();
    }

    /** Renews the lease and returns the fencing tokens of its locks. */
    private static List<String> leased(String lease) {
        return held(server.put(LEASES + "/" + lease + "/keep-alive", "")).getJsonArray("locks").stream()
                .map(lock -> ((JsonObject) lock).getString("token"))
                .toList();
    }

    @Test
    @Tag("trap-01")
    void acquire_with_the_same_attempt_id_is_idempotent() {
        String lease = lease();
        JsonObject requestBody = withLease(lease).put("attempt", "job-7/1");
        JsonObject hold = held(acquire("once", requestBody));
        assertThat(held(acquire("once", requestBody)).getString("token")).isEqualTo(hold.getString("token"));
        assertThat(held(acquire("once", requestBody.copy().put("waitMs", 1_000)))
                        .getString("token"))
                .isEqualTo(hold.getString("token"));
        assertThat(queued(server.tree(), "once")).isEqualTo(1);
        // The same attempt ID with another lease is a different attempt.
        assertProblem(acquire("once", withLease(lease()).put("attempt", "job-7/1")), 409, "held");
        assertProblem(acquire("once", requestBody.copy().put("attempt", "job-7/2")), 409, "held");
    }

    @Test
    @Tag("trap-20")
    void release_is_idempotent_and_requires_the_holders_fencing_token() {
        String lease = lease();
        String first = held(acquire("given", withLease(lease))).getString("token");
        assertThat(held(release("given", lease, first)).getBoolean("released")).isTrue();
        assertThat(held(release("given", lease, first)).getBoolean("released")).isFalse();
        String second = held(acquire("given", withLease(lease))).getString("token");
        assertProblem(release("given", lease, first), 409, "wrong-token");
        assertProblem(release("given", lease(), second), 409, "wrong-token");
        assertProblem(release("given", lease, Long.toString(Long.MAX_VALUE)), 409, "wrong-token");
        assertThat(held(release("elsewhere", lease, second)).getBoolean("released"))
                .isFalse();
        assertThat(queued(server.tree(), "given")).isEqualTo(1);
        assertThat(held(release("given", lease, second)).getBoolean("released")).isTrue();
    }

    @Test
    void deleting_a_lease_releases_all_its_locks() {
        String lease = lease();
        held(acquire("all/1", withLease(lease)));
        held(acquire("all/2", withLease(lease)));
        assertThat(server.delete(LEASES + "/" + lease).statusCode()).isEqualTo(204);
        held(acquire("all/1", withLease(lease())));
        held(acquire("all/2", withLease(lease())));
        assertProblem(server.delete(LEASES + "/" + lease), 410, "lease-gone");
    }

    @Test
    void lease_id_with_a_wrong_password_gets_410() {
        String lease = lease();
        String forged = lease.substring(0, 20) + (lease.charAt(20) == 'A' ? 'B' : 'A') + lease.substring(21);
        assertProblem(acquire("forged", withLease(forged)), 410, "lease-gone");
        assertProblem(server.delete(LEASES + "/" + forged), 410, "lease-gone");
        assertThat(server.put(LEASES + "/" + lease + "/keep-alive", "").statusCode())
                .isEqualTo(200);
    }

    @Test
    @Tag("trap-37")
    void readers_share_and_a_writer_waits_for_them() throws Exception {
        String a = lease();
        String b = lease();
        JsonObject first = held(acquire("shared", withLease(a).put("shared", true)));
        JsonObject second = held(acquire("shared", withLease(b).put("shared", true)));
        CompletableFuture<HttpResponse<String>> writer =
                acquiring("shared", withLease(lease()).put("waitMs", LONG_MS));
        awaitTree(tree -> queued(tree, "shared") == 3);
        assertProblem(acquire("shared", withLease(lease()).put("shared", true)), 409, "held");
        held(release("shared", a, first.getString("token")));
        assertThat(writer).isNotDone();
        held(release("shared", b, second.getString("token")));
        join(writer);
    }

    /** Sends an acquire request and disconnects as soon as its entry is queued. */
    private static String queueAndDisconnect(String lock, JsonObject requestBody) throws Exception {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            byte[] body = requestBody.encode().getBytes(StandardCharsets.UTF_8);
            String head = "POST /api/v1/locks/acquire/" + lock + " HTTP/1.1\r\nHost: localhost\r\n"
                    + "Content-Type: application/json\r\nContent-Length: " + body.length + "\r\n\r\n";
            int before = queued(server.tree(), lock);
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().write(body);
            socket.getOutputStream().flush();
            awaitTree(tree -> queued(tree, lock) == before + 1);
            List<String> names = server.tree().queue("/locks/" + lock).names();
            return names.get(names.size() - 1);
        }
    }

    @Test
    @Tag("trap-06")
    @Tag("e2e")
    void entry_of_a_disconnected_waiter_is_withdrawn() throws Exception {
        String first = lease();
        JsonObject hold = held(acquire("left", withLease(first)));
        queueAndDisconnect("left", withLease(lease()).put("waitMs", LONG_MS));
        CompletableFuture<HttpResponse<String>> third =
                acquiring("left", withLease(lease()).put("waitMs", LONG_MS));
        awaitTree(tree -> queued(tree, "left") == 3);
        held(release("left", first, hold.getString("token")));
        join(third); // the disconnected waiter's entry is removed after the grace period
        assertThat(queued(server.tree(), "left")).isEqualTo(1);
    }

    @Test
    @Tag("trap-01")
    @Tag("e2e")
    void reconnecting_waiter_keeps_its_queue_position() throws Exception {
        String first = lease();
        JsonObject hold = held(acquire("back", withLease(first)));
        JsonObject requestBody = withLease(lease()).put("waitMs", LONG_MS).put("attempt", "a");
        String entry = queueAndDisconnect("back", requestBody);
        CompletableFuture<HttpResponse<String>> again = acquiring("back", requestBody);
        awaitTree(tree -> {
            var node = tree.node("/locks/back/" + entry);
            return node != null && node.stat().version() == 1; // adopted by the retry
        });
        // Waits longer than the grace period of the disconnected request.
        assertProblem(
                acquire("back", withLease(lease()).put("waitMs", PendingLockRequest.RECONNECT_GRACE_MS + 2_000)),
                409,
                "held");
        held(release("back", first, hold.getString("token")));
        assertThat(join(again).getString("entry")).isEqualTo(entry);
    }

    @Test
    void campaign_is_rejected_while_a_curator_latch_is_in_the_election() throws Exception {
        String campaign = "/api/v1/elections/campaign/migrating";
        try (CuratorFramework curator =
                CuratorFrameworkFactory.newClient("127.0.0.1:" + clientPort, new RetryOneTime(100))) {
            curator.start();
            try (LeaderLatch latch = new LeaderLatch(curator, "/elections/migrating")) {
                latch.start();
                latch.await();
                HttpResponse<String> response = server.post(campaign, withLease(lease()));
                assertProblem(response, 409, "conflict");
                assertThat(response.body()).contains("Curator LeaderLatch");
            }
        }
        held(server.post(campaign, withLease(lease())));
    }

    @Test
    void later_curator_latch_waits_for_an_http_candidate() throws Exception {
        String lease = lease();
        JsonObject campaign = withLease(lease).put("attempt", "one").put("owner", "http");
        JsonObject term = held(server.post("/api/v1/elections/campaign/later", campaign));
        try (CuratorFramework curator = curator();
                LeaderLatch latch = new LeaderLatch(curator, "/elections/later", "curator")) {
            latch.start();
            Waiting.until("the latch has joined", () -> latch.getOurPath() != null);
            assertThat(latch.getLeader().getId()).isEqualTo("http");
            assertThat(latch.hasLeadership()).isFalse();
            assertThat(held(server.post("/api/v1/elections/campaign/later", campaign)))
                    .as("a retry")
                    .isEqualTo(term);
            held(server.post("/api/v1/elections/resign/later", withLease(lease).put("token", term.getString("token"))));
            latch.await();
        }
    }

    @Test
    void candidate_behind_a_curator_latch_is_shown_and_removed_as_a_waiter() throws Exception {
        String path = "/elections/behind";
        try (CuratorFramework curator = curator();
                LeaderLatch latch = new LeaderLatch(curator, path, "curator");
                LockClient client = LockClient.connect("127.0.0.1:" + clientPort);
                var ours = client.leaderLatch("behind")) {
            latch.start();
            latch.await();
            ours.start();
            awaitTree(tree -> tree.queue(path).size() == 1);
            JsonObject election = onlyLock("path=" + path);
            JsonObject leader = election.getJsonArray("holders").getJsonObject(0);
            assertThat(leader.getString("owner")).isEqualTo("curator");
            JsonObject waiter = election.getJsonArray("queue").getJsonObject(0);
            assertThat(onlyLock("token=" + token(waiter))).isEqualTo(election);
            assertThat(held(forceRelease(path, waiter, waiter.getString("token")))
                            .getBoolean("held"))
                    .isFalse();
            held(forceRelease(path, leader, leader.getString("token")));
            Waiting.until(
                    "the latch notices",
                    () -> !latch.hasLeadership() || !latch.getOurPath().endsWith(leader.getString("entry")));
        }
    }

    @Test
    void fencing_token_is_accepted_as_java_prints_it() {
        String lease = lease();
        String first = new FencingToken("printed", token(held(acquire("printed", withLease(lease))))).toString();
        assertThat(onlyLock("token=" + first.replace(";", "%3B")).getString("name"))
                .isEqualTo("printed");
        assertThat(held(release("printed", lease, first)).getBoolean("released"))
                .isTrue();
        JsonObject second = held(acquire("printed", withLease(lease)));
        held(forceRelease("/locks/printed", second, "0x" + Long.toHexString(token(second))));
        for (String invalid : List.of("0x", "0", "-1", "printed", "0xffffffffffffffff;printed")) {
            assertThat(release("printed", lease, invalid).statusCode())
                    .as(invalid)
                    .isEqualTo(400);
        }
    }

    private static CuratorFramework curator() {
        CuratorFramework curator = CuratorFrameworkFactory.newClient("127.0.0.1:" + clientPort, new RetryOneTime(100));
        curator.start();
        return curator;
    }

    private static JsonObject onlyLock(String query) {
        return held(server.get("/api/v1/locks?" + query)).getJsonArray("locks").getJsonObject(0);
    }

    private static HttpResponse<String> forceRelease(String path, JsonObject entry, String token) {
        JsonObject body = new JsonObject()
                .put("path", path)
                .put("entry", entry.getString("entry"))
                .put("token", token)
                .put("reason", "stuck");
        return server.post(
                "/api/v1/locks/forced-releases",
                body,
                "Latchkey-Author",
                "ann",
                "Authorization",
                "Bearer " + ADMIN_KEY);
    }

    @Test
    void http_and_java_candidates_share_an_election() throws Exception {
        String lease = lease();
        String campaign = "/api/v1/elections/campaign/scheduler";
        JsonObject http = held(server.post(campaign, withLease(lease).put("owner", "worker.py")));
        try (LockClient client = LockClient.connect("127.0.0.1:" + clientPort);
                LeaderElection java = client.election("scheduler")) {
            CompletableFuture<Leadership> next = java.campaign().toCompletableFuture();
            awaitTree(tree -> tree.queue("/elections/scheduler").size() == 2);
            assertThat(java.leader()
                            .toCompletableFuture()
                            .get(5, TimeUnit.MINUTES)
                            .orElseThrow()
                            .owner())
                    .isEqualTo("worker.py");
            JsonObject resign = new JsonObject().put("lease", lease).put("token", http.getString("token"));
            held(server.post("/api/v1/elections/resign?election=scheduler", resign));
            Leadership term = next.get(5, TimeUnit.MINUTES);
            assertThat(term.epoch().zxid()).isGreaterThan(token(http));
            assertProblem(server.post(campaign, withLease(lease)), 409, "held");
        }
        assertThat(queued(server.tree(), "scheduler"))
                .as("no lock of that name")
                .isZero();
    }

    @Test
    void http_and_java_waiters_share_a_lock_queue() throws Exception {
        try (LockClient client = LockClient.connect("127.0.0.1:" + clientPort)) {
            LockLease java = client.lock("mixed").acquire();
            String lease = lease();
            CompletableFuture<HttpResponse<String>> http =
                    acquiring("mixed", withLease(lease).put("waitMs", LONG_MS));
            awaitTree(tree -> queued(tree, "mixed") == 2);
            CompletableFuture<LockLease> next = CompletableFuture.supplyAsync(
                    () -> {
                        try {
                            return client.lock("mixed").acquire();
                        } catch (InterruptedException e) {
                            throw new AssertionError(e);
                        }
                    },
                    task -> new Thread(task).start());
            awaitTree(tree -> queued(tree, "mixed") == 3);
            java.close();
            JsonObject hold = join(http);
            assertThat(token(hold)).isGreaterThan(java.token().zxid());
            assertThat(next).isNotDone();
            held(release("mixed", lease, hold.getString("token")));
            try (LockLease last = next.orTimeout(5, TimeUnit.MINUTES).join()) {
                assertThat(last.token().zxid()).isGreaterThan(token(hold));
            }
        }
    }

    @Test
    void waiting_requests_above_the_limit_get_503() throws Exception {
        String holder = lease();
        String token = held(acquire("crowd", withLease(holder))).getString("token");
        try (StandaloneHttpServer limited =
                new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, server.engine())) {
            List<CompletableFuture<HttpResponse<String>>> waiters = new ArrayList<>();
            List<String> leases = new ArrayList<>();
            for (int i = 0; i < StandaloneHttpServer.WAITS_MAX; i++) {
                leases.add(lease());
                waiters.add(acquiring(limited, "crowd", withLease(leases.get(i)).put("waitMs", LONG_MS)));
            }
            awaitTree(tree -> queued(tree, "crowd") == StandaloneHttpServer.WAITS_MAX + 1);
            HttpResponse<String> response = acquire(limited, "another", withLease(holder));
            assertProblem(response, 503, "overloaded");
            assertThat(response.headers().firstValue("Retry-After")).isPresent();
            held(release("crowd", holder, token));
            for (String lease : leases) {
                assertThat(server.delete(LEASES + "/" + lease).statusCode()).isEqualTo(204);
            }
            for (CompletableFuture<HttpResponse<String>> one : waiters) {
                assertThat(one.orTimeout(5, TimeUnit.MINUTES).join().statusCode())
                        .isIn(200, 410);
            }
            held(acquire(limited, "another", withLease(holder)));
        }
    }

    @Test
    void invalid_lease_and_lock_requests_are_rejected_with_the_rule() {
        String lease = lease();
        Map<JsonObject, String> opens = Map.of(
                new JsonObject(),
                "\"ttlMs\" is required",
                new JsonObject().put("ttlMs", 299),
                "from 300 to 40000",
                new JsonObject().put("ttlMs", 40_001),
                "from 300 to 40000",
                new JsonObject().put("ttlMs", "x"),
                "\"ttlMs\" must be an integer",
                new JsonObject().put("ttlMs", 1_000).put("ttl", 1),
                "unknown field \"ttl\"");
        opens.forEach((body, message) -> assertBadRequest(server.post(LEASES, body), message));
        Map<JsonObject, String> acquires = Map.of(
                new JsonObject(),
                "\"lease\" is required",
                withLease("x"),
                "invalid lease ID",
                withLease("%%%"),
                "invalid lease ID",
                withLease(lease).put("waitMs", -1),
                "from 0 to 50000",
                withLease(lease).put("waitMs", 50_001),
                "from 0 to 50000",
                withLease(lease).put("shared", 1),
                "true or false",
                withLease(lease).put("attempt", "a b"),
                "printable",
                withLease(lease).put("attempt", "a".repeat(101)),
                "1 to 100",
                withLease(lease).put("owner", "ä".repeat(101)),
                "must not exceed 200 bytes",
                withLease(lease).put("wait", 1),
                "unknown field \"wait\"");
        acquires.forEach((body, message) -> assertBadRequest(acquire("wrong", body), message));
        assertBadRequest(release("wrong", lease, "0xg"), "invalid fencing token");
        assertBadRequest(release("wrong", lease, "0"), "positive fencing token");
        assertBadRequest(server.get(LEASES + "/x"), "invalid lease ID");
        for (String name :
                List.of("a%2F..%2Fb", "_c_1-lock-0000000001", "a/..", "%00", "a".repeat(513), "a/".repeat(32) + "a")) {
            assertProblem(acquire(name, withLease(lease)), 400, "bad-name");
        }
        assertProblem(acquire("wrong", withLease(lease).put("owner", "x".repeat(5_000))), 413, "too-large");
        assertThat(server.put(LEASES + "/" + lease + "/keep-alive", "").statusCode())
                .isEqualTo(200);
        assertProblem(
                server.send(server.request(LEASES).POST(HttpTestServer.body("{}"))), 415, "unsupported-media-type");
        assertThat(server.put("/api/v1/locks/acquire/wrong", "").statusCode()).isEqualTo(405);
        assertThat(queued(server.tree(), "wrong")).isZero();
    }

    private static void assertBadRequest(HttpResponse<String> response, String message) {
        assertProblem(response, 400, "bad-request", message);
    }

    @Test
    void lock_under_an_ephemeral_znode_gets_409() throws Exception {
        try (CuratorFramework curator =
                CuratorFrameworkFactory.newClient("127.0.0.1:" + clientPort, new RetryOneTime(100))) {
            curator.start();
            curator.create()
                    .creatingParentsIfNeeded()
                    .withMode(CreateMode.EPHEMERAL)
                    .forPath("/locks/ephemeral");

            assertProblem(acquire("ephemeral/child", withLease(lease())), 409, "conflict", "ephemeral znode");
        }
    }

    @Test
    @Tag("e2e")
    void minimum_hold_outlasts_the_release_and_the_lease() throws TimeoutException {
        long monthMs = 31 * 86_400_000L;
        String lease = lease();
        JsonObject request = withLease(lease).put("attempt", "1").put("minHoldMs", monthMs);
        JsonObject hold = held(acquire("monthly", request));
        assertThat(token(held(acquire("monthly", request)))).isEqualTo(token(hold));
        assertThat(json(release("monthly", lease, hold.getString("token"))).getBoolean("released"))
                .isTrue();
        held(acquire("abandoned-monthly", withLease(lease(SHORT_MS)).put("minHoldMs", monthMs)));
        awaitTree(tree -> tree.tombstones().size() == 2);

        for (String lock : List.of("monthly", "abandoned-monthly")) {
            JsonObject holder = json(acquire(lock, request.put("waitMs", 1))).getJsonObject("holder");
            assertThat(holder.getLong("minHoldUntilMs") - holder.getLong("sinceMs"))
                    .isBetween(monthMs / 2, monthMs);
            assertThat(queued(server.tree(), lock)).isOne();
        }
        server.tree().tombstones().forEach(path -> server.submit(new Request.Delete(path, Request.ANY_VERSION)));
    }

    private static HttpResponse<String> acquireManaged(String lock, JsonObject requestBody) {
        return server.post("/api/v1/locks/acquire/" + lock, requestBody, LockParameters.MANAGED_LEASE, "true");
    }

    @Test
    void managed_waiter_stays_queued_until_its_lease_ends() {
        held(acquire("managed", withLease(lease())));
        String lease = lease();
        assertBadRequest(acquireManaged("managed", withLease(lease)), "attempt");

        assertProblem(
                acquireManaged("managed", withLease(lease).put("attempt", "a").put("waitMs", 1)), 409, "held");

        assertThat(queued(server.tree(), "managed")).isEqualTo(2);
        server.delete(LEASES + "/" + lease);
        assertThat(queued(server.tree(), "managed")).isEqualTo(1);
    }

    @Test
    void waiting_request_does_not_renew_a_managed_lease() {
        held(acquire("silent", withLease(lease())));

        JsonObject wait = withLease(lease(SHORT_MS)).put("attempt", "a").put("waitMs", LONG_MS);

        assertProblem(acquireManaged("silent", wait), 410, "lease-gone");
    }

    @Test
    void minimum_hold_of_an_unused_grant_can_be_cancelled() {
        String lease = lease();
        held(acquire("unused", withLease(lease).put("minHoldMs", 3_600_000)));
        assertBadRequest(server.delete(LEASES + "/" + lease, "Latchkey-Cancel-Min-Hold", "yes"), "true or false");

        server.delete(LEASES + "/" + lease, "Latchkey-Cancel-Min-Hold", "true");

        held(acquire("unused", withLease(lease())));
    }

    @Test
    void invalid_minimum_hold_is_rejected() {
        JsonObject request = withLease(lease());
        for (Object ms : List.of(-1, "30s", 1.5, Long.MAX_VALUE)) {
            assertThat(acquire("invalid", request.put("minHoldMs", ms)).statusCode())
                    .isEqualTo(400);
        }
        assertThat(server.post("/api/v1/elections/campaign/invalid", request.put("minHoldMs", 1))
                        .statusCode())
                .isEqualTo(400);
    }
}
