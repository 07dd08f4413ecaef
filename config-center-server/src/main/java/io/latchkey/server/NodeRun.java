package io.latchkey.server;

import io.latchkey.zab.runtime.EngineStatus.PastDivergences;
import io.latchkey.zab.runtime.StateDivergenceException;
import org.jspecify.annotations.Nullable;

/**
 * One run of a node, which may restart within its process: how it starts and what is known from earlier runs.
 *
 * @param fromPeers whether to quarantine the local data first, because a restart from disk reproduced the same
 *     divergence
 */
record NodeRun(PastDivergences past, boolean fromPeers) {
    static final NodeRun FIRST = new NodeRun(PastDivergences.NONE, false);

    /** Returns the next run, or null if the node must not restart. */
    @Nullable
    NodeRun next(RestartPolicy.RestartAction how, Throwable problem) {
        PastDivergences more = problem instanceof StateDivergenceException divergence ? past.after(divergence) : past;
        return how == RestartPolicy.RestartAction.END
                ? null
                : new NodeRun(more, how == RestartPolicy.RestartAction.FROM_PEERS);
    }
}
