package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.support.Endpoint;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A user who administers the servers, but may neither read keys nor acquire locks. */
@Tag("e2e")
class ServerOnlyAdministratorTest extends AuthenticatedServerTestBase {
    private static final String ROLES = "/api/v1/access/roles";
    private static final String ANONYMOUS = ROLES + "/anonymous";

    private HttpResponse<String> delete(String path, String authorization) {
        return call(HttpMethod.DELETE, path, "", "Authorization", authorization);
    }

    private static JsonObject rules(String... rules) {
        return new JsonObject().put("rules", new JsonArray(List.of(rules)));
    }

    @Test
    void backup_rule_allows_only_audited_backups_and_a_server_administrator_cannot_grant_it() {
        String job = createUserWithRules("nightly", "backup server");
        assertThat(get("/api/v1/cluster/backup", job).statusCode()).isEqualTo(200);
        assertThat(get("/api/v1/access/users", job).statusCode()).isEqualTo(403);
        assertThat(get("/api/v1/access/audit", admin).body()).contains("back up");

        String ops = createUserWithRules("ops", "administer server");
        assertThat(put("/api/v1/access/roles/more", rules("backup server"), ops).statusCode())
                .isEqualTo(403);
        assertThat(put("/api/v1/access/roles/more", rules("backup orders/"), admin)
                        .statusCode())
                .isEqualTo(400);
    }

    @Test
    void server_administrator_cannot_download_a_backup() {
        String ops = createUserWithRules("ops", "administer server", "read server");
        HttpResponse<String> rejected = get("/api/v1/cluster/backup", ops);
        assertProblem(rejected, 403, "not-allowed", "role admin", "of-ops");
        assertThat(call(HttpMethod.HEAD, "/api/v1/cluster/backup", "", "Authorization", ops)
                        .statusCode())
                .isEqualTo(403);
        String all = createUserWithRules(
                "all",
                "read config:",
                "write config:",
                "administer config:",
                "read lock:",
                "lock lock:",
                "administer lock:",
                "read path:/",
                "write path:/",
                "administer path:/",
                "read server",
                "administer server");
        assertThat(call(HttpMethod.HEAD, "/api/v1/cluster/backup", "", "Authorization", all)
                        .statusCode())
                .as("a caller with all permissions of the role")
                .isEqualTo(200);
    }

    @Test
    void server_administrator_sees_no_names_of_unreadable_znodes() throws Exception {
        String ops = createUserWithRules("ops", "administer server", "read server");
        createUserWithRules("other", "read orders/secret-key");
        put("/api/v1/namespaces/hidden-namespace/keys/x", new JsonObject(), admin);
        put("/api/v1/namespaces/hidden-namespace/settings", new JsonObject(), admin);
        try (ZooKeeper client = new ZooKeeper("127.0.0.1:" + server.clientPort(), 30_000, event -> {})) {
            client.addAuthInfo("digest", ("ann:" + PASSWORD).getBytes(StandardCharsets.UTF_8));
            client.create("/hidden-znode", null, Ids.OPEN_ACL_UNSAFE, org.apache.zookeeper.CreateMode.EPHEMERAL);
            client.exists("/hidden-watched", true);
            for (String command : List.of("dump", "watches", "wchc", "watches_by_path", "wchp")) {
                assertThat(get("/commands/" + command, ops).statusCode())
                        .as(command)
                        .isEqualTo(403);
                assertThat(get("/commands/" + command, admin).body()).contains("hidden-");
            }
            assertThat(get("/api/v1/sessions", admin).body()).contains("hidden-znode");
            for (Endpoint endpoint : ApiOperations.ALL) {
                if (endpoint.method().equals(HttpMethod.GET)
                        && !endpoint.template().contains("roles")) {
                    String path = endpoint.template()
                            .replaceAll("\\{command}", "stats")
                            .replaceAll("\\{\\w+}", "x");
                    assertThat(get(path, ops).body()).as(path).doesNotContain("hidden-", "secret-");
                }
            }
            assertThat(get("/api/v1/sessions", ops).body()).contains("\"ephemeralCount\":1");
            assertThat(get("/api/v1/access/audit", ops).body())
                    .contains("user ops")
                    .doesNotContain("config:");
            assertThat(get("/api/v1/access/audit", admin).body()).contains("config:hidden-namespace/x");
        }
    }

    /** Locks can be anywhere in the tree, as with Curator. */
    @Test
    void read_lock_permission_does_not_reveal_queues_outside_the_locks_root() throws Exception {
        String locks = createUserWithRules("locks", "read lock:", "administer server", "read server");
        String queue = "/hidden/queue";
        for (String path : List.of("/hidden", queue)) {
            server.submit(new Request.Create(path, null, Acl.OPEN, CreateMode.PERSISTENT));
        }
        for (int i = 0; i < 3; i++) {
            server.submit(new Request.Create(queue + "/lock-", null, Acl.OPEN, CreateMode.PERSISTENT_SEQUENTIAL));
        }
        String top = "latchkey_lock_top_waiting{lock=\"" + queue;
        Waiting.until(
                "the queue is counted", () -> get("/metrics", admin).body().contains(top));
        assertThat(get("/metrics", locks).body())
                .contains("latchkey_locks_waiting 2")
                .doesNotContain("hidden");

        String releases = "/api/v1/locks/forced-releases";
        JsonObject requestBody = new JsonObject()
                .put("path", queue)
                .put("entry", "lock-0000000000")
                .put(
                        "token",
                        Long.toString(
                                server.tree().node(queue + "/lock-0000000000").czxid()))
                .put("reason", "gone");
        HttpResponse<String> taken =
                call(HttpMethod.POST, releases, requestBody.encode(), "Authorization", admin, "Latchkey-Author", "ann");
        assertThat(taken.statusCode()).as(taken.body()).isEqualTo(200);
        assertThat(get(releases, admin).body()).contains("hidden");
        assertThat(get(releases, locks).body()).isEqualTo("{\"forcedReleases\":[]}");
    }

    @Test
    void server_administrator_cannot_widen_the_anonymous_role() {
        String ops = createUserWithRules("ops", "administer server");
        put(ANONYMOUS, rules("read path:/app"), admin);
        assertThat(put(ANONYMOUS, rules("write path:/"), ops).statusCode()).isEqualTo(403);
        assertThat(get(ROLES, admin).body()).contains("read path:/app");
        assertThat(put(ANONYMOUS, rules(), ops).statusCode())
                .as("narrowing the role is allowed")
                .isEqualTo(200);
        assertThat(delete(ANONYMOUS, ops).statusCode()).isEqualTo(204);
    }

    @Test
    void server_administrator_cannot_escalate_through_users_or_roles() {
        String ops = createUserWithRules("ops", "administer server");
        createUserWithRules("eve", "write orders/");
        put(USERS + "eve", new JsonObject().put("disabled", true), admin);
        for (JsonObject change : List.of(
                new JsonObject().put("disabled", false),
                new JsonObject().put("password", "another horse"),
                new JsonObject().put("password", "another horse").put("sasl", true),
                new JsonObject().put("roles", new JsonArray(List.of("editor"))))) {
            assertThat(put(USERS + "eve", change, ops).statusCode())
                    .as(change.encode())
                    .isEqualTo(403);
        }
        assertThat(put(ROLES + "/of-ops", rules("administer server", "read config:"), ops)
                        .statusCode())
                .isEqualTo(403);
        assertThat(delete(USERS + "eve", ops).statusCode()).isEqualTo(204);
    }

    @Test
    void role_is_visible_only_to_callers_who_can_see_its_resources() {
        String unprivileged = createUserWithRules("nil");
        String reader = createUserWithRules("una", "read orders/");
        createUserWithRules("other", "write orders/secret-key");
        createUserWithRules("more", "write orders/secret-key", "read billing/secret-rate");
        assertThat(names(unprivileged))
                .contains("viewer", "editor", "admin", "anonymous", "of-nil")
                .doesNotContain("of-una", "of-other", "of-more");
        assertThat(names(reader)).contains("of-una", "of-other").doesNotContain("of-more");
        assertThat(names(admin)).contains("of-more");
        assertThat(get(ROLES, unprivileged).body()).doesNotContain("secret-");

        for (String role : List.of("of-more", "of-none-at-all")) {
            JsonObject requestBody = new JsonObject().put("name", "x").put("roles", new JsonArray(List.of(role)));
            HttpResponse<String> rejected = post("/api/v1/access/tokens", requestBody, unprivileged);
            assertThat(rejected.statusCode()).isEqualTo(409);
            assertThat(json(rejected).getString("detail"))
                    .startsWith("role '" + role + "' does not exist or you cannot grant it; available roles: admin")
                    .doesNotContain("secret-", "of-una");
        }
    }

    private List<String> names(String authorization) {
        return json(get(ROLES, authorization)).getJsonArray("roles").stream()
                .map(role -> ((JsonObject) role).getString("name"))
                .toList();
    }
}
