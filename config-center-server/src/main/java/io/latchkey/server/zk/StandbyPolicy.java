package io.latchkey.server.zk;

import io.latchkey.protocol.ProtocolExtension;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides which clients keep a standby connection to a second server. When a server with thousands of clients fails, the
 * others cannot compute all TLS handshakes within a session timeout, so those clients perform theirs in advance.
 * Confined to its event loop.
 */
final class StandbyPolicy {
    /** After a freeze, all handshakes must fit into a sixth of the session timeout, even on a busy machine. */
    private static final int CONNECTIONS_WITHOUT_STANDBY = 32;

    /** The time after which a standby connection without a renewal is closed. */
    static final int TIMEOUT_MS = 2 * ProtocolExtension.STANDBY_RENEWAL_MS;

    private final ZkLoop loop;

    /** The TLS connections of Latchkey clients that have not received the recommendation. */
    private final Set<ZkConnection> candidates = new LinkedHashSet<>();

    StandbyPolicy(ZkLoop loop) {
        this.loop = loop;
    }

    void addCandidate(ZkConnection connection) {
        candidates.add(connection);
    }

    void removeCandidate(ZkConnection connection) {
        candidates.remove(connection);
    }

    /** Yields to sessions that are waiting to be resumed, because each recommendation costs a TLS write. */
    void recommendIfCrowded() {
        int connections = loop.server.admission.connections();
        if (connections > CONNECTIONS_WITHOUT_STANDBY
                && !candidates.isEmpty()
                && !loop.standbyThrottle.hasBacklog()
                && loop.server
                                .reconfigurations
                                .membership
                                .of(loop.view().tree())
                                .members()
                                .size()
                        > 1) {
            List.copyOf(candidates).forEach(connection -> connection.recommendStandby(connections));
            candidates.clear();
        }
    }

    /** Also decides on each renewal, so that standby connections yield their capacity to sessions. */
    boolean accepts(String address) {
        return !loop.isDraining()
                && loop.view().state().serving()
                && loop.server.admission.isAtMostHalfFull(address)
                && !loop.server.memory.clients.isUnderPressure();
    }
}
