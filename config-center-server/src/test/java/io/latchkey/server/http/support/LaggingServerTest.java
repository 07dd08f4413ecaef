package io.latchkey.server.http.support;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.common.MemoryBudget;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.server.membership.ClusterCapacity;
import io.latchkey.server.membership.ClusterMembers;
import io.latchkey.zab.core.QuorumConfig;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A server that has not yet received what the other servers have committed. */
class LaggingServerTest {
    private static final String USERS = "/api/v1/access/users";
    private static final String ORDERS = "/api/v1/namespaces/orders";

    @Test
    void token_revoked_on_another_server_cannot_administer_on_a_lagging_one() {
        ScriptedEngine engine = new ScriptedEngine();
        engine.serve();
        try (StandaloneHttpServer server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine)) {
            String root = AuthenticatedServerTestBase.basic("root", AuthenticatedServerTestBase.PASSWORD);
            assertThat(createRoot(server).statusCode()).isEqualTo(200);
            JsonObject requestBody =
                    new JsonObject().put("name", "robot").put("roles", new JsonArray(List.of("admin")));
            JsonObject token = json(server.post("/api/v1/access/tokens", requestBody, "Authorization", root));
            String robot = "Bearer " + token.getString("token");
            assertThat(status(server, USERS, robot)).isEqualTo(200);

            engine.commitElsewhere(new Request.Multi(List.of(
                    new Request.SetData("/latchkey/access", null, Request.ANY_VERSION),
                    new Request.Delete("/latchkey/access/tokens/" + token.getString("id"), Request.ANY_VERSION))));
            assertThat(status(server, "/api/v1/namespaces?consistency=local", robot))
                    .as("the lagging server has not applied the change")
                    .isEqualTo(200);
            assertThat(server.delete(USERS + "/root", "Authorization", robot).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void a_plain_read_returns_what_another_server_has_acknowledged() {
        ScriptedEngine engine = ScriptedEngine.serving();
        try (StandaloneHttpServer server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine)) {
            server.publish("orders", "max", "1");

            engine.commitElsewhere(new Request.SetData("/config/orders/max", new byte[] {'2'}, Request.ANY_VERSION));

            assertThat(server.get(ORDERS + "/keys/max?raw&consistency=local").body())
                    .isEqualTo("1");
            assertThat(server.get(ORDERS + "/keys/max?raw").body()).isEqualTo("2");
        }
    }

    /** A plan without changes is not followed by a write, whose condition would reveal that it was stale. */
    @Test
    void a_plan_compares_with_what_another_server_has_acknowledged() {
        ScriptedEngine engine = ScriptedEngine.serving();
        try (StandaloneHttpServer server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine)) {
            server.publish("orders", "max", "1");

            engine.commitElsewhere(new Request.SetData("/config/orders/max", new byte[] {'2'}, Request.ANY_VERSION));

            JsonObject wanted = JsonObject.of("changes", JsonArray.of(JsonObject.of("key", "max", "value", "1")));
            JsonArray steps = json(server.post(ORDERS + "/plan", wanted)).getJsonArray("steps");
            assertThat(steps.getJsonObject(0).getString("kind")).isEqualTo("CHANGE");
        }
    }

    @Test
    @Tag("access-05")
    void a_new_cluster_accepts_its_first_user_before_every_member_has_reported() {
        ClusterMembers both = new ClusterMembers(QuorumConfig.majorityOf(1, 2));
        ClusterCapacity capacity = new ClusterCapacity(MemoryBudget.ofProcess());
        try (StandaloneHttpServer server = new StandaloneHttpServer(
                StandaloneHttpServer.DEFAULT_CONFIG, ScriptedEngine.serving(), both, capacity)) {
            assertThat(createRoot(server).statusCode()).isEqualTo(200);
        }
    }

    private static HttpResponse<String> createRoot(StandaloneHttpServer server) {
        return server.put(
                USERS + "/root",
                AuthenticatedServerTestBase.user("admin").encode(),
                "Content-Type",
                "application/json");
    }

    private static int status(StandaloneHttpServer server, String path, String authorization) {
        return server.send(server.request(path).header("Authorization", authorization))
                .statusCode();
    }

    @Test
    void backup_whose_access_token_is_revoked_before_it_starts_does_not_block_later_backups() {
        ScriptedEngine engine = ScriptedEngine.serving();
        try (StandaloneHttpServer server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine)) {
            String backup = "/api/v1/cluster/backup";
            String root = AuthenticatedServerTestBase.basic("root", AuthenticatedServerTestBase.PASSWORD);
            assertThat(createRoot(server).statusCode()).isEqualTo(200);
            JsonObject requestBody = new JsonObject().put("name", "nightly").put("roles", new JsonArray().add("admin"));
            JsonObject token = json(server.post("/api/v1/access/tokens", requestBody, "Authorization", root));

            // With an audit log, the next submission is the backup's audit record, which precedes its sync.
            server.submit(new Request.Create("/latchkey/access/audit", null, Acl.OPEN, CreateMode.PERSISTENT));
            engine.commitBeforeNextSubmission(new Request.Multi(List.of(
                    new Request.SetData("/latchkey/access", null, Request.ANY_VERSION),
                    new Request.Delete("/latchkey/access/tokens/" + token.getString("id"), Request.ANY_VERSION))));
            assertThat(status(server, backup, "Bearer " + token.getString("token")))
                    .isEqualTo(401);

            assertThat(status(server, backup, root)).isEqualTo(200);
        }
    }

    @ParameterizedTest
    @CsvSource({"good, false", "bad, false", "bad, true"})
    void forced_undo_restores_a_key_that_only_appears_restored(String otherValue, boolean concurrently) {
        ScriptedEngine engine = ScriptedEngine.serving();
        try (StandaloneHttpServer server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine)) {
            release(server, "good", "good");
            release(server, "bad", "bad");
            release(server, "good", otherValue);
            Request worse = new Request.SetData("/config/orders/a", new byte[] {'x'}, Request.ANY_VERSION);
            if (concurrently) {
                engine.commitBeforeNextSubmission(worse);
            } else {
                engine.commitElsewhere(worse);
            }

            assertThat(server.post(ORDERS + "/releases/2/undo", JsonObject.of("force", true))
                            .statusCode())
                    .isEqualTo(201);

            for (String key : List.of("a", "b")) {
                assertThat(json(server.get(ORDERS + "/keys/" + key)).getString("value"))
                        .isEqualTo("good");
            }
        }
    }

    private static void release(StandaloneHttpServer server, String a, String b) {
        JsonArray changes = JsonArray.of(JsonObject.of("key", "a", "value", a), JsonObject.of("key", "b", "value", b));
        assertThat(server.post(ORDERS + "/releases", JsonObject.of("changes", changes))
                        .statusCode())
                .isEqualTo(201);
    }
}
