package io.latchkey.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What clients see after keys or namespaces were deleted, and then purged or restored. */
class DeletedNamespaceTest {
    private static final String SHOP = "namespaces/shop";

    private final EmbeddedNodes nodes = EmbeddedNodes.standalone();
    private final ApiUser admin = new ApiUser(nodes, "admin");

    @BeforeEach
    void start() throws Exception {
        nodes.start(1, Map.of(Settings.HTTP_ADMIN_KEY, ApiUser.ADMIN_KEY));
        nodes.awaitAll();
    }

    @AfterEach
    void stop() throws Exception {
        nodes.close();
    }

    private void purge() {
        admin.ok("POST", "memory/free", "{\"namespace\":\"shop\"}");
    }

    @Test
    void release_from_before_a_purge_does_not_resolve_to_reused_key_versions() {
        admin.ok("PUT", SHOP + "/keys/a", "old-1");
        admin.ok("PUT", SHOP + "/keys/a", "old-2");
        admin.ok("DELETE", SHOP + "/keys/a", "");
        purge();
        assertThat(admin.ok("PUT", SHOP + "/keys/a", "new-1").getInteger("version"))
                .isEqualTo(1);
        admin.ok("PUT", SHOP + "/keys/a", "new-2");

        assertThat(admin.get(SHOP + "/releases/2").encode()).doesNotContain("new-");
        assertThat(admin.send("POST", SHOP + "/releases/2/undo", "{\"force\":true}")
                        .statusCode())
                .isBetween(400, 499);
        assertThat(admin.get(SHOP + "/keys/a").getString("value")).isEqualTo("new-2");
    }

    @Test
    void a_subscriber_that_missed_a_deletion_and_purge_reloads_the_namespace() {
        admin.ok("PUT", SHOP + "/keys/a", "1");
        String cursor = poll(1, "").getString("cursor");
        admin.ok("DELETE", SHOP + "/keys/a", "");
        admin.ok("DELETE", SHOP, "");
        purge();
        admin.ok("PUT", SHOP + "/keys/b", "2");

        JsonObject update = poll(2, cursor);
        assertThat(update.getBoolean("reset")).as(update.encode()).isTrue();
        assertThat(update.getJsonArray("changes").stream().map(change -> ((JsonObject) change).getString("key")))
                .containsExactly("b");
    }

    private JsonObject poll(int sequence, String cursor) {
        JsonObject body = JsonObject.of(
                "id", "subscriber-of-shop", "sequence", sequence, "instance", "shop-1", "cursor", cursor, "waitMs", 0);
        return admin.ok("POST", SHOP + "/subscriptions", body.encode());
    }

    @Test
    void a_restore_leaves_an_invalid_gray_release_archived_and_restores_the_rest() {
        admin.ok("PUT", SHOP, "");
        admin.ok("POST", SHOP + "/gray", "{\"percent\":1,\"changes\":[{\"key\":\"a\",\"value\":\"not json\"}]}");
        admin.ok("PUT", SHOP + "/drafts/b", "1");
        admin.ok("PUT", SHOP + "/formats", "{\"check\":\"refuse\",\"keys\":{\"a\":{\"format\":\"json\"}}}");
        admin.ok("DELETE", SHOP + "?withSettings=true", "");

        assertThat(admin.ok("PUT", SHOP + "?withSettings=true", "").getJsonArray("warnings"))
                .hasSize(1);
        assertThat(admin.get(SHOP + "/gray").getJsonArray("gray")).isEmpty();
        assertThat(admin.get(SHOP + "/drafts").getJsonArray("drafts")).hasSize(1);
        assertThat(admin.get(SHOP + "/formats").getString("check")).isEqualTo("refuse");
    }
}
