package io.latchkey.zab.runtime.peers;

import io.latchkey.zab.core.ZabConfig;
import io.latchkey.zab.runtime.PeerTransport;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Pings the peers while the engine is busy with a long turn, so that they do not time out this server. Closing a
 * session with a million locks takes seconds. If the leader lost its followers as a result, the next leader would
 * repeat the work and lose them too.
 *
 * <p>The ticker thread sends the pings, so a paused process sends none. A hung engine stops pinging after {@code
 * initLimitTicks}.
 */
public final class KeepAlive {
    private static final long AT_REST = 0;

    private final PeerTransport transport;
    private final int everyTicks;
    private final int ticksMax;
    private final AtomicReferenceArray<@Nullable PeerSession> sessions =
            new AtomicReferenceArray<>(256); // By server id.
    private long turns;
    private volatile long turn = AT_REST;
    private long lastSeenTurn = AT_REST; // This and the following fields are confined to the ticker thread.
    private int ticksSeen;

    private record PeerSession(long link, long number) {}

    /** Pings at the leader's heartbeat interval, for at most the synchronization timeout. */
    public KeepAlive(PeerTransport transport, ZabConfig config) {
        this.transport = transport;
        everyTicks = Math.max(1, config.syncLimitTicks() / 4);
        ticksMax = config.initLimitTicks();
    }

    /** Marks the start of a turn. Called by the thread that runs it. */
    public void onTurnStart() {
        turn = ++turns;
    }

    /** Marks the end of a turn. */
    public void onTurnEnd() {
        turn = AT_REST;
    }

    /**
     * Records a follower session with a peer. Confined to the engine's turn.
     *
     * @param number the value of {@link LinkWriter#establishedSession}
     */
    void onSessionEstablished(int peer, long link, long number) {
        PeerSession last = sessions.get(peer);
        boolean isKnown = last != null && last.link == link && last.number == number;
        if (number != LinkWriter.NO_SESSION && !isKnown) {
            sessions.set(peer, new PeerSession(link, number));
        }
    }

    /** Records that the link to a peer is down. Confined to the engine's turn. */
    void onLinkDown(int peer) {
        sessions.set(peer, null);
    }

    /** Called on the ticker thread. */
    public void onTick() {
        long now = turn;
        ticksSeen = now == lastSeenTurn && now != AT_REST ? ticksSeen + 1 : 0;
        lastSeenTurn = now;
        if (ticksSeen > 0 && ticksSeen <= ticksMax && ticksSeen % everyTicks == 0) {
            for (int peer = 0; peer < sessions.length(); peer++) {
                PeerSession followerSession = sessions.get(peer);
                if (followerSession != null) {
                    // Round 0, so that it confirms nothing.
                    byte[] ping = PeerCodec.numbers(PeerCodec.PING, followerSession.number, 0);
                    transport.send(peer, followerSession.link, List.of(ping));
                }
            }
        }
    }
}
