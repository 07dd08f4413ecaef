package io.latchkey.zab.sim;

import io.latchkey.client.LockClient;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.sim.LockQueues.Entry;

/**
 * Checks that no wake-up is lost, even if a timeout or a reconnection would hide that. A server sends every event before
 * a response that reflects it. A client that has no further request in flight has therefore acted on everything up to
 * that response's zxid, and must no longer wait for what was available by then.
 */
final class WakeUps {
    static final String CHECKER = "LockWakeUp";

    private final Verdict verdict;
    private final LockQueues queues;
    private final PermitHistory permits;

    WakeUps(Verdict verdict, LockQueues queues, PermitHistory permits) {
        this.verdict = verdict;
        this.queues = queues;
        this.permits = permits;
    }

    /** Called when a client has processed a response, and has no other request in flight. */
    void onSettled(LockClient client, long session, long zxid) {
        for (Entry entry : queues.of(session)) {
            if (queues.wasFirstAt(entry, zxid)) {
                verdict.that(
                        !Internals.isWaiting(client, entry.path()) && !permits.wereAvailableAt(entry.path(), zxid),
                        CHECKER,
                        () -> entry.path() + " could proceed at " + Zxid.toString(zxid)
                                + ", but its client has seen that zxid and still waits");
            }
        }
    }
}
