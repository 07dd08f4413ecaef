package io.latchkey.zab.runtime.leader;

import io.latchkey.zab.core.Zab;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The leader's side of a sync. The leader records the highest zxid that may be committed anywhere when the request
 * arrives, and confirms its leadership with a quorum. It responds with that zxid once it is committed locally too, so
 * that a follower never waits for a zxid that will not arrive. One round is in flight at a time, and serves all syncs
 * that arrived before it started.
 *
 * <p>This is sufficient because a confirming server has not yet promised a later epoch, and a later leader needs such
 * promises from a quorum. There was thus no later leader when the sync arrived, and no commit beyond the recorded zxid
 * was visible. Confined to the engine's turn.
 */
public final class SyncConfirmations {
    /** Receives the response to a sync. */
    public interface Responder {
        /** @param zxid covers everything known to be committed when the sync was requested */
        void respond(int server, long number, long zxid);
    }

    private record PendingSync(int server, long number, long zxid) {}

    private final Zab zab;
    private List<PendingSync> next = new ArrayList<>();
    private List<PendingSync> inFlight = List.of();
    private final ArrayDeque<PendingSync> confirmed = new ArrayDeque<>(); // Waiting for their zxid to be committed.
    private long round;

    public SyncConfirmations(Zab zab) {
        this.zab = zab;
    }

    /** Returns the number of syncs awaiting a response. */
    public int pending() {
        return next.size() + inFlight.size() + confirmed.size();
    }

    /**
     * @param number the id with which {@code server} correlates the response
     * @param minZxid a proposal of this leader that the sync must include even if it is not committed yet
     */
    public void addRequest(int server, long number, long minZxid) {
        next.add(new PendingSync(server, number, Math.max(minZxid, zab.maxPossiblyCommitted())));
    }

    /**
     * Starts a round if syncs are waiting and none is in flight. Steps the core, so it must not be called during a
     * step.
     */
    public void startRound() {
        if (!next.isEmpty() && inFlight.isEmpty()) {
            round = zab.confirm();
            if (round > 0) { // Otherwise the role has ended and they are about to be discarded.
                inFlight = next;
                next = new ArrayList<>();
            }
        }
    }

    /** Records that a quorum confirmed this round, and thus all earlier ones. */
    public void confirmed(long confirmedRound) {
        if (confirmedRound >= round) {
            confirmed.addAll(inFlight);
            inFlight = List.of();
        }
    }

    /** Responds to the confirmed syncs whose zxid is committed locally. */
    public void respond(Responder answer) {
        long committed = zab.history().committed();
        for (PendingSync one = confirmed.peek(); one != null && one.zxid() <= committed; one = confirmed.peek()) {
            answer.respond(one.server(), one.number(), one.zxid());
            confirmed.remove();
        }
    }

    /** Discards all syncs when the role ends. The requesters retry with the next leader. */
    public void clear() {
        next.clear();
        inFlight = List.of();
        confirmed.clear();
    }
}
