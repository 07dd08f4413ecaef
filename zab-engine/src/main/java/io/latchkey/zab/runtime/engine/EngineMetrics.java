package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.EngineStatus.DurationCounts;
import io.latchkey.zab.runtime.EngineStatus.EngineWork;
import io.latchkey.zab.runtime.ZabServer.ServerState;
import java.util.ArrayDeque;
import java.util.function.LongSupplier;

/**
 * Collects engine counters and proposal latencies. Reads the clock only once per turn to keep the overhead negligible.
 * Confined to the engine's turn.
 */
final class EngineMetrics {
    private static final int IN_FLIGHT_MAX = 100_000;

    private record InFlightProposal(long zxid, long sinceNanos) {}

    private final LongSupplier nanoClock;
    private final DurationCounts syncs;
    private final PendingSubmissions submissions;
    private final DurationCounts commits = new DurationCounts();
    private final ArrayDeque<InFlightProposal> inFlight = new ArrayDeque<>();
    private boolean clockRead;
    private long nowNanos;
    private long applied;
    private long leaders;
    private final long repairedTxns;

    EngineMetrics(EngineComponents parts, PendingSubmissions submissions) {
        nanoClock = parts.nanoClock();
        syncs = parts.log().syncs();
        this.submissions = submissions;
        repairedTxns = parts.repairedTxns();
    }

    void onTurnStart() {
        clockRead = false;
    }

    private long now() {
        if (!clockRead) {
            nowNanos = nanoClock.getAsLong();
            clockRead = true;
        }
        return nowNanos;
    }

    void appended(long zxid) {
        if (inFlight.size() < IN_FLIGHT_MAX) {
            inFlight.add(new InFlightProposal(zxid, now()));
        }
    }

    void applied(long zxid) {
        applied++;
        InFlightProposal first = inFlight.peek();
        while (first != null && first.zxid() <= zxid) {
            inFlight.remove();
            if (first.zxid() == zxid) {
                commits.record(now() - first.sinceNanos());
            }
            first = inFlight.peek();
        }
    }

    /** Handles a state change, after which in-flight proposals may be lost. */
    void stateChanged(ServerState was, ServerState now) {
        boolean found = now.inBroadcast() && !(was.inBroadcast() && was.epoch() == now.epoch());
        if (found) {
            leaders++;
        } else if (!now.inBroadcast()) {
            inFlight.clear();
        }
    }

    EngineWork work() {
        return new EngineWork(syncs, commits, applied, submissions.lost(), leaders, repairedTxns);
    }
}
