package io.latchkey.client;

import io.latchkey.client.internal.barrier.NodeBarrier;
import io.latchkey.client.internal.barrier.NodeDoubleBarrier;
import io.latchkey.client.internal.counter.Counters;
import io.latchkey.client.internal.election.ActiveTerms;
import io.latchkey.client.internal.election.QueueElection;
import io.latchkey.client.internal.group.NodeGroup;
import io.latchkey.client.internal.lock.Locks;
import io.latchkey.client.internal.session.ClientCore;
import io.latchkey.client.internal.session.ProtocolOffer;
import io.latchkey.client.internal.watch.NodeWatches;
import io.latchkey.client.internal.watch.TreeWatches;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Locks and elections. One client is enough for a whole application: it keeps one connection and one session, and any
 * number of locks. If there are several servers, it looks for the leader, because the leader decides about all locks;
 * but it works with any server. Safe for use by several threads.
 *
 * <pre>{@code
 * try (LockClient client = LockClient.connect("localhost:2181");
 *         LockLease lease = client.lock("orders/42").acquire()) {
 *     store.write(order, lease.token());
 * }
 * }</pre>
 */
public final class LockClient implements AutoCloseable {
    final ClientCore core;
    private final Locks locks;
    private final Locks elections;
    private final NodeWatches watches;
    final TreeWatches trees;
    private final Counters counts;
    private final ActiveTerms terms = new ActiveTerms();

    private LockClient(ClientCore core) {
        this.core = core;
        this.locks = new Locks(core, core.options().lockRoot(), "");
        this.elections = new Locks(core, core.options().electionRoot(), "/elections/");
        this.watches = new NodeWatches(core);
        this.trees = new TreeWatches(core);
        this.counts = new Counters(core, watches);
    }

    /**
     * Connects with the defaults.
     *
     * @param connectString {@code host:port[,host:port...][/chroot]}
     * @throws IllegalArgumentException    when the connect string is wrong
     * @throws ServiceUnavailableException when no server opens a session within 10 s
     */
    public static LockClient connect(String connectString) {
        return connect(ClientOptions.builder(connectString).build());
    }

    /**
     * Connects.
     *
     * @throws ServiceUnavailableException when no server opens a session in time
     */
    public static LockClient connect(ClientOptions options) {
        return new LockClient(ClientCore.open(options, ProtocolOffer.LEADER));
    }

    /**
     * Connects without blocking a thread.
     *
     * @return completes on the client's executor, or fails with {@link ServiceUnavailableException} when no server
     *         opens a session in time
     */
    public static CompletionStage<LockClient> connectAsync(ClientOptions options) {
        return ClientCore.openAsync(options, ProtocolOffer.LEADER, false).thenApply(LockClient::new);
    }

    /**
     * A lock by its name, made when first asked for and gone when nobody wants it.
     *
     * @param name 1 to 512 characters; a {@code /} makes levels, as in {@code orders/42}
     */
    public DLock lock(String name) {
        return locks.lock(name);
    }

    /**
     * A semaphore by its name. Don't give its names to locks: the semaphore {@code pool} uses the queue of the lock
     * {@code pool/locks}.
     *
     * @param name       1 to 500 characters; a {@code /} makes levels
     * @param initialMax how many permits there are as long as nobody has {@link DSemaphore#setMax set} the number; 0 or
     *                   more. All clients should give the same
     */
    public DSemaphore semaphore(String name, int initialMax) {
        return locks.semaphore(name, initialMax);
    }

    /**
     * A lock for readers and writers by its name. It uses the same queue as the {@link #lock} of that name.
     *
     * @param name as for {@link #lock}
     */
    public DReadWriteLock readWriteLock(String name) {
        return locks.readWriteLock(name);
    }

    /**
     * Several locks, taken together or not at all.
     *
     * @param names of 1 to 128 different {@link #lock}s
     */
    public MultiLock all(String... names) {
        return locks.all(List.of(names));
    }

    /** Creates a candidate in the named election. Election names follow the rules for locks, in a separate namespace. */
    public LeaderElection election(String name) {
        return new QueueElection(core, trees, terms, elections.lock(name), LeaderElection.DEFAULT_STOP_TIMEOUT);
    }

    /** Creates an unstarted latch in the named {@link #election}. Its listeners run on the client's executor. */
    public LeaderLatch leaderLatch(String name) {
        return new LeaderLatch(election(name), core.callbacks());
    }

    /** A counter by its name; names are as for locks, but separate from them. */
    public DCounter counter(String name) {
        return counts.counter(name);
    }

    /** A count-down latch by its name; names are as for locks, but separate from them. */
    public DLatch latch(String name) {
        return counts.latch(name);
    }

    /** A barrier by its name; names are as for locks, but separate from them. */
    public DBarrier barrier(String name) {
        return new NodeBarrier(core, watches, name);
    }

    /**
     * A barrier to enter and leave together, by its name; names are as for locks, but separate from them.
     *
     * @param name    only its first level may be {@code ready}
     * @param members how many members have to be there before they are let in; 1 to 1,000. All members have to give the
     *                same
     */
    public DDoubleBarrier doubleBarrier(String name, int members) {
        return new NodeDoubleBarrier(core, watches, name, members);
    }

    /** A group by its name; names are as for locks, but separate from them. */
    public DGroup group(String name) {
        return new NodeGroup(core, trees, name);
    }

    /** How many locks this client holds and waits for now, and how its other locks and waits ended. Local and cheap. */
    public LockUsage usage() {
        return locks.usage();
    }

    /** The state of the connection to the servers. */
    public ConnectionState state() {
        return core.session().state();
    }

    /**
     * Closes the session, which releases all locks. If this client leads an election, it first stops the leader's work
     * and waits for it up to the {@link LeaderElection#withStopTimeout stop timeout}, except on the client's event
     * loop. It then waits for the server at most for the session timeout. Idempotent.
     */
    @Override
    public void close() {
        terms.stopAll(!core.loop().isCurrent());
        core.close();
    }
}
