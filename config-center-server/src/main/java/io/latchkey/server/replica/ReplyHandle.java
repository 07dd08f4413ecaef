package io.latchkey.server.replica;

import io.latchkey.zab.runtime.ZabServer.Committed;

/** Receives the result of a submission. Called on the event loop, at most once. */
public interface ReplyHandle {
    /**
     * Called on commit. The event loop's tree is the one immediately after the transaction, and its watch events
     * have been written.
     */
    void onCommitted(Committed committed);
}
