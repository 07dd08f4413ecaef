package io.latchkey.client.internal.lock;

import io.latchkey.client.ConnectionState;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.RejectionReason;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryName;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to acquire a contended resource, with a deadline and a retry count. Completes empty if it is not granted
 * in time.
 */
abstract class AcquireAttempt<L> extends PendingOperation<Optional<L>> {
    private static final int ROUNDS_MAX = 16;
    private static final long RECONNECT_MILLIS = 1_000;
    /** For TCP, TLS and the connect request on up to three servers, and for authentication. */
    private static final int RECONNECT_ROUND_TRIPS = 10;
    /** Longer than the client needs to detect an unresponsive server with the default session timeout. */
    private static final long FIRST_RESPONSE_MILLIS = 5_000;

    protected final LockQueues queues;
    private final String what;
    private final @Nullable Duration atMost;
    private int rounds;
    /** Whether a server has reported that this attempt must wait for another client. */
    private boolean blocked;
    /** Whether the wait elapsed before the first response. */
    private boolean overdue;

    private @Nullable AcquireAttempt<?> parent;

    /**
     * Creates an attempt. Thread-safe.
     *
     * @param what a description for error messages
     * @param atMost the maximum wait; zero to not wait, or null to wait indefinitely
     */
    protected AcquireAttempt(LockQueues queues, String what, @Nullable Duration atMost) {
        super(queues.core);
        this.queues = queues;
        this.what = what;
        this.atMost = atMost;
    }

    /** Fails the attempt if the given long-blocked thread is waiting for itself. */
    abstract void checkSelfDeadlock(AcquisitionSite waiting);

    /** Returns whether the attempt must not wait for other clients. */
    boolean onlyIfFree() {
        return atMost != null && atMost.isZero();
    }

    /** Starts the attempt. Returns false if the client is closed or the attempt was cancelled. */
    boolean begin() {
        if (queues.session().state() == ConnectionState.CLOSED) {
            fail(ResultCode.CLOSED);
        } else if (result().isCancelled()) {
            withdraw();
        } else if (onlyIfFree()) {
            after(reconnectMillis(), this::wantConnection);
        } else if (atMost != null) {
            after(millis(atMost), () -> onWaitElapsed(millis(atMost)));
        }
        return !isDone();
    }

    /**
     * The wait limits contention, not latency. Without a response so far, continues like a zero-wait attempt, but only
     * until {@link #FIRST_RESPONSE_MILLIS}, so that an unresponsive server cannot block a timed attempt for long.
     */
    private void onWaitElapsed(long waitedMillis) {
        boolean connected = queues.session().state() == ConnectionState.CONNECTED;
        if (blocked || waitedMillis >= (connected ? FIRST_RESPONSE_MILLIS : reconnectMillis())) {
            onTimeUp();
        } else {
            overdue = true;
            long stepMillis = RECONNECT_MILLIS - waitedMillis % RECONNECT_MILLIS;
            after(stepMillis, () -> onWaitElapsed(waitedMillis + stepMillis));
        }
    }

    /** Records that this attempt must wait for another client, and ends it if its wait has already elapsed. */
    void onBlocked() {
        blocked = true;
        if (parent != null) {
            parent.onBlocked();
        } else if (overdue) {
            withdraw();
        }
    }

    /** Makes this attempt a part of another one, which enforces the time limit. */
    void attachTo(AcquireAttempt<?> whole) {
        parent = whole;
    }

    /**
     * Declares which holds cannot be released until this attempt ends, so that the servers can prove a deadlock. Called
     * before {@link #start}.
     *
     * @param czxids the creation zxids of the held entries
     */
    void declareHeld(List<Long> czxids) {}

    private long reconnectMillis() {
        long seconds = RECONNECT_ROUND_TRIPS * queues.session().roundTripMillis() / 1_000;
        return Math.min(FIRST_RESPONSE_MILLIS, RECONNECT_MILLIS + seconds * 1_000);
    }

    /** Requests a connection. A zero-wait attempt waits for one only as long as it takes to reach the next server. */
    private void wantConnection() {
        if (queues.session().state() == ConnectionState.CONNECTED) {
            after(reconnectMillis(), this::wantConnection);
        } else {
            onTimeUp();
        }
    }

    /** Counts a retry. Returns false if the attempt has ended, and fails it after too many retries. */
    boolean countRetry() {
        if (!isDone() && ++rounds > ROUNDS_MAX) {
            fail("giving up after repeated failures to join the queue");
        }
        return !isDone();
    }

    /** Returns the number of tries so far. */
    int rounds() {
        return rounds;
    }

    /**
     * Waits for a prerequisite lock. If it is not granted, this attempt ends the same way. If it is granted after this
     * attempt has ended, it is released.
     */
    void waitForLockFirst(CompletableFuture<Optional<LockLease>> lock, Consumer<LockLease> onGranted) {
        var unused = lock.whenComplete((granted, failure) -> {
            if (failure instanceof LockUnavailableException known) {
                fail(known);
            } else if (failure != null) {
                fail(String.valueOf(failure));
            } else if (granted.isEmpty()) {
                withdraw();
            } else if (isDone()) {
                granted.get().close();
            } else {
                onGranted.accept(granted.get());
            }
        });
    }

    private void onTimeUp() {
        if (queues.session().state() == ConnectionState.CONNECTED) {
            withdraw();
        } else {
            failDisconnected("timed out while disconnected");
        }
    }

    private void failDisconnected(String symptom) {
        String message = what + ": " + queues.session().explain(symptom);
        RejectionReason rejection = queues.session().rejection();
        fail(rejection == null ? new OutageException(message) : new LockUnavailableException(message, null, rejection));
    }

    // Completion.

    /** Completes the attempt with a lease. Returns false if it was cancelled. */
    boolean grant(L lease) {
        return succeed(Optional.of(lease));
    }

    /** Withdraws the attempt after a timeout or cancellation. */
    @Override
    public void withdraw() {
        if (!isDone()) {
            succeed(Optional.empty());
        }
    }

    void fail(ResultCode code) {
        switch (code) {
            case SESSION_EXPIRED -> failDisconnected("the session expired while waiting");
            case UNAVAILABLE -> failDisconnected("timed out waiting for a connection");
            case CLOSED -> fail("the client has been closed");
            case NODE_EXISTS -> fail(EntryName.MIXED_RECIPES);
            default -> fail(new LockUnavailableException(what + ": " + code.description(), null, code.rejection()));
        }
    }

    /**
     * Fails the attempt because its entry was deleted. That is also the first sign of session expiry, so this checks
     * whether the session is alive.
     */
    void failRemoved(ServerSession home, String reason) {
        queues.session().submit(ZkRequest.sync("/"), home, outcome -> {
            if (outcome.code() == ResultCode.CONNECTION_LOST) {
                failRemoved(home, reason);
            } else if (outcome.code() == ResultCode.SESSION_EXPIRED) {
                fail(ResultCode.SESSION_EXPIRED);
            } else {
                fail(reason);
            }
        });
    }

    /** @param own the holds of the waiting thread, which would make it wait indefinitely */
    void failIfSelfHeld(List<HeldLock> own) {
        AcquisitionSite site = own.isEmpty() ? null : own.get(0).acquisitionSite();
        if (site != null) {
            fail("self-deadlock: this thread already holds the lock, acquired at " + site.line()
                    + ". Leases are not reentrant; pass the lease along, call reenter(), or use asLock()");
        }
    }

    void fail(String reason) {
        fail(new LockUnavailableException(what + ": " + reason));
    }
}
