package io.latchkey.server;

import io.latchkey.server.monitoring.PresenceEntry;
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
    private static final long REFRESH_INTERVAL_MS = 1_000;

    private volatile Map<Long, PresenceEntry> snapshot = Map.of();
    private long lastChangeCount; // The server's change count at the last refresh.

    /**
     * Returns a recent snapshot. The same instance is returned until a client connects, disconnects or authenticates.
     * Thread-safe.
     */
    Map<Long, PresenceEntry> snapshot() {
        return snapshot;
    }

    /** Starts tracking the server's clients, for as long as the calling verticle is deployed. */
    void track(ZkServer server, Vertx vertx) {
        vertx.setPeriodic(REFRESH_INTERVAL_MS, timer -> {
            long changes = server.sessionChanges();
            if (changes != lastChangeCount) {
                vertx.executeBlocking(() -> refresh(server), false)
                        .onSuccess(found -> {
                            snapshot = found;
                            lastChangeCount = changes;
                        })
                        .onFailure(e -> LOG.error("cannot list the connected clients", e));
            }
        });
    }

    private Map<Long, PresenceEntry> refresh(ZkServer server) {
        Map<Long, PresenceEntry> found = new LongObjectHashMap<>();
        server.connections().stream()
                .filter(one -> one.sessionId() != 0)
                .forEach(one -> found.put(one.sessionId(), new PresenceEntry(one.address(), one.user())));
        return found.equals(snapshot) ? snapshot : found;
    }
}
