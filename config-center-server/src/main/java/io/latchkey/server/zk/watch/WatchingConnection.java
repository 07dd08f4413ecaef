package io.latchkey.server.zk.watch;

import java.util.List;
import java.util.function.Supplier;

/** A connection that watches znodes. */
public interface WatchingConnection {
    long sessionId();

    /**
     * Returns whether the connection's roles allow it to see the event. If not, its watch stays registered for the next
     * permitted event.
     *
     * @param path the changed, created or deleted znode; for a child event, the child
     */
    boolean canSeeEvent(EventType type, String path);

    /**
     * Sends those events of a transaction that the connection may see, now or before its next response.
     *
     * @param events lists them in order, which may be slow
     */
    void onEvents(long zxid, Supplier<List<WatchEvent>> events);
}
