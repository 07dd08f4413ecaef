package io.latchkey.server.replica;

import io.latchkey.zab.runtime.ZabServer.Committed;
import io.latchkey.zab.runtime.ZabServer.ServerState;

/** Observes a {@link LocalTreeView} one transaction at a time. All methods are called on the event loop. */
public interface LoopObserver {
    /**
     * Called before the transaction is visible and before its submitter receives the response. Send watch events
     * here.
     */
    default void beforeReply(Committed committed) {}

    /**
     * Called when the server stops serving or this event loop misses transactions, so clients may miss changes
     * before the next tree. In-flight submissions receive no response.
     */
    default void onLost() {}

    /** Called after all queued batches have been applied. Flush here, once for all of them. */
    void onCaughtUp(ServerState state);
}
