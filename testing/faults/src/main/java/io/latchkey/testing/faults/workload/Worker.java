package io.latchkey.testing.faults.workload;

import java.io.IOException;

/** One sequential client. Its methods are called on its own thread. */
interface Worker {
    /**
     * Performs one operation, records it in the history, and pauses to limit the load.
     *
     * @return whether the operation shows that the cluster is available to this client
     */
    boolean step() throws IOException, InterruptedException;

    /** Closes the worker's session, if it has its own. */
    default void close() throws InterruptedException {}
}
