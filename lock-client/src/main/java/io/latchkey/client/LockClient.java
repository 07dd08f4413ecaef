package io.latchkey.client;

import io.latchkey.client.internal.barrier.NodeBarrier;
import io.latchkey.client.internal.barrier.NodeDoubleBarrier;
import io.latchkey.client.internal.counter.CounterFactory;
import io.latchkey.client.internal.election.ActiveTerms;
import io.latchkey.client.internal.election.QueueElection;
import io.latchkey.client.internal.group.NodeGroup;
import io.latchkey.client.internal.lock.LockFactory;
import io.latchkey.client.internal.session.RequestedFeatures;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.watch.NodeWatches;
import io.latchkey.client.internal.watch.TreeWatches;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Entry point for distributed locks, leader election and other coordination primitives. Thread-safe.
 *
 * <pre>{@code
 * try (LockClient client = LockClient.connect("localhost:2181");
 *         LockLease lease = client.lock("orders/42").acquire()) {
 *     store.write(order, lease.token());
 * }
 * }</pre>
 *
 * <p>Use one client per application: it has one connection and one session, and supports any number of locks. It
 * prefers a connection to the cluster leader, which orders all lock requests, but works with any server.
 */
public final class LockClient implements AutoCloseable {
    private static final Duration STOP_TIME_MAX = Duration.ofHours(1);

    final SharedClientState core;
    private final LockFactory locks;
    private final LockFactory elections;
    private final NodeWatches watches;
    final TreeWatches trees;
    private final CounterFactory counts;
    private final ActiveTerms terms = new ActiveTerms();
    private final Runnable cancelExitHook;

    private LockClient(SharedClientState core) {
        this.core = core;
        this.locks = new LockFactory(core, core.options().lockRoot(), "");
        this.elections = new LockFactory(core, core.options().electionRoot(), "/elections/");
        this.watches = new NodeWatches(core);
        this.trees = new TreeWatches(core);
        this.counts = new CounterFactory(core, watches);
        this.cancelExitHook = core.shutdownNotifier().endSessionWithProcess();
    }

    /**
     * Connects with default options, blocking until a session is established.
     *
     * @param connectString {@code host:port[,host:port...][/chroot]}
     * @throws IllegalArgumentException if the connect string is malformed
     * @throws ServiceUnavailableException if no session is established within 10 seconds
     */
    public static LockClient connect(String connectString) {
        return connect(ClientOptions.builder(connectString).build());
    }

    /**
     * Connects, blocking until a session is established.
     *
     * @throws ServiceUnavailableException if no session is established within {@link ClientOptions#connectTimeout}
     */
    public static LockClient connect(ClientOptions options) {
        return new LockClient(SharedClientState.open(options, RequestedFeatures.LEADER));
    }

    /**
     * Connects like {@link #connect(ClientOptions)}, without blocking.
     *
     * @return a {@code CompletionStage} that completes on the client's executor with the client, or fails with {@link
     *     ServiceUnavailableException}
     */
    public static CompletionStage<LockClient> connectAsync(ClientOptions options) {
        return connectAsync(options, Duration.ZERO);
    }

    /**
     * Connects like {@link #connectAsync(ClientOptions)}, and reserves time for work that cannot stop immediately. The
     * client requests a session timeout that is longer by {@code stopTime}, but reports a loss as if it were not. No
     * other client is granted a lock for that long after it was lost, unless an administrator intervenes or this client
     * is closed. The locks of a crashed client are released that much later.
     *
     * @param stopTime zero for none. The server's maximum session timeout can shorten it; see {@link #stopTime}.
     * @throws IllegalArgumentException if the stop time is negative
     */
    public static CompletionStage<LockClient> connectAsync(ClientOptions options, Duration stopTime) {
        if (stopTime.isNegative()) {
            throw new IllegalArgumentException("the stop time must not be negative, but is " + stopTime);
        }
        int stopMillis = (int) (stopTime.compareTo(STOP_TIME_MAX) < 0 ? stopTime : STOP_TIME_MAX).toMillis();
        return SharedClientState.openAsync(options, RequestedFeatures.LEADER, false, stopMillis)
                .thenApply(LockClient::new);
    }

    /**
     * Returns the exclusive lock with the given name. Its znode is created on first use and deleted when it is unused.
     *
     * @param name 1 to 512 characters; {@code /} separates segments, as in {@code orders/42}
     */
    public DLock lock(String name) {
        return locks.lock(name);
    }

    /**
     * Returns the semaphore with the given name. The semaphore {@code pool} uses the queue of the lock {@code
     * pool/locks}, so do not use its name as a prefix of lock names.
     *
     * @param name 1 to 500 characters; {@code /} separates segments
     * @param initialMax the number of permits until it is {@link DSemaphore#setMax set}. It must not be negative and
     *     should be the same in all clients.
     */
    public DSemaphore semaphore(String name, int initialMax) {
        return locks.semaphore(name, initialMax);
    }

    /**
     * Returns the read-write lock with the given name. It shares its queue with the {@link #lock} of that name.
     *
     * @param name a name as for {@link #lock}
     */
    public DReadWriteLock readWriteLock(String name) {
        return locks.readWriteLock(name);
    }

    /**
     * Returns a lock that acquires several locks atomically.
     *
     * @param names 1 to 128 distinct {@link #lock} names
     */
    public MultiLock all(String... names) {
        return locks.all(List.of(names));
    }

    /** Creates a candidate in the named election. Election names have the same syntax as lock names and do not conflict with them. */
    public LeaderElection election(String name) {
        return new QueueElection(core, trees, terms, elections.lock(name), LeaderElection.DEFAULT_STOP_TIMEOUT);
    }

    /** Creates an unstarted latch in the named {@link #election}. Its listeners run on the client's executor. */
    public LeaderLatch leaderLatch(String name) {
        return new LeaderLatch(election(name), core.callbacks());
    }

    /**
     * Creates an unstarted latch with a participant ID, which {@link LeaderLatch#getLeader} reports to other clients.
     *
     * @param id at most 1,024 characters, such as the instance's address
     */
    public LeaderLatch leaderLatch(String name, String id) {
        return new LeaderLatch(election(name).withParticipantId(id), core.callbacks());
    }

    /** Returns the counter with the given name. Names have the same syntax as lock names and do not conflict with them. */
    public DCounter counter(String name) {
        return counts.counter(name);
    }

    /** Returns the count-down latch with the given name. Names have the same syntax as lock names and do not conflict with them. */
    public DLatch latch(String name) {
        return counts.latch(name);
    }

    /** Returns the barrier with the given name. Names have the same syntax as lock names and do not conflict with them. */
    public DBarrier barrier(String name) {
        return new NodeBarrier(core, watches, name);
    }

    /**
     * Returns the double barrier with the given name. Names have the same syntax as lock names and do not conflict with them.
     *
     * @param name a name in which only the first segment may be {@code ready}
     * @param members the number of members required to enter, from 1 to 1,000. It must be the same for all members.
     */
    public DDoubleBarrier doubleBarrier(String name, int members) {
        return new NodeDoubleBarrier(core, watches, name, members);
    }

    /** Returns the group with the given name. Names have the same syntax as lock names and do not conflict with them. */
    public DGroup group(String name) {
        return new NodeGroup(core, trees, name);
    }

    /** Returns whether this client's recipes are in the given {@linkplain ClientOptions.Builder#scope scope}. */
    public boolean hasScope(String scope) {
        return core.options().hasScope(scope);
    }

    /** Returns this client's lock statistics. Does not contact a server. */
    public LockUsage usage() {
        return locks.usage();
    }

    /**
     * Reports later waits for locks and semaphores, and the resulting holds, to the tracer. Replaces the previous tracer.
     * Elections are not traced.
     *
     * @see io.latchkey.client.metrics.LockObservations
     */
    public void setTracer(LockTracer tracer) {
        locks.setTracer(Objects.requireNonNull(tracer, "tracer"));
    }

    /** Returns how long the client has been without a connection, or zero while it is connected. */
    public Duration disconnectedFor() {
        return core.session().disconnectedFor();
    }

    /**
     * Returns why the client has no connection, or empty while it is connected. If the servers reject its credentials,
     * the {@link LatchkeyException#rejection rejection} is {@link RejectionReason#AUTHENTICATION_FAILED}.
     */
    public Optional<LatchkeyException> disconnectCause() {
        Duration time = disconnectedFor();
        if (time.isZero()) {
            return Optional.empty();
        }
        String message = core.session().explain("no server has been reachable for " + time.toSeconds() + " s");
        return Optional.of(new LatchkeyException(message, null, core.session().rejection()));
    }

    /** Returns the current connection state. */
    public ConnectionState state() {
        return core.session().state();
    }

    /**
     * Returns the session timeout that the server granted, or empty while the client has no session. The server clamps
     * {@link ClientOptions#sessionTimeout() the requested timeout} to its configured range. The result excludes any
     * {@link #stopTime}.
     */
    public Optional<Duration> sessionTimeout() {
        return Optional.ofNullable(core.session().serverSession()).map(open -> Duration.ofMillis(open.timeoutMillis()));
    }

    /**
     * Returns how much of the {@linkplain #connectAsync(ClientOptions, Duration) requested stop time} the current session
     * guarantees, or empty while the client has no session.
     */
    public Optional<Duration> stopTime() {
        return Optional.ofNullable(core.session().serverSession()).map(open -> Duration.ofMillis(open.stopMillis()));
    }

    /**
     * Closes the session, which releases all locks and ends all blocked calls. If this client leads an election, it first stops the leader's work
     * and waits for it up to the {@link LeaderElection#withStopTimeout stop timeout}, except on the client's event
     * loop. It then waits for the server at most for the session timeout. Idempotent.
     */
    @Override
    public void close() {
        terms.stopAll(!core.loop().isCurrent());
        cancelExitHook.run();
        core.close();
    }
}
