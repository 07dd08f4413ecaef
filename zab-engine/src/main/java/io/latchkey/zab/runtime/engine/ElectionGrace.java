package io.latchkey.zab.runtime.engine;

import io.latchkey.zab.runtime.ZabServer.ServerState;

/**
 * The grace period between two leaders. An election is faster than a client failover, so a server that loses its leader
 * keeps its clients for a while: it queues submissions and serves reads from the last tree, like a lagging follower.
 * Confined to the engine's turn.
 */
final class ElectionGrace {
    private final int graceTicks;
    private int ticksLeft;

    /** @param graceTicks the maximum duration, or 0 to disable */
    ElectionGrace(int graceTicks) {
        this.graceTicks = graceTicks;
    }

    /**
     * Returns the state that clients see.
     *
     * @param was the state that clients saw before
     * @param core the current state according to the core
     */
    ServerState stateForClients(ServerState was, ServerState core) {
        if (core.inBroadcast()) {
            ticksLeft = 0;
            return core;
        }
        if (was.inBroadcast()) {
            ticksLeft = graceTicks;
        }
        return core.withElectionGrace(ticksLeft > 0);
    }

    /** Returns true if the grace period has just expired. */
    boolean onTick() {
        return ticksLeft > 0 && --ticksLeft == 0;
    }

    /** Ends the grace period without a leader. */
    void end() {
        ticksLeft = 0;
    }
}
