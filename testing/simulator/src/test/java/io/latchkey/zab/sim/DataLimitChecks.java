package io.latchkey.zab.sim;

import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.MinHold;
import io.latchkey.zab.tree.NodeKind;
import io.latchkey.zab.tree.Request;
import io.latchkey.zab.tree.Txn;

/** Checks that the leader enforces the data limit, and that sessions keep working once it is reached. */
final class DataLimitChecks {
    private static final String CHECKER = "DataLimit";

    /** An upper bound for the growth that one request of any workload causes. */
    private static final int REQUEST_BYTES_MAX = 32 << 10;

    /** The same for a session or a lock request. */
    private static final int LOCK_BYTES_MAX = 4 << 10;

    private final Simulation sim;
    private final Verdict verdict;

    DataLimitChecks(Simulation sim) {
        this.sim = sim;
        verdict = new Verdict(sim.clock());
    }

    /** Checks a request that was rejected in this tree. */
    void onRejected(Request request, DataTree tree) {
        sim.rareStates().saw(RareState.DATA_LIMIT_REACHED);
        long bytes = tree.memoryBytes();
        long limit = sim.limits().dataBytesMax();
        // A session belongs to no consumer yet, so only the ceiling rejects it.
        boolean justified = request instanceof Request.OpenSession || MinHold.requestedBy(request) != null
                ? bytes + LOCK_BYTES_MAX > limit / 100 * 120
                : bytes + REQUEST_BYTES_MAX > limit && !(request instanceof Request.CloseSession);
        verdict.that(
                justified, CHECKER, () -> request + " was rejected with " + bytes + " of " + limit + " bytes used");
    }

    /** Checks a transaction that was applied to this tree. */
    void onAccepted(Txn txn, DataTree tree) {
        if (txn instanceof Txn.Create create
                && create.kind() == NodeKind.PERSISTENT
                && create.data() != null
                && !create.path().startsWith(SimLocker.ROOT + "/")) {
            long bytes = tree.memoryBytes() + create.data().length;
            verdict.that(
                    bytes / 110 <= sim.limits().dataBytesMax() / 100,
                    CHECKER,
                    () -> "creating " + create.path() + " exceeded the limit, with " + bytes + " bytes");
        }
    }
}
