package io.latchkey.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.compat.nacos.GrpcConnection;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.settings.Setting;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients of other configuration centers receive only what their user or access token is permitted to read. */
class AdapterPermissionsTest extends AuthenticatedServerTestBase {
    @Override
    protected Map<Setting<?>, String> settings() {
        return Map.of(AdapterSettings.ENABLED, CompatProtocol.allNames(), AdapterSettings.APOLLO_KEY, KEY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/spring/orders/default", "/spring/orders/default/main"})
    void spring_endpoint_returns_only_keys_that_the_user_may_read(String path) {
        assertThat(server.get(path).statusCode()).isEqualTo(401);
        assertThat(get(path, basic("ann", "wrong")).statusCode()).isEqualTo(401);
        HttpResponse<String> other = get(path, createUserWithRules("other", "read billing/", "write billing/"));
        assertThat(other.statusCode()).isEqualTo(403);
        assertThat(other.body()).doesNotContain("17", "secret-url", "pool.max");
        assertThat(get(path.replace("orders", "unheard-of"), basic("other", PASSWORD))
                        .statusCode())
                .as("regardless of whether the namespace exists")
                .isEqualTo(403);
        assertThat(get(path, createUserWithRules("viewer", "read config:")).body())
                .contains("17", "secret-url");
        assertThat(get(path, createUserWithRules("right", "read orders/")).body())
                .contains("17", "secret-url");
        assertThat(get(path, createUserWithRules("part", "read orders/db")).body())
                .contains("secret-url")
                .doesNotContain("pool.max");
    }

    @Test
    void disabling_a_user_fails_a_pending_spring_long_poll_with_401() throws Exception {
        String authorization = createUserWithRules("waiting", "read orders/");
        String path = "/spring/orders/default";
        String state = HttpTestServer.json(get(path, authorization)).getString("state");
        CompletableFuture<HttpResponse<String>> waiting = CompletableFuture.supplyAsync(
                () -> call(HttpMethod.GET, path, "", "Authorization", authorization, "X-Config-State", state),
                task -> new Thread(task).start());
        Waiting.until(
                "the request is waiting",
                () -> get("/api/v1/namespaces/orders/delivery", admin).body().contains("\"orders@"));
        assertThat(put(USERS + "waiting", new JsonObject().put("disabled", true), admin)
                        .statusCode())
                .isEqualTo(200);

        assertThat(waiting.join().statusCode()).isEqualTo(401);
    }

    @Test
    void revoking_an_access_token_closes_the_stream_of_a_nacos_listener() throws Exception {
        JsonObject request = new JsonObject().put("name", "listener").put("roles", new JsonArray(List.of("viewer")));
        JsonObject token = HttpTestServer.json(post("/api/v1/access/tokens", request, admin));
        try (GrpcConnection listener = new GrpcConnection(server.nacosPort(), token.getString("token")).setUp()) {
            assertThat(listener.listen("billing", "rate").getInteger("resultCode"))
                    .isEqualTo(200);

            call(HttpMethod.DELETE, "/api/v1/access/tokens/" + token.getString("id"), "", "Authorization", admin);

            assertThat(listener.next()).isEqualTo(GrpcConnection.END);
        }
    }

    @Test
    void single_file_endpoint_requires_read_permission_on_the_key() {
        String path = "/spring/orders/default/main/db/url";
        assertThat(server.get(path).statusCode()).isEqualTo(401);
        assertThat(get(path, createUserWithRules("stranger", "read billing/")).statusCode())
                .isEqualTo(403);
        assertThat(get(path, createUserWithRules("beside", "read orders/pool.max"))
                        .statusCode())
                .isEqualTo(403);
        assertThat(get(path, createUserWithRules("reads", "read orders/db")).body())
                .isEqualTo("secret-url");
    }

    @Test
    void unreadable_profile_namespace_returns_403_instead_of_being_omitted() {
        server.send(server.request("/api/v1/namespaces/orders-prod/keys/pool.max")
                .header("Authorization", admin)
                .PUT(HttpTestServer.body("99")));
        String authorization = createUserWithRules("half", "read orders/");
        assertThat(get("/spring/orders/default", authorization).statusCode()).isEqualTo(200);
        HttpResponse<String> response = get("/spring/orders/prod", authorization);
        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.body()).contains("orders-prod").doesNotContain("99");
    }

    @Test
    void adapters_deny_a_response_that_would_lack_a_key_that_an_acl_protects() {
        List<Acl> owner = List.of(new Acl(Acl.ALL, new Id("digest", "owner:hash")));
        List<String> secrets = List.of("pin", "db/pin", "pin.txt");
        call(HttpMethod.PUT, "/api/v1/namespaces/vault/keys/web/open", "public", "Authorization", admin);
        secrets.forEach(key ->
                call(HttpMethod.PUT, "/api/v1/namespaces/vault/keys/" + key, "classified", "Authorization", admin));
        call(HttpMethod.PUT, "/api/v1/namespaces/application/keys/pin.txt", "default", "Authorization", admin);
        String nacos = "/nacos/v1/cs/configs?tenant=vault&group=DEFAULT_GROUP&dataId=pin";
        String apollo = "/apollo/configfiles/json/vault/default/";
        List<String> paths = List.of(
                "/spring/vault/default",
                "/spring/vault/default/main/pin.txt",
                apollo + "application",
                apollo + "db",
                apollo + "pin.txt",
                nacos);
        paths.forEach(path -> assertThat(get(path, admin).body()).as(path).contains("classified"));

        secrets.forEach(key -> server.submit(new Request.SetAcl("/config/vault/" + key, owner, Request.ANY_VERSION)));

        for (String path : paths) {
            HttpResponse<String> response = get(path, admin);
            assertThat(response.statusCode()).as(path).isEqualTo(403);
            assertThat(response.body()).as(path).contains("protected by an ACL").doesNotContain("classified");
        }
        assertThat(get(apollo + "web", admin).body()).contains("public");
        assertThat(get(paths.getFirst(), createUserWithRules("web", "read vault/web", "read application/"))
                        .body())
                .as("a role can exclude the protected keys")
                .contains("public");
        call(HttpMethod.DELETE, "/api/v1/namespaces/application/keys/pin.txt", "", "Authorization", admin);
        assertThat(call(HttpMethod.DELETE, nacos, "", "Authorization", admin).statusCode())
                .isEqualTo(403);
    }
}
