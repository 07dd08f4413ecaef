package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks every HTTP endpoint, for each kind of caller, against openapi.yaml. */
@Tag("access-28")
class HttpPermissionsTest extends AuthenticatedServerTestBase {
    private static final String API = "/api/v1";
    private static final String ADMIN_ROLE = "admin";
    /** Data that the other team must not see. */
    private static final List<String> OURS = List.of("pool.max", "orders/17", "secret-url");

    private static final Map<String, String> QUERIES = Map.of(
            "/elections/campaign", "?election=orders/17",
            "/elections/resign", "?election=orders/17",
            "/namespaces/{namespace}/value", "?key=pool.max",
            "/namespaces/{namespace}/history", "?key=pool.max",
            "/namespaces/{namespace}/rollback", "?key=pool.max",
            "/locks/acquire", "?lock=orders/17",
            "/locks/release", "?lock=orders/17",
            "/access/explain", "?verb=read&target=billing",
            "PUT /tree", "?path=/app/x",
            "DELETE /tree", "?path=/app/x");

    private static final Map<String, JsonObject> BODIES = Map.of(
            "POST /locks/forced-releases",
            new JsonObject()
                    .put("path", "/locks/orders/17")
                    .put("entry", "x")
                    .put("token", "1")
                    .put("reason", "to see"),
            "POST /namespaces/{namespace}/delivery",
            JsonObject.of("keys", JsonArray.of("pool.max")),
            "POST /locks/clear",
            JsonObject.of("prefix", "orders/17", "reason", "to see"),
            "POST /memory/free",
            new JsonObject().put("namespace", "orders").put("dryRun", true),
            "POST /tree/copy",
            new JsonObject().put("from", "/app/x").put("to", "/app/y"));

    /** @param rules the permission rules of the caller's role */
    private record TestCaller(String name, String authorization, List<String> rules) {}

    /** A response. The body of an event stream is omitted. */
    private record Response(int status, String body) {}

    @Test
    void each_endpoint_requires_the_documented_permission() throws Exception {
        server.clientPort(); // some metrics come from the client port
        TreeSet<String> described = new TreeSet<>();
        List<TestCaller> unauthenticated = List.of(
                new TestCaller("nobody", "", List.of()),
                new TestCaller("who was revoked", "Bearer " + revoked(), List.of()));
        TestCaller viewer = caller("viewer", "read config:", "read lock:", "read path:/", "read server");
        TestCaller other = caller("other", "read billing/", "write billing/", "administer billing/", "lock billing/");
        for (EndpointPermissions.Group group : EndpointPermissions.read()) {
            TestCaller permitted = group.rule().equals(ADMIN_ROLE)
                    ? new TestCaller("an administrator", admin, List.of(ADMIN_ROLE))
                    : caller("right", group.rule().isEmpty() ? "read path:/none" : group.rule());
            boolean forViewers = group.rule().isEmpty() || viewer.rules().contains(reading(group.rule()));
            for (String request : group.requests()) {
                described.add(request);
                for (TestCaller anonymous : unauthenticated) {
                    assertThat(send(request, anonymous).status() == 401)
                            .as("%s by %s", request, anonymous.name())
                            .isEqualTo(group.signedIn());
                }
                assertThat(send(request, permitted).status())
                        .as("%s by a caller with %s", request, group.rule())
                        .isNotIn(401, 403, 500);
                assertThat(send(request, viewer).status() != 403)
                        .as("%s by a viewer", request)
                        .isEqualTo(forViewers);
                Response others = send(request, other);
                if (group.signedIn() && others.status() == 200) {
                    assertThat(others.body()).as("%s by another team", request).doesNotContain(OURS);
                }
            }
        }
        TreeSet<String> served = new TreeSet<>();
        ApiOperations.ALL.forEach(
                one -> served.add(one.method() + " " + one.template().replaceFirst("^" + API, "")));
        assertThat(described).isEqualTo(served);
    }

    /** Returns the viewer's rule that covers this rule. */
    private static String reading(String rule) {
        return rule.startsWith("read orders/") ? "read config:" : rule;
    }

    private String revoked() {
        JsonObject created = json(post(API + "/access/tokens", tokenRequest("gone", "viewer"), admin));
        assertThat(call(
                                HttpMethod.DELETE,
                                API + "/access/tokens/" + created.getString("id"),
                                "",
                                "Authorization",
                                admin)
                        .statusCode())
                .isEqualTo(204);
        return created.getString("token");
    }

    private static JsonObject tokenRequest(String name, String role) {
        return new JsonObject().put("name", name).put("roles", new JsonArray(List.of(role)));
    }

    private TestCaller caller(String name, String... rules) {
        JsonObject role = new JsonObject().put("rules", new JsonArray(List.of(rules)));
        assertThat(put(API + "/access/roles/of-" + name, role, admin).statusCode())
                .as("%s", (Object) rules)
                .isEqualTo(200);
        String token = json(post(API + "/access/tokens", tokenRequest(name, "of-" + name), admin))
                .getString("token");
        return new TestCaller(name, "Bearer " + token, List.of(rules));
    }

    private Response send(String request, TestCaller caller) throws IOException, InterruptedException {
        String method = request.substring(0, request.indexOf(' '));
        String template = request.substring(request.indexOf(' ') + 1);
        String path = template.replace("{namespace}", "orders")
                .replace("{key}", "pool.max")
                .replace("{lock}", "orders/17")
                .replace("{election}", "orders/17")
                .replace("{serverId}", "9")
                .replace("{command}", "ruok")
                .replaceAll("\\{\\w+}", "unknown");
        boolean api = ApiOperations.ALL.stream().anyMatch(one -> one.template().equals(API + template));
        HttpRequest.Builder builder = server.request(
                        (api ? API : "") + path + QUERIES.getOrDefault(request, QUERIES.getOrDefault(template, "")))
                .headers("Content-Type", "application/json", "Latchkey-Author", "ann")
                .method(
                        method,
                        BodyPublishers.ofString(
                                BODIES.getOrDefault(request, new JsonObject()).encode()));
        if (!caller.authorization().isEmpty()) {
            builder.header("Authorization", caller.authorization());
        }
        HttpResponse<InputStream> response = server.client().send(builder.build(), BodyHandlers.ofInputStream());
        try (InputStream body = response.body()) {
            boolean stream = template.endsWith("/events") && response.statusCode() == 200;
            return new Response(
                    response.statusCode(), stream ? "" : new String(body.readAllBytes(), StandardCharsets.UTF_8));
        }
    }
}
