package io.latchkey.zab.sim;

import io.latchkey.zab.codec.TxnFormat;
import io.latchkey.zab.core.History;
import io.latchkey.zab.core.Proposal;
import io.latchkey.zab.core.Zab;
import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.ZabServer;
import io.latchkey.zab.runtime.ZabServer.Batch;
import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Result;
import io.latchkey.zab.tree.Session;
import io.latchkey.zab.tree.Txn;
import io.latchkey.zab.tree.Txn.TxnRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that a leader expires each session neither before nor long after its timeout. */
final class SessionTimeouts implements ZabServer.Subscriber {
    /** Deadlines have two spare ticks and are rounded up to a bucket, and the tick of a heartbeat is partly over. */
    private static final int LATE_TICKS_MAX = SimEngine.SESSION_BUCKET_TICKS + 4;

    private final Simulation sim;
    private final Zab zab;
    private final Verdict verdict;
    /** A lower bound for the time of each session's last heartbeat on this leader. */
    private final Map<Long, Long> heartbeatMs = new HashMap<>();
    /** An upper bound for the tick of each session's last heartbeat. Ticks stop while the process is paused. */
    private final Map<Long, Long> heartbeatTick = new HashMap<>();
    /** The sessions whose local renewals wait for the end of the turn. */
    private final List<Long> queuedRenewals = new ArrayList<>();

    private DataTree tree = DataTree.empty();
    private boolean leading;
    private long ticks;
    /** The last tick in which the leader could not propose. It may then restart the timeout of any session. */
    private long blockedTick;

    SessionTimeouts(Simulation sim, Zab zab) {
        this.sim = sim;
        this.zab = zab;
        verdict = new Verdict(sim.clock());
    }

    @Override
    public boolean isAwaited() {
        return false;
    }

    @Override
    public void onBatch(Batch batch) {
        tree = batch.tree();
        if (batch.state().leading() && !leading) {
            heartbeatMs.clear();
            heartbeatTick.clear();
            tree.sessions().forEach(session -> onHeartbeat(session.id()));
        }
        leading = batch.state().leading();
        if (!leading) {
            return;
        }
        for (Committed committed : batch.committed()) {
            heartbeatTick.put(committed.txn().sessionId(), ticks);
            if (committed.result() instanceof Result.Attached attached) {
                onHeartbeat(attached.session().id());
            }
        }
    }

    void onTouched(long[] sessionIds) {
        for (long id : sessionIds) {
            onHeartbeat(id);
        }
    }

    /**
     * A renewal reaches the leader at the end of its turn, after the tick. If that tick expires the session, the renewal
     * is too late, and {@link LeaseDeadlines} checks that it is not acknowledged.
     */
    void onRenewalQueued(long session) {
        queuedRenewals.add(session);
    }

    void onRenewalsSent() {
        queuedRenewals.forEach(this::onHeartbeat);
        queuedRenewals.clear();
    }

    private void onHeartbeat(long session) {
        heartbeatMs.put(session, sim.clock().nowMs());
        heartbeatTick.put(session, ticks);
    }

    /** Runs the replica's tick, and checks what it has and has not proposed. */
    void check(Runnable tick) {
        long before = zab.history().last();
        tick.run();
        ticks++;
        if (!leading) {
            return;
        }
        History history = zab.history();
        if (history.last() != before) {
            history.between(Math.max(before, history.floor()), history.last()).forEach(this::checkNotEarly);
        }
        if (zab.nextZxid() == Zxid.NONE) {
            blockedTick = ticks;
        } else if (history.last() == tree.zxid()) { // Otherwise an expiry or a heartbeat may be in flight.
            tree.sessions().forEach(this::checkNotLate);
        }
    }

    private void checkNotEarly(Proposal proposal) {
        TxnRecord txn = TxnFormat.decode(proposal.txn());
        if (txn.originNumber() == 0 && txn.txn() instanceof Txn.CloseSession close) {
            sim.leases().onExpiryProposed(close.id(), proposal.zxid());
            Session session = tree.session(close.id());
            Long lastMs = heartbeatMs.get(close.id());
            if (session != null && lastMs != null) {
                sim.rareStates().saw(RareState.SESSION_EXPIRED);
                long silentMs = sim.clock().nowMs() - lastMs;
                verdict.that(
                        silentMs >= session.timeoutMs() * 8L / 10, // The leader's ticks drift.
                        "SessionExpiry",
                        () -> "a session with a timeout of " + session.timeoutMs() + " ms expired after " + silentMs
                                + " ms");
            }
        }
    }

    private void checkNotLate(Session session) {
        long silentTicks = ticks - Math.max(blockedTick, heartbeatTick.getOrDefault(session.id(), ticks));
        if (silentTicks > session.timeoutMs() / SimNode.TICK_MS + LATE_TICKS_MAX) {
            verdict.that(
                    false,
                    "SessionsEnd",
                    "a session with a timeout of " + session.timeoutMs() + " ms is still open after "
                            + silentTicks * SimNode.TICK_MS + " ms without a heartbeat");
        }
    }
}
