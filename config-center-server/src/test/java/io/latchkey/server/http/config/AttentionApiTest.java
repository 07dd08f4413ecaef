package io.latchkey.server.http.config;

import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.Paging;
import io.latchkey.server.http.RolloutApiTestBase;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The lists that span namespaces or keys: pending work, HTTP instances and named values. */
class AttentionApiTest extends RolloutApiTestBase {
    private List<JsonObject> attention(String namespace, String list, String caller) {
        return objects(ok(get("/api/v1/attention?namespace=" + namespace, caller)), list);
    }

    @Test
    void a_rolled_back_rollout_is_listed_until_its_key_is_published() throws Exception {
        rejectNewValue(fleet("failed", 1));
        ok(send("failed/rollouts", "'changes': [{'key': 'min', 'value': '0'}], " + at(Duration.ofDays(1))));
        ok(start("failed", "'steps': ['1', 'all'], " + LONG_HOLD));
        long endedMs = awaitState("failed/rollouts/2", "rolled-back")
                .getJsonObject("outcome")
                .getLong("timeMs");

        assertThat(attention("failed", "rollouts", admin))
                .map(each -> each.getString("state"))
                .containsExactly("rolled-back", "scheduled");
        assertThat(attention("failed", "rollouts", createUserWithRules("limited", "read failed/min")))
                .hasSize(1);

        Waiting.until("the clock has advanced", () -> System.currentTimeMillis() > endedMs + 1);
        publish("failed", "max", "3");
        assertThat(attention("failed", "rollouts", admin))
                .map(each -> each.getString("state"))
                .containsExactly("scheduled");
    }

    @Test
    void a_rejected_value_is_listed_for_its_readers_until_it_is_replaced() throws Exception {
        rejectNewValue(fleet("picky", 2));
        JsonObject rejected = body("'namespace': 'picky', 'key': 'max', 'instances': 2");

        publish("picky", "max", "2");
        Waiting.until(
                "both instances reject the value",
                () -> attention("picky", "rejected", admin).equals(List.of(rejected)));
        assertThat(attention("picky", "rejected", createUserWithRules("outsider", "read picky/min")))
                .isEmpty();

        publish("picky", "max", "3");
        assertThat(attention("picky", "rejected", admin)).isEmpty();
    }

    @Test
    void entries_beyond_the_limit_are_counted_and_listed_for_their_namespace() {
        String reader = createUserWithRules("crowd-reader", "read crowd/");
        ok(send("crowd/releases", "'changes': " + entries(0, 1_002, "'value': '1'")));
        for (int from = 0; from < 1_002; from += 100) {
            String id = "subscription-" + from;
            ok(send(
                    "crowd/subscriptions",
                    "'id': '" + id + "', 'instance': '" + id + "', 'sequence': 1, 'waitMs': 0, 'rejected': "
                            + entries(from, Math.min(from + 100, 1_002), "'version': 1, 'reason': 'no'")));
        }

        JsonObject all = ok(get("/api/v1/attention", reader));
        assertThat(all.getJsonArray("rejected")).hasSize(1_000);
        assertThat(all.getJsonObject("omitted")).isEqualTo(body("'crowd': 2"));
        JsonObject one = ok(get("/api/v1/attention?namespace=crowd", reader));
        assertThat(one.getJsonArray("rejected")).hasSize(1_002);
        assertThat(one.fieldNames()).doesNotContain("omitted");
    }

    private static List<String> entries(int from, int to, String fields) {
        return IntStream.range(from, to)
                .mapToObj(i -> "{'key': 'k" + i + "', " + fields + "}")
                .toList();
    }

    @Test
    void a_gray_release_is_listed_with_the_keys_that_the_caller_may_read() {
        publish("trial", "max", "1");
        ok(send("trial/gray", "'changes': [{'key': 'max', 'value': '2'}, {'key': 'min', 'value': '2'}], 'percent': 1"));

        assertThat(attention("trial", "grayReleases", createUserWithRules("partial", "read trial/min")))
                .map(each -> each.getJsonArray("keys").encode())
                .containsExactly("[\"min\"]");
        assertThat(attention("trial", "grayReleases", createUserWithRules("unrelated", "read trial/other")))
                .isEmpty();
    }

    @Test
    @Tag("e2e")
    void a_crash_is_listed_for_the_readers_of_its_release_until_the_key_changes() throws Exception {
        publish("fatal", "max", "1");
        String instance = "'id': 'subscription-2', 'instance': 'web-2', 'application': 'web', ";
        String cursor =
                ok(send("fatal/subscriptions", instance + "'sequence': 1")).getString("cursor");
        ok(send("fatal/subscriptions", instance + "'sequence': 2, 'waitMs': 0, 'cursor': '" + cursor + "'"));

        publish("fatal", "max", "2");

        Waiting.until(
                "the instance has timed out",
                () -> !attention("fatal", "crashes", admin).isEmpty());
        assertThat(attention("fatal", "crashes", admin).get(0).getMap())
                .containsEntry("release", 2)
                .containsEntry("instances", 1);
        assertThat(attention("fatal", "crashes", createUserWithRules("bystander", "read fatal/min")))
                .isEmpty();
        publish("fatal", "max", "1");
        assertThat(attention("fatal", "crashes", admin)).isEmpty();
    }

    @Test
    void session_list_shows_the_address_of_a_lease() {
        String id = ok(post("/api/v1/leases", body("'ttlMs': 40000"), admin)).getString("session");

        assertThat(objects(ok(get("/api/v1/sessions", admin)), "sessions"))
                .filteredOn(each -> each.getString("id").equals(id))
                .map(each -> each.getJsonObject("renewal").getString("address"))
                .containsExactly("127.0.0.1");
    }

    @Test
    void instance_list_shows_http_subscribers_only_to_callers_with_read_permission() throws Exception {
        fleet("polled", 1);
        ok(send(
                "polled/subscriptions",
                "'id': 'subscription-1', 'instance': 'web-1', 'application': 'web', 'sequence': 1"));

        assertThat(objects(ok(get("/api/v1/instances", createUserWithRules("poller", "read polled/"))), "instances"))
                .map(each -> each.getString("instance") + each.getJsonArray("reads"))
                .containsExactly("web-1[\"polled\"]");
        assertThat(ok(get("/api/v1/instances", createUserWithRules("other", "read billing/")))
                        .getInteger("total"))
                .isZero();
        ok(send(
                "polled/subscriptions",
                "'id': 'subscription-2', 'instance': 'web-2', 'application': 'web', 'sequence': 1"));
        Paging.assertPagesMakeUpList(
                query -> get("/api/v1/instances?" + query, admin), "after", "instances", Paging.by("instance"));
    }

    @Test
    void batch_read_omits_missing_and_unreadable_keys() {
        String keys = "'keys': ['pool.max', 'db/url', 'absent']";

        assertThat(objects(ok(send("orders/values", keys)), "entries"))
                .map(each -> each.getString("value"))
                .containsExactly("secret-url", "17");
        assertThat(objects(
                        ok(post(
                                API + "orders/values",
                                body(keys),
                                createUserWithRules("pool", "read orders/pool.max"))),
                        "entries"))
                .map(each -> each.getString("key"))
                .containsExactly("pool.max");
        assertProblem(send("orders/values", "'keys': []"), 400, "bad-request", "1 to 1000 keys");
        assertProblem(send("orders/values", "'keys': ['a//b']"), 400, "bad-name", "'a//b'");
    }
}
