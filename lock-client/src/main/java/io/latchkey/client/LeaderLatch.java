package io.latchkey.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A {@link LeaderElection} with the interface of Curator's {@code LeaderLatch}. The latch leads until it is closed,
 * loses its session or a listener throws, and rejoins the election after a loss. It shares its queue with Curator's latches on
 * the path {@code /elections/NAME}. Thread-safe.
 *
 * <pre>{@code
 * try (LeaderLatch latch = client.leaderLatch("scheduler")) {
 *     latch.start();
 *     latch.await();
 *     while (latch.hasLeadership()) {
 *         runNextJob();
 *     }
 * }
 * }</pre>
 */
public final class LeaderLatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLatch.class);

    private final LeaderElection election;
    private final Executor executor;
    private final CopyOnWriteArrayList<LeaderLatchListener> listeners = new CopyOnWriteArrayList<>();
    private final ReentrantLock guard = new ReentrantLock();
    private final Condition changed = guard.newCondition();
    private volatile @Nullable Leadership term;
    private volatile boolean closed;

    /**
     * Creates a latch that takes ownership of an idle candidate. {@link LockClient#leaderLatch} uses the defaults.
     *
     * @param executor runs the listeners
     */
    public LeaderLatch(LeaderElection election, Executor executor) {
        this.election = Objects.requireNonNull(election, "election");
        this.executor = Objects.requireNonNull(executor, "executor");
    }

    /**
     * Joins the election without blocking.
     *
     * @throws IllegalStateException if the latch is already started or closed
     */
    public void start() {
        election.join(new Dispatcher(), executor);
        var unused = election.closed().thenRun(this::onClosed);
    }

    /** Returns the participant ID of this latch; see {@link LockClient#leaderLatch(String, String)}. */
    public String getId() {
        return election.participantId();
    }

    /**
     * Reads the current leader with a linearizable read. The latch need not be started.
     *
     * @return the leader; if there is none, a participant with an empty ID that is not the leader, as in Curator
     * @throws ServiceUnavailableException if no server responds in time
     */
    public Participant getLeader() throws InterruptedException {
        return getParticipants().stream().findFirst().orElseGet(() -> new Participant("", false));
    }

    /**
     * Reads the first 1,000 participants in FIFO order, starting with the leader, with a linearizable read. The latch
     * need not be started.
     *
     * @throws ServiceUnavailableException if no server responds in time
     */
    public List<Participant> getParticipants() throws InterruptedException {
        return election.participants();
    }

    /** Returns whether this latch currently leads. Does not contact a server; see {@link Leadership#isValid}. */
    public boolean hasLeadership() {
        return leadership().isPresent();
    }

    /** Returns the current term, which carries the fencing token, or empty if this latch does not lead. */
    public Optional<Leadership> leadership() {
        return Optional.ofNullable(term).filter(Leadership::isValid);
    }

    /**
     * Returns why the last attempt to join the election failed, for example because a permission is missing, or empty
     * once the next attempt has started. The latch logs the failure and keeps retrying, so {@link #await()} keeps
     * blocking.
     */
    public Optional<Throwable> failure() {
        return election.failure();
    }

    /**
     * Blocks until this latch leads.
     *
     * @throws IllegalStateException if the latch is not started, or it or its client is closed before it leads
     */
    public void await() throws InterruptedException {
        if (!await(Long.MAX_VALUE, TimeUnit.NANOSECONDS)) {
            throw new IllegalStateException("leader latch '" + election.name() + "' or its client has been closed");
        }
    }

    /** Equivalent to {@link #await(long, TimeUnit)}. */
    public boolean await(Duration timeout) throws InterruptedException {
        return await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    }

    /**
     * Blocks until this latch leads, the timeout elapses, or the latch or its client is closed.
     *
     * @return whether this latch leads
     * @throws IllegalStateException if the latch is not started
     */
    public boolean await(long timeout, TimeUnit unit) throws InterruptedException {
        if (election.state() == LeaderElection.State.IDLE) {
            throw new IllegalStateException("leader latch '" + election.name() + "' must be started before await");
        }
        long nanos = unit.toNanos(timeout);
        guard.lockInterruptibly();
        try {
            while (!hasLeadership()) {
                if (nanos <= 0 || closed || election.state() == LeaderElection.State.CLOSED) {
                    return false;
                }
                nanos = changed.awaitNanos(nanos);
            }
            return true;
        } finally {
            guard.unlock();
        }
    }

    /** Adds a listener for future terms. Add listeners before {@link #start} to receive the first term. */
    public void addListener(LeaderLatchListener listener) {
        listeners.addIfAbsent(Objects.requireNonNull(listener, "listener"));
    }

    /** Removes a listener. */
    public void removeListener(LeaderLatchListener listener) {
        listeners.remove(listener);
    }

    /**
     * Leaves the election. A leader blocks until its listeners have returned, at most for the
     * {@link LeaderElection#withStopTimeout stop timeout} (default 10 seconds), and then until a server confirms or
     * the session ends. Not interruptible. Idempotent. Must not be called on the client's event loop.
     *
     * @throws ServiceUnavailableException if the servers reject the resignation; the client keeps retrying
     */
    @Override
    public void close() {
        var resigned = election.closeAsync().toCompletableFuture();
        setTerm(null);
        try {
            resigned.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof LatchkeyException known ? known : e;
        }
    }

    private void onClosed() {
        closed = true;
        setTerm(null);
    }

    private void setTerm(@Nullable Leadership current) {
        guard.lock();
        try {
            term = current;
            changed.signalAll();
        } finally {
            guard.unlock();
        }
    }

    private final class Dispatcher implements LeadershipListener {
        /** The listeners that received {@code isLeader} in the current term. */
        private final List<LeaderLatchListener> notified = new ArrayList<>();

        @Override
        public void onElected(Leadership leadership) {
            setTerm(leadership);
            for (LeaderLatchListener listener : listeners) {
                if (leadership.isValid()) {
                    notified.add(listener);
                    listener.isLeader();
                }
            }
        }

        @Override
        public void onLost(Leadership leadership, LossReason reason) {
            setTerm(null);
            notified.stream().filter(listeners::contains).forEach(listener -> invoke(listener::notLeader));
            notified.clear();
        }

        private void invoke(Runnable call) {
            try {
                call.run();
            } catch (RuntimeException e) {
                LOG.error("A listener of leader latch '{}' failed", election.name(), e);
            }
        }
    }
}
