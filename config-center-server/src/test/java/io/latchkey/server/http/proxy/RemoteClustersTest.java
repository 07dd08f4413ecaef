package io.latchkey.server.http.proxy;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Ports;
import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.settings.Settings;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A cluster with users, and another cluster that proxies requests to it. */
class RemoteClustersTest extends AuthenticatedServerTestBase {
    private static final String REMOTE = "/api/v1/clusters/staging/";

    private HttpTestServer home;

    @BeforeEach
    void startHome() throws IOException {
        home = startProxyingServer(Map.of(
                "staging", "http://127.0.0.1:" + server.port(), "gone", "http://127.0.0.1:" + Ports.free() + "/ui"));
    }

    private static HttpTestServer startProxyingServer(Map<String, String> addresses) {
        String clusters = addresses.entrySet().stream().map(String::valueOf).collect(Collectors.joining(","));
        return new HttpTestServer(Map.of(Settings.HTTP_OTHER_CLUSTERS, clusters));
    }

    @AfterEach
    void stopHome() {
        home.close();
    }

    private HttpResponse<String> getLocal(String path, String header, String value) {
        return home.send(home.request(path).header(header, value));
    }

    private String signedIn(String name) {
        HttpResponse<String> signIn =
                home.post(REMOTE + "sign-in", new JsonObject().put("user", name).put("password", PASSWORD));
        assertThat(signIn.statusCode()).as(signIn.body()).isEqualTo(200);
        String cookie = signIn.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie)
                .startsWith("latchkey-session-staging=")
                .contains("HTTPOnly", "SameSite=Strict", "Max-Age=")
                .as("without Path, browsers send the cookie only under this cluster's prefix")
                .doesNotContain("Path=");
        return cookies(signIn);
    }

    private static String cookies(HttpResponse<String> signIn) {
        return signIn.headers().allValues("Set-Cookie").stream()
                .map(cookie -> cookie.substring(0, cookie.indexOf(';')))
                .collect(Collectors.joining("; "));
    }

    @Test
    void proxied_requests_use_the_remote_clusters_sign_in_and_permissions() {
        createUserWithRules("eve", "read orders/", "write orders/");
        assertThat(json(home.get("/api/v1/clusters")).getJsonArray("clusters"))
                .extracting(one -> ((JsonObject) one).getString("name"))
                .containsExactly("gone", "staging");
        HttpResponse<String> anonymous = home.get(REMOTE + "namespaces");
        assertThat(anonymous.statusCode()).isEqualTo(401);
        assertThat(json(anonymous).getString("type")).isEqualTo("urn:latchkey:problem:sign-in-there");

        String cookie = signedIn("eve");
        assertThat(json(getLocal(REMOTE + "me", "Cookie", cookie)).getString("name"))
                .isEqualTo("eve");
        assertThat(getLocal(REMOTE + "namespaces", "Cookie", cookie).body())
                .contains("orders")
                .doesNotContain("billing");
        JsonObject change = new JsonObject().put("key", "pool.max").put("value", "19");
        JsonObject release = new JsonObject().put("changes", new JsonArray().add(change));
        HttpResponse<String> published = home.post(REMOTE + "namespaces/orders/releases", release, "Cookie", cookie);
        assertThat(published.statusCode()).as(published.body()).isEqualTo(201);
        HttpResponse<String> seen = getLocal(REMOTE + "namespaces/orders/keys/pool.max", "Cookie", cookie);
        assertThat(seen.headers().firstValue("ETag")).isPresent();
        assertThat(json(seen).getString("value")).isEqualTo("19");
        assertThat(json(seen).getString("author")).isEqualTo("eve");
        assertThat(home.post(REMOTE + "namespaces/billing/releases", release, "Cookie", cookie)
                        .statusCode())
                .isEqualTo(403);

        assertThat(home.post(REMOTE + "sign-out", new JsonObject(), "Cookie", cookie)
                        .headers()
                        .firstValue("Set-Cookie")
                        .orElseThrow())
                .contains("latchkey-session-staging=;", "Max-Age=0");
        assertThat(getLocal(REMOTE + "namespaces", "Cookie", cookie).statusCode())
                .isEqualTo(401);
    }

    @Test
    void remote_session_is_not_used_for_another_local_user() {
        JsonObject administrator = new JsonObject().put("password", PASSWORD).put("roles", List.of("admin"));
        String uma = basic("uma", PASSWORD);
        HttpRequest.BodyPublisher body = BodyPublishers.ofString(administrator.encode());
        home.send(home.request("/api/v1/access/users/uma")
                .header("Content-Type", "application/json")
                .PUT(body));
        home.send(home.request("/api/v1/access/users/val")
                .headers("Content-Type", "application/json", "Authorization", uma)
                .PUT(body));
        JsonObject ann = new JsonObject().put("user", "ann").put("password", PASSWORD);
        String cookies = cookies(home.post(REMOTE + "sign-in", ann, "Authorization", uma));
        Function<String, HttpResponse<String>> readAs = authorization -> home.send(
                home.request(REMOTE + "namespaces").headers("Cookie", cookies, "Authorization", authorization));

        assertThat(readAs.apply(uma).statusCode()).isEqualTo(200);
        assertThat(json(readAs.apply(basic("val", PASSWORD))).getString("type"))
                .isEqualTo("urn:latchkey:problem:sign-in-there");
    }

    @Test
    void remote_session_without_its_owner_is_not_used() {
        String cookies = signedIn("ann");
        String session = cookies.substring(0, cookies.indexOf(';'));

        assertThat(getLocal(REMOTE + "namespaces", "Cookie", session).statusCode())
                .isEqualTo(401);
    }

    @Test
    void local_credentials_are_never_forwarded_to_the_remote_cluster() {
        String session = signedIn("ann").replace("latchkey-session-staging", "latchkey-session");
        assertThat(getLocal(REMOTE + "namespaces", "Cookie", session).statusCode())
                .isEqualTo(401);
        assertThat(getLocal(REMOTE + "namespaces", "Authorization", admin).statusCode())
                .isEqualTo(401);
        JsonObject requestBody = new JsonObject().put("name", "page").put("roles", new JsonArray().add("viewer"));
        String token = json(post("/api/v1/access/tokens", requestBody, admin)).getString("token");
        assertThat(getLocal(REMOTE + "namespaces", "Latchkey-Cluster-Token", token)
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    void listing_remote_clusters_requires_authentication() {
        assertThat(call(HttpMethod.GET, "/api/v1/clusters", "").statusCode()).isEqualTo(401);
    }

    @Test
    void only_allowlisted_operations_and_configured_clusters_are_proxied() {
        for (String operation : List.of(
                "access/users",
                "cluster",
                "namespacesx",
                "namespaces/orders/events",
                "namespaces/%2e%2e/access/users",
                "namespaces/../../v1/access/users",
                "namespaces/a%2f..%2f..%2fcluster")) {
            HttpResponse<String> rejected = getLocal(REMOTE + operation, "Cookie", signedIn("ann"));
            assertThat(rejected.statusCode()).as(operation + rejected.body()).isIn(400, 404);
        }
        assertThat(json(home.get("/api/v1/clusters/production/namespaces")).getString("detail"))
                .contains("'production'", "[gone, staging]");
    }

    @Test
    void unreachable_remote_cluster_gets_502_with_its_name() {
        HttpResponse<String> response = home.get("/api/v1/clusters/gone/namespaces");
        assertProblem(response, 502, "cluster-unreachable", "http.otherClusters");
        assertThat(json(response).getString("cluster")).isEqualTo("gone");
    }
}
