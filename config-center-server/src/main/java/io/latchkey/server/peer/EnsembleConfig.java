package io.latchkey.server.peer;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The servers of an ensemble, by id, as the configuration of one of them names them. */
public record EnsembleConfig(Map<Integer, PeerAddress> servers) {
    /** Server ids go from 1 to this. */
    public static final int SERVERS_MAX = 254;

    /** @throws IllegalArgumentException if there is none, or an id is not within 1 to 254 */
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

    /** The address of a server; null if the ensemble has no such id. */
    public @Nullable PeerAddress addressOf(int id) {
        return servers.get(id);
    }

    @Override
    public String toString() {
        return servers.toString();
    }
}
