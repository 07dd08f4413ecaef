package io.latchkey.server.http;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.support.Endpoint;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * No write overwrites a newer version unnoticed. Each write either accepts the version that its author has seen and
 * fails after a concurrent update, or cannot replace anything newer, for the reason that the table gives.
 */
class VersionChecksTest extends AuthenticatedServerTestBase {
    private static final String NS = "/api/v1/namespaces/{namespace}";
    private static final String API = "/api/v1/namespaces/seen/";

    /** The writes that carry no version, each with the reason. */
    private static final Map<String, String> EXEMPT = table("""
            PUT    /api/v1/namespaces/{namespace}                      makes it; one that is there stays as it is
            DELETE /api/v1/namespaces/{namespace}                      is refused while there are keys
            PUT    /api/v1/namespaces/{namespace}/editors/{key}        changes nothing that is kept
            DELETE /api/v1/namespaces/{namespace}/editors/{key}        changes nothing that is kept
            DELETE /api/v1/namespaces/{namespace}/gray/{number}        all have again what is published, whatever that is
            POST   /api/v1/namespaces/{namespace}/releases/{release}/undo  the release knows which versions it made
            POST   /api/v1/namespaces/{namespace}/property-changes     changes nothing
            POST   /api/v1/namespaces/{namespace}/delivery             changes nothing
            POST   /api/v1/namespaces/{namespace}/plan                 changes nothing
            POST   /api/v1/namespaces/{namespace}/plan/parts           changes nothing
            POST   /api/v1/namespaces/{namespace}/preflight            changes nothing
            POST   /api/v1/namespaces/{namespace}/values               changes nothing
            POST   /api/v1/namespaces/{namespace}/split                changes nothing
            POST   /api/v1/namespaces/{namespace}/join                 changes nothing
            POST   /api/v1/namespaces/{namespace}/subscriptions        changes nothing
            POST   /api/v1/access/sign-in                              changes nothing of others
            POST   /api/v1/access/sign-out                             changes nothing of others
            PUT    /api/v1/access/me/password                          names the old password
            DELETE /api/v1/access/roles/{role}                         is refused while somebody has the role
            POST   /api/v1/access/tokens                               makes a new one
            DELETE /api/v1/access/tokens/{token}                       applies to all of its secrets
            POST   /api/v1/access/tokens/{token}/rotate                a concurrent rotation's secret gets the overlap too
            DELETE /api/v1/access/tokens/{token}/overlap               applies to all previous secrets
            DELETE /api/v1/access/users/{user}                         whoever it is now is to go
            POST   /api/v1/access/users/{user}/sign-out                whoever it is now is to go
            POST   /api/v1/webhooks                                    creates a new one
            DELETE /api/v1/webhooks/{webhook}                          a webhook never changes
            POST   /api/v1/webhooks/{webhook}/test                     changes nothing
            POST   /api/v1/memory/free                                 purges history only
            DELETE /api/v1/sessions/{session}                          a session is never another one
            POST   /api/v1/cluster/backup                              records only the current time
            POST   /api/v1/cluster/leader                              names who is to lead, whoever does now
            POST   /api/v1/tree/copy                                   only to where nothing is
            PUT    /api/v1/clusters/{cluster}/{operation}              passes on what the other cluster asks for
            POST   /api/v1/clusters/{cluster}/{operation}              passes on what the other cluster asks for
            DELETE /api/v1/clusters/{cluster}/{operation}              passes on what the other cluster asks for
            """);

    private record StaleWrite(String carries, Supplier<HttpResponse<String>> change) {}

    private final Map<String, StaleWrite> staleWrites = new TreeMap<>();

    private static Map<String, String> table(String text) {
        return text.lines()
                .map(line -> line.split("\\s+", 3))
                .collect(Collectors.toMap(row -> row[0] + " " + row[1], row -> row[2], (a, b) -> a, TreeMap::new));
    }

    private HttpResponse<String> send(HttpMethod method, String path, JsonObject body, String... headers) {
        String[] all = new String[headers.length + 2];
        all[0] = "Authorization";
        all[1] = admin;
        System.arraycopy(headers, 0, all, 2, headers.length);
        return call(method, path, body.encode(), all);
    }

    private JsonObject done(HttpMethod method, String path, JsonObject body, String... headers) {
        HttpResponse<String> response = send(method, path, body, headers);
        assertThat(response.statusCode()).as(path + ": " + response.body()).isBetween(200, 204);
        return response.body().isEmpty() ? new JsonObject() : json(response);
    }

    private static JsonObject of(String name, Object value) {
        return new JsonObject().put(name, value);
    }

    /** Publishes versions 1 and 2 of a key, so that version 1 is stale. */
    private String raced(String key) {
        done(HttpMethod.PUT, API + "keys/" + key, of("v", 1));
        done(HttpMethod.PUT, API + "keys/" + key, of("v", 2));
        return key;
    }

    /** Saves versions 1 and 2 of a draft, so that version 1 is stale. */
    private String proposed(String key) {
        done(HttpMethod.PUT, API + "drafts/" + raced(key), of("v", 3));
        done(HttpMethod.PUT, API + "drafts/" + key, of("v", 4));
        return key;
    }

    private static JsonObject change(String key) {
        return of("key", key).put("value", "mine");
    }

    private int gray(String key) {
        JsonObject requestBody = of("percent", 10).put("changes", new JsonArray().add(change(key)));
        return done(HttpMethod.POST, API + "gray", requestBody).getInteger("number");
    }

    private void add(String method, String path, String carries, Supplier<HttpResponse<String>> change) {
        staleWrites.put(method + " " + path, new StaleWrite(carries, change));
    }

    private void keys() {
        String[] one = {"If-Match", "\"1\""};
        for (String template : new String[] {"/keys/{key}", "/value"}) {
            String at = template.startsWith("/k") ? "keys/" : "value?key=";
            add("PUT", NS + template, "If-Match", () -> send(HttpMethod.PUT, API + at + raced("put"), of("v", 3), one));
            add(
                    "DELETE",
                    NS + template,
                    "If-Match",
                    () -> send(HttpMethod.DELETE, API + at + raced("rm"), of("v", 3), one));
        }
        add(
                "POST",
                NS + "/rollback/{key}",
                "If-Match",
                () -> send(HttpMethod.POST, API + "rollback/" + raced("back"), of("version", 1), one));
        add(
                "POST",
                NS + "/rollback",
                "If-Match",
                () -> send(HttpMethod.POST, API + "rollback?key=" + raced("back"), of("version", 1), one));
        add("POST", NS + "/releases", "ifVersion, or the versions of drafts", () -> {
            JsonObject seen = of("key", proposed("draft")).put("version", 1);
            assertThat(send(HttpMethod.POST, API + "releases", of("drafts", new JsonArray().add(seen)))
                            .statusCode())
                    .isEqualTo(409);
            JsonObject change = change(raced("several")).put("ifVersion", 1);
            return send(HttpMethod.POST, API + "releases", of("changes", new JsonArray().add(change)));
        });
    }

    private void namespaceResources() {
        String[] one = {"If-Match", "\"1\""};
        add(
                "PUT",
                NS + "/drafts/{key}",
                "If-Match",
                () -> send(HttpMethod.PUT, API + "drafts/" + proposed("a"), of("v", 5), one));
        add(
                "DELETE",
                NS + "/drafts/{key}",
                "If-Match",
                () -> send(HttpMethod.DELETE, API + "drafts/" + proposed("b"), of("v", 5), one));
        add("POST", NS + "/approvals", "the versions of the drafts", () -> {
            JsonObject seen = of("key", proposed("c")).put("version", 1);
            return send(HttpMethod.POST, API + "approvals", of("drafts", new JsonArray().add(seen)));
        });
        add("POST", NS + "/declines", "the versions of the drafts", () -> {
            JsonObject seen = of("key", proposed("d")).put("version", 1);
            return send(
                    HttpMethod.POST,
                    API + "declines",
                    of("drafts", new JsonArray().add(seen)).put("comment", "no"));
        });
        add("POST", NS + "/drafts", "versions", () -> {
            JsonObject body = of("changes", new JsonArray().add(change(proposed("e"))));
            return send(HttpMethod.POST, API + "drafts", body.put("versions", of("e", 1)));
        });
        add("POST", NS + "/gray", "ifVersion", () -> {
            JsonObject change = change(raced("first")).put("ifVersion", 1);
            return send(HttpMethod.POST, API + "gray", of("percent", 10).put("changes", new JsonArray().add(change)));
        });
        add("PUT", NS + "/gray/{number}", "version", () -> {
            int number = gray(raced("wider"));
            done(HttpMethod.PUT, API + "gray/" + number, of("percent", 5));
            return send(
                    HttpMethod.PUT, API + "gray/" + number, of("percent", 50).put("version", 1));
        });
        add("POST", NS + "/gray/{number}/promote", "versions; without them, those when it began", () -> {
            int number = gray("promoted");
            raced("promoted");
            String promote = API + "gray/" + number + "/promote";
            assertThat(send(HttpMethod.POST, promote, new JsonObject()).statusCode())
                    .isEqualTo(409);
            return send(HttpMethod.POST, promote, of("versions", of("promoted", 1)));
        });
        add("POST", NS + "/rollouts", "ifVersion", () -> {
            JsonObject change = change(raced("rolled")).put("ifVersion", 1);
            return send(
                    HttpMethod.POST,
                    API + "rollouts",
                    of("steps", new JsonArray().add("1")).put("changes", new JsonArray().add(change)));
        });
        for (String action : new String[] {"pause", "resume", "repeat", "promote", "abort"}) {
            add("POST", NS + "/rollouts/{number}/" + action, "version", () -> {
                JsonObject plan = of("steps", new JsonArray().add("1"))
                        .put("changes", new JsonArray().add(change(raced(action))));
                String rollout = API + "rollouts/"
                        + done(HttpMethod.POST, API + "rollouts", plan).getInteger("number");
                done(HttpMethod.POST, rollout + "/pause", new JsonObject());
                HttpResponse<String> stale = send(HttpMethod.POST, rollout + "/" + action, of("version", 1));
                done(HttpMethod.POST, rollout + "/abort", new JsonObject());
                return stale;
            });
        }
        add("POST", NS + "/rollouts/{number}/retry", "the versions that the failed rollout would have replaced", () -> {
            JsonObject plan =
                    of("steps", new JsonArray().add("1")).put("changes", new JsonArray().add(change(raced("retried"))));
            String rollout = API + "rollouts/"
                    + done(HttpMethod.POST, API + "rollouts", plan).getInteger("number");
            done(HttpMethod.POST, rollout + "/abort", new JsonObject());
            done(
                    HttpMethod.POST,
                    API + "releases",
                    of("changes", new JsonArray().add(change("retried").put("value", "newer"))));
            return send(HttpMethod.POST, rollout + "/retry", new JsonObject());
        });
        add("POST", NS + "/descriptions", "ifDescription", () -> {
            JsonObject change = JsonObject.of("key", raced("described"), "description", "first", "ifDescription", "");
            done(HttpMethod.POST, API + "descriptions", of("changes", JsonArray.of(change)));
            return send(
                    HttpMethod.POST,
                    API + "descriptions",
                    of("changes", JsonArray.of(change.put("description", "second"))));
        });
        add("POST", NS + "/claims", "verify", () -> {
            int claim = done(HttpMethod.POST, API + "claims", of("keys", JsonArray.of(raced("claimed"))))
                    .getInteger("claim");
            done(HttpMethod.POST, API + "claims", new JsonObject());
            return send(HttpMethod.POST, API + "claims", of("verify", claim));
        });
        add("POST", NS + "/restore", "versions; without them, all keys, whatever came since", () -> {
            JsonObject seen = of(raced("restored"), 1);
            return send(HttpMethod.POST, API + "restore", of("at", "1").put("versions", seen));
        });
        for (String resource : new String[] {"settings", "formats"}) {
            add("PUT", NS + "/" + resource, "version", () -> {
                raced("any");
                int seen =
                        done(HttpMethod.GET, API + resource, new JsonObject()).getInteger("version");
                done(HttpMethod.PUT, API + resource, new JsonObject());
                return send(HttpMethod.PUT, API + resource, of("version", seen));
            });
        }
    }

    private void others() {
        add("PUT", USERS + "{user}", "version", () -> {
            done(HttpMethod.PUT, USERS + "ben", user("viewer").put("version", 0));
            return send(HttpMethod.PUT, USERS + "ben", user("admin").put("version", 0));
        });
        add("PUT", "/api/v1/access/roles/{role}", "version", () -> {
            String role = "/api/v1/access/roles/team";
            done(HttpMethod.PUT, role, of("rules", new JsonArray().add("read orders/")));
            done(HttpMethod.PUT, role, of("rules", new JsonArray().add("write orders/")));
            return send(HttpMethod.PUT, role, of("rules", new JsonArray()).put("version", 1));
        });
        String[] past = {"If-Match", "\"7\""};
        String members = "/api/v1/cluster/members";
        JsonObject member = of("address", "d.example:2888").put("kind", "OBSERVER");
        JsonObject all = of("members", new JsonArray().add(member.copy().put("serverId", 1)));
        add("PUT", members, "If-Match", () -> send(HttpMethod.PUT, members, all, past));
        add(
                "POST",
                members,
                "If-Match",
                () -> send(HttpMethod.POST, members, of("remove", new JsonArray().add(2)), past));
        add("PUT", members + "/{serverId}", "If-Match", () -> send(HttpMethod.PUT, members + "/2", member, past));
        add("DELETE", members + "/{serverId}", "If-Match", () -> send(HttpMethod.DELETE, members + "/2", member, past));
        add("PUT", "/api/v1/tree", "version", () -> send(HttpMethod.PUT, written("/a") + "&version=0", of("v", 3)));
        add(
                "DELETE",
                "/api/v1/tree",
                "version",
                () -> send(HttpMethod.DELETE, written("/b") + "&version=0", of("v", 3)));
    }

    /** Creates a znode and sets its data, so that version 0 is stale. */
    private String written(String path) {
        String znode = "/api/v1/tree?path=" + path;
        done(HttpMethod.PUT, znode, of("v", 1));
        done(HttpMethod.PUT, znode + "&version=0", of("v", 2));
        return znode;
    }

    /** Lock operations are guarded by leases and fencing tokens instead of versions. */
    private static boolean isLockOperation(Endpoint endpoint) {
        return endpoint.template().matches("/api/v1/(leases|locks|elections|semaphores|rwlocks).*");
    }

    @Test
    void every_write_rejects_a_stale_version_or_is_listed_as_exempt() {
        keys();
        namespaceResources();
        others();
        Map<String, String> changes = new TreeMap<>(EXEMPT);
        staleWrites.forEach((operation, one) -> changes.put(operation, one.carries()));
        assertThat(ApiOperations.ALL.stream()
                        .filter(Endpoint::writes)
                        .filter(endpoint -> endpoint.template().startsWith("/api/v1/"))
                        .filter(endpoint -> !isLockOperation(endpoint))
                        .map(endpoint -> endpoint.method() + " " + endpoint.template()))
                .as("the table lists exactly the write endpoints")
                .containsExactlyInAnyOrderElementsOf(changes.keySet());
        staleWrites.forEach((operation, one) -> {
            HttpResponse<String> response = one.change().get();
            assertThat(response.statusCode())
                    .as(operation + ": " + response.body())
                    .isIn(409, 412);
            assertThat(json(response).getString("detail")).as(operation).isNotBlank();
        });
    }
}
