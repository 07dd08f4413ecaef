package io.latchkey.testing.model;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Random;

/** Administers locks. The simulator checks their mutual exclusion. */
final class LockOperations {
    private static final String JSON = "Content-Type: application/json\r\n";

    private LockOperations() {}

    /** Only the administrator can end a minimum hold, also on a full server, and the reason is audited. */
    static void clear(Run run, Random random) {
        String prefix = "batch" + random.nextInt(Integer.MAX_VALUE);
        String lease = AccessOperations.openLease(run, Actor.ANN);
        run.send(
                Actor.ANN,
                "POST",
                "/api/v1/locks/acquire/" + prefix + "/message",
                JSON,
                JsonObject.of("lease", lease, "minHoldMs", 86_400_000).encode());
        run.send(Actor.ANN, "DELETE", "/api/v1/leases/" + lease, "", "");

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
