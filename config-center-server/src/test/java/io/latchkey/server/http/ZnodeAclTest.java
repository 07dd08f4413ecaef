package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestClient.bytes;
import static io.latchkey.server.http.HttpTestClient.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.server.settings.Settings;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.NoAuthException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The ACLs that ZooKeeper clients set apply over HTTP, also to an administrator who does not override them. */
class ZnodeAclTest extends AuthenticatedServerTestBase {
    private static final String API = "/api/v1/";
    private static final String OVERRIDE = "Latchkey-Override-Acl";
    private static final String SECRET = "classified";

    private ZooKeeper owner;

    private static ZooKeeper connect(HttpTestServer to, String user) throws Exception {
        ZooKeeper client = new ZooKeeper("127.0.0.1:" + to.clientPort(), 30_000, event -> {});
        client.addAuthInfo("digest", bytes(user + ":" + PASSWORD));
        return client;
    }

    @BeforeEach
    void connect() throws Exception {
        owner = connect(server, "ann");
    }

    @AfterEach
    void disconnect() throws InterruptedException {
        owner.close();
    }

    private HttpResponse<String> send(HttpMethod method, String path, String body) {
        return call(method, API + path, body, "Authorization", admin);
    }

    private HttpResponse<String> get(String path) {
        return send(HttpMethod.GET, path, "");
    }

    private void publish(String namespace, String key, String value) {
        assertThat(send(HttpMethod.PUT, "namespaces/" + namespace + "/keys/" + key, value)
                        .statusCode())
                .isBetween(200, 201);
    }

    private void protect(String path, String data) throws Exception {
        owner.create(path, bytes(data), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
    }

    @Test
    void only_an_audited_override_by_an_administrator_reaches_a_protected_znode() throws Exception {
        protect("/vault", SECRET);
        String path = API + "tree?path=/vault";
        assertProblem(get(path, admin), 403, "not-allowed", "protected by an ACL", OVERRIDE);
        assertThat(send(HttpMethod.PUT, "tree?path=/vault&version=0", "x").statusCode())
                .isEqualTo(403);
        assertThat(send(HttpMethod.POST, "tree/copy", "{\"from\": \"/vault\", \"to\": \"/copy\"}")
                        .statusCode())
                .isEqualTo(403);
        String operator = createUserWithRules("ops", "administer server", "read path:/");
        assertProblem(
                call(HttpMethod.GET, path, "", "Authorization", operator, OVERRIDE, "true"),
                403,
                "not-allowed",
                "role admin");
        assertThat(get("access/audit").body()).doesNotContain("/vault");

        assertThat(call(HttpMethod.GET, path, "", "Authorization", admin, OVERRIDE, "true")
                        .body())
                .contains(SECRET);
        assertThat(call(HttpMethod.PUT, path + "&version=0", "new", "Authorization", admin, OVERRIDE, "true")
                        .statusCode())
                .isEqualTo(204);
        assertThat(owner.getData("/vault", false, null)).isEqualTo(bytes("new"));
        assertThat(get("access/audit").body())
                .contains("override ACL", "GET /api/v1/tree /vault", "PUT /api/v1/tree /vault");
    }

    @Test
    void without_users_the_override_requires_the_admin_key() throws Exception {
        try (HttpTestServer open = new HttpTestServer(Map.of(Settings.HTTP_ADMIN_KEY, KEY));
                ZooKeeper client = connect(open, "owner")) {
            client.create("/vault", bytes(SECRET), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
            String path = API + "tree?path=/vault";
            assertThat(open.get(path).statusCode()).isEqualTo(403);
            assertThat(open.send(open.request(path).header(OVERRIDE, "true")).statusCode())
                    .isEqualTo(401);
            assertThat(open.send(open.request(path).headers(OVERRIDE, "true", "Authorization", "Bearer " + KEY))
                            .body())
                    .contains(SECRET);
        }
    }

    @Test
    void no_route_returns_or_changes_a_key_that_was_protected_later() throws Exception {
        publish("bank", "open", "public");
        publish("bank", "pin", SECRET);
        List<String> reads = List.of(
                "namespaces/bank/keys/pin",
                "namespaces/bank/history/pin?version=1",
                "namespaces/bank/values",
                "namespaces/bank/values?at=2",
                "namespaces/bank/releases/2",
                "namespaces/bank/changes?waitMs=0&after="
                        + server.tree().node("/config/bank/open").mzxid(),
                "search?q=class",
                "tree?path=/config/bank/pin",
                "tree?path=/latchkey/history/bank/pin/1");
        for (String path : reads) {
            assertThat(get(path).body()).as(path).containsAnyOf(SECRET, "base64");
        }

        owner.setACL("/config/bank/pin", Ids.CREATOR_ALL_ACL, -1);

        for (String path : reads) {
            assertThat(get(path).body()).as(path).doesNotContain(SECRET, "base64");
        }
        for (String plan : List.of(
                "{'prefix': '', 'prune': true}",
                "{'changes': [{'key': 'pin', 'value': '" + SECRET + "'}]}",
                "{'at': '1'}",
                "{'undo': [2, 1]}")) {
            assertThat(send(HttpMethod.POST, "namespaces/bank/plan", plan.replace('\'', '"'))
                            .body())
                    .as(plan)
                    .contains("steps")
                    .doesNotContain(SECRET, "UNCHANGED", "\"key\":\"pin\",\"kind\":\"DELETE");
        }
        assertThat(get("namespaces/bank/keys").body()).contains("open").doesNotContain("pin");
        assertThat(get("namespaces/bank/values").body()).contains("public", "\"allReadable\":false");
        for (HttpResponse<String> write : List.of(
                send(HttpMethod.PUT, "namespaces/bank/keys/pin", SECRET),
                send(HttpMethod.PUT, "namespaces/bank/drafts/pin", "other"),
                send(HttpMethod.DELETE, "namespaces/bank/keys/pin", ""),
                send(HttpMethod.POST, "namespaces/bank/releases/2/undo", "{}"))) {
            assertProblem(write, 403, "not-allowed", "protected by an ACL");
        }
        publish("bank", "open", "still writable");

        put(USERS + "val", user("viewer"), admin);
        try (ZooKeeper viewer = connect(server, "val")) {
            viewer.getData("/latchkey/history/bank/open/1", false, null);
            assertThatThrownBy(() -> viewer.getData("/latchkey/history/bank/pin/1", false, null))
                    .isInstanceOf(NoAuthException.class);
        }
    }

    @Test
    void copies_that_predate_the_acl_are_hidden_on_both_ports() throws Exception {
        publish("canary", "pin", "old");
        send(HttpMethod.PUT, "namespaces/canary/drafts/pin", SECRET);
        send(
                HttpMethod.POST,
                "namespaces/canary/gray",
                "{\"labels\": {\"zone\": \"a\"}, \"changes\": [{\"key\": \"pin\", \"value\": \"%s\"}]}"
                        .formatted(SECRET));
        List<String> copies =
                List.of("/latchkey/gray/canary/1/0", "/latchkey/drafts/canary/pin", "/latchkey/history/canary/pin/1");
        put(USERS + "vic", user("viewer"), admin);
        try (ZooKeeper viewer = connect(server, "vic")) {
            for (String path : copies) {
                assertThat(viewer.getData(path, false, null)).asString().containsAnyOf(SECRET, "old");
            }

            owner.setACL("/config/canary/pin", Ids.CREATOR_ALL_ACL, -1);

            viewer.sync("/");
            for (String path : copies) {
                assertProblem(get("tree?path=" + path), 403, "not-allowed", "protected by an ACL");
                assertThatThrownBy(() -> viewer.getData(path, false, null), path)
                        .isInstanceOf(NoAuthException.class);
                assertThat(viewer.multi(List.of(Op.getData(path))))
                        .as(path)
                        .hasOnlyElementsOfType(OpResult.ErrorResult.class);
            }
        }
        assertThat(owner.getData(copies.getLast(), false, null)).asString().contains("old");
    }

    /** The CLI relies on this to warn of a partial export, and to refuse an empty one. */
    @Test
    void explanation_of_a_read_reports_the_keys_that_acls_hide() throws Exception {
        publish("till", "db/pin", SECRET);
        publish("till", "dbs/url", "public");
        owner.setACL("/config/till/db/pin", Ids.CREATOR_ALL_ACL, -1);

        String explain = "access/explain?verb=read&target=config:till/";
        assertThat(json(get(explain)).getMap()).containsEntry("allowed", false).containsEntry("some", true);
        assertThat(json(get(explain + "db/")).getMap())
                .containsEntry("allowed", false)
                .containsEntry("some", false);
        assertThat(json(get(explain + "dbs/")).getMap()).containsEntry("allowed", true);
    }

    @Test
    void deleting_and_recreating_a_key_does_not_reveal_its_versions() throws Exception {
        publish("safe", "open", "public");
        long start = server.tree().zxid();
        protect("/config/safe/pin", SECRET);
        owner.delete("/config/safe/pin", -1);
        assertThat(get("namespaces/safe/history/pin?version=1").statusCode()).isEqualTo(403);

        publish("safe", "pin", "mine");

        assertThat(get("namespaces/safe/history/pin?version=1").statusCode()).isEqualTo(403);
        assertThat(get("namespaces/safe/changes?waitMs=0&after=" + start).body())
                .doesNotContain(SECRET);
        assertThat(get("namespaces/safe/keys/pin?at=2").statusCode()).isEqualTo(403);
        assertThat(get("namespaces/safe/values?at=2").body()).doesNotContain(SECRET);
        assertThat(send(HttpMethod.POST, "namespaces/safe/rollback/pin", "{\"version\": 1}")
                        .statusCode())
                .isEqualTo(403);
    }

    @Test
    void subscribers_follow_the_acl() throws Exception {
        try (HttpTestServer open = new HttpTestServer();
                ZooKeeper client = connect(open, "owner")) {
            open.publish("shop", "first", "1");
            try (EventStreamReader events = EventStreamReader.open(open, "shop", "")) {
                client.create("/config/shop/pin", bytes(SECRET), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
                open.publish("shop", "second", "2");
                assertThat(events.next().data().getString("key")).isEqualTo("second");
            }
            HttpResponse<String> hidden = subscribe(open, "");
            assertThat(hidden.body()).contains("second").doesNotContain(SECRET);

            client.setACL("/config/shop/pin", Ids.OPEN_ACL_UNSAFE, -1);
            HttpResponse<String> revealed = subscribe(open, json(hidden).getString("cursor"));
            assertThat(revealed.body()).contains(SECRET);

            client.setACL("/config/shop/pin", Ids.CREATOR_ALL_ACL, -1);
            assertThat(subscribe(open, json(revealed).getString("cursor")).statusCode())
                    .as("the subscriber must not treat the key as deleted")
                    .isEqualTo(403);
        }
    }

    private static HttpResponse<String> subscribe(HttpTestServer open, String cursor) {
        return open.post(
                API + "namespaces/shop/subscriptions",
                JsonObject.of(
                        "id",
                        UUID.randomUUID().toString(),
                        "sequence",
                        1,
                        "instance",
                        "a",
                        "cursor",
                        cursor,
                        "waitMs",
                        0));
    }

    @Test
    void protected_locks_and_services_reveal_no_data() throws Exception {
        for (String path : List.of("/locks", "/services", "/services/pay")) {
            owner.create(path, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        protect("/locks/payroll", "");
        owner.create("/locks/payroll/lock-", bytes(SECRET), Ids.CREATOR_ALL_ACL, CreateMode.EPHEMERAL_SEQUENTIAL);
        String instance =
                "{\"name\": \"pay\", \"id\": \"a\", \"address\": \"%s\", \"port\": 80, \"serviceType\": \"DYNAMIC\"}"
                        .formatted(SECRET);
        owner.create("/services/pay/a", bytes(instance), Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        assertThat(get("services").body()).contains(SECRET, "\"restricted\":false");
        owner.setACL("/services/pay/a", Ids.CREATOR_ALL_ACL, -1);

        for (String query : List.of("", "?name=pay", "?name=other")) {
            assertThat(get("services" + query).body())
                    .contains("\"restricted\":true")
                    .doesNotContain(SECRET, "pay");
        }
        assertThat(get("locks").body()).contains("payroll").doesNotContain(SECRET);
        String lease =
                json(send(HttpMethod.POST, "leases", "{\"ttlMs\": 30000}")).getString("lease");
        assertProblem(
                send(
                        HttpMethod.POST,
                        "locks/acquire/payroll",
                        JsonObject.of("lease", lease).encode()),
                403,
                "not-allowed",
                "protected by an ACL");
    }
}
