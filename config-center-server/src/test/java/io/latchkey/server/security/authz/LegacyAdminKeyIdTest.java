package io.latchkey.server.security.authz;

import static io.latchkey.server.http.HttpTestClient.bytes;
import static io.latchkey.server.http.HttpTestClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import org.junit.jupiter.api.Test;

/** Commit 88f593a2 and its predecessors stored the admin key under another identifier. */
class LegacyAdminKeyIdTest extends AuthenticatedServerTestBase {
    private static final String TOKENS = "/api/v1/access/tokens";
    private static final String LEGACY = "administrator's key";

    @Test
    void a_token_with_the_legacy_creator_is_not_an_orphan() {
        JsonObject request = JsonObject.of("name", "orders", "roles", JsonArray.of("service"));
        String id = json(post(TOKENS, request, "Bearer " + KEY)).getString("id");
        JsonObject stored = new JsonObject("""
                {"v":1,"name":"billing","user":"","hash":"","roles":["service"],"madeBy":"administrator's key",
                 "source":"","madeMs":1,"expiresMs":0,"ended":false}""");
        String path = AccessStore.TOKENS + "/" + new StringBuilder(id).reverse();
        server.submit(new Request.Create(path, bytes(stored.encode()), Acl.OPEN, CreateMode.PERSISTENT));
        post(TOKENS, request, "Bearer " + KEY); // Later reads see this write, and therefore the previous one.

        assertThat(json(get(TOKENS, admin)).getJsonArray("tokens"))
                .map(token -> ((JsonObject) token).getString("madeBy"))
                .containsExactly("admin key", "admin key", "admin key");
        assertThat(json(get(TOKENS + "?orphaned=true", admin)).getJsonArray("tokens"))
                .isEmpty();
    }

    @Test
    void the_audit_log_is_searchable_with_either_identifier() {
        for (String identifier : new String[] {"admin%20key", "administrator%27s%20key"}) {
            assertThat(json(get("/api/v1/access/audit?who=" + identifier, admin))
                            .getJsonArray("records"))
                    .isNotEmpty();
        }
    }

    @Test
    void legacy_and_current_admin_key_ids_identify_the_same_administrator() {
        assertThat(AccessStore.read(server.tree()).isAdministrator(LEGACY)).isTrue();
        assertThat(LinkedIdentities.from(server.tree()).areSame(LEGACY, "admin key"))
                .isTrue();
    }
}
