package io.latchkey.client;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * One candidate in a leader election. All clients that use the same name take part in the same election, and the
 * candidate that has waited longest leads. Thread-safe. {@link LeaderLatch} is a simpler interface to the same
 * election.
 *
 * <p><b>A leader stops before its successor starts.</b> When a term ends voluntarily, through {@link #close},
 * {@link Leadership#resign} or {@link LockClient#close}, the candidate invalidates the {@link Leadership}, interrupts
 * {@link LeadershipListener#onElected}, invokes {@link LeadershipListener#onLost} and waits for both to return. It
 * gives up leadership only then, or when the {@link #withStopTimeout stop timeout} elapses.
 */
public interface LeaderElection extends AutoCloseable {

    /** The default {@link #withStopTimeout stop timeout}: 10 seconds. */
    Duration DEFAULT_STOP_TIMEOUT = Duration.ofSeconds(10);

    /** The state of a candidate. */
    enum State {
        /** Not taking part. */
        IDLE,
        /** Queued, or about to rejoin the queue. */
        CANDIDATE,
        /** Leading. */
        LEADER,
        /**
         * The last attempt to join the queue failed; see {@link #failure}. After {@link #join}, the candidate retries
         * within a second unless the client is closed.
         */
        FAILED,
        /** Closed. */
        CLOSED
    }

    /** Returns the name of the election. */
    String name();

    /** Returns the state of this candidate. */
    State state();

    /**
     * Campaigns for one term. Cancelling the returned future withdraws the candidate. The library cannot interrupt
     * work that is started this way; stop it in {@link Leadership#onLost}.
     *
     * @return a {@code CompletionStage} that completes when elected, or fails with {@link LockUnavailableException}
     * @throws IllegalStateException if this candidate is already taking part or is closed
     */
    CompletionStage<Leadership> campaign();

    /**
     * Campaigns until closed, rejoining the queue after every term and every failure.
     *
     * @param listener is invoked on the executor, one call at a time
     * @throws IllegalStateException if this candidate is already taking part or is closed
     */
    void join(LeadershipListener listener, Executor executor);

    /** Returns why the last attempt to join the queue failed, or empty once the candidate has rejoined or campaigns again. */
    Optional<Throwable> failure();

    /** Reads the current leader and its proclaimed value with a linearizable read. The caller need not campaign. */
    CompletionStage<Optional<LeaderInfo>> current();

    /**
     * Reports the current leader, then every change of the leader or its proclaimed value. The observation survives
     * connection loss, session expiry and {@link #close}.
     *
     * @param observer is invoked on the executor, one call at a time
     * @throws ServiceUnavailableException if the client is closed
     */
    Registration observe(LeaderObserver observer, Executor executor);

    /** Reads the current leader from the connected server. The result can be stale. */
    CompletionStage<Optional<LockInfo.Entry>> leader();

    /**
     * Withdraws the candidate. A leader first stops its work in the background, as described above. Non-blocking and
     * idempotent.
     */
    @Override
    void close();

    /**
     * Like {@link #close}, and reports when leadership has been given up. Do not block on the result in this
     * candidate's own listener: the listener cannot return while it waits, so leadership is given up immediately.
     *
     * @return a {@code CompletionStage} that completes immediately if this candidate does not lead, otherwise like
     *     {@link Leadership#resign}
     */
    CompletionStage<Void> closeAsync();

    /**
     * Returns a new candidate in the same election with another stop timeout: how long a leader that steps down waits
     * for its work and callbacks. When the timeout elapses, it logs a warning and gives up leadership anyway.
     *
     * @param timeout zero or positive; the default is {@link #DEFAULT_STOP_TIMEOUT}
     * @throws IllegalArgumentException if the timeout is negative
     */
    LeaderElection withStopTimeout(Duration timeout);

    /**
     * Returns a new candidate in the same election whose {@link #campaign} retries through outages, like
     * {@link DLock#throughOutages}.
     */
    LeaderElection throughOutages();

    /**
     * Returns a new candidate in the same election with a participant ID, such as its address. Other clients see the ID
     * in {@link #participants} and as {@link LeaderInfo#owner}.
     *
     * @param id at most 1,024 characters; the default is {@link ClientOptions#owner}
     */
    LeaderElection withParticipantId(String id);

    /** Returns the participant ID of this candidate. */
    String participantId();

    /**
     * Reads the first 1,000 candidates in FIFO order, starting with the leader, with a linearizable read. Blocks, so it
     * must not be called on the client's event loop. The caller need not campaign.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    List<Participant> participants() throws InterruptedException;

    /**
     * Returns a {@code CompletionStage} that completes when this candidate is closed, or when closing the client has
     * ended its {@link #join}.
     */
    CompletionStage<Void> closed();
}
