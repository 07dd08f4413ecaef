package io.latchkey.server;

import io.latchkey.server.monitoring.RemotePresenceTable.Present;
import io.latchkey.server.zk.ZkServer;
import io.netty.util.collection.LongObjectHashMap;
import io.vertx.core.Vertx;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this server's clients by session, for gossip to its peers. The list can be very large, so it is never built on
 * an event loop.
 */
final class LocalSessionPresence {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSessionPresence.class);
    private static final long LOOK_MS = 1_000;

    private volatile Map<Long, Present> now = Map.of();
    private long seen; // The server's change count at the last refresh.

    /**
     * Returns a recent snapshot. The same instance is returned until a client connects, disconnects or authenticates.
     * Thread-safe.
     */
    Map<Long, Present> now() {
        return now;
    }

    /** Starts tracking the server's clients, for as long as the calling verticle is deployed. */
    void of(ZkServer server, Vertx vertx) {
        vertx.setPeriodic(LOOK_MS, timer -> {
            long changes = server.sessionChanges();
            if (changes != seen) {
                vertx.executeBlocking(() -> look(server), false)
                        .onSuccess(found -> {
                            now = found;
                            seen = changes;
                        })
                        .onFailure(e -> LOG.error("cannot list the connected clients", e));
            }
        });
    }

    private Map<Long, Present> look(ZkServer server) {
        Map<Long, Present> found = new LongObjectHashMap<>();
        server.connections().stream()
                .filter(one -> one.sessionId() != 0)
                .forEach(one -> found.put(one.sessionId(), new Present(one.address(), one.user())));
        return found.equals(now) ? now : found;
    }
}
