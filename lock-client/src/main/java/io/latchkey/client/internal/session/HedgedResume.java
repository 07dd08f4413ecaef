package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.MonotonicClock;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Additional attempts to resume a session that is about to expire. Behind a load balancer, any connection can lead to
 * the unresponsive server again, and there is no time to wait for each in turn. No attempt is abandoned for a later one,
 * because a distant or overloaded server responds to the earliest first. Confined to the event loop.
 */
final class HedgedResume {
    /** Attempts start when this part of the session timeout remains. */
    private static final int REMAINING_DIVISOR = 3;
    /** The part of the session timeout between attempts, which limits them to five. */
    private static final int INTERVAL_DIVISOR = 15;
    /** A connection that has made progress within this part of the session timeout needs no alternative. */
    private static final int SILENCE_DIVISOR = 8;

    private final Network network;
    private final Dialer dialer;
    private final MonotonicClock clock;
    private final BiFunction<Connection, ServerSession, ServerConnection> resume;
    /** The connections that await their connect response. */
    private final Map<ServerConnection, InetSocketAddress> pending = new LinkedHashMap<>();

    private int round;
    private int attempts;
    private long lastAttemptNanos;

    /** @param resume sends the connect request for a session */
    HedgedResume(
            Network network,
            Dialer dialer,
            MonotonicClock clock,
            BiFunction<Connection, ServerSession, ServerConnection> resume) {
        this.network = network;
        this.dialer = dialer;
        this.clock = clock;
        this.resume = resume;
    }

    /**
     * Starts an attempt if one is due.
     *
     * @param main the session's connection, or null while it is dialing
     */
    void tick(ServerSession session, @Nullable ServerConnection main) {
        if (!isNeeded(session)) {
            cancel();
            return;
        }
        long now = clock.nanos();
        if ((main != null && main.silentNanos(now) < part(session, SILENCE_DIVISOR))
                || (attempts > 0 && now - lastAttemptNanos < part(session, INTERVAL_DIVISOR))) {
            return;
        }
        List<InetSocketAddress> addresses = dialer.hedgeAddresses();
        if (!addresses.isEmpty()) {
            lastAttemptNanos = now;
            connect(addresses.get(attempts++ % addresses.size()), session);
        }
    }

    private void connect(InetSocketAddress address, ServerSession session) {
        int startedIn = round;
        network.connect(
                address,
                session.timeoutMillis() / REMAINING_DIVISOR,
                connection -> {
                    if (startedIn == round && isNeeded(session)) {
                        pending.put(resume.apply(connection, session), address);
                    } else {
                        connection.close();
                    }
                },
                reason -> {}); // The session's own attempts report the failures of this address.
    }

    private static boolean isNeeded(ServerSession session) {
        return session.alive() && session.remainingNanos() < part(session, REMAINING_DIVISOR);
    }

    private static long part(ServerSession session, int divisor) {
        return session.timeoutMillis() * 1_000_000L / divisor;
    }

    boolean owns(ServerConnection connection) {
        return pending.containsKey(connection);
    }

    /** Hands a connection over to the session, and ends all other attempts. Returns false if it was cancelled. */
    boolean promote(ServerConnection winner) {
        InetSocketAddress address = pending.remove(winner);
        if (address != null) {
            dialer.onHedgeWon(address);
            cancel();
        }
        return address != null;
    }

    void discard(ServerConnection failed) {
        pending.remove(failed);
        var unused = failed.discard();
    }

    void cancel() {
        round++;
        attempts = 0;
        List.copyOf(pending.keySet()).forEach(this::discard);
    }
}
