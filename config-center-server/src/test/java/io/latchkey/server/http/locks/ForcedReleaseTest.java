package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.lock.ForcedReleases;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ForcedReleaseTest {
    private static final String ADDRESS = "/api/v1/locks/forced-releases";
    private static final String RECORDS = "/latchkey/forced-releases";

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void lock(String name, int entries) {
        server.submit(new Request.Create("/locks/" + name, null, Acl.OPEN, CreateMode.PERSISTENT));
        for (int i = 0; i < entries; i++) {
            enter(name);
        }
    }

    private static void enter(String name) {
        server.submit(
                new Request.Create("/locks/" + name + "/lock-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
    }

    private static JsonObject releaseRequest(String name, String entry, String reason) {
        return new JsonObject()
                .put("path", "/locks/" + name)
                .put("entry", entry)
                .put("token", token(name, entry))
                .put("reason", reason);
    }

    private static String token(String name, String entry) {
        return Long.toString(server.tree().node("/locks/" + name + "/" + entry).czxid());
    }

    private static HttpResponse<String> forceRelease(JsonObject requestBody) {
        return server.post(ADDRESS, requestBody, "Latchkey-Author", "ann");
    }

    private static List<String> queue(String name) {
        return server.tree().queue("/locks/" + name).names();
    }

    @Test
    @Tag("trap-20")
    void force_release_removes_only_the_entry_with_the_given_name_and_token() {
        lock("a", 2);
        JsonObject requestBody = releaseRequest("a", "lock-0000000000", "gone astray");
        for (JsonObject wrong : List.of(
                requestBody.copy().put("token", token("a", "lock-0000000001")),
                requestBody.copy().put("entry", "lock-0000000009"),
                requestBody.copy().put("path", "/locks/none"),
                requestBody.copy().put("path", "/locks").put("entry", "a/lock-0000000000"))) {
            assertThat(forceRelease(wrong).statusCode()).as(wrong.encode()).isEqualTo(404);
        }
        assertThat(queue("a")).hasSize(2);
        assertThat(forceRelease(requestBody).statusCode()).isEqualTo(200);
        assertThat(queue("a")).containsExactly("lock-0000000001");
        assertThat(forceRelease(requestBody).statusCode())
                .as("repeated request")
                .isEqualTo(404);
        assertThat(queue("a")).containsExactly("lock-0000000001");
    }

    @Test
    void removing_a_waiter_fails_once_it_holds_the_lock() {
        lock("waiters", 3);
        JsonObject second =
                releaseRequest("waiters", "lock-0000000001", "stuck").put("waiterOnly", true);
        JsonObject third = releaseRequest("waiters", "lock-0000000002", "stuck").put("waiterOnly", true);
        assertThat(json(forceRelease(third)).getBoolean("held")).isFalse();

        server.submit(new Request.Delete("/locks/waiters/lock-0000000000", Request.ANY_VERSION));
        assertThat(forceRelease(second).statusCode()).isEqualTo(409);
        assertThat(queue("waiters")).containsExactly("lock-0000000001");
    }

    @Test
    void a_waiting_reader_behind_another_reader_can_be_removed() {
        lock("readers", 0);
        for (String entry : List.of("__WRIT__", "__READ__", "__READ__")) {
            server.submit(
                    new Request.Create("/locks/readers/" + entry, null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        JsonObject last =
                releaseRequest("readers", "__READ__0000000002", "stuck").put("waiterOnly", true);
        assertThat(forceRelease(last).statusCode()).isEqualTo(200);
        assertThat(queue("readers")).containsExactly("__WRIT__0000000000", "__READ__0000000001");
    }

    @Test
    void a_lock_is_found_by_the_fencing_token_of_an_entry() {
        lock("other", 1);
        lock("wanted", 2);
        JsonObject found = json(server.get("/api/v1/locks?limit=1&token=" + token("wanted", "lock-0000000001")));
        assertThat(found.getInteger("total")).isEqualTo(1);
        assertThat(found.getJsonArray("locks").getJsonObject(0).getString("name"))
                .isEqualTo("wanted");
        assertThat(server.get("/api/v1/locks?token=many").statusCode()).isEqualTo(400);
        assertThat(server.get("/api/v1/locks?token=1&path=/locks/wanted").statusCode())
                .isEqualTo(400);
    }

    @Test
    void force_release_is_recorded_with_author_and_reason() {
        lock("b", 2);
        HttpResponse<String> response = server.post(
                ADDRESS,
                releaseRequest("b", "lock-0000000000", " its host\nburns "),
                "Latchkey-Author",
                "%E6%9D%8E%E9%9B%B7");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(forceRelease(releaseRequest("b", "lock-0000000001", "second"))
                        .statusCode())
                .isEqualTo(200);
        JsonArray records = json(server.get(ADDRESS + "?limit=2")).getJsonArray("forcedReleases");
        assertThat(records.getJsonObject(0).getString("reason")).isEqualTo("second");
        JsonObject record = records.getJsonObject(1);
        assertThat(json(response)).containsAll(record);
        assertThat(record.getString("author")).isEqualTo("李雷");
        assertThat(record.getString("reason")).isEqualTo("its host\nburns");
        assertThat(record.getString("name")).isEqualTo("b");
        assertThat(record.getString("from")).isEqualTo("127.0.0.1");
        assertThat(record.getBoolean("held")).isTrue();
        assertThat(record.getLong("timeMs")).isPositive();
    }

    /** The message is logged when the transaction commits, between other requests. */
    @Test
    void force_release_log_message_has_the_requests_trace_id() {
        lock("traced", 2);
        LogCapture log = new LogCapture(ForcedReleases.class);
        try (log) {
            server.post(
                    ADDRESS,
                    releaseRequest("traced", "lock-0000000000", "x"),
                    "Latchkey-Author",
                    "ann",
                    "traceparent",
                    "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01");
            forceRelease(releaseRequest("traced", "lock-0000000001", "y"));
        }
        assertThat(log.events())
                .extracting(ILoggingEvent::getMDCPropertyMap)
                .containsExactly(Map.of("trace_id", "0af7651916cd43dd8448eb211c80319c"), Map.of());
    }

    @Test
    void force_release_requires_a_valid_reason_and_body() {
        lock("c", 1);
        JsonObject requestBody = releaseRequest("c", "lock-0000000000", "x");
        for (JsonObject wrong : List.of(
                requestBody.copy().put("reason", ""),
                requestBody.copy().put("reason", "  "),
                requestBody.copy().put("reason", "x".repeat(501)),
                requestBody.copy().put("reason", 5),
                requestBody.copy().putNull("reason"),
                requestBody.copy().put("token", "many"),
                requestBody.copy().put("reasons", "x"))) {
            assertThat(forceRelease(wrong).statusCode()).as(wrong.encode()).isEqualTo(400);
        }
        assertThat(server.post(ADDRESS, requestBody, "Origin", "http://elsewhere.example")
                        .statusCode())
                .as("cross-origin request")
                .isEqualTo(403);
        assertThat(queue("c")).hasSize(1);
        assertThat(forceRelease(requestBody.put("reason", "x".repeat(500))).statusCode())
                .isEqualTo(200);
    }

    @Test
    void force_release_requires_an_author() {
        lock("e", 1);
        JsonObject requestBody = releaseRequest("e", "lock-0000000000", "x");
        for (HttpResponse<String> rejected : List.of(
                server.post(ADDRESS, requestBody), server.post(ADDRESS, requestBody, "Latchkey-Author", "%20%09"))) {
            assertProblem(rejected, 400, "bad-request", "Latchkey-Author");
        }
        assertThat(queue("e")).hasSize(1);
        assertThat(forceRelease(requestBody).statusCode()).isEqualTo(200);
    }

    @Test
    void last_thousand_force_release_records_are_retained() {
        lock("d", 2);
        assertThat(forceRelease(releaseRequest("d", "lock-0000000000", "first")).statusCode())
                .isEqualTo(200);
        List<Request> records = new ArrayList<>();
        for (int i = 0; i < 1_100; i++) {
            records.add(new Request.Create(
                    RECORDS + "/", new byte[] {'{', '}'}, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        server.submit(new Request.Multi(records));
        assertThat(forceRelease(releaseRequest("d", "lock-0000000001", "last")).statusCode())
                .isEqualTo(200);
        assertThat(server.tree().node(RECORDS).childNames()).hasSize(1_000);
        JsonArray newest = json(server.get(ADDRESS + "?limit=1000")).getJsonArray("forcedReleases");
        assertThat(newest).hasSize(1_000);
        assertThat(newest.getJsonObject(0).getString("reason")).isEqualTo("last");
        assertThat(newest.encode()).doesNotContain("first");
    }
}
