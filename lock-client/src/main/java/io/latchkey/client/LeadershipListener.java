package io.latchkey.client;

/**
 * Receives the start and the end of each term of one candidate. Every {@link #onElected} is followed by exactly one
 * {@link #onLost}, and calls never overlap.
 */
public interface LeadershipListener {
    /**
     * Invoked when this candidate becomes the leader. The leader's work can run inside this method: its thread is
     * interrupted when the term is lost or the leader steps down. Leadership continues after this method returns; call
     * {@link Leadership#resign} to end it. If it throws, the exception is logged, the leader resigns, and the candidate
     * rejoins the queue a second after {@link #onLost} has returned.
     */
    void onElected(Leadership leadership);

    /**
     * Invoked when the term has ended and {@link #onElected} has returned. If the leader is stepping down voluntarily,
     * no successor is elected until this method returns or the {@link LeaderElection#withStopTimeout stop timeout}
     * elapses. The candidate rejoins the queue unless the election or the client is closed.
     */
    void onLost(Leadership leadership, LossReason reason);
}
