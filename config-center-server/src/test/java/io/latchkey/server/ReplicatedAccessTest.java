package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.EndpointPermissions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Access control changes on one server apply on the others. All tests share three servers. */
@Tag("e2e")
class ReplicatedAccessTest extends ThreeServerTestBase {
    /** Failed sign-ins must not reveal which users exist. */
    @Test
    @Tag("access-10")
    void unknown_user_disabled_user_and_wrong_password_get_the_same_response() {
        assertThat(put(1, ACCESS + "users/off", user("viewer").put("disabled", true), ADMIN_KEY_HEADER)
                        .statusCode())
                .isEqualTo(200);
        for (int id : ALL) {
            List<String> responses = Stream.of(
                            basic("nobody-here", PASSWORD), basic("ann", "wrong horse"), basic("off", PASSWORD))
                    .map(authorization -> send(id, "GET", "/api/v1/namespaces", "", "Authorization", authorization))
                    .map(response -> response.statusCode() + response.body())
                    .distinct()
                    .toList();
            assertThat(responses)
                    .singleElement()
                    .asString()
                    .startsWith("401")
                    .contains("urn:latchkey:problem:sign-in-required", "user name or password");
        }
    }

    @Test
    @Tag("access-12")
    void password_change_invalidates_cookies_and_sessions_on_other_servers() throws Exception {
        put(1, ACCESS + "users/hal", user("viewer"), ADMIN_KEY_HEADER);
        sync(2);
        JsonObject credentials = new JsonObject().put("user", "hal").put("password", PASSWORD);
        String set = send(2, "POST", ACCESS + "sign-in", credentials.encode())
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow();
        String cookie = set.substring(0, set.indexOf(';'));
        assertThat(send(3, "GET", "/api/v1/namespaces", "", "Cookie", cookie).statusCode())
                .isEqualTo(200);
        try (ZooKeeper client = signedIn(3, "hal")) {
            assertThat(client.getChildren("/config/orders", false)).contains("first");
            put(1, ACCESS + "users/hal", user("viewer").put("password", "another horse"), ADMIN_KEY_HEADER);
            sync(3);
            assertThat(send(3, "GET", "/api/v1/namespaces", "", "Cookie", cookie)
                            .statusCode())
                    .isEqualTo(401);
            until("the session has ended", () -> {
                try {
                    client.getChildren("/config/orders", false);
                    return false;
                } catch (KeeperException.SessionExpiredException e) {
                    return true;
                } catch (KeeperException.ConnectionLossException e) {
                    return false; // the client is notified when it reconnects
                }
            });
        }
    }

    /** Each change is validated against all earlier changes, on whichever server they were made. */
    @Test
    @Tag("access-13")
    void concurrent_removal_of_the_last_two_administrators_leaves_one() {
        for (int round = 0; round < 5; round++) {
            assertThat(put(1, ACCESS + "users/bob", user("admin"), ADMIN_KEY_HEADER)
                            .statusCode())
                    .isEqualTo(200);
            CompletableFuture<Integer> ann = CompletableFuture.supplyAsync(
                    () -> status(2, "DELETE", ACCESS + "users/ann", ADMIN_KEY_HEADER),
                    task -> new Thread(task).start());
            CompletableFuture<Integer> bob = CompletableFuture.supplyAsync(
                    () -> status(3, "DELETE", ACCESS + "users/bob", ADMIN_KEY_HEADER),
                    task -> new Thread(task).start());
            assertThat(List.of(ann.join(), bob.join())).containsExactlyInAnyOrder(204, 409);
            assertThat(put(1, ACCESS + "users/ann", user("admin"), ADMIN_KEY_HEADER)
                            .statusCode())
                    .isEqualTo(200);
        }
        status(1, "DELETE", ACCESS + "users/bob", ADMIN_KEY_HEADER);
    }

    @Test
    @Tag("access-19")
    void token_revoked_on_one_server_immediately_cannot_administer_on_another() throws Exception {
        JsonObject requestBody = new JsonObject().put("name", "brief").put("roles", new JsonArray(List.of("admin")));
        JsonObject rules = new JsonObject().put("rules", new JsonArray(List.of("read orders/")));
        for (int round = 0; round < 10; round++) {
            JsonObject applied = new JsonObject(
                    send(1, "POST", ACCESS + "tokens", requestBody.encode(), "Authorization", ADMIN_KEY_HEADER)
                            .body());
            String token = "Bearer " + applied.getString("token");
            assertThat(put(3, ACCESS + "roles/before", rules, token).statusCode())
                    .isEqualTo(200);
            assertThat(status(1, "DELETE", ACCESS + "tokens/" + applied.getString("id"), ADMIN_KEY_HEADER))
                    .isEqualTo(204);
            assertThat(put(3, ACCESS + "roles/after", rules, token).statusCode())
                    .as("the revocation applies immediately")
                    .isEqualTo(401);
            sync(3);
            assertThat(status(3, "GET", "/api/v1/namespaces", token)).isEqualTo(401);
        }
        assertThat(send(3, "GET", ACCESS + "roles", "", "Authorization", ADMIN_KEY_HEADER)
                        .body())
                .contains("before")
                .doesNotContain("after");
    }

    /** The leader validates the grant, regardless of the state of the server that received the request. */
    @Test
    @Tag("access-21")
    void user_cannot_grant_a_role_that_was_just_revoked_on_another_server() throws Exception {
        role("wide", "read orders/", "write orders/");
        role("narrow", "read orders/");
        String requestBody = new JsonObject()
                .put("name", "mine")
                .put("roles", new JsonArray(List.of("wide")))
                .encode();
        String fay = basic("fay", PASSWORD);
        JsonObject narrow = new JsonObject().put("roles", new JsonArray(List.of("narrow")));
        for (int id : ALL) {
            put(1, ACCESS + "users/fay", user("wide"), ADMIN_KEY_HEADER);
            sync(id);
            assertThat(send(id, "POST", ACCESS + "tokens", requestBody, "Authorization", fay)
                            .statusCode())
                    .isEqualTo(201);
            put(1, ACCESS + "users/fay", narrow, ADMIN_KEY_HEADER);
            assertThat(send(id, "POST", ACCESS + "tokens", requestBody, "Authorization", fay)
                            .statusCode())
                    .isEqualTo(403);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "namespaces/orders/keys",
                "namespaces/orders/values",
                "search?q=orders",
                "tree?path=/config/orders",
                "tree?path=/latchkey/history/orders"
            })
    @Tag("access-24")
    void every_server_filters_listings_by_read_permission(String list) throws Exception {
        String dan = "Bearer " + token("dan", "read orders/db/").getString("token");
        for (String key : List.of("db/url", "hidden")) {
            assertThat(status(2, "PUT", KEYS + key, ADMIN_KEY_HEADER)).isIn(200, 201);
        }
        for (int id : ALL) {
            sync(id);
            assertThat(get(id, "/api/v1/" + list, dan).body())
                    .as("server %d", id)
                    .contains("db")
                    .doesNotContain("hidden");
        }
    }

    /** Requests the explanation from one server and sends the operation to the next. */
    @Test
    @Tag("access-29")
    void explain_result_matches_the_access_decision_of_another_server() throws Exception {
        String eva = "Bearer "
                + token("eva", "read orders/", "write orders/a", "administer shop/")
                        .getString("token");
        for (String key : List.of("orders/keys/a", "orders/keys/ab", "shop/keys/a", "billing/keys/a")) {
            for (int id : ALL) {
                int other = id % 3 + 1;
                String target = key.replace("/keys", "");
                for (String verb : List.of("read", "write")) {
                    boolean allowed = json(get(id, ACCESS + "explain?verb=" + verb + "&target=" + target, eva))
                            .getBoolean("allowed");
                    int status = status(other, verb.equals("read") ? "GET" : "PUT", "/api/v1/namespaces/" + key, eva);
                    assertThat(status != 403)
                            .as("%s %s at server %d: %d", verb, target, other, status)
                            .isEqualTo(allowed);
                }
            }
        }
    }

    @Test
    @Tag("access-28")
    void every_server_denies_reads_to_a_token_without_permissions() throws Exception {
        String unprivileged = "Bearer " + token("zoe").getString("token");
        for (EndpointPermissions.Group group : EndpointPermissions.read()) {
            for (String request : group.requests()) {
                String path = request.substring(request.indexOf(' ') + 1)
                        .replaceFirst("(?<!/locks)/(value|history)$", "/$1?key=first")
                        .replace("{namespace}", "orders")
                        .replaceAll("\\{\\w+}", "first");
                if (!request.startsWith("GET") || group.rule().isEmpty() || path.matches("/metrics|/commands.*")) {
                    continue;
                }
                for (int id : ALL) {
                    HttpResponse<String> response = get(id, "/api/v1" + path, unprivileged);
                    assertThat(response.statusCode())
                            .as("%s at server %d", request, id)
                            .isEqualTo(403);
                    assertThat(response.body()).doesNotContain("pbkdf2");
                }
            }
        }
    }

    private List<JsonObject> records(int id, String target) {
        JsonArray records = new JsonObject(
                        send(id, "GET", ACCESS + "audit?target=" + target, "", "Authorization", ADMIN_KEY_HEADER)
                                .body())
                .getJsonArray("records");
        return records.stream().map(JsonObject.class::cast).toList();
    }

    @Test
    @Tag("access-39")
    void each_change_has_one_audit_record_over_http_and_the_client_port() throws Exception {
        assertThat(status(2, "PUT", KEYS + "by-http", basic("ann", PASSWORD))).isEqualTo(201);
        try (ZooKeeper client = signedIn(3, "ann")) {
            client.create("/config/orders/by-client", new byte[] {1}, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        for (int id : ALL) {
            sync(id);
            assertThat(records(id, "config:orders/by-http"))
                    .singleElement()
                    .satisfies(record -> assertThat(List.of(record.getString("who"), record.getString("door")))
                            .containsExactly("ann", "http"));
            assertThat(records(id, "config:orders/by-client"))
                    .singleElement()
                    .satisfies(record -> assertThat(
                                    List.of(record.getString("who"), record.getString("door"), record.getString("way")))
                            .containsExactly("ann", "client port", "client port"));
        }
    }

    /** Adds an unreachable observer on the client port and removes it over HTTP. */
    @Test
    @Tag("access-39")
    void each_membership_change_has_one_audit_record() throws Exception {
        int before = records(2, "members").size();
        try (ZooKeeperAdmin admin = new ZooKeeperAdmin("127.0.0.1:" + clientPort(3), 40_000, event -> {})) {
            admin.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            admin.reconfigure("server.9=127.0.0.1:1:1:observer;1", null, null, -1, new Stat());
        }
        assertThat(status(2, "DELETE", "/api/v1/cluster/members/9", basic("ann", PASSWORD)))
                .isEqualTo(200);
        until("both changes are audited", () -> records(2, "members").size() >= before + 2);
        assertThat(records(2, "members"))
                .hasSize(before + 2)
                .allMatch(record -> record.getString("who").equals("ann"))
                .extracting(record -> record.getString("door"))
                .startsWith("http", "client port");
    }

    /** The client may not know whether its request was applied, but the audit log must. */
    @Test
    @Tag("access-39")
    void writes_during_a_leader_failure_are_audited_if_and_only_if_they_are_applied() throws Exception {
        int leader = leader();
        int follower = leader % 3 + 1;
        List<CompletableFuture<Integer>> responses = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            String path = KEYS + "late" + i;
            responses.add(CompletableFuture.supplyAsync(
                    () -> status(follower, "PUT", path, basic("ann", PASSWORD)), task -> new Thread(task).start()));
            if (i == 20) {
                stop(leader);
            }
        }
        int applied = 0;
        for (int i = 0; i < responses.size(); i++) {
            int response = responses.get(i).join();
            int readStatus =
                    status(follower, "GET", KEYS + "late" + i + "?consistency=linearizable", basic("ann", PASSWORD));
            assertThat(readStatus)
                    .as("late" + i + " returned " + response)
                    .isIn(response == 201 ? List.of(200) : List.of(200, 404));
            assertThat(records(follower, "config:orders/late" + i)).hasSize(readStatus == 200 ? 1 : 0);
            applied += readStatus == 200 ? 1 : 0;
        }
        assertThat(applied)
                .as("writes applied before and after the leader stopped")
                .isGreaterThan(20);
        start(leader);
        until("the server is ready again", () -> status(leader, "GET", "/readyz", "") == 200);
    }

    @Test
    @Tag("access-41")
    void session_cannot_be_resumed_with_a_wrong_password() throws Exception {
        try (ZooKeeper owner = signedIn(1, "ann")) {
            owner.create("/mine", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            byte[] wrong = owner.getSessionPasswd().clone();
            wrong[0] ^= 1;
            CompletableFuture<KeeperState> rejected = new CompletableFuture<>();
            try (ZooKeeper thief = new ZooKeeper(
                    "127.0.0.1:" + clientPort(2),
                    40_000,
                    event -> rejected.complete(event.getState()),
                    owner.getSessionId(),
                    wrong)) {
                assertThat(Waiting.get(rejected)).isEqualTo(KeeperState.Expired);
            }
            assertThat(owner.exists("/mine", false).getEphemeralOwner()).isEqualTo(owner.getSessionId());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"super", "x509", "sasl", "world"})
    @Tag("access-42")
    void self_asserted_identity_fails_authentication(String scheme) throws Exception {
        expectAuthFailed(2, scheme, "ann");
    }

    @Test
    @Tag("access-47")
    void there_is_no_default_super_user_password() throws Exception {
        for (String password : List.of("super:super", "super:admin", "super:")) {
            try (ZooKeeper client = connect(1)) {
                client.addAuthInfo("digest", password.getBytes(StandardCharsets.UTF_8));
                assertThatThrownBy(() -> client.getChildren("/config/orders", false))
                        .isInstanceOf(KeeperException.NoAuthException.class);
            }
        }
    }

    /** Only configured proxies are trusted. */
    @Test
    @Tag("access-49")
    void forwarded_headers_from_an_untrusted_client_are_ignored() {
        for (String claim : List.of("X-Forwarded-For", "Forwarded", "X-Real-IP")) {
            String key = "from-" + claim.toLowerCase(Locale.ROOT);
            assertThat(send(
                                    1,
                                    "PUT",
                                    KEYS + key,
                                    "1",
                                    "Authorization",
                                    basic("ann", PASSWORD),
                                    claim,
                                    claim.equals("Forwarded") ? "for=192.0.2.7" : "192.0.2.7")
                            .statusCode())
                    .isEqualTo(201);
            assertThat(records(1, "config:orders/" + key))
                    .singleElement()
                    .extracting(record -> record.getString("from"))
                    .isEqualTo("127.0.0.1");
        }
    }
}
