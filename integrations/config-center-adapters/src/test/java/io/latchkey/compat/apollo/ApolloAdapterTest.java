package io.latchkey.compat.apollo;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.compat.AdapterSettings;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the responses to Apollo clients, including the quirks of clients in other languages. */
class ApolloAdapterTest {
    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer(Map.of(AdapterSettings.ENABLED, "apollo"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonObject read(String path) {
        HttpResponse<String> response = server.get("/apollo/configs/" + path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return HttpTestServer.json(response);
    }

    private static JsonObject values(String path) {
        return read(path).getJsonObject("configurations");
    }

    /** @param known alternating namespace names and notification IDs */
    private static HttpResponse<String> poll(String application, Object... known) {
        JsonArray notifications = new JsonArray();
        for (int i = 0; i < known.length; i += 2) {
            notifications.add(new JsonObject().put("namespaceName", known[i]).put("notificationId", known[i + 1]));
        }
        return server.get("/apollo/notifications/v2?appId=" + application + "&cluster=default&notifications="
                + URLEncoder.encode(notifications.encode(), StandardCharsets.UTF_8));
    }

    private static JsonObject only(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        JsonArray all = new JsonArray(response.body());
        assertThat(all).as(response.body()).hasSize(1);
        return all.getJsonObject(0);
    }

    @Test
    void application_reads_its_namespace_its_files_and_shared_namespaces() {
        server.publish("shop", "pool.max", "20");
        server.publish("shop", "rules.json", "{\"a\": 1}");
        server.publish("shop", "db/url", "jdbc:h2");
        server.publish("shop", "db/more.yaml", "size: 3");
        server.publish("shop", "cache.properties", "ttl=5\n");
        server.publish("shop-east", "pool.max", "70");
        server.publish("common", "currency", "CNY");
        assertThat(values("shop/default/application").getMap())
                .containsEntry("pool.max", "20")
                .containsEntry("db.url", "jdbc:h2");
        assertThat(values("shop/default/application.properties").getString("pool.max"))
                .isEqualTo("20");
        assertThat(values("shop/default/rules.json").getString("content")).isEqualTo("{\"a\": 1}");
        assertThat(values("shop/default/db")).isEqualTo(new JsonObject("{\"url\": \"jdbc:h2\", \"size\": \"3\"}"));
        assertThat(values("shop/default/cache").getString("ttl")).isEqualTo("5");
        assertThat(values("shop/default/common").getString("currency")).isEqualTo("CNY");
        assertThat(values("shop/east/application").getString("pool.max")).isEqualTo("70");
        assertThat(values("shop/east/rules.json").getString("content")).isEqualTo("{\"a\": 1}");
        assertThat(values("shop/default/application?dataCenter=east&").getString("pool.max"))
                .isEqualTo("70");
        assertThat(server.get("/apollo/configs/shop/default/nothing").statusCode())
                .isEqualTo(404);
        assertThat(server.get("/apollo/configs/none/default/application").statusCode())
                .isEqualTo(404);
        assertThat(HttpTestServer.json(server.get("/apollo/configfiles/json/shop/default/common?&ip=10.0.0.1"))
                        .getString("currency"))
                .isEqualTo("CNY");
    }

    @Test
    void application_values_override_shared_ones_and_names_ignore_case() {
        server.publish("source", "url", "jdbc:shared");
        server.publish("source", "user", "reader");
        server.publish("laid", "source/url", "jdbc:own");
        assertThat(values("laid/default/SOURCE"))
                .isEqualTo(new JsonObject("{\"url\": \"jdbc:own\", \"user\": \"reader\"}"));
        assertThat(values("laid/default/Application").getString("source.url")).isEqualTo("jdbc:own");
    }

    @Test
    void namespaces_of_one_application_are_isolated_from_each_other() {
        server.publish("apart", "db.url", "main");
        server.publish("apart+db", "url", "reports");
        server.publish("apart+rules.yaml", "rules.yaml", "db.url: file");
        server.publish("apart+db", "application.properties", "routes[/a/**]=a\n");
        server.publish("apart+db", "routes%5Bb%5D", "b");
        assertThat(values("apart/default/application")).isEqualTo(new JsonObject("{\"db.url\": \"main\"}"));
        assertThat(values("apart/default/DB"))
                .isEqualTo(new JsonObject("{\"url\": \"reports\", \"routes[/a/**]\": \"a\", \"routes[b]\": \"b\"}"));
        assertThat(values("apart/east/rules.yaml").getString("content")).isEqualTo("db.url: file");

        long known = only(poll("apart", "db", -1)).getLong("notificationId");
        CompletableFuture<HttpResponse<String>> waiting = CompletableFuture.supplyAsync(
                () -> poll("apart", "db", known, "new", 1L), task -> new Thread(task).start());
        server.publish("apart", "x", "1");
        server.publish("apart+new", "x", "1");
        assertThat(only(waiting.join()).getString("namespaceName")).isEqualTo("new");
        server.delete("/api/v1/namespaces/apart%2Bnew/keys/x");
        assertThat(values("apart/default/new")).isEmpty();
    }

    @Test
    void a_shared_namespace_can_be_a_file() {
        server.publish("limits.json", "limits.json", "{}");
        assertThat(values("any/default/limits.json").getString("content")).isEqualTo("{}");
    }

    @Test
    void deleting_the_last_key_serves_an_empty_namespace_instead_of_404() {
        server.publish("emptied", "discount", "50");
        server.publish("emptied", "rules/max", "50");
        server.delete("/api/v1/namespaces/emptied/keys/discount");
        server.delete("/api/v1/namespaces/emptied/keys/rules%2Fmax");
        assertThat(values("emptied/default/application")).isEmpty();
        assertThat(values("emptied/default/rules")).isEmpty();
        assertThat(server.get("/apollo/configs/emptied/default/never").statusCode())
                .isEqualTo(404);
    }

    @Test
    void current_release_key_returns_304() {
        server.publish("same", "x", "1");
        String releaseKey = read("same/default/application").getString("releaseKey");
        String again = "/apollo/configs/same/default/application?messages=%7B%7D&releaseKey=" + releaseKey;
        assertThat(server.get(again).statusCode()).isEqualTo(304);
        server.publish("same", "x", "2");
        assertThat(server.get(again).statusCode()).isEqualTo(200);
    }

    @Test
    void long_poll_returns_only_the_changed_namespaces() {
        server.publish("held", "x", "1");
        server.publish("held", "rules.yaml", "a: 1");
        server.publish("public", "y", "1");
        JsonObject first = only(poll("held", "application", -1));
        long all = first.getLong("notificationId");
        assertThat(first.getJsonObject("messages").getJsonObject("details").getLong("held+default+application"))
                .isEqualTo(all)
                .isPositive();
        assertThat(only(poll("held", "application", 0)).getLong("notificationId"))
                .as("the initial poll of the Node.js client")
                .isEqualTo(all);
        long file = only(poll("held", "rules.yaml", -1)).getLong("notificationId");
        long common = only(poll("held", "public", -1)).getLong("notificationId");
        CompletableFuture<HttpResponse<String>> waiting = CompletableFuture.supplyAsync(
                () -> poll("held", "rules.yaml", file, "public", common), task -> new Thread(task).start());
        server.publish("held", "x", "2");
        server.publish("public", "y", "2");
        HttpResponse<String> response = waiting.join();
        assertThat(only(response).getString("namespaceName")).isEqualTo("public");
        assertThat(response.headers().firstValue("content-length"))
                .as("the response starts only when complete, so a proxy can fail over until then")
                .isPresent();
        assertThat(only(poll("held", "application", all, "rules.yaml", file)).getString("namespaceName"))
                .isEqualTo("application");
        assertThat(only(poll("held", "rules.yaml", Long.MAX_VALUE)).getLong("notificationId"))
                .as("a notification ID from another cluster is reset")
                .isLessThan(Long.MAX_VALUE);
    }

    @Test
    void long_poll_returns_when_a_missing_namespace_is_created() {
        CompletableFuture<HttpResponse<String>> waiting =
                CompletableFuture.supplyAsync(() -> poll("later", "application", -1), task -> new Thread(task).start());
        server.publish("later", "x", "1");
        assertThat(only(waiting.join()).getLong("notificationId")).isPositive();
    }

    @Test
    void never_modified_namespace_has_a_positive_notification_id() {
        server.namespace("untouched");
        assertThat(only(poll("untouched", "application", 0)).getLong("notificationId"))
                .as("the Node.js client reads only after a notification")
                .isPositive();
    }

    @Test
    void key_deletion_and_gray_release_notify_long_polls() {
        server.publish("gone", "db/url", "1");
        server.publish("gone", "x", "1");
        long known = only(poll("gone", "db", -1)).getLong("notificationId");
        server.delete("/api/v1/namespaces/gone/keys/db%2Furl");
        long now = only(poll("gone", "db", known)).getLong("notificationId");
        assertThat(now).isGreaterThan(known);
        assertThat(values("gone/default/db")).isEmpty();

        JsonObject release = new JsonObject("""
                {"addresses": ["10.1.0.0/16"], "changes": [{"key": "x", "value": "2"}]}""");
        assertThat(server.post("/api/v1/namespaces/gone/gray", release).statusCode())
                .isEqualTo(201);
        assertThat(only(poll("gone", "application", now)).getLong("notificationId"))
                .isGreaterThan(now);
        assertThat(values("gone/default/application?ip=10.1.2.3").getString("x"))
                .isEqualTo("2");
        assertThat(values("gone/default/application?ip=10.2.2.3").getString("x"))
                .isEqualTo("1");
        JsonObject labelled = new JsonObject("""
                {"labels": {"label": "try"}, "changes": [{"key": "x", "value": "3"}]}""");
        assertThat(server.post("/api/v1/namespaces/gone/gray", labelled).statusCode())
                .isEqualTo(201);
        assertThat(values("gone/default/application?label=try").getString("x")).isEqualTo("3");
    }

    @Test
    @Tag("e2e")
    void rollout_reaches_only_clients_that_long_poll() throws Exception {
        server.publish("rolled", "x", "1");
        JsonObject rollout = new JsonObject("""
                {"steps": ["all"], "holdMs": 3600000, "allowUnverified": true, "changes": [{"key": "x", "value": "2"}]}""");
        assertThat(server.post("/api/v1/namespaces/rolled/rollouts", rollout).statusCode())
                .isEqualTo(201);
        only(poll("rolled", "application", -1));

        Waiting.until(
                "the listening client has the value",
                () -> values("rolled/default/application").getString("x").equals("2"));
        for (int i = 0; i < 2; i++) {
            assertThat(values("rolled/default/application?ip=10.0.0.7").getString("x"))
                    .isEqualTo("1");
        }
    }

    @Test
    void delivery_status_lists_only_clients_that_long_poll() {
        server.publish("told", "x", "1");
        read("told/default/application?ip=10.0.0.8");
        server.get("/apollo/notifications/v2?appId=told&cluster=default&ip=10.0.0.7&notifications="
                + URLEncoder.encode(
                        "[{\"namespaceName\": \"application\", \"notificationId\": -1}]", StandardCharsets.UTF_8));
        read("told/default/application?ip=10.0.0.7");
        JsonObject delivery = HttpTestServer.json(server.get("/api/v1/namespaces/told/delivery"));
        assertThat(delivery.getInteger("applied")).isEqualTo(1);
        assertThat(delivery.getJsonArray("clients").getJsonObject(0).getString("address"))
                .isEqualTo("10.0.0.7");
    }

    @Test
    void delivery_status_follows_a_client_whose_long_polls_omit_its_label() {
        server.publish("labelled", "x", "1");
        only(poll("labelled", "application", -1));
        read("labelled/default/application?label=try");
        assertThat(states("labelled")).containsExactly("applied");

        server.post("/api/v1/namespaces/labelled/gray", new JsonObject("""
                {"labels": {"label": "try"}, "changes": [{"key": "x", "value": "2"}]}"""));
        read("labelled/default/application?label=try");
        only(poll("labelled", "application", -1));
        assertThat(states("labelled")).containsExactly("gray");

        read("labelled/default/application"); // It has restarted without the label.
        assertThat(states("labelled")).containsExactly("applied");
    }

    private static List<String> states(String namespace) {
        return HttpTestServer.json(server.get("/api/v1/namespaces/" + namespace + "/delivery"))
                .getJsonArray("clients")
                .stream()
                .map(client -> ((JsonObject) client).getString("state"))
                .toList();
    }

    @Test
    void service_discovery_returns_the_host_that_the_client_used() {
        HttpResponse<String> response = server.get("/apollo/services/config?appId=shop&ip=10.0.0.1");
        assertThat(new JsonArray(response.body()).getJsonObject(0).getString("homepageUrl"))
                .isEqualTo("http://127.0.0.1:" + server.port() + "/apollo/");
    }

    @Test
    void wrong_base_path_returns_404_with_the_correct_url() {
        for (String path : List.of("/services/config?appId=shop", "/apollo/apollo/configs/shop/default/application")) {
            HttpResponse<String> response = server.get(path);
            assertThat(response.statusCode()).isEqualTo(404);
            assertThat(response.body()).contains("apollo.meta=http://127.0.0.1:" + server.port() + "/apollo");
        }
        assertThat(server.get("/nacos/v1/cs/configs?dataId=a&group=b").body()).contains("http.adapters: [nacos]");
        // The login is the only HTTP request of a gRPC client.
        assertThat(server.post("/nacos/v1/auth/users/login", new JsonObject()).body())
                .contains("http.adapters: [nacos]");
        assertThat(server.get("/nothing").body()).contains("/openapi.yaml");
    }

    @Test
    void the_order_of_a_file_is_kept_and_a_new_order_is_a_new_release() {
        server.publish("ordered", "application.properties", "rules[/**]=user\nrules[/login]=open");
        String path = "/apollo/configs/ordered/default/application";
        String releaseKey = HttpTestServer.json(server.get(path)).getString("releaseKey");
        String rules = "rules[/login]=open\nrules[/**]=user\n";
        server.publish("ordered", "application.properties", rules);
        assertThat(server.get(path).body())
                .containsSubsequence("[/login]", "[/**]")
                .doesNotContain(releaseKey);
        assertThat(server.get("/apollo/configfiles/ordered/default/application").body())
                .isEqualTo(rules);
    }

    @Test
    void configfiles_endpoints_serve_properties_text_and_raw_documents() {
        server.publish("texts", "a.b", "1=\u4f60");
        server.publish("texts", "rules.json", "{\"a\": 1}");
        server.publish("texts+db", "url", "x");
        server.publish("texts+db", "max", "3");
        assertThat(server.get("/apollo/configfiles/texts/default/db?ip=10.0.0.1")
                        .body())
                .isEqualTo("max=3\nurl=x\n");
        assertThat(server.get("/apollo/configfiles/raw/texts/default/application")
                        .body())
                .contains("a.b=1\\=\u4f60\n");
        HttpResponse<String> document = server.get("/apollo/configfiles/raw/texts/default/rules.json");
        assertThat(document.body()).isEqualTo("{\"a\": 1}");
        assertThat(document.headers().firstValue("content-type")).hasValue("application/json;charset=UTF-8");
        assertThat(server.get("/apollo/configfiles/raw/texts/default/none").statusCode())
                .isEqualTo(404);
    }

    @Test
    void malformed_notification_request_is_rejected_with_400() {
        assertThat(server.get("/apollo/notifications/v2?appId=x&notifications=x")
                        .body())
                .contains("notificationId");
        assertThat(server.get("/apollo/notifications/v2?notifications=%5B%5D").statusCode())
                .isEqualTo(400);
        assertThat(server.get("/apollo/notifications/v2?appId=x&notifications=%5B1%5D")
                        .statusCode())
                .isEqualTo(400);
    }
}
