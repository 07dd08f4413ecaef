package io.latchkey.bench;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** What the clients of one target do. The loop's thread calls everything. */
interface Workload {
    /** Short name with all its parameters, as it stands in tables. */
    String name();

    /** How many connections it wants. */
    int clients();

    /** How many requests each client keeps outstanding. */
    default int depth() {
        return 1;
    }

    /** Whether its connections ask for Latchkey's own requests too. */
    default boolean extended() {
        return false;
    }

    /** Makes what the workload needs; called before the clock starts, with all clients connected. */
    void prepare(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException;

    /** Sends one request, or does nothing if this client has nothing to send now. */
    void issue(ZkLoadGenerator loop, BenchConnection client) throws IOException;

    /** A reply came; ends an operation with {@link ZkLoadGenerator#record} where it does. */
    void onReply(ZkLoadGenerator loop, BenchConnection client, BenchConnection.Request request, ByteBuffer body)
            throws IOException;

    /** A watch event came. */
    default void onEvent(ZkLoadGenerator loop, BenchConnection client) throws IOException {}

    /** Whether nothing is to come any more but replies. */
    default boolean isOver() {
        return true;
    }

    /** Deletes what {@link #prepare} made, unless the servers go too; called when nothing is outstanding. */
    default void cleanUp(ZkLoadGenerator loop, List<BenchConnection> clients) throws IOException {}
}
