package io.latchkey.server.http.config;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Id;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A namespace is removed and restored together with its settings, drafts and gray releases. */
class NamespaceRemovalTest {
    private static final String API = "/api/v1/namespaces/";
    private static final String WITH_SETTINGS = "?withSettings=true";
    private static final Duration LONG = Duration.ofMinutes(5);

    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonObject ok(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body().isEmpty() ? new JsonObject() : json(response);
    }

    private static JsonObject get(String path) {
        return ok(server.get(API + path));
    }

    private static JsonObject putSettings(String namespace, String path, String body) {
        return ok(server.put(API + namespace + path, body, "Content-Type", "application/json"));
    }

    private static void populate(String namespace) {
        server.publish(namespace, "pool.max", "10");
        putSettings(namespace, "/settings", "{\"description\": \"ours\"}");
        putSettings(namespace, "/formats", "{\"check\": \"refuse\"}");
        ok(server.put(API + namespace + "/drafts/pool.max", "20"));
        ok(server.post(
                API + namespace + "/gray",
                new JsonObject(
                        "{\"changes\": [{\"key\": \"pool.max\", \"value\": \"50\"}], \"labels\": {\"zone\": \"a\"}}")));
    }

    private static String summary(String namespace) {
        return get(namespace + "/settings").getString("description") + " "
                + get(namespace + "/formats").getString("check") + " "
                + get(namespace + "/drafts").getJsonArray("drafts").size() + " "
                + get(namespace + "/gray").getJsonArray("gray").size();
    }

    private static void await(ConfigView view, String value) throws Exception {
        Waiting.until(
                "the value is " + value,
                () -> view.get("pool.max").orElse("gone").equals(value));
    }

    @Test
    void delete_and_restore_with_settings_includes_drafts_and_gray_releases() throws Exception {
        populate("shop");
        ClientOptions options = ClientOptions.builder("127.0.0.1:" + server.clientPort())
                .connectTimeout(LONG)
                .sessionTimeout(Duration.ofSeconds(40))
                .label("zone", "a")
                .build();
        try (ConfigClient client = ConfigClient.connect(options);
                ConfigView view = client.view("shop").ready(LONG)) {
            await(view, "50");
            assertThat(ok(server.delete(API + "shop" + WITH_SETTINGS + "&dryRun=true")))
                    .isEqualTo(new JsonObject(
                            "{\"name\": \"shop\", \"replacesEarlier\": false, \"drafts\": 1, \"gray\": 1}"));
            HttpResponse<String> early = server.delete(API + "shop" + WITH_SETTINGS);
            assertThat(early.statusCode()).isEqualTo(409);
            assertThat(early.body()).contains("contains key 'pool.max'");
            ok(server.delete(API + "shop/keys/pool.max"));
            assertThat(summary("shop")).isEqualTo("ours refuse 1 1");

            ok(server.delete(API + "shop" + WITH_SETTINGS));
            await(view, "gone");
            assertThat(server.get(API + "shop/settings").statusCode()).isEqualTo(404);
            server.publish("shop", "pool.max", "11");
            await(view, "11");
            assertThat(summary("shop"))
                    .as("a re-created namespace has default settings")
                    .isEqualTo(" warn 0 0");

            ok(server.put(API + "shop" + WITH_SETTINGS, ""));
            await(view, "50");
            assertThat(summary("shop")).isEqualTo("ours refuse 1 1");
            assertThat(server.tree().node("/latchkey/removed/shop")).isNull();
        }
    }

    @Test
    void restore_keeps_the_settings_of_a_recreated_namespace() {
        populate("bank");
        ok(server.delete(API + "bank/keys/pool.max"));
        ok(server.delete(API + "bank" + WITH_SETTINGS));
        ok(server.put(API + "bank", ""));
        putSettings("bank", "/settings", "{\"description\": \"theirs\"}");
        ok(server.put(API + "bank" + WITH_SETTINGS, ""));
        assertThat(summary("bank")).isEqualTo("theirs warn 1 1");
    }

    @Test
    void delete_without_with_settings_leaves_settings_drafts_and_gray_releases() {
        populate("old");
        ok(server.delete(API + "old/keys/pool.max"));
        ok(server.delete(API + "old"));
        ok(server.put(API + "old", ""));
        assertThat(summary("old")).isEqualTo("ours refuse 1 1");
        assertThat(server.delete(API + "old?dryRun=true").body()).contains("dryRun requires");
        assertThat(server.delete(API + "old?withSettings=1").body()).contains("true or false");
    }

    /** Keys inherit the namespace's ACL. */
    @Test
    void restored_namespace_keeps_its_acl() {
        List<Acl> acl = List.of(new Acl(Acl.ALL, new Id("ip", "127.0.0.1")));
        server.namespace("closed");
        server.submit(new Request.SetAcl("/config/closed", acl, Request.ANY_VERSION));
        ok(server.delete(API + "closed" + WITH_SETTINGS));
        ok(server.put(API + "closed" + WITH_SETTINGS, ""));
        server.publish("closed", "a", "1");
        assertThat(server.tree().node("/config/closed/a").acl()).isEqualTo(acl);
    }
}
