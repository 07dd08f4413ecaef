package io.latchkey.client;

/** Receives the leadership changes of a {@link LeaderLatch}. Calls never overlap. */
public interface LeaderLatchListener {
    /**
     * Invoked when the latch acquires leadership. The thread is interrupted if leadership ends during the call. If it
     * throws, the latch resigns, and rejoins the election a second later.
     */
    void isLeader();

    /**
     * Invoked once after each {@link #isLeader} when leadership ends, including when the latch is closed. On close, no
     * successor is elected until this method returns or the stop timeout elapses.
     */
    void notLeader();
}
