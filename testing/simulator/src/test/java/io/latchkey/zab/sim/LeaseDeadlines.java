package io.latchkey.zab.sim;

import io.latchkey.zab.core.Zxid;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no client's deadline is later than the earliest time at which any leader may expire its session. A lost
 * renewal thus fails the run even if the next request would have repaired it.
 *
 * <p>Only the leader of the latest established epoch counts, because no further proposal of an earlier one can be
 * committed. The check runs in each step that can break the invariant: when a client extends its deadline, and at each
 * tick of that leader, which is when it proposes expiries.
 */
final class LeaseDeadlines {
    static final String CHECKER = "LeaseDeadline";

    private final SimClock clock;
    private final Verdict verdict;
    private final Map<Long, Long> clientDeadlinesMs = new LinkedHashMap<>(); // by session
    private final Map<Long, Long> expiryProposedMs = new HashMap<>(); // by session
    private @Nullable SimNode leader;
    private long epoch;

    LeaseDeadlines(SimClock clock) {
        this.clock = clock;
        verdict = new Verdict(clock);
    }

    /** Returns the latest established epoch. */
    long epoch() {
        return epoch;
    }

    boolean isExpiryProposed(long session) {
        return expiryProposedMs.containsKey(session);
    }

    /** Called when a client without a safety margin receives a response. It allows only for the drift of the ticks. */
    void onAcknowledged(long session, long sentMs, int timeoutMs) {
        onDeadline(session, sentMs + DriftingTicks.shortestMs(timeoutMs));
    }

    /** Called with the time until which a client relies on its session. */
    void onDeadline(long session, long deadlineMs) {
        if (deadlineMs > clientDeadlinesMs.getOrDefault(session, 0L)) {
            clientDeadlinesMs.put(session, deadlineMs);
            check(session, deadlineMs);
        }
    }

    void onEstablished(SimNode node, long newEpoch) {
        if (newEpoch > epoch) {
            leader = node;
            epoch = newEpoch;
            // These expiries were lost with their epoch.
            expiryProposedMs.keySet().removeIf(session -> node.tree().session(session) != null);
        }
    }

    void onExpiryProposed(long session, long zxid) {
        if (Zxid.epoch(zxid) == epoch) {
            expiryProposedMs.put(session, clock.nowMs());
            check(session, clientDeadlinesMs.getOrDefault(session, 0L));
        }
    }

    /** Called after a server's tick, once its next tick is scheduled. */
    void afterTick(SimNode node) {
        if (node == leader) {
            clientDeadlinesMs.values().removeIf(deadlineMs -> deadlineMs <= clock.nowMs());
            clientDeadlinesMs.forEach(this::check);
        }
    }

    private void check(long session, long deadlineMs) {
        Long proposedMs = expiryProposedMs.get(session);
        long earliestMs = proposedMs == null ? earliestProposalMs(session) : proposedMs;
        verdict.that(
                deadlineMs <= earliestMs,
                CHECKER,
                () -> "a client relies on session " + Long.toHexString(session) + " until " + deadlineMs
                        + " ms, but the leader " + (proposedMs == null ? "may propose" : "proposed")
                        + " its expiry at " + earliestMs + " ms; detected");
    }

    /** Without a leader, or before it tracks the session, the next timeout has not started. */
    private long earliestProposalMs(long session) {
        SimNode node = leader;
        if (node == null || !node.isUp()) {
            return Long.MAX_VALUE;
        }
        ServerState state = node.engine().replica().state();
        Long ticks = state.leading() && state.epoch() == epoch ? node.engine().ticksUntilExpiry(session) : null;
        return ticks == null ? Long.MAX_VALUE : node.earliestTickMs(ticks);
    }
}
