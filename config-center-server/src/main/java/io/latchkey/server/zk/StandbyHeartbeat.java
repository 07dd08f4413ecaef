package io.latchkey.server.zk;

import io.latchkey.server.security.account.SessionBinding;
import io.latchkey.zab.tree.DataTree;
import io.latchkey.zab.tree.Session;
import java.util.concurrent.TimeUnit;

/** Renews the session of a standby connection as a ping would, and notifies the client. Confined to its event loop. */
final class StandbyHeartbeat implements StandbyThrottle.Heartbeat {
    private final ZkLoop loop;
    private final ZkConnection connection;
    private final ConnectFrame request;
    private final long timeoutNanos;

    /** Converts to the client's clock. The result is early by the request's transit time, which shortens the lease. */
    private final long clientOffsetNanos;

    StandbyHeartbeat(
            ZkLoop loop, ZkConnection connection, ConnectFrame request, Session session, long clientOffsetNanos) {
        this.loop = loop;
        this.connection = connection;
        this.request = request;
        this.timeoutNanos = TimeUnit.MILLISECONDS.toNanos(session.timeoutMs());
        this.clientOffsetNanos = clientOffsetNanos;
    }

    @Override
    public long timeoutNanos() {
        return timeoutNanos;
    }

    @Override
    public Runnable report() {
        if (!isRenewable()) {
            return () -> {};
        }
        long clientNanos = System.nanoTime() + clientOffsetNanos;
        loop.reportHeartbeat(request.sessionId());
        return () -> {
            if (isRenewable()) {
                connection.notifyRenewed(request, clientNanos);
            }
        };
    }

    private boolean isRenewable() {
        DataTree tree = loop.view().tree();
        long sessionId = request.sessionId();
        return tree.session(sessionId) != null && !SessionBinding.isRevoked(tree, loop.policy(), sessionId);
    }
}
