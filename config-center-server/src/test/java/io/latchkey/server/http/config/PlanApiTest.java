package io.latchkey.server.http.config;

import static io.latchkey.server.http.HttpTestServer.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.api.MessageReader;
import io.latchkey.server.api.plan.Plan;
import io.latchkey.server.api.plan.PlanStep;
import io.latchkey.server.http.HttpTestServer;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.zab.tree.Request;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PlanApiTest {
    private static HttpTestServer server;

    @BeforeAll
    static void start() {
        server = new HttpTestServer();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> post(String path, String fields) {
        return server.post("/api/v1/namespaces/" + path, new JsonObject("{" + fields.replace('\'', '"') + "}"));
    }

    /** @param changes each is KEY=VALUE, or a key to delete */
    private static String changes(String... changes) {
        return Stream.of(changes)
                .map(change -> change.contains("=")
                        ? "{'key': '" + change.replace("=", "', 'value': '") + "'}"
                        : "{'key': '" + change + "', 'delete': true}")
                .collect(Collectors.joining(",", "'changes': [", "]"));
    }

    private static void publish(String namespace, String... changes) {
        assertThat(post(namespace + "/releases", changes(changes)).statusCode()).isEqualTo(201);
    }

    private static Plan plan(String path, String fields) {
        HttpResponse<String> response = post(path, fields);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return MessageReader.response(json(response).getMap(), Plan.class);
    }

    private static List<String> steps(Plan plan) {
        return plan.steps().stream()
                .map(step -> step.kind() + " " + step.key()
                        + (step.current() == null ? "" : " " + step.current().value())
                        + (step.restored() == null
                                ? ""
                                : " -> " + step.restored().value()))
                .toList();
    }

    @Test
    void plan_follows_the_conflict_policy_and_prunes_only_under_the_prefix() {
        publish("shop", "da=0", "db/a=1", "db/b=1", "db/c=1", "dc=0");
        String wanted = changes("db/new=2", "db/b=2", "db/a=1");

        assertThat(steps(plan("shop/plan", wanted))).containsExactly("UNCHANGED db/a 1", "CHANGE db/b 1", "ADD db/new");
        assertThat(steps(plan("shop/plan", wanted + ", 'prefix': 'db/', 'onConflict': 'skip'")))
                .containsExactly("UNCHANGED db/a 1", "KEEP db/b 1", "OTHER db/c", "ADD db/new");
        assertThat(steps(plan("shop/plan", wanted + ", 'prefix': 'db/', 'prune': true, 'onConflict': 'abort'")))
                .containsExactly("UNCHANGED db/a 1", "CONFLICT db/b 1", "DELETE db/c 1", "ADD db/new");
        assertThat(steps(plan("shop/plan", "'prefix': 'da', 'prune': true"))).containsExactly("DELETE da 0");
        assertThat(steps(plan("shop/plan", "'changes': [{'key': 'da', 'value': '1', 'ifVersion': 7}]")))
                .containsExactly("CONFLICT da 0");
        assertThat(plan("absent/plan", wanted).namespaceExists()).isFalse();

        for (String bad : List.of("", wanted + ", 'at': '1'", wanted + ", 'prune': true", wanted + ", 'prefix': 'x'")) {
            assertProblem(post("shop/plan", bad), 400, "bad-request");
        }
    }

    @Test
    void pages_prune_only_up_to_their_last_change_and_describe_one_state() {
        publish("paged", "a=1", "b=1", "c=1", "d=1", "e=1");
        String prune = ", 'prefix': '', 'prune': true";

        Plan first = plan("paged/plan", changes("b=2") + prune + ", 'more': true");
        assertThat(steps(first)).containsExactly("DELETE a 1", "CHANGE b 1");
        assertThat(first.next()).isEqualTo("b");

        publish("paged", "c", "cc=1", "d=2");
        String rest = changes("d=1") + prune + ", 'zxid': '" + first.zxid() + "'";
        Plan second = plan("paged/plan?limit=2", rest + ", 'after': 'b'");
        assertThat(steps(second)).containsExactly("DELETE c 1", "UNCHANGED d 1");
        Plan third = plan("paged/plan", rest + ", 'after': '" + second.next() + "'");
        assertThat(steps(third)).containsExactly("DELETE e 1");
        assertThat(third.next()).isNull();
        assertThat(steps(plan("paged/plan", changes("a=1") + ", 'zxid': '0'")))
                .as("the first page of a new cluster")
                .containsExactly("ADD a");
    }

    @Test
    void rollback_plan_lists_the_values_to_restore() {
        publish("back", "a=1", "b=1", "same=1");
        publish("back", "a=2", "b", "c=2");
        publish("back", "a=3");

        List<String> toFirst = List.of("CHANGE a 3 -> 1", "ADD b -> 1", "DELETE c 2");
        assertThat(steps(plan("back/plan", "'at': '1'"))).isEqualTo(toFirst);
        assertThat(steps(plan("back/plan", "'undo': [3, 2]"))).isEqualTo(toFirst);
        assertThat(steps(plan("back/plan", "'undo': [3]"))).containsExactly("CHANGE a 3 -> 2");
    }

    @Test
    void only_the_values_that_a_rollback_withdrew_undo_it() {
        for (String value : List.of("good", "unrelated", "good", "bad", "worse")) {
            publish("undone", "key=" + value, "namespace=" + value);
        }
        post("undone/rollback/key", "'version': 1");
        post("undone/restore", "'at': '3', 'comment': 'outage'");

        for (String value : List.of("bad", "worse")) {
            assertThat(plan("undone/plan", changes("key=" + value, "namespace=" + value))
                            .steps())
                    .extracting(
                            step -> step.undoes() == null ? 0 : step.undoes().release())
                    .containsExactly(6, 7);
        }
        assertThat(plan("undone/plan", changes("key=unrelated", "namespace=unrelated"))
                        .steps())
                .extracting(PlanStep::undoes)
                .containsOnlyNulls();
    }

    @Test
    void a_value_above_the_http_limit_fails_a_plan_only_if_it_would_be_written() {
        String large = "x".repeat(ReleaseBody.VALUE_BYTES_MAX + 1);
        try (StandaloneHttpServer own =
                new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, ScriptedEngine.serving())) {
            own.publish("large", "same", "1");
            own.submit(new Request.SetData("/config/large/same", large.getBytes(UTF_8), Request.ANY_VERSION));
            Function<String, HttpResponse<String>> plan = key -> own.post(
                    "/api/v1/namespaces/large/plan",
                    JsonObject.of("changes", JsonArray.of(JsonObject.of("key", key, "value", large))));

            assertThat(plan.apply("same").body()).contains("UNCHANGED");
            assertProblem(plan.apply("new"), 413, "too-large");
        }
    }

    @Test
    void parts_leave_room_for_the_undo_of_each_release() {
        publish("parts", "big=" + "x".repeat(900_000));
        String sizes =
                "'changes': [{'key': 'a', 'bytes': 900000}, {'key': 'big', 'bytes': 0}, {'key': 'c', 'bytes': 9}]";

        assertThat(json(post("parts/plan/parts", sizes)).getJsonArray("counts")).containsExactly(1, 2);
        assertThat(json(post("absent/plan/parts", sizes)).getJsonArray("counts"))
                .containsExactly(3);
    }
}
