package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.peers.PeerLinks;

/**
 * Reports to the leader whether this server is idle, meaning that none of its clients is waiting for commits. The
 * leader then piggybacks commits on the next proposal, or sends them on its next tick. This saves frames, each of which
 * wakes a thread on both sides. In lock-only workloads most followers are idle, because lock clients connect to the
 * leader. Confined to the engine's turn.
 */
final class IdleReporter {
    /** How long the server must be idle before reporting it, to avoid flapping. */
    static final int QUIET_TICKS = 50;

    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final BatchPublisher publisher;
    private int quietTicks;
    /** Whether the leader may still consider this server idle. */
    private boolean reportedIdle;

    IdleReporter(PeerLinks links, SubmissionRouter submissions, BatchPublisher publisher) {
        this.links = links;
        this.submissions = submissions;
        this.publisher = publisher;
    }

    /** Handles a state change. A new leader may have led before and still remember an earlier report. */
    void stateChanged() {
        reportedIdle = true;
        quietTicks = 0;
    }

    void onTick() {
        quietTicks = isWaiting() ? 0 : quietTicks + 1;
        if (quietTicks == QUIET_TICKS) {
            report(true);
        }
    }

    /** Notifies the leader immediately if a client is waiting again. Called at the end of each turn. */
    void onTurnEnd() {
        if (reportedIdle && isWaiting()) {
            report(false);
        }
    }

    private boolean isWaiting() {
        return submissions.isWaiting() || publisher.isAwaited();
    }

    private void report(boolean idle) {
        ServerState state = publisher.state();
        if (state.inBroadcast() && !state.leading()) {
            links.sendIdle(state.leader(), idle);
            reportedIdle = idle;
        }
    }
}
