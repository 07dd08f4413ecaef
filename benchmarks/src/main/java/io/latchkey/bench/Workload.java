package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The behavior of one target's clients. All methods are called on the loop's thread. */
interface Workload {
    /** Returns the short name with all parameters, as shown in tables. */
    String name();

    /** Returns the number of connections. */
    int clients();

    /** Returns the number of outstanding requests per client. */
    default int depth() {
        return 1;
    }

    /** Returns whether the connections request Latchkey's protocol extension. */
    default boolean extended() {
        return false;
    }

    /** Creates the workload's data. Called with all clients connected, before the measurement starts. */
    void prepare(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException;

    /** Sends one request, unless this client has nothing to send now. */
    void issue(ZkLoadGenerator loop, BenchConnection client) throws IOException;

    /** Handles a response, and calls {@link ZkLoadGenerator#record} if it completes an operation. */
    void onReply(ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body)
            throws IOException;

    /** Handles a watch event. */
    default void onEvent(ZkLoadGenerator loop, BenchConnection client) throws IOException {}

    /** Returns whether nothing other than responses is still expected. */
    default boolean isOver() {
        return true;
    }

    /**
     * Deletes what {@link #prepare} created, unless the servers are discarded too. Called when no request is
     * outstanding.
     */
    default void cleanUp(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {}
}
