package io.latchkey.server.peer;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The cluster's servers by ID, as listed in one server's configuration. */
public record EnsembleConfig(Map<Integer, PeerAddress> servers) {
    /** Server IDs range from 1 to this value. */
    public static final int SERVERS_MAX = 254;

    /** @throws IllegalArgumentException if there are no servers, or an ID is outside 1 to 254 */
    public EnsembleConfig {
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("a cluster must have at least one server");
        }
        for (int id : servers.keySet()) {
            if (id < 1 || id > SERVERS_MAX) {
                throw new IllegalArgumentException("server ID " + id + " must be between 1 and " + SERVERS_MAX);
            }
        }
        servers = Collections.unmodifiableMap(new TreeMap<>(servers));
    }

    /** Returns a server's address, or null if the ID is unknown. */
    public @Nullable PeerAddress addressOf(int id) {
        return servers.get(id);
    }

    @Override
    public String toString() {
        return servers.toString();
    }
}
