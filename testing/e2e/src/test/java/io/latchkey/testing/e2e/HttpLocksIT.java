package io.latchkey.testing.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HTTP locks fail over to another server when one is killed. */
@ThreeServerTestBase
@Tag("e2e")
class HttpLocksIT {
    private static final int TTL_MS = 120_000;
    private static final int WAIT_MS = 40_000;
    /** The TTL of an abandoned lease; long enough not to expire on a busy machine before the lock is granted. */
    private static final int SHORT_TTL_MS = 8_000;

    private Cluster cluster;
    private final HttpClient client = HttpClient.newHttpClient();

    @BeforeEach
    void useSharedCluster(Cluster shared) {
        cluster = shared;
    }

    private CompletableFuture<HttpResponse<String>> send(int server, String method, String address, JsonObject body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(cluster.api(server) + "/api/v1/" + address))
                .timeout(Waiting.DEADLINE)
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(body.encode()))
                .build();
        return client.sendAsync(request, BodyHandlers.ofString());
    }

    private JsonObject expect(int status, int server, String method, String address, JsonObject body) throws Exception {
        HttpResponse<String> response = Waiting.get(send(server, method, address, body));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return new JsonObject(response.body());
    }

    private String lease(int server, int ttlMs) throws Exception {
        return expect(201, server, "POST", "leases", new JsonObject().put("ttlMs", ttlMs))
                .getString("lease");
    }

    private static JsonObject leaseBody(String lease) {
        return new JsonObject().put("lease", lease);
    }

    /** Retries the request while there is no leader, as clients are documented to do. */
    private JsonObject retryUntilOk(int server, String method, String address, JsonObject body) throws Exception {
        HttpResponse<String> response;
        do {
            response = Waiting.get(send(server, method, address, body));
        } while (response.statusCode() == 503 || response.statusCode() == 504);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return new JsonObject(response.body());
    }

    @Test
    @Tag("trap-05")
    void http_lock_survives_a_crash_of_the_server_that_granted_it() throws Exception {
        int leader = cluster.leader();
        int second = leader % 3 + 1;
        int third = second % 3 + 1;
        String lease = lease(leader, TTL_MS);
        JsonObject acquireBody = leaseBody(lease).put("attempt", "1");
        JsonObject hold = expect(200, leader, "POST", "locks/acquire/shared", acquireBody);
        String next = lease(third, TTL_MS);
        CompletableFuture<HttpResponse<String>> waiting =
                send(third, "POST", "locks/acquire/shared", leaseBody(next).put("waitMs", WAIT_MS));
        Waiting.until(
                "the other lease is waiting",
                () -> expect(200, third, "GET", "leases/" + next, new JsonObject())
                                .getJsonArray("locks")
                                .size()
                        == 1);

        cluster.kill(IntStream.of(leader));
        retryUntilOk(second, "PUT", "leases/" + lease + "/keep-alive", new JsonObject());
        assertThat(retryUntilOk(second, "POST", "locks/acquire/shared", acquireBody)
                        .getString("token"))
                .as("a retry of the same attempt")
                .isEqualTo(hold.getString("token"));
        assertThat(waiting).isNotDone();
        JsonObject release = leaseBody(lease).put("token", hold.getString("token"));
        retryUntilOk(second, "POST", "locks/release/shared", release);
        HttpResponse<String> granted = Waiting.get(waiting);
        assertThat(granted.statusCode()).as(granted.body()).isEqualTo(200);
        assertThat(Long.parseLong(new JsonObject(granted.body()).getString("token")))
                .isGreaterThan(Long.parseLong(hold.getString("token")));
    }

    @Test
    void lock_of_an_expired_http_lease_passes_to_a_java_client() throws Exception {
        JsonObject hold = expect(200, 1, "POST", "locks/acquire/passed", leaseBody(lease(1, SHORT_TTL_MS)));
        try (LockClient java = TolerantClients.lockClient(cluster.servers());
                LockLease lease = java.lock("passed").acquire()) {
            assertThat(lease.token().zxid()).isGreaterThan(Long.parseLong(hold.getString("token")));
            expect(409, 2, "POST", "locks/acquire/passed", leaseBody(lease(2, TTL_MS)));
        }
    }
}
