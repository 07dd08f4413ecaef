package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Random;

/** Administers locks. The simulator checks their mutual exclusion. */
final class LockOperations {
    private static final String JSON = "Content-Type: application/json\r\n";

    private LockOperations() {}

    /** A holder from before a restore may still have a valid lease. */
    static void checkPausedAfterRestore(Run run) {
        String lease = run.inspect("POST", "/api/v1/leases", JsonObject.of("ttlMs", 40_000))
                .json()
                .getString("lease");
        Response acquired = run.inspect("POST", "/api/v1/locks/acquire/restored", JsonObject.of("lease", lease));
        run.inspect("DELETE", "/api/v1/leases/" + lease, null);
        Invariant.OUTCOMES.check(isPaused(acquired), () -> "locks are not paused after a restore: " + acquired);
    }

    private static boolean isPaused(Response acquired) {
        return !acquired.isSuccess() && acquired.text().contains("restore");
    }

    /** Only the administrator can end a minimum hold, also on a full server, and the reason is audited. */
    static void clear(Run run, Random random) {
        String prefix = "batch" + random.nextInt(Integer.MAX_VALUE);
        String lease = AccessOperations.openLease(run, Actor.ANN);
        Response acquired = run.send(
                Actor.ANN,
                "POST",
                "/api/v1/locks/acquire/" + prefix + "/message",
                JSON,
                JsonObject.of("lease", lease, "minHoldMs", 86_400_000).encode());
        run.send(Actor.ANN, "DELETE", "/api/v1/leases/" + lease, "", "");
        if (isPaused(acquired)) {
            return;
        }

        String body = JsonObject.of("prefix", prefix, "reason", "a bug").encode();
        Response denied = run.send(
                Run.pick(random, List.of(Actor.BOB, Actor.CAL, Actor.BOT)), "POST", "/api/v1/locks/clear", JSON, body);
        Invariant.OUTCOMES.check(!denied.isSuccess(), () -> "locks were cleared without permission");
        Response cleared = run.send(Actor.ANN, "POST", "/api/v1/locks/clear", JSON, body);
        Invariant.OUTCOMES.check(
                cleared.isSuccess() && cleared.json().getInteger("minHolds") == 1,
                () -> "the minimum hold was not cleared: " + cleared);
        Invariant.OUTCOMES.check(
                run.inspect("/api/v1/access/audit").text().contains("cleared " + prefix + ": a bug"),
                () -> "the cleanup was not audited");
    }
}
