package io.latchkey.server.audit;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Records name what the user did, the keys and the actor, however the change is stored. */
class AuditActionsTest extends AuthenticatedServerTestBase {
    private JsonObject send(String authorization, String method, String path, String body) {
        HttpResponse<String> response = call(
                HttpMethod.valueOf(method), "/api/v1/" + path, body.replace('\'', '"'), "Authorization", authorization);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
        return response.body().isEmpty() ? new JsonObject() : json(response);
    }

    private JsonObject send(String method, String path, String body) {
        return send(admin, method, path, body);
    }

    /** Returns the matching records, oldest first. */
    private List<JsonObject> records(String query) {
        List<JsonObject> records = send("GET", "access/audit?" + query, "").getJsonArray("records").stream()
                .map(JsonObject.class::cast)
                .toList();
        assertThat(records).extracting(record -> record.getString("action")).isSubsetOf(AuditRecord.ACTIONS);
        return records.reversed();
    }

    private List<String> actions(String query) {
        return records(query).stream()
                .map(record -> record.getString("action") + " | " + record.getString("target"))
                .toList();
    }

    @Test
    void an_aborted_and_a_promoted_gray_release_are_distinguished_and_found_by_any_key() {
        // These names do not fit in one record.
        String changes = IntStream.range(0, 40)
                .mapToObj(i -> "{'key': '" + "k".repeat(100) + i + "', 'value': '1'}, ")
                .collect(Collectors.joining());
        String gray = "{'percent': 10, 'changes': [" + changes + "{'key': 'last', 'value': '1'}]}";
        send("PUT", "namespaces/gray", "{}");
        send("POST", "namespaces/gray/gray", gray);
        send("DELETE", "namespaces/gray/gray/1", "");
        send("POST", "namespaces/gray/gray", gray);
        send("POST", "namespaces/gray/gray/2/promote", "{}");

        for (String query : List.of("key=gray/last", "target=config:gray/last")) {
            assertThat(actions(query))
                    .containsExactly(
                            "start | gray release 1 of config:gray",
                            "abort | gray release 1 of config:gray",
                            "start | gray release 2 of config:gray",
                            "promote | gray release 2 of config:gray",
                            "make | config:gray/");
        }
    }

    @Test
    void the_transitions_of_a_rollout_are_named() {
        String change = "'changes': [{'key': 'a', 'value': '1'}]";
        Instant tomorrow = Instant.now().plus(Duration.ofDays(1));
        send("PUT", "namespaces/steps", "{}");
        send("POST", "namespaces/steps/rollouts", "{'at': '" + tomorrow + "', " + change + "}");
        send("POST", "namespaces/steps/rollouts/1/abort", "{}");
        send("POST", "namespaces/steps/rollouts", "{'steps': ['1', 'all'], " + change + "}");
        send("POST", "namespaces/steps/rollouts/2/pause", "{}");
        send("POST", "namespaces/steps/rollouts/2/promote", "{}");

        assertThat(actions("key=steps/a&who=ann"))
                .filteredOn(action -> action.contains("rollout"))
                .containsExactly(
                        "schedule | rollout 1 of config:steps",
                        "abort | rollout 1 of config:steps",
                        "start | rollout 2 of config:steps",
                        "pause | rollout 2 of config:steps",
                        "promote | rollout 2 of config:steps");
        assertThat(actions("key=steps/a&action=abort")).containsExactly("abort | rollout 1 of config:steps");
    }

    @Test
    void reviews_and_overrides_are_named_and_have_their_keys() {
        String ben = createUserWithRules("ben", "read bank/", "write bank/");
        send("PUT", "namespaces/bank", "{}");
        send("PUT", "namespaces/bank/settings", "{'review': true}");
        send("PUT", "namespaces/bank/drafts/a", "1");
        send(ben, "POST", "namespaces/bank/declines", "{'drafts': [{'key': 'a', 'version': 1}], 'comment': 'no'}");
        send(ben, "POST", "namespaces/bank/approvals", "{'drafts': [{'key': 'a', 'version': 1}]}");
        send("DELETE", "namespaces/bank/drafts/a", "");
        send(
                "POST",
                "namespaces/bank/releases",
                "{'override': true, 'comment': 'fire', 'changes': [{'key': 'a', 'value': '2'}]}");

        assertThat(records("key=bank/a"))
                .allSatisfy(record -> {
                    assertThat(record.getString("namespace")).isEqualTo("bank");
                    assertThat(record.getJsonArray("keys")).containsExactly("a");
                    assertThat(record.getString("result")).isEqualTo("done");
                })
                .extracting(record -> record.getString("who") + " " + record.getString("action"))
                .containsExactly(
                        "ann draft", "ben decline", "ben approve", "ann discard", "ann override review", "ann make");
    }

    @Test
    void a_key_is_created_and_deleted_with_its_value_not_with_its_znode() {
        send("PUT", "namespaces/nested/keys/db/url", "1");
        send("PUT", "namespaces/nested/keys/db", "1");
        send("DELETE", "namespaces/nested/keys/db", "");
        send("DELETE", "namespaces/nested/keys/db/url", "");
        send("PUT", "namespaces/nested/formats", "{'keys': {'db': {'format': 'json'}}}");

        assertThat(actions("key=nested"))
                .containsExactly(
                        "make | config:nested",
                        "make | config:nested/db/url",
                        "make | config:nested/db",
                        "delete | config:nested/db",
                        "delete | config:nested/db/url",
                        "make | settings config:nested");
        assertThat(records("key=nested").getLast().getString("detail")).isEqualTo("formats and schemas");
    }

    @Test
    void a_user_is_disabled_enabled_and_signed_out() {
        createUserWithRules("tom", "read bank/");
        send("PUT", "access/users/tom", "{'disabled': true}");
        send("PUT", "access/users/tom", "{'disabled': false}");
        send("POST", "access/users/tom/sign-out", "{}");

        assertThat(records("target=user%20tom"))
                .extracting(record -> record.getString("action"))
                .containsExactly("make", "disable", "enable", "sign out");
    }

    @Test
    void a_revoked_token_keeps_its_name_as_the_target_and_as_the_actor() {
        JsonObject token = send("POST", "access/tokens", "{'name': 'deployer', 'roles': ['editor']}");
        String id = token.getString("id");
        send("Bearer " + token.getString("token"), "PUT", "namespaces/tokens/keys/a", "1");
        send("DELETE", "access/tokens/" + id, "");

        assertThat(records("target=token%20" + id))
                .extracting(record -> record.getString("action") + " " + record.getString("targetName"))
                .containsExactly("make deployer", "revoke deployer");
        assertThat(records("target=token%20" + id).getFirst().getString("detail"))
                .containsPattern("expires \\d{4}-");
        assertThat(records("who=deployer&key=tokens/a"))
                .extracting(record -> record.getString("who") + " " + record.getString("whoName"))
                .containsExactly("token " + id + " deployer");
    }
}
