package io.latchkey.zab.sim;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.ReplyTo;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Checks the conditions under which no read after a sync can be stale, whether or not any client has seen a later
 * state: the sync includes what any server had applied, and no deposed leader has confirmed it.
 */
final class SyncChecks implements ZabServer.Subscriber {
    private static final String CHECKER = "SyncIsCurrent";

    /** The latest transaction and epoch in the cluster when a sync was requested. */
    private record Latest(long zxid, long epoch) {}

    private final Simulation sim;
    private final Verdict verdict;
    private final Map<ReplyTo, Latest> pending = new IdentityHashMap<>();

    SyncChecks(Simulation sim) {
        this.sim = sim;
        verdict = new Verdict(sim.clock());
    }

    void onRequested(ReplyTo sync) {
        Deliveries deliveries = sim.checkers().deliveries();
        long zxid = deliveries.size() == 0 ? Zxid.NONE : deliveries.at(deliveries.size() - 1);
        pending.put(sync, new Latest(zxid, sim.leases().epoch()));
    }

    @Override
    public boolean isAwaited() {
        return false;
    }

    @Override
    public void onBatch(Batch batch) {
        for (ReplyTo sync : batch.synced()) {
            Latest latest = pending.remove(sync);
            if (latest != null) { // Otherwise it is a renewal.
                verdict.that(
                        batch.tree().zxid() >= latest.zxid(),
                        CHECKER,
                        () -> "a sync misses " + Zxid.toString(latest.zxid()) + ", which a server had applied");
                verdict.that(
                        batch.state().epoch() >= latest.epoch(),
                        CHECKER,
                        () -> "a sync completes in epoch " + batch.state().epoch() + ", but " + latest.epoch()
                                + " had been established");
            }
        }
    }
}
