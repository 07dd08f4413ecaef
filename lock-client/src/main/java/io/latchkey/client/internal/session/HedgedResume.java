package io.latchkey.client.internal.session;

import io.latchkey.client.internal.net.Network;
import io.latchkey.client.internal.net.Network.Connection;
import io.latchkey.client.session.MonotonicClock;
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
    /** With a list of servers, the only attempt starts when this part of the session timeout remains. */
    private static final int LIST_REMAINING_DIVISOR = 10;

    private final Network network;
    private final Dialer dialer;
    private final MonotonicClock clock;
    private final BiFunction<Connection, ServerSession, ServerConnection> resume;
    /** The connections that await their connect response. */
    private final Map<ServerConnection, Dialer.Target> pending = new LinkedHashMap<>();

    private int round;
    private int attempts;
    private boolean leftUnresponsiveServer;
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
        if (!isDue(session, main, now)) {
            return;
        }
        lastAttemptNanos = now;
        int startedIn = round;
        dialer.findHedgeTarget(attempts++, target -> {
            if (startedIn == round) {
                connect(target, session);
            }
        });
    }

    /** Records that the session has abandoned a connection for lack of a response. */
    void onUnresponsive() {
        leftUnresponsiveServer = true;
    }

    private boolean isDue(ServerSession session, @Nullable ServerConnection main, long now) {
        if (dialer.hasSeveralServers()) {
            // A list can include a load balancer, but usually does not, and more attempts would slow a mass reconnect.
            return leftUnresponsiveServer
                    && attempts == 0
                    && session.remainingNanos() < part(session, LIST_REMAINING_DIVISOR);
        }
        return (main == null || main.silentNanos(now) >= part(session, SILENCE_DIVISOR))
                && (attempts == 0 || now - lastAttemptNanos >= part(session, INTERVAL_DIVISOR));
    }

    private void connect(Dialer.Target target, ServerSession session) {
        int startedIn = round;
        network.connect(
                target.address(),
                session.timeoutMillis() / REMAINING_DIVISOR,
                connection -> {
                    if (startedIn == round && isNeeded(session)) {
                        pending.put(resume.apply(connection, session), target);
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
        Dialer.Target target = pending.remove(winner);
        if (target != null) {
            dialer.onHedgeWon(target);
            cancel();
        }
        return target != null;
    }

    void discard(ServerConnection failed) {
        pending.remove(failed);
        var unused = failed.discard();
    }

    void cancel() {
        round++;
        attempts = 0;
        leftUnresponsiveServer = false;
        List.copyOf(pending.keySet()).forEach(this::discard);
    }
}
