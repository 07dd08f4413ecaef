package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.ServerState;
import io.latchkey.zab.runtime.peers.PeerLinks;

/**
 * Tells the leader whether this server is idle: none of its clients waits for commits. The leader then sends a commit
 * together with the next proposal, or with its next tick at the latest. This saves frames, and each frame wakes a
 * thread on both sides. Most followers are idle where clients only take locks, since lock clients connect to the
 * leader. Engine's turn.
 */
final class IdleReporter {
    /** So long nobody must have waited before the leader is told: clients come and go. */
    static final int QUIET_TICKS = 50;

    private final PeerLinks links;
    private final SubmissionRouter submissions;
    private final BatchPublisher publisher;
    private int quietTicks;
    /** Whether the leader may still think that this server is idle. */
    private boolean believed;

    IdleReporter(PeerLinks links, SubmissionRouter submissions, BatchPublisher publisher) {
        this.links = links;
        this.submissions = submissions;
        this.publisher = publisher;
    }

    /** A new leader may have led before, and remember what this server told it then. */
    void stateChanged() {
        believed = true;
        quietTicks = 0;
    }

    void onTick() {
        quietTicks = isWaiting() ? 0 : quietTicks + 1;
        if (quietTicks == QUIET_TICKS) {
            tell(true);
        }
    }

    /** At the end of each turn: if somebody waits again, the leader is told at once. */
    void settle() {
        if (believed && isWaiting()) {
            tell(false);
        }
    }

    private boolean isWaiting() {
        return submissions.isWaiting() || publisher.isAwaited();
    }

    private void tell(boolean idle) {
        ServerState state = publisher.state();
        if (state.inBroadcast() && !state.leading()) {
            links.tellIdle(state.leader(), idle);
            believed = idle;
        }
    }
}
