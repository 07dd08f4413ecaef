package io.latchkey.server.http.rollout;

import static io.latchkey.server.http.HttpTestClient.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigView;
import io.latchkey.client.testing.Waiting;
import io.latchkey.protocol.DeliveryRemark;
import io.latchkey.server.http.RolloutApiTestBase;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rollouts and scheduled releases on a real server, with real clients. */
class RolloutApiTest extends RolloutApiTestBase {
    @Test
    void healthy_rollout_passes_each_step_and_is_published_as_a_release() throws Exception {
        List<ConfigView> views = fleet("good", 4);
        ok(start("good", "'steps': ['1', '50%'], 'holdMs': 1000"));
        JsonObject done = awaitState("good/rollouts/1", "completed");

        assertThat(objects(done, "events"))
                .filteredOn(event -> event.getString("type").equals("step"))
                .extracting(event -> event.getString("summary"))
                .containsExactly("1 of 4 selected", "2 of 4 selected", "4 of 4 selected");
        JsonObject release = read("good/releases/" + done.getInteger("release"));
        assertThat(List.of(release.getString("author"), release.getString("comment")))
                .containsExactly("ann", "more");
        assertThat(read("good/keys/max").getString("value")).isEqualTo("2");
        assertThat(objects(read("good/gray"), "gray")).isEmpty();
        awaitValue(views, "2");
        assertThat(objects(ok(get("/api/v1/access/audit?key=good&limit=1000", admin)), "records"))
                .filteredOn(record -> record.getString("target").equals("rollout 1 of config:good"))
                .hasSize(done.getInteger("version"))
                .anyMatch(record -> record.getString("detail").equals("step: 2 of 4 selected")
                        && record.getString("who").equals("server"));
        assertProblem(send("good/rollouts/1/abort", ""), 409, "conflict", "latchkey rollback good --release 2");
    }

    @Test
    void rejection_causes_a_rollback_that_records_the_instance_and_reason() throws Exception {
        List<ConfigView> views = fleet("bad", 3);
        rejectNewValue(views);
        ok(start("bad", "'steps': ['1'], " + LONG_HOLD));
        JsonObject outcome = awaitState("bad/rollouts/1", "rolled-back").getJsonObject("outcome");

        String canary = outcome.getJsonArray("instances").getString(0);
        assertThat(outcome.getMap())
                .containsEntry("summary", canary + " rejected max")
                .containsEntry("reason", "too many")
                .containsEntry("cause", "rejected")
                .containsEntry("step", 1);
        awaitValue(views, "1");
        await("bad/rollouts/1", json -> json.getJsonArray("mayStillHaveValue").isEmpty());
        assertThat(objects(read("bad/releases"), "grayEvents").get(0).getMap())
                .containsEntry("rollout", 1)
                .containsEntry("comment", "rollout 1 rolled back: " + canary + " rejected max");
        Waiting.until(
                "the rollback alert is raised",
                () -> get("/readyz?verbose", admin).body().contains("rollout 1 of namespace 'bad' was rolled back"));
        assertThat(get("/metrics", admin).body())
                .containsPattern("latchkey_rollouts\\{state=\"rolled-back\"} [1-9]")
                .containsPattern("latchkey_rollouts_attention [1-9]");
    }

    @Test
    void on_harm_pause_stops_a_rejected_rollout_which_can_then_be_aborted() throws Exception {
        List<ConfigView> views = fleet("frozen", 2);
        rejectNewValue(views);
        ok(start("frozen", "'steps': ['1'], 'onHarm': 'pause', " + LONG_HOLD));
        assertThat(objects(awaitState("frozen/rollouts/1", "paused"), "instances"))
                .extracting(instance -> instance.getString("state"))
                .containsExactly("rejected", "waiting");
        assertThat(count(views, "2")).isEqualTo(1);

        assertThat(ok(send("frozen/rollouts/1/abort", "")).getString("state")).isEqualTo("aborted");
        ok(send("frozen/rollouts/1/abort", ""));
        awaitValue(views, "1");
    }

    @Test
    void canary_of_a_repeated_step_is_still_observed_after_a_later_resume() throws Exception {
        ConfigView canary = fleet("repeated", 1).get(0);
        ok(start("repeated", "'steps': ['all'], 'onHarm': 'pause', " + LONG_HOLD));
        String rollout = "repeated/rollouts/1";
        awaitHold(rollout);
        canary.refuse("max", "the database is down");
        awaitState(rollout, "paused");
        canary.accept("max");
        await(rollout, json -> json.getInteger("applied") == 1);
        ok(send(rollout + "/repeat", ""));
        awaitHold(rollout);

        ok(send(rollout + "/pause", ""));
        ok(send(rollout + "/resume", ""));
        canary.refuse("max", "too many");

        assertThat(awaitState(rollout, "paused").getJsonObject("outcome").getMap())
                .containsEntry("cause", "rejected");
    }

    /** Starts a process of the application {@code broken}, which reports a crash with this version of the key. */
    private void crash(String namespace, int version) {
        String id = UUID.randomUUID().toString();
        ok(send(
                namespace + "/subscriptions",
                "'id': '" + id + "', 'instance': '" + id + "', 'application': 'broken', 'sequence': 1, 'waitMs': 0,"
                        + " 'rejected': [{'key': 'max', 'version': " + version
                        + ", 'reason': 'unhealthy: crashed: no database'}]"));
    }

    @Test
    void rejection_causes_a_rollback_during_the_pause_for_an_application_that_was_already_crashing() throws Exception {
        List<ConfigView> views = fleet("masked", 1);
        crash("masked", 1);
        crash("masked", 1);
        ok(start("masked", "'steps': ['all'], " + LONG_HOLD));
        String rollout = "masked/rollouts/1";
        int grayVersion = DeliveryRemark.grayVersion(awaitHold(rollout).getInteger("gray"));
        JsonObject paused = await(rollout, json -> {
            crash("masked", grayVersion);
            return json.containsKey("outcome");
        });
        assertThat(paused.getString("state")).isEqualTo("paused");

        views.get(0).refuse("max", "too many");

        assertThat(awaitState(rollout, "rolled-back").getJsonObject("outcome").getMap())
                .containsEntry("cause", "rejected");
        awaitValue(views, "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3", "1"})
    void direct_publish_supersedes_the_rollout_even_if_the_value_is_unchanged(String value) throws Exception {
        String namespace = "urgent" + value;
        List<ConfigView> views = fleet(namespace, 2);
        ok(start(namespace, "'steps': ['1'], " + LONG_HOLD));
        awaitHold(namespace + "/rollouts/1");
        ok(send(namespace + "/rollouts/1/pause", ""));

        publish(namespace, "max", value);
        assertThat(read(namespace + "/delivery").getInteger("gray")).isZero();
        awaitState(namespace + "/rollouts/1", "superseded");
        awaitValue(views, value);
    }

    @Test
    void gray_release_owned_by_a_rollout_cannot_bypass_the_plan() throws Exception {
        fleet("owned", 2);
        ok(start("owned", "'steps': ['1'], " + LONG_HOLD));
        assertProblem(send("owned/gray/1/promote", ""), 409, "conflict", "controlled by rollout 1");
        assertProblem(
                put(API + "owned/gray/1", body("'percent': 99"), admin), 409, "conflict", "controlled by rollout 1");
        assertProblem(
                send("owned/gray", "'percent': 5, 'changes': [{'key': 'max', 'value': '9'}]"),
                409,
                "conflict",
                "rollout 1");
        assertProblem(
                send("owned/rollouts", "'steps': ['1'], 'changes': [{'key': 'min', 'value': '9'}]"),
                409,
                "conflict",
                "rollout 1");

        assertProblem(
                server.delete(API + "owned/gray/1", "Authorization", admin), 409, "conflict", "abort the rollout");

        ok(send("owned/rollouts/1/abort", ""));
        ok(send("owned/gray", "'percent': 5, 'changes': [{'key': 'max', 'value': '9'}]"));
        assertProblem(start("owned", "'steps': ['1']"), 409, "conflict", "gray release 2");
        ok(server.delete(API + "owned/gray/2", "Authorization", admin));
    }

    @Test
    void restoring_a_deleted_namespace_does_not_restore_the_values_of_its_rollout() throws Exception {
        ok(put(API + "gone", new JsonObject(), admin));
        ok(start("gone", "'steps': ['1']"));
        ok(server.delete(API + "gone?withSettings=true", "Authorization", admin));
        ok(put(API + "gone?withSettings=true", new JsonObject(), admin));
        assertThat(objects(read("gone/gray"), "gray")).isEmpty();
        awaitState("gone/rollouts/1", "aborted");
    }

    @Test
    void rollout_without_instances_completes_unverified_after_one_resume() throws Exception {
        publish("empty", "max", "1");
        ok(put(
                API + "empty/settings",
                body("'rolloutRequired': true, 'rolloutPlan': {'steps': ['1'], 'holdMs': 1000}"),
                admin));
        String publisher = createUserWithRules("pat", "read empty/", "write empty/");
        assertProblem(start("empty", "'allowUnverified': true"), 409, "rollout-required", "unverified");
        ok(start("empty", "'steps': ['1']"));

        JsonObject outcome = awaitState("empty/rollouts/1", "paused").getJsonObject("outcome");
        assertThat(outcome.getMap()).containsEntry("cause", "no-evidence").containsEntry("step", 0);
        ok(post(API + "empty/rollouts/1/resume", body(""), publisher));

        assertThat(awaitState("empty/rollouts/1", "completed").getBoolean("unverified"))
                .isTrue();
    }

    @Test
    void a_scheduled_release_is_published_at_its_time_unless_a_key_changed() throws Exception {
        publish("later", "max", "1");
        publish("later", "old", "1");
        ok(start("later", at(Duration.ofDays(1))));
        assertThat(objects(read("later/rollouts/1"), "changes")
                        .get(0)
                        .getJsonObject("after")
                        .getString("value"))
                .isEqualTo("2");

        String changes = "'changes': [{'key': 'min', 'value': '5'}, {'key': 'old', 'delete': true}], ";
        JsonObject scheduled = startSoon(time -> send("later/rollouts", changes + time));
        JsonObject done = awaitState("later/rollouts/2", "completed");
        JsonObject release = read("later/releases/" + done.getInteger("release"));
        assertThat(release.getInteger("changed")).isEqualTo(2);
        assertThat(release.getLong("timeMs"))
                .isGreaterThanOrEqualTo(Instant.parse(scheduled.getString("at")).toEpochMilli());

        assertThat(read("later/keys/min").getString("value")).isEqualTo("5");

        publish("later", "max", "5");
        assertThat(awaitState("later/rollouts/1", "cancelled")
                        .getJsonObject("outcome")
                        .getString("key"))
                .isEqualTo("max");
        assertThat(read("later/keys/max").getString("value")).isEqualTo("5");
    }

    @Test
    void a_schedule_does_not_publish_into_a_recreated_namespace() throws Exception {
        ok(server.put(API + "reborn", "", "Authorization", admin));
        ok(start("reborn", at(Duration.ofDays(1))));

        ok(server.delete(API + "reborn", "Authorization", admin));
        publish("reborn", "other", "1");

        assertThat(awaitState("reborn/rollouts/1", "cancelled")
                        .getJsonObject("outcome")
                        .getString("summary"))
                .isEqualTo("its namespace was deleted");
    }

    @Test
    void scheduled_changes_to_one_key_must_have_distinct_times() {
        publish("twice", "max", "1");
        String time = at(Duration.ofDays(2));
        ok(start("twice", time));
        assertProblem(start("twice", time), 409, "conflict", "latchkey rollout abort twice 1");
        ok(start("twice", "'steps': ['1'], " + at(Duration.ofDays(1))));
        assertProblem(send("twice/rollouts/1/pause", ""), 409, "conflict", "latchkey rollout abort twice 1");

        ok(send("twice/rollouts/1/abort", ""));
        ok(start("twice", time));
        publish("twice", "max", "3");
        ok(start("twice", time));
        assertThat(objects(ok(get("/api/v1/access/audit?key=twice&limit=1000", admin)), "records"))
                .filteredOn(record -> record.getString("target").equals("rollout 1 of config:twice"))
                .anyMatch(record -> record.getString("detail").startsWith("scheduled for "));
    }

    @Test
    void a_scheduled_rollout_starts_at_its_time_or_waits_for_the_one_in_progress() throws Exception {
        List<ConfigView> views = fleet("timed", 2);
        startSoon(time -> start("timed", "'steps': ['1'], " + LONG_HOLD + ", " + time));
        awaitHold("timed/rollouts/1");
        assertThat(count(views, "2")).isEqualTo(1);

        startSoon(time -> send("timed/rollouts", "'changes': [{'key': 'min', 'value': '2'}], 'steps': ['1'], " + time));
        await("timed/rollouts/2", json -> json.getBoolean("waiting", false) || !json.getBoolean("active"));
        ok(send("timed/rollouts/1/abort", ""));
        awaitState("timed/rollouts/2", "running");
    }

    @Test
    @Tag("e2e")
    void due_schedule_supersedes_its_predecessor_only_if_it_starts() throws Exception {
        publish("series", "max", "1");
        String both = "'changes': [{'key': 'max', 'value': '3'}, {'key': 'min', 'value': '3'}], 'steps': ['1'], ";
        ok(send("series/gray", "'changes': [{'key': 'min', 'value': '2'}], 'percent': 1"));
        startSoon(time -> start("series", "'steps': ['1'], " + time));
        await("series/rollouts/1", json -> json.containsKey("gray"));

        startSoon(time -> send("series/rollouts", both + time));
        awaitState("series/rollouts/2", "cancelled");
        assertThat(read("series/rollouts/1").getBoolean("active")).isTrue();

        ok(server.delete(API + "series/gray/1", "Authorization", admin));
        startSoon(time -> send("series/rollouts", both + time));
        await("series/rollouts/3", json -> json.containsKey("gray") || !json.getBoolean("active"));
        assertThat(read("series/rollouts/3").getBoolean("active")).isTrue();
        assertThat(read("series/rollouts/1").getString("state")).isEqualTo("superseded");
    }

    private HttpResponse<String> draft(String key, String plan, String authorization) {
        String query = URLEncoder.encode(body(plan).encode(), StandardCharsets.UTF_8);
        return server.put(API + "bank/drafts/" + key + "?plan=" + query, "2", "Authorization", authorization);
    }

    @Test
    void changing_the_rollout_plan_of_a_draft_requires_a_new_approval() throws Exception {
        List<ConfigView> views = fleet("bank", 1);
        String amy = createUserWithRules("amy", "read bank/", "write bank/");
        ok(put(API + "bank/settings", body("'review': true"), admin));
        assertProblem(start("bank", "'steps': ['1']"), 409, "review-needed");
        assertProblem(start("bank", at(Duration.ofHours(1))), 409, "review-needed");

        ok(draft("max", "'steps': ['1'], " + LONG_HOLD, amy));
        ok(send("bank/approvals", "'drafts': [{'key': 'max', 'version': 1}]"));
        JsonObject changed = ok(draft("max", "'steps': ['all'], 'holdMs': 1000", amy));
        assertThat(changed.getJsonObject("plan").getInteger("holdMs")).isEqualTo(1000);
        assertProblem(post(API + "bank/releases", body("'drafts': true"), amy), 409, "review-needed", "not approved");

        ok(draft("min", "'steps': ['2']", amy));
        ok(send("bank/approvals", "'drafts': [{'key': 'max', 'version': 2}, {'key': 'min', 'version': 1}]"));
        assertProblem(post(API + "bank/releases", body("'drafts': true"), amy), 409, "conflict", "different plans");
        assertThat(ok(post(API + "bank/releases", body("'drafts': ['max']"), amy))
                        .getInteger("rollout"))
                .isEqualTo(1);
        JsonObject done = awaitState("bank/rollouts/1", "completed");
        assertThat(read("bank/releases/" + done.getInteger("release")).getJsonArray("approvedBy"))
                .containsExactly("ann");
        awaitValue(views, "2");

        String night = "'changes': [{'key': 'max', 'value': '3'}], 'override': true, 'comment': 'outage', ";
        assertProblem(
                post(API + "bank/rollouts", body(night + at(Duration.ofHours(1))), amy),
                403,
                "not-allowed",
                "administer");
        startSoon(time -> send("bank/rollouts", night + time));
        awaitState("bank/rollouts/2", "completed");
    }

    @Test
    void unapproved_rollout_cannot_complete_after_review_is_enabled() throws Exception {
        publish("strict", "max", "1");
        ok(start("strict", "'steps': ['1'], 'holdMs': 1000"));
        awaitState("strict/rollouts/1", "paused");
        ok(put(API + "strict/settings", body("'review': true"), admin));
        ok(send("strict/rollouts/1/resume", ""));
        awaitState("strict/rollouts/1", "paused");

        assertThat(read("strict/rollouts/1").getJsonObject("outcome").getString("cause"))
                .isEqualTo("failed");
    }

    @Test
    void controlling_a_rollout_requires_permission_on_all_its_keys() {
        publish("split", "max", "1");
        String changes =
                "'changes': [{'key': 'max', 'value': '2'}, {'key': 'secret', 'value': 'hidden'}], 'steps': ['1']";
        String bob = createUserWithRules("bob", "read split/max", "write split/max");
        String eve = createUserWithRules("eve", "read split/other");
        assertThat(post(API + "split/rollouts", body(changes), bob).statusCode())
                .isEqualTo(403);
        ok(send("split/rollouts", changes));

        assertThat(ok(get(API + "split/rollouts/1", bob)).encode()).doesNotContain("secret", "hidden");
        for (String action : List.of("pause", "resume", "abort")) {
            assertThat(post(API + "split/rollouts/1/" + action, body(""), bob).statusCode())
                    .isEqualTo(403);
        }
        assertThat(objects(ok(get(API + "split/rollouts", eve)), "rollouts")).isEmpty();
        assertProblem(get(API + "split/rollouts/1", eve), 404, "not-found");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    'steps': []                              | must have "steps"
                    'steps': [1]                             | must be a string
                    'steps': ['0']                           | but is '0'
                    'steps': ['101%']                        | but is '101%'
                    'steps': ['gate', '1']                   | a gate must follow
                    'steps': ['1', 'gate', 'gate']           | a gate must follow
                    'steps': ['all', 'gate']                 | 'gate' follows 'all'
                    'steps': ['5', '2']                      | must increase
                    'steps': ['all', '2']                    | must increase
                    'steps': ['100%', 'all']                 | 'all' follows '100%'
                    'steps': ['1'], 'holdMs': 5              | holdMs
                    'steps': ['1'], 'onHarm': 'ignore'       | onHarm
                    'at': 'tomorrow'                         | UTC offset
                    'at': '2020-01-01T00:00:00Z'             | in the future
                    'at': '+999999999-01-01T00:00:00Z'       | within a year
                    """)
    void an_invalid_plan_is_rejected(String plan, String message) {
        assertProblem(start("orders", plan), 400, "bad-request", message);
    }

    private JsonObject poll(String namespace, int sequence, String cursor, int waitMs) {
        return ok(send(
                namespace + "/subscriptions",
                "'id': 'subscription-1', 'instance': 'shop-1', 'application': 'shop', 'sequence': " + sequence
                        + ", 'cursor': '" + cursor + "', 'waitMs': " + waitMs));
    }

    @Test
    void hold_does_not_complete_until_a_long_polling_client_acknowledges_again() throws Exception {
        publish("asked", "max", "1");
        int sequence = 0;
        JsonObject response = poll("asked", ++sequence, "", 0);
        ok(start("asked", "'steps': ['all'], 'holdMs': 1000"));

        // The first snapshot delivers the values, and the second requests a confirmation.
        for (int snapshots = 0; snapshots < 2; snapshots += response.getBoolean("reset") ? 1 : 0) {
            response = poll("asked", ++sequence, response.getString("cursor"), 10_000);
        }

        JsonObject unanswered = read("asked/rollouts/1");
        assertThat(unanswered.getString("state")).isEqualTo("running");
        assertThat(objects(unanswered, "instances"))
                .extracting(each -> each.getString("state"))
                .containsExactly("pending");
        while (read("asked/rollouts/1").getBoolean("active")) {
            response = poll("asked", ++sequence, response.getString("cursor"), 200);
        }
        awaitState("asked/rollouts/1", "completed");
    }

    @Test
    void an_excluded_application_is_listed_and_not_selected() throws Exception {
        fleet("partial", 1);
        poll("partial", 1, "", 0);
        assertProblem(
                start("partial", at(Duration.ofDays(1)) + ", 'exclude': ['shop']"), 400, "bad-request", "requires");
        assertProblem(start("partial", "'steps': ['1'], 'exclude': [' ']"), 400, "bad-request", "application names");

        ok(start("partial", "'steps': ['50%'], 'exclude': ['shop'], " + LONG_HOLD));

        JsonObject holding = awaitHold("partial/rollouts/1");
        assertThat(holding.getJsonArray("exclude")).containsExactly("shop");
        assertThat(objects(holding, "coverage"))
                .extracting(each -> each.getString("role"))
                .containsExactly("required", "excluded");
        assertThat(holding.getInteger("selected")).isEqualTo(1);
        assertThat(objects(holding, "applications").get(0))
                .isEqualTo(
                        body(
                                "'application': '', 'total': 1, 'selected': 1, 'applied': 1, 'excluded': false, 'observable': true"));
    }
}
