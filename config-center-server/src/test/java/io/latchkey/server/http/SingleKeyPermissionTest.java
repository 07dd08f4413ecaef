package io.latchkey.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.server.http.support.Endpoint;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A user who may read one key learns nothing about other keys from any endpoint. */
class SingleKeyPermissionTest extends AuthenticatedServerTestBase {
    /** Appears in the names, values, comments, authors and labels of everything that the user may not read. */
    private static final String WORD = "zebra";

    private static final String ORDERS = "/api/v1/namespaces/orders";
    private static final Map<String, String> QUERIES =
            Map.of("search", "?q=e", "changes", "?after=0", "delivery", "?waitMs=0", "tree", "?path=/config/orders");

    private static String path(Endpoint endpoint, String key) {
        String path = endpoint.template()
                .replace("{namespace}", "orders")
                .replace("{key}", key)
                .replace("{command}", "stats")
                .replaceAll("\\{\\w+}", "1");
        return path + QUERIES.getOrDefault(path.substring(path.lastIndexOf('/') + 1), "");
    }

    private void fill() {
        for (String value : List.of("1", WORD)) {
            HttpResponse<String> published = call(
                    HttpMethod.PUT,
                    ORDERS + "/keys/vault/" + WORD,
                    value,
                    "Authorization",
                    admin,
                    "Latchkey-Comment",
                    WORD);
            assertThat(published.statusCode()).as(published.body()).isIn(200, 201);
        }
        JsonObject gray = new JsonObject("{\"percent\": 50, \"comment\": \"zebra\", \"labels\": {\"zone\": \"zebra\"},"
                + " \"changes\": [{\"key\": \"vault/zebra\", \"value\": \"zebra\"}]}");
        assertThat(post(ORDERS + "/gray", gray, admin).statusCode()).isEqualTo(201);
        assertThat(call(HttpMethod.PUT, ORDERS + "/drafts/vault/" + WORD, WORD, "Authorization", admin)
                        .statusCode())
                .isIn(200, 201);
    }

    @Test
    void subscription_receives_only_readable_keys_and_reloads_when_permissions_change() {
        String namespace = "/api/v1/namespaces/scoped";
        for (String key : List.of("open", "vault")) {
            call(HttpMethod.PUT, namespace + "/keys/" + key, key.equals("open") ? "1" : WORD, "Authorization", admin);
        }
        post(
                namespace + "/gray",
                new JsonObject("{\"instances\": [\"a\"], \"changes\": [{\"key\": \"new\", \"value\": \"zebra\"}]}"),
                admin);
        String reader = createUserWithRules("subscriber", "read scoped/open");
        JsonObject poll =
                new JsonObject().put("id", "subscriber").put("sequence", 1).put("instance", "a");
        String first = post(namespace + "/subscriptions", poll, reader).body();
        assertThat(first).contains("\"open\"").doesNotContain(WORD, "vault");
        assertThat(post(namespace + "/subscriptions", poll.copy().put("prefix", "vault"), reader)
                        .statusCode())
                .isEqualTo(403);

        put("/api/v1/access/roles/of-subscriber", new JsonObject("{\"rules\": [\"read scoped/\"]}"), admin);
        poll.put("sequence", 2).put("cursor", new JsonObject(first).getString("cursor"));
        assertThat(post(namespace + "/subscriptions", poll, reader).body()).contains("\"vault\"", "\"new\"");
    }

    @Test
    void no_get_endpoint_leaks_data_of_unreadable_keys() throws Exception {
        fill();
        String reader = createUserWithRules("reads-one", "read orders/pool.max");
        ClientOptions options = ClientOptions.builder("127.0.0.1:" + server.clientPort())
                .credentials("ann", PASSWORD)
                .application(WORD)
                .label("zone", WORD)
                .build();
        List<String> leaking = new ArrayList<>();
        try (ConfigClient client = ConfigClient.connect(options);
                ConfigView view = client.view("orders/vault").ready(Duration.ofMinutes(5))) {
            assertThat(view.keys()).containsExactly(WORD);
            assertThat(get(ORDERS + "/clients", admin).body()).contains(WORD);
            for (Endpoint endpoint : ApiOperations.ALL) {
                if (endpoint.method().equals(HttpMethod.GET)
                        && !endpoint.template().endsWith("/events")) {
                    String path = path(endpoint, "pool.max");
                    if (get(path, reader).body().contains(WORD)) {
                        leaking.add(path);
                    }
                }
            }
        }
        assertThat(leaking).isEmpty();
    }
}
