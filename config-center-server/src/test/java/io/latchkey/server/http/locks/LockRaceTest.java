package io.latchkey.server.http.locks;

import static io.latchkey.server.http.HttpTestClient.bytes;
import static io.latchkey.server.http.HttpTestClient.json;
import static io.latchkey.server.http.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.Waiting;
import io.latchkey.server.http.ScriptedEngine;
import io.latchkey.server.http.StandaloneHttpServer;
import io.latchkey.zab.tree.Acl;
import io.latchkey.zab.tree.Caller;
import io.latchkey.zab.tree.CreateMode;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Submission;
import io.vertx.core.json.JsonObject;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** HTTP lock requests that race with another write or with a failover between two of their transactions. */
class LockRaceTest {
    private static ScriptedEngine engine;
    private static StandaloneHttpServer server;

    @BeforeAll
    static void start() {
        engine = ScriptedEngine.serving();
        server = new StandaloneHttpServer(StandaloneHttpServer.DEFAULT_CONFIG, engine);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static JsonObject withNewLease() {
        HttpResponse<String> created = server.post("/api/v1/leases", new JsonObject().put("ttlMs", 40_000));
        return new JsonObject().put("lease", json(created).getString("lease"));
    }

    private static HttpResponse<String> acquire(String lock, JsonObject body) {
        return server.post("/api/v1/locks/acquire/" + lock, body);
    }

    private static JsonObject hold(String lock, JsonObject body) {
        HttpResponse<String> response = acquire(lock, body);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return json(response);
    }

    private static String entryPath(JsonObject hold) {
        return hold.getString("path") + "/" + hold.getString("entry");
    }

    private static long token(JsonObject hold) {
        return Long.parseLong(hold.getString("token"));
    }

    private static List<String> queue(String lock) {
        return server.tree().queue("/locks/" + lock).names();
    }

    private static void delete(String path) {
        engine.commit(Submission.ofServer(new Request.Delete(path, Request.ANY_VERSION)));
    }

    private static void write(String path, byte[] data) {
        engine.commit(Submission.ofServer(new Request.SetData(path, data, Request.ANY_VERSION)));
    }

    private static void awaitLeader() throws Exception {
        Waiting.until("the server has a leader", () -> server.get("/readyz").statusCode() == 200);
    }

    @Test
    void try_acquire_that_loses_the_race_for_a_free_lock_gets_409_and_is_not_queued() {
        String other = entryPath(hold("unrelated", withNewLease()));
        Session rival = server.tree().session(server.tree().node(other).stat().ephemeralOwner());
        engine.beforeNext(
                Request.Acquire.class,
                same -> engine.commit(new Submission(rival.id(), rival.attachment(), Caller.SERVER, null, same)));

        assertProblem(acquire("contended", withNewLease()), 409, "held");

        assertThat(queue("contended")).hasSize(1);
    }

    @Test
    void retry_whose_entry_is_removed_during_the_takeover_acquires_with_a_higher_fencing_token() {
        JsonObject attempt = withNewLease().put("attempt", "1");
        JsonObject first = hold("requeued", attempt);
        engine.beforeNext(Request.SetData.class, takeover -> delete(takeover.path()));

        JsonObject second = hold("requeued", attempt);

        assertThat(token(second)).isGreaterThan(token(first));
        assertThat(queue("requeued")).containsExactly(second.getString("entry"));
    }

    @Test
    void grant_is_not_reported_if_the_entry_is_removed_before_its_confirmation() {
        engine.beforeNext(Request.SetData.class, confirmation -> delete(confirmation.path()));

        assertProblem(acquire("removed", withNewLease().put("attempt", "1")), 409, "conflict");

        assertThat(queue("removed")).isEmpty();
    }

    /** The other request knows version 1, and could otherwise delete the entry of a lock that is held. */
    @Test
    void grant_is_confirmed_again_after_a_takeover_by_another_request_of_the_attempt() {
        engine.beforeNext(Request.SetData.class, confirmation -> write(confirmation.path(), confirmation.data()));

        JsonObject hold = hold("overlapping", withNewLease().put("attempt", "1"));

        assertThat(server.tree().node(entryPath(hold)).stat().version()).isEqualTo(2);
    }

    @Test
    void failover_during_the_confirmation_gets_504_and_the_retry_keeps_the_entry() throws Exception {
        JsonObject attempt = withNewLease().put("attempt", "1");
        engine.failOverDuringNext(Request.SetData.class);

        assertProblem(acquire("unconfirmed", attempt), 504, "outcome-unknown");

        List<String> before = queue("unconfirmed");
        awaitLeader();
        assertThat(before).containsExactly(hold("unconfirmed", attempt).getString("entry"));
    }

    @Test
    void timed_out_waiter_leaves_the_queue_despite_a_curator_revocation_request() {
        JsonObject holder = hold("revoked", withNewLease());
        engine.beforeNext(Request.Delete.class, withdrawal -> write(withdrawal.path(), bytes("__REVOKE__")));

        assertProblem(acquire("revoked", withNewLease().put("waitMs", 1)), 409, "held");

        assertThat(queue("revoked")).containsExactly(holder.getString("entry"));
    }

    @Test
    void revocation_request_does_not_let_a_stale_request_delete_a_confirmed_grant() {
        JsonObject holder = hold("confirmed", withNewLease());
        engine.beforeNext(Request.Delete.class, withdrawal -> {
            delete(entryPath(holder));
            write(withdrawal.path(), bytes("confirmed by another request"));
            write(withdrawal.path(), bytes("__REVOKE__"));
        });

        assertProblem(acquire("confirmed", withNewLease().put("attempt", "1").put("waitMs", 1)), 409, "held");

        assertThat(queue("confirmed")).hasSize(1);
    }

    @Test
    void minimum_hold_of_a_managed_waiter_starts_only_with_its_next_request() throws Exception {
        JsonObject holder = hold("job", withNewLease());
        JsonObject wait =
                withNewLease().put("attempt", "1").put("waitMs", 40_000).put("minHoldMs", 3_600_000);
        Supplier<HttpResponse<String>> request =
                () -> server.post("/api/v1/locks/acquire/job", wait, LockParameters.MANAGED_LEASE, "true");
        CompletableFuture<HttpResponse<String>> first =
                CompletableFuture.supplyAsync(request, task -> new Thread(task).start());
        Waiting.until("the request is queued", () -> queue("job").size() == 2);
        String entry = "/locks/job/" + queue("job").get(1);
        // Its reaction to an announced deletion shows that the request is waiting.
        engine.commit(Submission.ofServer(new Request.SetAcl(entry, Acl.OPEN, Request.ANY_VERSION)));
        Waiting.until(
                "the request takes the entry over",
                () -> server.tree().node(entry).version() == 1);

        delete(entryPath(holder));

        assertProblem(first.join(), 409, "held");
        assertThat(MinHold.of(server.tree().node(entry))).isNull();
        assertThat(entryPath(json(request.get()))).isEqualTo(entry);
        assertThat(MinHold.of(server.tree().node(entry))).isNotNull();
    }

    @Test
    void late_release_spares_the_entry_of_another_lease_that_has_the_same_name() {
        String other = entryPath(hold("rival", withNewLease()));
        Session rival = server.tree().session(server.tree().node(other).owner());
        JsonObject lease = withNewLease();
        JsonObject hold = hold("reused", lease);
        engine.beforeNext(Request.Delete.class, release -> {
            delete(release.path());
            Request again = new Request.Create(release.path(), null, Acl.OPEN, CreateMode.EPHEMERAL);
            engine.commit(new Submission(rival.id(), rival.attachment(), Caller.SERVER, null, again));
        });

        HttpResponse<String> response =
                server.post("/api/v1/locks/release/reused", lease.put("token", hold.getString("token")));

        assertThat(json(response).getBoolean("released")).isFalse();
        assertThat(queue("reused")).containsExactly(hold.getString("entry"));
    }

    @Test
    void timed_out_waiter_leaves_the_queue_despite_a_failover() {
        JsonObject holder = hold("failover", withNewLease());
        engine.failOverDuringNext(Request.Delete.class);

        assertProblem(acquire("failover", withNewLease().put("waitMs", 1)), 409, "held");

        assertThat(queue("failover")).containsExactly(holder.getString("entry"));
    }
}
