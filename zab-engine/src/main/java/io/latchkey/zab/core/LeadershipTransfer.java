package io.latchkey.zab.core;

import io.latchkey.zab.core.Message.Abdicate;

/**
 * The state of a leadership transfer: why the leader ends its epoch early, and who succeeds it.
 *
 * <p>Elections are only advisory, so leadership can change without one:
 * <ol>
 *   <li>The leader stops proposing: {@code Leader.nextZxid} returns {@link Zxid#NONE} and client submissions wait.
 *   <li>It waits until everything is committed and the successor has caught up ({@code Leader.handOverIfDue}). After
 *       {@code syncLimitTicks}, it aborts the transfer and continues to lead.
 *   <li>It sends ABDICATE with the successor's id to all servers.
 *   <li>All servers enter phase 1 with the successor, which leads immediately. The successor still needs promises from
 *       a quorum, so a wrong choice only costs time.
 * </ol>
 *
 * <p>A transfer starts in five cases:
 * <ul>
 *   <li>It is requested by an operator, or by the leader because its disk is nearly full.
 *   <li>The leader's disk stalls while those of a quorum do not. Any caught-up voter takes over.
 *   <li>The epoch's zxids are exhausted. The leader succeeds itself.
 *   <li>A member has accepted a later epoch and cannot follow. The leader succeeds itself with a higher epoch.
 *   <li>The leader is no longer a member. Any caught-up voter takes over.
 * </ul>
 */
final class LeadershipTransfer {
    private int successor = Abdicate.NO_SUCCESSOR;
    private boolean toAnyVoter;
    private long laterPromise;
    private int deadlineTick;

    /** Starts a transfer to {@code server} that is aborted after tick {@code until}. */
    void startTo(int server, int until) {
        successor = server;
        deadlineTick = until;
    }

    /** Starts a transfer to any caught-up voter that is aborted after tick {@code until}. */
    void startToAnyVoter(int until) {
        toAnyVoter = true;
        deadlineTick = until;
    }

    /** Starts a transfer to an epoch above one that a member has accepted. It is aborted after tick {@code until}. */
    void startAboveEpoch(long promised, int until) {
        laterPromise = Math.max(laterPromise, promised);
        deadlineTick = until;
    }

    /** Aborts an overdue transfer. The leader continues, and members that cannot follow it retry. */
    void onTick(int tick) {
        if (tick > deadlineTick) {
            successor = Abdicate.NO_SUCCESSOR;
            toAnyVoter = false;
            laterPromise = 0;
        }
    }

    boolean isInProgress() {
        return successor != Abdicate.NO_SUCCESSOR || toAnyVoter || laterPromise > 0;
    }

    /** Returns the successor's id, or {@link Abdicate#NO_SUCCESSOR}. */
    int successor() {
        return successor;
    }

    boolean isToAnyVoter() {
        return toAnyVoter;
    }

    /** Returns the epoch that the next one must exceed, or 0. */
    long laterPromise() {
        return laterPromise;
    }
}
