package io.latchkey.zab.sim;

import java.util.List;

/** The client's end of its connections: what it hears. */
interface ClientEnd {
    SimRandom dice();

    ReadSpeed reading();

    /** A frame is there: heard at once, unless the process stands still. */
    default void arrive(Runnable frame) {
        frame.run();
    }

    /** Whether it goes by how long its session is sure to live. */
    default boolean countsItsTime() {
        return false;
    }

    void onAttached(SimConnection c, long id, long zxid);

    void onWatchesSet(SimConnection c, long zxid, List<String> fired);

    void onEvent(SimConnection c, SimEvent what, String path, long zxid);

    /** What has become of an entry in a queue that was made on this connection. */
    default void onEntry(SimConnection c, SimEntries.Status entry, long zxid) {}

    void onRefused(SimConnection c, SessionRejection why);

    void onConnectionLost(SimConnection c);

    void onPing(SimConnection c, long zxid);

    void onAnswer(SimConnection c, Op op, String result, long zxid);
}
