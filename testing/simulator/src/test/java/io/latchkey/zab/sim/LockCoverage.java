package io.latchkey.zab.sim;

import io.latchkey.zab.tree.Request;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Inspects one client's lock frames for rare states, and for losses that it observes without a notification. */
final class LockCoverage {
    private final Simulation sim;
    private final Set<String> deleted = new HashSet<>(); // paths that it has asked to delete
    private @Nullable Op lastResponse; // the most recent one
    private long lastResponseTurn; // the turn in which it arrived

    LockCoverage(Simulation sim) {
        this.sim = sim;
    }

    /**
     * Called when the client sends a request.
     *
     * @param early whether it overtakes the requests that restore entries and watches on the next server
     */
    void onRequest(Op op, long turn, boolean early) {
        Op cause = turn == lastResponseTurn ? lastResponse : null;
        op.early = early;
        if (cause != null) {
            op.maximumAt = cause.path.equals(PermitMax.PATH) ? cause.zxid : cause.maximumAt;
        }
        if (op.request == null) {
            return;
        }
        switch (op.request) {
            case Request.Acquire r -> sim.rareStates().sawIf(r.retried(), RareState.ACQUIRE_RETRIED);
            case Request.TakePermits r -> sim.rareStates().sawIf(r.retried(), RareState.ACQUIRE_RETRIED);
            case Request.Delete r -> onDelete(r, cause);
            case Request.Multi r
            when r.ops().get(0) instanceof Request.Delete entry ->
                sim.locks().permits().onMaximumRead(entry.path(), op.maximumAt);
            case Request.OfNode _,
                    Request.Multi _,
                    Request.Sync _,
                    Request.Refused _,
                    Request.OpenSession _,
                    Request.AttachSession _,
                    Request.CloseSession _,
                    Request.ExpireSession _,
                    Request.Reconfigure _,
                    Request.TransferLeadership _,
                    Request.StoreMembers _,
                    Request.ReapContainer _ -> {}
        }
    }

    private void onDelete(Request.Delete delete, @Nullable Op cause) {
        sim.rareStates().sawIf(!deleted.add(delete.path()), RareState.RELEASE_RETRIED);
        boolean justPlaced = cause != null
                && cause.entries.stream().anyMatch(entry -> entry.path().equals(delete.path()));
        sim.rareStates().sawIf(justPlaced, RareState.GRANT_AFTER_CANCEL);
    }

    void onResponse(Op op, long turn, long session) {
        lastResponse = op;
        lastResponseTurn = turn;
        if (op.request instanceof Request.Acquire || op.request instanceof Request.TakePermits) {
            sim.rareStates()
                    .sawIf(op.entries.stream().anyMatch(entry -> entry.czxid() < op.zxid), RareState.ACQUIRE_FOUND);
        } else if (op.request instanceof Request.Multi multi) {
            onChanged(multi.ops(), op.result);
        } else if (op.watch == Op.Watch.NONE && !op.early && op.result.equals(Results.ABSENT)) {
            sim.locks().onMissing(op.path, session);
        }
    }

    private void onChanged(List<Request> ops, String result) {
        if (ops.get(0) instanceof Request.Create create && LockQueues.isShared(create.path())) {
            sim.rareStates().sawIf(result.startsWith("[failed NODE_EXISTS"), RareState.DOWNGRADE_FOUND);
        } else if (ops.getLast() instanceof Request.Create create && PermitHistory.isPermit(create.path())) {
            sim.rareStates().sawIf(!result.startsWith("[failed"), RareState.PERMITS_WAITED_FOR);
        }
    }
}
