package io.latchkey.server.audit;

import static io.latchkey.server.http.HttpTestServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.server.http.AuthenticatedServerTestBase;
import io.latchkey.server.http.Paging;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Every way to end another client's lock leaves a record of the lock, the session and the reason. */
class LockAuditTest extends AuthenticatedServerTestBase {
    private static final String API = "/api/v1/";

    private JsonObject hold(String lock, String authorization) {
        String lease = json(post(API + "leases", new JsonObject().put("ttlMs", 40_000), authorization))
                .getString("lease");
        return json(post(API + "locks/acquire/" + lock, new JsonObject().put("lease", lease), authorization))
                .put("lease", lease);
    }

    private void deleteWithReason(String resource) {
        HttpResponse<String> response =
                call(HttpMethod.DELETE, API + resource, "", "Authorization", admin, "Latchkey-Comment", "it%20hangs");
        assertThat(response.statusCode()).as(response.body()).isIn(200, 204);
    }

    private List<String> details(String target, String authorization) {
        return json(get(API + "access/audit?target=" + target, authorization)).getJsonArray("records").stream()
                .map(record -> ((JsonObject) record).getString("detail"))
                .toList();
    }

    private static String described(JsonObject hold) {
        return hold.getString("path") + " (session " + hold.getString("session") + ")";
    }

    @Test
    void a_forced_release_has_one_record_whose_details_require_read_permission() {
        JsonObject hold = hold("forced", admin);
        JsonObject order = new JsonObject().put("reason", "it hangs");
        List.of("path", "entry", "token").forEach(field -> order.put(field, hold.getValue(field)));
        post(API + "locks/forced-releases", order, admin);

        assertThat(details("lock", admin))
                .filteredOn(detail -> detail.contains("/forced"))
                .containsExactly(described(hold) + ": it hangs");
        String auditor = createUserWithRules("auditor", "administer server", "read server");
        assertThat(get(API + "access/audit?target=lock", auditor).body())
                .contains("force release")
                .doesNotContain("/forced");
    }

    @Test
    void closing_a_session_is_recorded_with_its_locks() {
        JsonObject hold = hold("closed", admin);
        deleteWithReason("sessions/" + hold.getString("session"));

        assertThat(details("session%20" + hold.getString("session"), admin)).containsExactly("it hangs");
        assertThat(details("lock", admin)).contains(described(hold) + ": it hangs");
        Paging.assertPagesMakeUpList(
                query -> get(API + "access/audit?" + query, admin), "before", "records", Paging.by("number"));
    }

    @Test
    void deleting_queue_entries_is_recorded_in_a_bounded_record() {
        JsonObject hold = hold("deleted", admin);
        deleteWithReason("tree?path=/locks/deleted/" + hold.getString("entry"));
        assertThat(details("lock", admin)).contains(described(hold) + ": it hangs");

        for (int i = 0; i < 12; i++) {
            hold("bulk/" + i, admin);
        }
        deleteWithReason("tree?all=true&path=/locks/bulk");
        assertThat(details("lock", admin).get(0)).endsWith(" and 2 more under /locks/bulk: it hangs");
    }

    @Test
    void a_lock_that_ends_with_a_revoked_credential_is_recorded() {
        JsonObject hold = hold("revoked", createUserWithRules("job", "lock revoked"));
        deleteWithReason("access/users/job");
        deleteWithReason("leases/" + hold.getString("lease"));

        assertThat(details("lock", admin)).contains(described(hold) + ": the credential of job is no longer valid");
    }

    @Test
    void a_release_by_the_holder_is_not_recorded() {
        deleteWithReason("leases/" + hold("released", admin).getString("lease"));

        assertThat(details("lock", admin)).noneMatch(detail -> detail.contains("/released"));
    }
}
