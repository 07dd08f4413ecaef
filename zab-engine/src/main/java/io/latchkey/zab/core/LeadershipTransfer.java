package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Abdicate;

/**
 * Why a leader is about to end its epoch before it has to, and who leads next.
 *
 * <p>An election only gives advice, so leadership can change without one:
 * <ol>
 *   <li>The leader stops proposing: {@code Leader.nextZxid} is {@link Zxid#NONE}. Clients' submissions wait.
 *   <li>It waits until everything is committed and the successor has all of it ({@code Leader.handOverIfDue}). If that
 *       takes longer than {@code syncLimitTicks}, it gives up the hand-over and goes on leading.
 *   <li>It sends ABDICATE with the successor's id to all servers.
 *   <li>Everybody goes to phase 1 with the successor, which leads at once. It still needs the promises of a quorum. So
 *       a wrong successor costs time, and nothing else.
 * </ol>
 *
 * <p>There are five reasons for it:
 * <ul>
 *   <li>Somebody has asked for it: an operator, or the leader itself because its disk is nearly full.
 *   <li>The leader's disk hangs, and those of a quorum don't. Any voter that has everything takes over.
 *   <li>The epoch is full, that is, no zxid is left in it. The leader names itself as successor.
 *   <li>A member has promised a later epoch than this one, and can't follow. The leader names itself, and takes an
 *       epoch above that.
 *   <li>The leader is no longer a member. It names any voter that has everything.
 * </ul>
 */
final class LeadershipTransfer {
    private int successor = Abdicate.NOBODY;
    private boolean toAnybody;
    private long laterPromise;
    private int limit;

    /** This server takes over; given up after the tick {@code until}. */
    void to(int server, int until) {
        successor = server;
        limit = until;
    }

    /** Whoever has everything takes over; given up after the tick {@code until}. */
    void toAnybody(int until) {
        toAnybody = true;
        limit = until;
    }

    /**
     * A member has promised a later epoch, and can follow only one above that; given up after the tick {@code until}.
     */
    void above(long promised, int until) {
        laterPromise = Math.max(laterPromise, promised);
        limit = until;
    }

    /** Gives it up if it takes too long: this leader goes on, and whoever can't follow it asks again. */
    void onTick(int tick) {
        if (tick > limit) {
            successor = Abdicate.NOBODY;
            toAnybody = false;
            laterPromise = 0;
        }
    }

    boolean isUnderWay() {
        return successor != Abdicate.NOBODY || toAnybody || laterPromise > 0;
    }

    /** Who takes over, or {@link Abdicate#NOBODY}. */
    int successor() {
        return successor;
    }

    boolean isToAnybody() {
        return toAnybody;
    }

    /** The epoch that the next one is to be above, or 0. */
    long laterPromise() {
        return laterPromise;
    }
}
