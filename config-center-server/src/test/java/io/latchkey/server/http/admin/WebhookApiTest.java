package io.latchkey.server.http.admin;

import static io.latchkey.server.http.HttpTestClient.bytes;
import static io.latchkey.server.http.HttpTestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.LogCapture;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.EmbeddedNodes;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.replica.ReservedPath;
import io.latchkey.server.settings.Settings;
import io.latchkey.server.webhook.WebhookDispatcher;
import io.latchkey.server.webhook.WebhookReceiver;
import io.latchkey.server.webhook.WebhookReceiver.Received;
import io.latchkey.server.webhook.WebhookStore;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks on one server, with a receiver on loopback. */
class WebhookApiTest extends AuthenticatedServerTestBase {
    private static final String WEBHOOKS = "/api/v1/webhooks";
    private static final String NAMESPACES = "/api/v1/namespaces/";
    private static final String VALUE = "a confidential value";

    private final Set<String> seen = new HashSet<>();
    private WebhookReceiver receiver;

    @BeforeEach
    void startReceiver() throws Exception {
        receiver = new WebhookReceiver();
    }

    @AfterEach
    void removeWebhooks() {
        new WebhookStore(server.tree())
                .all()
                .forEach(each -> done(HttpMethod.DELETE, WEBHOOKS + "/" + each.name(), "", admin));
        receiver.close();
    }

    private JsonObject done(HttpMethod method, String path, Object body, String authorization) {
        HttpResponse<String> response = call(method, path, body.toString(), "Authorization", authorization);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body().isEmpty() ? new JsonObject() : json(response);
    }

    private JsonObject definition(String name) {
        return new JsonObject().put("name", name).put("url", receiver.url(name));
    }

    private String add(JsonObject definition) {
        return done(HttpMethod.POST, WEBHOOKS, definition, admin).getString("secret");
    }

    private void publish(String namespace, String key) {
        done(HttpMethod.PUT, NAMESPACES + namespace + "/keys/" + key, VALUE, admin);
    }

    /** Accepts the next event. Repeats are skipped, because an attempt can time out on a loaded machine. */
    private Received expect(String webhook, String type, String... keys) throws Exception {
        Received request = receiver.accept(webhook);
        if (!seen.add(request.id())) {
            return expect(webhook, type, keys);
        }
        assertThat(request.type()).isEqualTo(type);
        assertThat(request.data().getJsonArray("keys")).containsExactly((Object[]) keys);
        assertThat(request.body()).doesNotContain(VALUE);
        return request;
    }

    private static JsonObject changes(String key) {
        return new JsonObject()
                .put("changes", JsonArray.of(new JsonObject().put("key", key).put("value", VALUE)));
    }

    @Test
    void release_and_rollback_events_from_any_client_are_sent_in_order() throws Exception {
        String secret = add(definition("ci"));
        done(HttpMethod.POST, NAMESPACES + "shop/releases", changes("a").put("comment", "larger pool"), admin);
        try (ZooKeeper client = EmbeddedNodes.connected(server.clientPort())) {
            client.addAuthInfo("digest", bytes("ann:" + PASSWORD));
            client.create("/config/shop/b", bytes(VALUE), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        }
        done(HttpMethod.POST, NAMESPACES + "shop/releases/1/undo", "{}", admin);

        assertThat(expect("ci", "release.published", "a").verify(secret).data().getMap())
                .containsEntry("namespace", "shop")
                .containsEntry("release", 1)
                .containsEntry("author", "ann")
                .containsEntry("comment", "larger pool");
        expect("ci", "release.published", "b");
        expect("ci", "release.published", "b"); // Closing the session deleted the key.
        assertThat(expect("ci", "release.rolled_back", "a").data().getInteger("release"))
                .isEqualTo(4);
    }

    @Test
    void each_gray_release_transition_sends_an_event() throws Exception {
        add(definition("ci"));
        String gray = NAMESPACES + "billing/gray";
        done(HttpMethod.POST, gray, changes("a").put("percent", 10), admin);
        done(HttpMethod.PUT, gray + "/1", JsonObject.of("percent", 50), admin);
        done(HttpMethod.POST, gray + "/1/promote", "{}", admin);
        done(HttpMethod.POST, gray, changes("b").put("percent", 10), admin);
        done(HttpMethod.DELETE, gray + "/2", "", admin);

        assertThat(expect("ci", "gray.started", "a").data().getInteger("gray")).isEqualTo(1);
        expect("ci", "gray.changed", "a");
        expect("ci", "release.published", "a");
        expect("ci", "gray.promoted", "a");
        expect("ci", "gray.started", "b");
        expect("ci", "gray.aborted", "b");
    }

    @Test
    void review_requested_event_is_sent_only_for_namespaces_that_require_review() throws Exception {
        publish("reviewed", "first");
        done(HttpMethod.PUT, NAMESPACES + "reviewed/settings", JsonObject.of("review", true), admin);
        String ben = createUserWithRules("ben", "write reviewed/");
        add(definition("chat"));

        done(HttpMethod.PUT, NAMESPACES + "orders/drafts/unreviewed", VALUE, admin);
        done(HttpMethod.PUT, NAMESPACES + "reviewed/drafts/db/approval", VALUE, ben);
        JsonObject drafts = JsonObject.of("drafts", JsonArray.of(JsonObject.of("key", "db/approval", "version", 1)));
        done(HttpMethod.POST, NAMESPACES + "reviewed/approvals", drafts, admin);
        done(HttpMethod.POST, NAMESPACES + "reviewed/releases", drafts, ben);

        assertThat(expect("chat", "review.requested", "db/approval").data().getString("author"))
                .isEqualTo("ben");
        assertThat(expect("chat", "review.approved", "db/approval").data().getString("author"))
                .isEqualTo("ann");
        expect("chat", "release.published", "db/approval");
    }

    @Test
    void text_reports_a_bypassed_review() throws Exception {
        publish("bypassed", "first");
        done(HttpMethod.PUT, NAMESPACES + "bypassed/settings", JsonObject.of("review", true), admin);
        add(definition("chat"));
        JsonObject override = JsonObject.of("override", true, "comment", "outage");

        done(HttpMethod.POST, NAMESPACES + "bypassed/releases", changes("a").mergeIn(override), admin);
        done(
                HttpMethod.POST,
                NAMESPACES + "bypassed/gray",
                changes("b").put("percent", 5).mergeIn(override),
                admin);

        assertThat(List.of(expect("chat", "release.published", "a"), expect("chat", "gray.started", "b")))
                .allSatisfy(event -> assertThat(new JsonObject(event.body()).getString("text"))
                        .endsWith("; review bypassed by ann"));
    }

    @Test
    void rollback_event_lists_the_rejecting_instance_without_its_reason() throws Exception {
        try (HttpTestServer open = new HttpTestServer();
                ConfigClient client = ConfigClient.connect(ClientOptions.builder("127.0.0.1:" + open.clientPort())
                        .connectTimeout(Waiting.BOUND)
                        .sessionTimeout(Waiting.BOUND)
                        .owner("pod-1")
                        .build())) {
            open.publish("orders", "a", "1");
            ConfigView view = client.view("orders").ready(Waiting.BOUND);
            open.post(WEBHOOKS, definition("chat").put("events", List.of("rollout")));
            open.post(
                    NAMESPACES + "orders/rollouts",
                    changes("a").put("steps", List.of("1")).put("holdMs", 3_600_000));
            Waiting.until(
                    "the canary has the value", () -> view.getString("a", "").equals(VALUE));

            view.refuse("a", VALUE + " is too large");

            expect("chat", "rollout.started", "a");
            expect("chat", "rollout.step", "a");
            JsonObject rollback = expect("chat", "rollout.rolled_back", "a").data();
            assertThat(rollback.getString("cause")).isEqualTo("rejected");
            assertThat(rollback.getJsonArray("instances")).containsExactly("pod-1");
        }
    }

    @Test
    @Tag("e2e")
    void chat_webhook_receives_one_message_per_rollout_by_default() throws Exception {
        try (HttpTestServer open = new HttpTestServer();
                ConfigClient client = ConfigClient.connect(ClientOptions.builder("127.0.0.1:" + open.clientPort())
                        .connectTimeout(Waiting.BOUND)
                        .sessionTimeout(Waiting.BOUND)
                        .build())) {
            open.publish("orders", "a", "1");
            client.view("orders").ready(Waiting.BOUND);
            assertThat(json(open.post(WEBHOOKS, definition("chat").put("format", "slack")))
                            .getJsonArray("events"))
                    .contains("rollout.paused", "rollout.rolled_back");

            open.post(
                    NAMESPACES + "orders/rollouts",
                    changes("a").put("steps", List.of("1")).put("holdMs", 1_000));

            Received completed = receiver.accept("chat");
            assertThat(completed.body()).startsWith("{\"text\":\"Latchkey: orders: rollout 1 completed");
            open.publish("orders", "b", "1");
            Received next = receiver.accept("chat");
            while (next.id().equals(completed.id())) {
                next = receiver.accept("chat");
            }
            assertThat(next.body()).contains("release 3 published");
        }
    }

    @Test
    void receiver_credentials_are_sent_only_to_the_receiver_and_never_exposed() throws Exception {
        try (LogCapture log = new LogCapture(WebhookDispatcher.class)) {
            JsonObject definition = definition("bot")
                    .put("format", "feishu")
                    .put("authorization", "Bearer sesame")
                    .put("serviceSecret", "sesame");
            JsonObject added = done(HttpMethod.POST, WEBHOOKS, definition, admin);
            publish("authorized", "a");
            Received request = receiver.next("bot").verify(added.getString("secret"));
            request.exchange().getResponseHeaders().add("Location", receiver.url("elsewhere"));
            request.respond(307);
            receiver.next("bot");

            assertThat(request.exchange().getRequestHeaders().get("Authorization"))
                    .containsExactly("Bearer sesame");
            assertThat(receiver.hasRequests("elsewhere")).isFalse();
            assertThat(added.getBoolean("hasAuthorization")).isTrue();
            assertThat(added + request.body() + log.messages()).doesNotContain("sesame");
            for (String path : List.of(
                    WEBHOOKS,
                    "/metrics",
                    "/readyz?verbose",
                    "/api/v1/access/audit",
                    "/api/v1/tree?path=" + ReservedPath.WEBHOOKS + "/bot")) {
                assertThat(get(path, admin).body()).as(path).doesNotContain("sesame");
            }
        }
    }

    @Test
    void an_invalid_format_or_credential_is_rejected_without_quoting_the_credential() {
        for (JsonObject invalid : List.of(
                definition("ci").put("format", "irc"),
                definition("ci").put("format", "github"),
                definition("ci").put("format", "github").put("authorization", "sesame"),
                definition("ci").put("authorization", ""),
                definition("ci").put("authorization", "Bearer sesame\r\nX: 1"),
                definition("ci").put("authorization", "Bearer sésame sesame"),
                definition("ci").put("authorization", "sesame".repeat(400)),
                definition("ci").put("format", "slack").put("serviceSecret", "sesame"),
                definition("ci").put("format", "dingtalk").put("url", receiver.url("ci?timestamp=1&sign=sesame")))) {
            HttpResponse<String> response = post(WEBHOOKS, invalid, admin);

            assertThat(response.statusCode()).as(invalid.encode()).isEqualTo(400);
            assertThat(response.body()).doesNotContain("sesame");
        }
    }

    @Test
    void the_proxy_settings_apply_to_events_and_test_events() throws Exception {
        try (WebhookReceiver proxy = new WebhookReceiver();
                HttpTestServer open = new HttpTestServer(Map.of(
                        Settings.HTTP_WEBHOOK_PROXY, proxy.url(""),
                        Settings.HTTP_WEBHOOK_PROXY_USER, "ann",
                        Settings.HTTP_WEBHOOK_PROXY_PASSWORD, "secret",
                        Settings.HTTP_WEBHOOK_NO_PROXY, ".corp.example, [::1]"))) {
            open.post(WEBHOOKS, definition("ci"));
            open.publish("orders", "a", VALUE);
            assertThat(proxy.accept("ci").exchange().getRequestHeaders().getFirst("Proxy-Authorization"))
                    .isEqualTo("Basic YW5uOnNlY3JldA==");

            CompletableFuture<HttpResponse<String>> test = CompletableFuture.supplyAsync(
                    () -> open.post(WEBHOOKS + "/ci/test", new JsonObject()), task -> new Thread(task).start());
            Waiting.until("the test event is accepted", () -> {
                proxy.acceptRepeats("ci");
                return test.isDone();
            });

            assertThat(json(Waiting.get(test)).getBoolean("delivered")).isTrue();
            assertThat(receiver.hasRequests("ci")).isFalse();
        }
    }

    @Test
    void cancelling_or_aborting_a_scheduled_release_sends_an_event() throws Exception {
        publish("scheduled", "a");
        add(definition("chat").put("events", List.of("rollout")));
        String at = Instant.now().plus(Duration.ofDays(1)).toString();
        done(HttpMethod.POST, NAMESPACES + "scheduled/rollouts", changes("b").put("at", at), admin);
        publish("scheduled", "b");

        assertThat(expect("chat", "rollout.scheduled", "b").data().getInteger("rollout"))
                .isEqualTo(1);
        expect("chat", "rollout.cancelled", "b");

        done(HttpMethod.POST, NAMESPACES + "scheduled/rollouts", changes("b").put("at", at), admin);
        done(HttpMethod.POST, NAMESPACES + "scheduled/rollouts/2/abort", "{}", admin);
        expect("chat", "rollout.scheduled", "b");
        assertThat(new JsonObject(expect("chat", "rollout.aborted", "b").body()).getString("text"))
                .isEqualTo("scheduled: rollout 2 aborted (ann): b");
    }

    @Test
    void filters_select_types_categories_and_namespaces() throws Exception {
        add(definition("types").put("events", List.of("release.rolled_back", "gray")));
        add(definition("places").put("namespaces", List.of("wanted")));

        publish("unwanted", "a");
        done(HttpMethod.POST, NAMESPACES + "unwanted/releases/1/undo", "{}", admin);
        done(HttpMethod.POST, NAMESPACES + "unwanted/gray", changes("b").put("percent", 10), admin);
        publish("wanted", "c");

        expect("types", "release.rolled_back", "a");
        expect("types", "gray.started", "b");
        expect("places", "release.published", "c");
    }

    @Test
    void a_receiver_that_does_not_respond_delays_no_other_webhook() throws Exception {
        add(definition("blocked"));
        add(definition("fast"));
        publish("isolated", "first");
        receiver.next("blocked");

        for (String key : List.of("a", "b", "c")) {
            publish("isolated", key);
        }

        for (String key : List.of("first", "a", "b", "c")) {
            expect("fast", "release.published", key);
        }
        assertThat(get("/metrics", admin).body()).contains("latchkey_webhook_pending_events{webhook=\"blocked\"} 4");
    }

    @Test
    void a_failure_is_reported_without_credentials_until_a_retry_succeeds() throws Exception {
        try (LogCapture log = new LogCapture(WebhookDispatcher.class)) {
            String secret = add(definition("flaky").put("url", receiver.url("sesame")));
            publish("retried", "a");
            String id = receiver.next("sesame").respond(500).id();
            Received retry = receiver.next("sesame").verify(secret);

            assertThat(retry.id()).isEqualTo(id);
            assertThat(get("/metrics", admin).body()).contains("latchkey_webhook_failing{webhook=\"flaky\"} 1");
            assertThat(get("/readyz?verbose", admin).body()).contains("webhook 'flaky' is failing: HTTP 500");
            assertThat(get(WEBHOOKS, admin).body()).contains("\"lastError\":\"HTTP 500\"");
            assertThat(log.messages()).contains("delivery to webhook 'flaky' failed: HTTP 500");
            assertThat(log.messages().toString()).doesNotContain("sesame", "whsec_");

            retry.respond(200);
            Waiting.until("the alert clears", () -> {
                receiver.acceptRepeats("sesame");
                return !get("/readyz?verbose", admin).body().contains("flaky");
            });
            assertThat(get("/api/v1/access/audit", admin).body())
                    .contains("\"target\":\"webhook flaky\"")
                    .doesNotContain("sesame", "whsec_", "webhook-state");
        }
    }

    @Test
    void webhook_secret_cannot_be_read_back_over_any_protocol() throws Exception {
        add(definition("ci"));

        assertThat(get(WEBHOOKS, admin).body()).contains("\"ci\"").doesNotContain("whsec_");
        try (ZooKeeper client = EmbeddedNodes.connected(server.clientPort())) {
            client.addAuthInfo("digest", bytes("ann:" + PASSWORD));
            for (String path : List.of(ReservedPath.WEBHOOKS + "/ci", ReservedPath.WEBHOOK_STATE)) {
                assertThat(get("/api/v1/tree?path=" + path, admin).statusCode()).isEqualTo(403);
                assertThatThrownBy(() -> client.getData(path, false, null))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
        }
    }

    @Test
    void server_administrator_cannot_manage_webhooks() {
        String operator = createUserWithRules("operator", "administer server");

        assertThat(post(WEBHOOKS, definition("ci"), operator).statusCode()).isEqualTo(403);
        assertThat(get(WEBHOOKS, operator).statusCode()).isEqualTo(403);
    }

    @Test
    void a_test_event_is_signed_and_reports_the_response() throws Exception {
        String secret = add(definition("ci"));
        CompletableFuture<JsonObject> result = CompletableFuture.supplyAsync(
                () -> done(HttpMethod.POST, WEBHOOKS + "/ci/test", "{}", admin), task -> new Thread(task).start());

        assertThat(receiver.next("ci").respond(404).verify(secret).type()).isEqualTo("webhook.test");

        assertThat(Waiting.get(result))
                .isEqualTo(JsonObject.of("delivered", false, "status", 404, "error", "HTTP 404"));
    }

    @Test
    void invalid_duplicate_and_excess_webhooks_are_rejected() {
        for (JsonObject invalid : List.of(
                definition("a/b"),
                definition("ci").put("url", "not a URL"),
                definition("ci").put("events", List.of("releases")),
                definition("ci").put("namespaces", List.of("a/b")),
                definition("ci").put("secret", "mine"))) {
            assertThat(post(WEBHOOKS, invalid, admin).statusCode())
                    .as(invalid.encode())
                    .isEqualTo(400);
        }
        assertThat(post(WEBHOOKS + "/absent/test", new JsonObject(), admin).statusCode())
                .isEqualTo(404);
        add(definition("hook-0"));
        assertThat(post(WEBHOOKS, definition("hook-0"), admin).statusCode()).isEqualTo(409);
        for (int i = 1; i < WebhookStore.WEBHOOKS_MAX; i++) {
            add(definition("hook-" + i));
        }
        assertThat(post(WEBHOOKS, definition("excess"), admin).statusCode()).isEqualTo(409);
    }

    @Test
    void webhooks_work_on_a_cluster_without_users_and_their_znodes_stay_protected() throws Exception {
        try (HttpTestServer open = new HttpTestServer()) {
            assertThat(open.post(WEBHOOKS, definition("ci")).statusCode()).isEqualTo(201);
            open.publish("orders", "a", VALUE);

            expect("ci", "release.published", "a");
            assertThat(open.get("/api/v1/tree?path=" + ReservedPath.WEBHOOKS + "/ci")
                            .statusCode())
                    .isEqualTo(403);
        }
    }
}
