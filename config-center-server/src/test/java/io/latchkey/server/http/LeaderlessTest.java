package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.bytes;
import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.ScriptedEngine.SubmissionOutcome;
import io.latchkey.server.http.locks.PendingLockRequest;
import io.latchkey.server.http.support.HttpLimits;
import io.latchkey.zab.runtime.EngineStatus.DiskStatus;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** HTTP responses while the server has no leader or cannot respond in time. */
@Tag("e2e")
class LeaderlessTest {
    private static final String KEY = "/api/v1/namespaces/app/keys/key";

    private final ScriptedEngine engine = new ScriptedEngine();
    private StandaloneHttpServer server;

    @BeforeEach
    void start() {
        server = withRequestTimeout(300_000);
    }

    private StandaloneHttpServer withRequestTimeout(int ms) {
        HttpLimits limits = new HttpLimits(100, 10, 600_000, 1_000_000, ms, 1_000_000, 64 << 20);
        return new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG.withLimits(limits), engine);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static void assertUnavailable(HttpResponse<String> response, int status, String type) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        assertThat(json(response).getString("type")).endsWith(type);
        assertThat(response.headers().firstValue("Retry-After").isPresent()).isEqualTo(status == 503);
    }

    @Test
    void without_a_leader_only_health_cluster_and_ui_requests_are_served() {
        assertUnavailable(server.get(KEY), 503, "not-serving");
        assertUnavailable(server.get("/api/v1/namespaces"), 503, "not-serving");
        assertUnavailable(server.get("/api/v1/locks"), 503, "not-serving");
        assertUnavailable(server.put(KEY, "x"), 503, "not-serving");
        assertThat(json(server.get("/api/v1/cluster")).getBoolean("serving")).isFalse();
        assertThat(server.get("/livez").statusCode()).isEqualTo(200);
        assertThat(server.get("/readyz").statusCode()).isEqualTo(503);
        assertThat(server.get("/").statusCode()).isEqualTo(200);
        engine.serve();
        assertThat(server.get("/readyz").statusCode()).isEqualTo(200);
        server.namespace("app");
        assertThat(server.put(KEY, "x").statusCode()).isEqualTo(201);
    }

    @Test
    void overloaded_engine_returns_503_and_changes_nothing() {
        engine.serve();
        server.namespace("app");
        engine.setOutcome(SubmissionOutcome.REJECTED);
        assertUnavailable(server.put(KEY, "x"), 503, "overloaded");
        assertUnavailable(server.get(KEY), 503, "overloaded");
        engine.setOutcome(SubmissionOutcome.COMMITTED);
        assertThat(server.get(KEY).statusCode()).isEqualTo(404);
    }

    @Test
    void nearly_full_disk_makes_the_api_read_only() {
        engine.serve();
        server.namespace("app");
        server.put(KEY, "x");
        engine.setDisk(new DiskStatus(1_000, true));
        assertUnavailable(server.put(KEY, "y"), 503, "read-only");
        assertThat(server.get(KEY).statusCode()).isEqualTo(200);
        JsonObject health = json(server.get("/readyz?verbose"));
        assertThat(health.getBoolean("ready")).isTrue();
        assertThat(health.getBoolean("readOnly")).isTrue();
        assertThat(health.getLong("diskFreeBytes")).isEqualTo(1_000);
        assertThat(json(server.get("/api/v1/cluster")).getBoolean("readOnly")).isTrue();
        engine.setDisk(DiskStatus.UNKNOWN);
        assertThat(server.put(KEY, "y").statusCode()).isEqualTo(200);
    }

    @Test
    void request_timeout_returns_504_with_an_unknown_outcome_for_writes() {
        engine.serve();
        server.namespace("app");
        engine.setOutcome(SubmissionOutcome.ONLY_SYNCS);
        server.close();
        server = withRequestTimeout(300);
        assertUnavailable(server.put(KEY, "x"), 504, "outcome-unknown");
        engine.setOutcome(SubmissionOutcome.NO_RESPONSE);
        assertUnavailable(server.put(KEY, "x"), 503, "not-serving");
    }

    @Test
    void reads_need_the_leader_unless_they_are_local_or_diagnostic() {
        engine.serve();
        server.namespace("app");
        server.put(KEY, "x");
        server.close();
        server = withRequestTimeout(300);
        engine.setOutcome(SubmissionOutcome.NO_RESPONSE);

        assertUnavailable(server.get(KEY), 504, "no-answer");
        assertUnavailable(server.get("/api/v1/access/roles"), 504, "no-answer");
        for (String path : List.of(KEY + "?consistency=local", "/api/v1/cluster", "/api/v1/memory", "/readyz")) {
            assertThat(server.get(path).statusCode()).as(path).isEqualTo(200);
        }
    }

    @Test
    void the_delivery_verdict_awaits_reconnecting_instances_after_an_outage() {
        engine.serve();
        server.namespace("app");
        String first = json(server.put(KEY, "x")).getString("zxid");
        assertThat(verdict(first)).isEqualTo("no-instances");

        engine.loseLeader();
        engine.serve();
        assertThat(verdict(first)).isEqualTo("pending");

        server.put(KEY, "y");
        assertThat(verdict(first)).isEqualTo("superseded");
    }

    private String verdict(String zxid) {
        return json(server.post("/api/v1/namespaces/app/delivery", JsonObject.of("zxid", zxid)))
                .getString("verdict");
    }

    @Test
    void leader_loss_during_a_write_returns_504_with_an_unknown_outcome() {
        engine.serve();
        server.namespace("app");
        engine.setOutcome(SubmissionOutcome.ONLY_SYNCS);
        CompletableFuture<HttpResponse<String>> put = server.client()
                .sendAsync(server.request(KEY).PUT(HttpTestServer.body("x")).build(), HttpTestServer.TEXT);
        engine.awaitSubmission();
        engine.loseLeader();
        assertUnavailable(put.join(), 504, "outcome-unknown");
    }

    /** The failed request later deletes "its" queue entry, which the retry has created and holds. */
    @Test
    void a_lock_acquired_by_a_retry_survives_the_cleanup_of_the_failed_request() {
        engine.serve();
        JsonObject acquire =
                new JsonObject().put("lease", lease()).put("attempt", "1").put("waitMs", 1_000);
        engine.setOutcome(SubmissionOutcome.NO_RESPONSE);
        CompletableFuture<HttpResponse<String>> failed = post("/api/v1/locks/acquire/report", acquire);
        engine.awaitSubmission();
        engine.loseLeader();
        assertUnavailable(failed.join(), 504, "outcome-unknown");
        engine.setOutcome(SubmissionOutcome.COMMITTED);
        engine.serve();

        assertThat(post("/api/v1/locks/acquire/report", acquire).join().statusCode())
                .isEqualTo(200);

        JsonObject other =
                new JsonObject().put("lease", lease()).put("waitMs", PendingLockRequest.RECONNECT_GRACE_MS + 1_000);
        assertThat(post("/api/v1/locks/acquire/report", other).join().statusCode())
                .isEqualTo(409);
    }

    private String lease() {
        return json(post("/api/v1/leases", new JsonObject().put("ttlMs", 30_000))
                        .join())
                .getString("lease");
    }

    private CompletableFuture<HttpResponse<String>> post(String path, JsonObject body) {
        return server.client()
                .sendAsync(
                        server.request(path)
                                .header("Content-Type", "application/json")
                                .POST(HttpTestServer.body(body.encode()))
                                .build(),
                        HttpTestServer.TEXT);
    }

    @Test
    void event_stream_survives_leader_loss_without_missing_changes() {
        engine.serve();
        server.namespace("app");
        server.publish("app", "key", "before");
        try (EventStreamReader events = EventStreamReader.open(server, "app", "")) {
            server.publish("app", "key", "live");
            assertThat(events.next().data().getString("value")).isEqualTo("live");
            engine.loseLeader();
            engine.commitElsewhere(new Request.SetData("/config/app/key", bytes("meanwhile"), -1));
            engine.serve();
            assertThat(events.next().data().getString("value")).isEqualTo("meanwhile");
            server.publish("app", "key", "after");
            assertThat(events.next().data().getInteger("version")).isEqualTo(4);
        }
    }

    @Test
    void stream_opened_without_a_leader_starts_with_a_resync_after_the_election() {
        engine.serve();
        engine.loseLeader();
        try (EventStreamReader events = EventStreamReader.open(server, "app", "")) {
            engine.commitElsewhere(new Request.Create("/config/app", null, Acl.OPEN, CreateMode.PERSISTENT));
            engine.serve();
            assertThat(events.next().type()).isEqualTo("resync");
            server.publish("app", "key", "v");
            assertThat(events.next().data().getString("value")).isEqualTo("v");
        }
    }

    /**
     * The client has received more from another server than this one has applied. The stream waits, then delivers the
     * rest.
     */
    @Test
    void stream_resumed_ahead_of_the_server_waits_for_it_to_catch_up() {
        engine.serve();
        server.namespace("app");
        server.publish("app", "key", "v");
        engine.commitElsewhere(new Request.SetData("/config/app/key", bytes("v2"), -1));
        long ahead = engine.status().committedZxid();
        try (EventStreamReader events = EventStreamReader.open(server, "app", Long.toString(ahead))) {
            // The stream's sync applies the change that the client has already received.
            server.publish("app", "key", "v3");
            assertThat(events.next().data().getString("value")).isEqualTo("v3");
        }
    }

    @Test
    void backup_excludes_other_backups_only_until_it_fails() {
        String backup = "/api/v1/cluster/backup";
        engine.serve();
        engine.setOutcome(SubmissionOutcome.NO_RESPONSE);
        CompletableFuture<HttpResponse<String>> first =
                server.client().sendAsync(server.request(backup).build(), HttpTestServer.TEXT);
        engine.awaitSubmission();
        assertUnavailable(server.get(backup), 503, "overloaded");

        engine.loseLeader();
        assertThat(first.join().statusCode()).isIn(503, 504);
        engine.setOutcome(SubmissionOutcome.COMMITTED);
        engine.serve();

        assertThat(server.get(backup).statusCode()).isEqualTo(200);
    }
}
