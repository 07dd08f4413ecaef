package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.server.settings.Settings;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster with users, and one beside it that passes requests on to it. */
class RemoteClustersTest extends AuthenticatedServerTestBase {
    private static final String THERE = "/api/v1/clusters/staging/";

    private HttpTestServer home;

    @BeforeEach
    void startHome() throws IOException {
        home = beside(Map.of(
                "staging", "http://127.0.0.1:" + server.port(), "gone", "http://127.0.0.1:" + Ports.free() + "/ui"));
    }

    private static HttpTestServer beside(Map<String, String> addresses) {
        String clusters = addresses.entrySet().stream().map(String::valueOf).collect(Collectors.joining(","));
        return new HttpTestServer(Map.of(Settings.HTTP_OTHER_CLUSTERS, clusters));
    }

    @AfterEach
    void stopHome() {
        home.close();
    }

    private HttpResponse<String> getHere(String path, String header, String value) {
        return home.send(home.request(path).header(header, value));
    }

    private String signedIn(String name) {
        HttpResponse<String> entered =
                home.post(THERE + "sign-in", new JsonObject().put("user", name).put("password", PASSWORD));
        assertThat(entered.statusCode()).as(entered.body()).isEqualTo(200);
        String cookie = entered.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie)
                .startsWith("latchkey-session-staging=")
                .contains("HTTPOnly", "SameSite=Strict", "Max-Age=")
                .as("browsers then send it to what is below this cluster's name alone")
                .doesNotContain("Path=");
        return cookie.substring(0, cookie.indexOf(';'));
    }

    @Test
    void who_signs_in_there_has_his_own_rights_there() {
        somebody("eve", "read orders/", "write orders/");
        assertThat(json(home.get("/api/v1/clusters")).getJsonArray("clusters"))
                .extracting(one -> ((JsonObject) one).getString("name"))
                .containsExactly("gone", "staging");
        HttpResponse<String> stranger = home.get(THERE + "namespaces");
        assertThat(stranger.statusCode()).isEqualTo(401);
        assertThat(json(stranger).getString("type")).isEqualTo("urn:latchkey:problem:sign-in-there");

        String cookie = signedIn("eve");
        assertThat(json(getHere(THERE + "me", "Cookie", cookie)).getString("name"))
                .isEqualTo("eve");
        assertThat(getHere(THERE + "namespaces", "Cookie", cookie).body())
                .contains("orders")
                .doesNotContain("billing");
        JsonObject change = new JsonObject().put("key", "pool.max").put("value", "19");
        JsonObject release = new JsonObject().put("changes", new JsonArray().add(change));
        HttpResponse<String> published = home.post(THERE + "namespaces/orders/releases", release, "Cookie", cookie);
        assertThat(published.statusCode()).as(published.body()).isEqualTo(201);
        HttpResponse<String> seen = getHere(THERE + "namespaces/orders/keys/pool.max", "Cookie", cookie);
        assertThat(seen.headers().firstValue("ETag")).isPresent();
        assertThat(json(seen).getString("value")).isEqualTo("19");
        assertThat(json(seen).getString("author")).isEqualTo("eve");
        assertThat(home.post(THERE + "namespaces/billing/releases", release, "Cookie", cookie)
                        .statusCode())
                .isEqualTo(403);

        assertThat(home.post(THERE + "sign-out", new JsonObject(), "Cookie", cookie)
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .contains("latchkey-session-staging=;", "Max-Age=0");
        assertThat(getHere(THERE + "namespaces", "Cookie", cookie).statusCode()).isEqualTo(401);
    }

    @Test
    void what_proves_somebody_here_never_goes_there() {
        String session = signedIn("ann").replace("latchkey-session-staging", "latchkey-session");
        assertThat(getHere(THERE + "namespaces", "Cookie", session).statusCode())
                .isEqualTo(401);
        assertThat(getHere(THERE + "namespaces", "Authorization", admin).statusCode())
                .isEqualTo(401);
        JsonObject wish = new JsonObject().put("name", "page").put("roles", new JsonArray().add("viewer"));
        String token = json(post("/api/v1/access/tokens", wish, admin)).getString("token");
        assertThat(getHere(THERE + "namespaces", "Latchkey-Cluster-Token", token)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void only_who_has_signed_in_here_gets_there() {
        assertThat(call(HttpMethod.GET, "/api/v1/clusters", "").statusCode()).isEqualTo(401);
    }

    @Test
    void nothing_else_is_asked_there() {
        for (String operation : List.of(
                "access/users",
                "cluster",
                "namespacesx",
                "namespaces/orders/events",
                "namespaces/%2e%2e/access/users",
                "namespaces/../../v1/access/users",
                "namespaces/a%2f..%2f..%2fcluster")) {
            HttpResponse<String> refused = getHere(THERE + operation, "Cookie", signedIn("ann"));
            assertThat(refused.statusCode()).as(operation + refused.body()).isIn(400, 404);
        }
        assertThat(json(home.get("/api/v1/clusters/production/namespaces")).getString("detail"))
                .contains("'production'", "[gone, staging]");
    }

    @Test
    void a_cluster_that_does_not_answer_is_named() {
        HttpResponse<String> answer = home.get("/api/v1/clusters/gone/namespaces");
        assertThat(answer.statusCode()).isEqualTo(502);
        assertThat(json(answer).getString("title")).isEqualTo("No response from gone");
        assertThat(json(answer).getString("detail")).contains("is not responding", "http.otherClusters");
    }
}
