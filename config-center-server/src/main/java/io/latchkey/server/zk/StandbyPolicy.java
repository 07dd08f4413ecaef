package io.latchkey.server.zk;

import io.latchkey.protocol.ProtocolExtension;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

/**
 * Decides which clients keep a standby connection to a second server. When a server with thousands of clients fails, the
 * others cannot compute all TLS handshakes within a session timeout, so those clients perform theirs in advance.
 */
final class StandbyPolicy {
    /** One core computes this many handshakes in about a second, even before the JIT compiler has run. */
    static final int CONNECTIONS_WITHOUT_STANDBY = 100;

    /** The time after which a standby connection without a renewal is closed. */
    static final int TIMEOUT_MS = 2 * ProtocolExtension.STANDBY_RENEWAL_MS;

    private StandbyPolicy() {}

    static boolean isRecommended(ZkLoop loop, Channel channel) {
        return loop.server.admission.connections() > CONNECTIONS_WITHOUT_STANDBY
                && channel.pipeline().get(SslHandler.class) != null
                && loop.server.reconfigurations.membership.of(loop.view().tree()).members().size() > 1;
    }

    /** Also decides on each renewal, so that standby connections yield their capacity to sessions. */
    static boolean accepts(ZkLoop loop, String address, long sessionId) {
        return !loop.isDraining()
                && loop.view().tree().session(sessionId) != null
                && loop.server.admission.isAtMostHalfFull(address)
                && !loop.server.memory.clients.isUnderPressure();
    }
}
