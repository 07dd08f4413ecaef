package io.latchkey.server.http.config;

import static io.latchkey.server.http.ProblemAssertions.assertChangedSince;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.HttpTestServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A gray release gives some instances other values until it is promoted or aborted. */
class GrayTest {
    private static final Duration LONG = Duration.ofMinutes(5);

    private static HttpTestServer server;
    private static int port;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
        port = server.clientPort();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static ConfigClient client(String instance, String zone) {
        return ConfigClient.connect(ClientOptions.builder("127.0.0.1:" + port)
                .connectTimeout(LONG)
                .sessionTimeout(Duration.ofSeconds(40))
                .application("shop")
                .owner(instance)
                .label("zone", zone)
                .build());
    }

    private static String path(String namespace, String more) {
        return "/api/v1/namespaces/" + namespace + "/gray" + more;
    }

    private static JsonObject startGray(String namespace, String body) {
        HttpResponse<String> started = server.post(path(namespace, ""), new JsonObject(body));
        assertThat(started.statusCode()).as(started.body()).isEqualTo(201);
        return HttpTestServer.json(started);
    }

    /** Returns the gray releases that apply to each instance. */
    private static Map<String, JsonArray> grayOf(String namespace) {
        Map<String, JsonArray> gray = new TreeMap<>();
        HttpTestServer.json(server.get("/api/v1/namespaces/" + namespace + "/clients")).getJsonArray("clients").stream()
                .map(JsonObject.class::cast)
                .forEach(client -> gray.put(client.getString("instance"), client.getJsonArray("gray")));
        return gray;
    }

    private static void await(ConfigView view, String key, String value) throws Exception {
        Waiting.until(
                key + " is " + value, () -> view.get(key).orElse("nothing").equals(value));
    }

    @Test
    void gray_value_reaches_matching_instances_first_and_all_after_promotion() throws Exception {
        server.publish("first", "pool.max", "10");
        try (ConfigClient a = client("a-1", "a");
                ConfigClient b = client("b-1", "b");
                ConfigView inA = a.view("first").ready(LONG);
                ConfigView inB = b.view("first").ready(LONG)) {
            JsonObject gray = startGray("first", """
                    {"labels": {"zone": "a"}, "comment": "try it",
                     "changes": [{"key": "pool.max", "value": "30"}, {"key": "new", "value": "x"}]}""");
            await(inA, "pool.max", "30");
            await(inA, "new", "x");
            assertThat(inB.snapshot()).hasToString("{pool.max=10}");
            Waiting.until(
                    "the gray release's instances are counted",
                    () -> HttpTestServer.json(server.get(path("first", "")))
                                    .getJsonArray("gray")
                                    .getJsonObject(0)
                                    .getInteger("applied")
                            == 1);
            assertThat(grayOf("first")).hasToString("{a-1=[1], b-1=[]}");
            assertThat(HttpTestServer.json(server.get("/api/v1/namespaces/first/keys/pool.max"))
                            .getString("value"))
                    .isEqualTo("10");

            server.publish("first", "pool.max", "11");
            await(inB, "pool.max", "11");
            assertThat(inA.get("pool.max")).contains("30");

            String promote = path("first", "/" + gray.getInteger("number") + "/promote");
            HttpResponse<String> rejected = server.post(promote, new JsonObject());
            assertChangedSince(rejected, "pool.max", 2);
            JsonObject change = HttpTestServer.json(server.get(path("first", "/" + gray.getInteger("number"))))
                    .getJsonArray("changes")
                    .getJsonObject(1);
            assertThat(change.getBoolean("outdated")).isTrue();
            assertThat(change.getJsonObject("before").getString("value")).isEqualTo("11");
            assertThat(change.getJsonObject("before").getInteger("version")).isEqualTo(2);
            assertThat(server.post(promote, new JsonObject("{\"versions\": {\"pool.max\": 2}}"))
                            .statusCode())
                    .isEqualTo(201);
            await(inB, "pool.max", "30");
            await(inB, "new", "x");
            assertThat(HttpTestServer.json(server.get(path("first", ""))).getJsonArray("gray"))
                    .isEmpty();
            Waiting.until(
                    "both instances have the value",
                    () -> HttpTestServer.json(server.get("/api/v1/namespaces/first/delivery"))
                                    .getInteger("applied")
                            == 2);
        }
    }

    /** Waits for the only client's state, both in the delivery report and in the client list. */
    private static void awaitState(String namespace, String state) throws Exception {
        for (String endpoint : List.of("/delivery", "/clients")) {
            Waiting.until(endpoint + " reports " + state, () -> {
                JsonObject report = HttpTestServer.json(server.get("/api/v1/namespaces/" + namespace + endpoint));
                JsonArray clients = report.getJsonArray("clients");
                return clients.size() == 1
                        && clients.getJsonObject(0).getString("state").equals(state)
                        && report.getInteger(state) == 1;
            });
        }
    }

    @Test
    void instance_is_reported_as_gray_while_its_value_differs_from_the_published_one() throws Exception {
        server.publish("other", "x", "1");
        try (ConfigClient a = client("a-1", "a");
                ConfigView view = a.view("other").ready(LONG)) {
            awaitState("other", "applied");
            startGray("other", "{\"labels\": {\"zone\": \"a\"}, \"changes\": [{\"key\": \"x\", \"value\": \"2\"}]}");
            awaitState("other", "gray");
            server.publish("other", "x", "3");
            awaitState("other", "gray");
            JsonObject other = HttpTestServer.json(server.get("/api/v1/namespaces/other/delivery"))
                    .getJsonArray("clients")
                    .getJsonObject(0)
                    .getJsonArray("grayValues")
                    .getJsonObject(0);
            assertThat(other).isEqualTo(new JsonObject().put("key", "x").put("release", 1));
            server.publish("other", "x", "2");
            awaitState("other", "applied");
            server.publish("other", "x", "4");
            awaitState("other", "gray");
            assertThat(server.delete(path("other", "/1")).statusCode()).isEqualTo(204);
            awaitState("other", "applied");
            assertThat(view.get("x")).contains("4");
        }
    }

    @Test
    void instance_counts_as_applied_only_for_the_higher_priority_gray_release() throws Exception {
        server.publish("both", "x", "1");
        try (ConfigClient a = client("a-1", "a");
                ConfigView view = a.view("both").ready(LONG)) {
            startGray(
                    "both",
                    "{\"priority\": 5, \"labels\": {\"zone\": \"a\"}, \"changes\": [{\"key\": \"x\", \"value\": \"2\"}]}");
            startGray("both", "{\"labels\": {\"zone\": \"a\"}, \"changes\": [{\"key\": \"x\", \"value\": \"3\"}]}");
            await(view, "x", "2");
            Waiting.until("the second gray release is reported as not applying", () -> {
                JsonArray both =
                        HttpTestServer.json(server.get(path("both", ""))).getJsonArray("gray");
                return both.getJsonObject(0).getInteger("applied") == 1
                        && both.getJsonObject(1).getInteger("gray") == 1;
            });
        }
    }

    @Test
    void aborting_a_gray_release_restores_the_published_values() throws Exception {
        server.publish("back", "x", "1");
        server.publish("back", "gone", "1");
        try (ConfigClient a = client("a-1", "a");
                ConfigView view = a.view("back").ready(LONG)) {
            JsonObject gray = startGray("back", """
                    {"labels": {"zone": "a"}, "changes": [{"key": "x", "value": "2"}, {"key": "gone", "delete": true}]}""");
            await(view, "x", "2");
            await(view, "gone", "nothing");
            try (ConfigClient late = client("a-2", "a");
                    ConfigView lateView = late.view("back").ready(LONG)) {
                assertThat(lateView.snapshot())
                        .as("a new instance also receives the gray value")
                        .hasToString("{x=2}");
            }
            assertThat(server.delete(path("back", "/" + gray.getInteger("number")))
                            .statusCode())
                    .isEqualTo(204);
            await(view, "x", "1");
            await(view, "gone", "1");
        }
    }

    @Test
    void raising_the_percentage_adds_instances_and_removes_none() throws Exception {
        server.publish("part", "x", "1");
        List<ConfigClient> clients = new ArrayList<>();
        List<ConfigView> views = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            clients.add(client("instance-" + i, "a"));
            views.add(clients.get(i).view("part").ready(LONG));
        }
        String requestBody = "{\"percent\": 30, \"changes\": [{\"key\": \"x\", \"value\": \"2\"}], \"dryRun\": true}";
        int matching = HttpTestServer.json(server.post(path("part", ""), new JsonObject(requestBody)))
                .getInteger("matching");
        assertThat(matching).isBetween(1, 15);
        int number = startGray("part", requestBody.replace("true", "false")).getInteger("number");
        Waiting.until("the matching instances have the gray value", () -> count(views, "2") == matching);
        List<ConfigView> before = views.stream()
                .filter(view -> view.get("x").orElse("").equals("2"))
                .toList();
        assertThat(server.put(path("part", "/" + number), "{\"percent\": 80}", "Content-Type", "application/json")
                        .statusCode())
                .isEqualTo(200);
        Waiting.until("more instances have the gray value", () -> count(views, "2") > matching);
        assertThat(before).allMatch(view -> view.get("x").orElse("").equals("2"));
        clients.forEach(ConfigClient::close);
    }

    private static long count(List<ConfigView> views, String value) {
        return views.stream()
                .filter(view -> view.get("x").orElse("").equals(value))
                .count();
    }

    @Test
    void retried_start_returns_the_gray_release_of_its_first_attempt() {
        server.publish("retried", "x", "1");
        String body = """
                {"attempt": "%s", "percent": %d, "addresses": ["10.0.0.0/8"], "changes": [{"key": "x", "value": "%s"}]}""";
        List<Integer> numbers = Stream.of(
                        body.formatted("a", 10, "2"),
                        body.formatted("b", 10, "2"),
                        body.formatted("a", 10, "2"),
                        body.formatted("a", 10, "3"),
                        body.formatted("a", 20, "2"),
                        body.formatted("", 10, "2"),
                        body.formatted("", 10, "2"))
                .map(request -> startGray("retried", request).getInteger("number"))
                .toList();
        assertThat(numbers).containsExactly(1, 2, 1, 3, 4, 5, 6);
    }

    @Test
    void higher_priority_gray_release_wins_and_invalid_requests_are_rejected() throws Exception {
        server.publish("two", "x", "1");
        try (ConfigClient a = client("a-1", "a");
                ConfigView view = a.view("two").ready(LONG)) {
            startGray(
                    "two",
                    "{\"labels\": {\"zone\": \"a\"}, \"priority\": 5, \"changes\": [{\"key\": \"x\", \"value\": \"5\"}]}");
            await(view, "x", "5");
            startGray(
                    "two",
                    "{\"addresses\": [\"127.0.0.0/8\"], \"changes\": [{\"key\": \"x\", \"value\": \"0\"}, {\"key\": \"y\", \"value\": \"0\"}]}");
            await(view, "y", "0");
            assertThat(view.get("x")).contains("5");
        }
        for (String bad : List.of(
                "{\"changes\": [{\"key\": \"x\", \"value\": \"2\"}]}",
                "{\"percent\": 0, \"changes\": [{\"key\": \"x\", \"value\": \"2\"}]}",
                "{\"addresses\": [\"localhost\"], \"changes\": [{\"key\": \"x\", \"value\": \"2\"}]}",
                "{\"percent\": 5, \"changes\": []}")) {
            assertThat(server.post(path("two", ""), new JsonObject(bad)).statusCode())
                    .as(bad)
                    .isEqualTo(400);
        }
        assertThat(server.post(path("two", "/99/promote"), new JsonObject("{}")).statusCode())
                .isEqualTo(404);
    }
}
