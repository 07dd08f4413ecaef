package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LockUsage;
import io.latchkey.client.LossReason;
import io.latchkey.client.internal.recipe.NodeRemoval;
import io.latchkey.client.internal.recipe.PathCreation;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.internal.session.ZkSession;
import io.latchkey.client.session.Loop;
import io.latchkey.client.session.MonotonicClock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All the queues under one root that this client takes part in: who waits, who holds, and what happens to them when the
 * session ends.
 */
final class LockQueues {
    /**
     * How long to do without Latchkey's own requests when the servers did not know one. While servers are upgraded,
     * each attempt would otherwise waste a request to find that out.
     */
    private static final long AVOID_MILLIS = 10_000;

    /** Something that a session has or waits for, and that ends with it. Loop only. */
    interface Member {
        /** A session is over, perhaps not the one that this member belongs to. */
        void onExpired(ServerSession ended);

        void onClosed();
    }

    final SharedClientState core;
    private final String apart;
    final QueueListings listings;
    final PermitMaximumWatches maxWatches;
    /** Any thread. */
    final LockCounts counts;

    final ThreadHoldCounts threadHolds = new ThreadHoldCounts();
    final RecentHolds recentHolds = new RecentHolds();
    final KazooWarnings kazooWarnings = new KazooWarnings();
    private final Set<Member> waiting = new LinkedHashSet<>();
    private final Set<Member> held = new LinkedHashSet<>();
    private boolean avoidsServers;

    /**
     * Makes the queues of one client. Any thread.
     *
     * @param apart goes before the names in tokens, so that a resource can tell them from tokens of another root
     */
    LockQueues(SharedClientState core, String apart) {
        this.core = core;
        this.apart = apart;
        this.listings = new QueueListings(core.loop(), core.session());
        this.maxWatches = new PermitMaximumWatches(core.session());
        this.counts = new LockCounts(core.options().clock());
        core.onLoop(() -> core.session().addListener(this::onState));
    }

    /** What others see of the owner. Any thread. */
    byte[] ownerBytes(AcquireOptions options) {
        String info = options.ownerInfo();
        return (info != null ? info : core.owner()).getBytes(StandardCharsets.UTF_8);
    }

    /** Whether these are elections, in which a candidate goes on with other work. */
    boolean areElections() {
        return !apart.isEmpty();
    }

    /** The token of an entry that this transaction has made. */
    FencingToken token(String name, long czxid) {
        return new FencingToken(apart + name, czxid);
    }

    ZkSession session() {
        return core.session();
    }

    /** Whether attempts may ask servers for a place by Latchkey's own request. Loop only. */
    boolean mayAskServers() {
        return !avoidsServers && session().mayBeExtended();
    }

    /** The servers don't know that request yet; they may in a while. Loop only. */
    void avoidServers() {
        if (!avoidsServers) {
            avoidsServers = true;
            core.loop().after(AVOID_MILLIS, () -> avoidsServers = false);
        }
    }

    /**
     * From here on, the attempt is told when its session ends. If the client was closed meanwhile, it is told at once.
     */
    void addWaiting(Member attempt) {
        if (session().state() == ConnectionState.CLOSED) {
            attempt.onClosed();
        } else {
            waiting.add(attempt);
        }
    }

    void addHeld(Member hold) {
        held.add(hold);
    }

    void remove(Member member) {
        waiting.remove(member);
        held.remove(member);
    }

    /**
     * What a thread holds that is an entry of this path, if the thread seems to have kept it for itself. Loop only.
     *
     * @param waiting the thread, which waits for more of it
     */
    List<HeldLock> heldBy(AcquisitionSite waiting, String path) {
        List<HeldLock> own = new ArrayList<>();
        for (Member member : held) {
            if (member instanceof HeldLock hold && hold.entryPath().startsWith(path + "/")) {
                AcquisitionSite taker = hold.taker();
                if (taker != null && taker.thread() == waiting.thread() && taker.isWithin(waiting)) {
                    own.add(hold);
                }
            }
        }
        return own;
    }

    private void onState(ConnectionState state, @Nullable ServerSession serverSession) {
        if (state == ConnectionState.EXPIRED && serverSession != null) {
            members().forEach(member -> member.onExpired(serverSession));
        } else if (state == ConnectionState.CLOSED) {
            members().forEach(Member::onClosed);
        }
    }

    /** Holds come first, so that an application is told of a loss before waiting attempts do anything new. */
    private List<Member> members() {
        List<Member> members = new ArrayList<>(held);
        members.addAll(waiting);
        return members;
    }

    /** Makes the nodes above a queue; what exists already stays. */
    void makeParents(QueuePath path, Consumer<ResultCode> done) {
        PathCreation.make(session(), path.fixedParents(), path.containers(), done);
    }

    /** Removes entries of one session that nobody wants any more. Loop only. */
    void leave(List<String> entries, ServerSession home) {
        release(entries, home, false, new CompletableFuture<>());
    }

    /**
     * Removes the entries of a hold that is given back. Loop only.
     *
     * @param valid    whether the hold was valid when the release was asked for
     * @param released gets whether the lock was held until now; fails when servers refuse, as {@link NodeRemoval} says
     */
    void release(List<String> entries, ServerSession home, boolean valid, CompletableFuture<Boolean> released) {
        var unused = NodeRemoval.ofAll(core, entries, home).whenComplete((were, failure) -> {
            if (failure == null) {
                released.complete(valid && were);
            } else {
                released.completeExceptionally(failure);
            }
        });
    }

    /**
     * Warns once for each queue in which kazoo stands beside this client. kazoo waits only for its own kinds of
     * entries, unless it is told of others, so both may take themselves for the holder. Loop only.
     */
    static final class KazooWarnings {
        private static final Logger LOG = LoggerFactory.getLogger(KazooWarnings.class);
        private static final int TOLD_MAX = 1_000;

        private final Set<String> told = new HashSet<>();

        /** @param entry the path of an own entry in that queue */
        void on(String entry) {
            String queue = entry.substring(0, entry.lastIndexOf('/'));
            if (told.size() < TOLD_MAX && told.add(queue)) {
                LOG.warn(
                        "a kazoo client also uses {} and ignores this client's queue entries, so both can hold the lock;"
                                + " create the kazoo lock with extra_lock_patterns=[\"-lock-\", \"__WRIT__\", \"__READ__\"]",
                        queue);
            }
        }
    }

    /**
     * Knows which attempts watch the maximum of their semaphore. The last one removes the watch from the server. That
     * is needed because the node is missing as long as nobody sets the maximum: so there may never be an event that
     * uses the watch up. Loop only.
     */
    static final class PermitMaximumWatches {
        private final ZkSession session;
        private final Map<String, Integer> attempts = new HashMap<>();

        PermitMaximumWatches(ZkSession session) {
            this.session = session;
        }

        /** An attempt is about to watch the node at that path. */
        void add(String path) {
            attempts.merge(path, 1, Integer::sum);
        }

        /**
         * An attempt no longer watches that node. None of its requests may be under way: a watch that is still being
         * set can't be removed.
         */
        void remove(String path) {
            Integer left = attempts.computeIfPresent(path, (p, n) -> n == 1 ? null : n - 1);
            if (left == null && session.state() == ConnectionState.CONNECTED) {
                session.submit(ZkRequest.removeDataWatches(path), null, outcome -> {
                    // no watch is there: an event or another session has used it up
                });
            }
        }
    }

    /**
     * Lists queues. All who ask for the same queue in one turn of the loop share one listing, so that a thousand
     * waiters who join together don't make the server send a million names.
     */
    static final class QueueListings {
        private record Key(String path, @Nullable ServerSession scope) {}

        private final Loop loop;
        private final ZkSession session;
        private final Map<Key, List<Consumer<RequestResult<QueueSnapshot>>>> asked = new HashMap<>();

        QueueListings(Loop loop, ZkSession session) {
            this.loop = loop;
            this.session = session;
        }

        /** Lists the queue behind everything submitted so far. A queue that doesn't exist is {@link ResultCode#NO_NODE}. */
        void list(String path, @Nullable ServerSession scope, Consumer<RequestResult<QueueSnapshot>> callback) {
            if (session.state() == ConnectionState.CLOSED) {
                callback.accept(new RequestResult<>(ResultCode.CLOSED, null, 0, null));
                return;
            }
            Key key = new Key(path, scope);
            List<Consumer<RequestResult<QueueSnapshot>>> callbacks = asked.get(key);
            if (callbacks == null) {
                callbacks = new ArrayList<>(1);
                asked.put(key, callbacks);
                loop.execute(() -> send(key));
            }
            callbacks.add(callback);
        }

        private void send(Key key) {
            List<Consumer<RequestResult<QueueSnapshot>>> callbacks = asked.remove(key);
            if (callbacks == null) {
                return;
            }
            session.submit(ZkRequest.listChildren(key.path(), null), key.scope(), outcome -> {
                QueueSnapshot queue = outcome.ok() ? QueueSnapshot.of(outcome.get()) : null;
                RequestResult<QueueSnapshot> read =
                        new RequestResult<>(outcome.code(), queue, outcome.zxid(), outcome.serverSession());
                callbacks.forEach(callback -> callback.accept(read));
            });
        }
    }

    /**
     * Counts the locks and permits that the application asks for and gets. Locks that only serve another purpose, as in
     * semaphores, are not counted.
     */
    static final class LockCounts {
        private final MonotonicClock clock;
        private final AtomicInteger held = new AtomicInteger();
        private final AtomicInteger waiting = new AtomicInteger();
        private final AtomicLong granted = new AtomicLong();
        private final AtomicLong waitedNanos = new AtomicLong();
        private final Map<LossReason, AtomicLong> lost = new EnumMap<>(LossReason.class);

        LockCounts(MonotonicClock clock) {
            this.clock = clock;
            for (LossReason reason : LossReason.values()) {
                lost.put(reason, new AtomicLong()); // nothing is put in later, so any thread may read
            }
        }

        /**
         * A wait begins, and ends with that result.
         *
         * @param onGranted gets what was granted, on the loop
         */
        <L> void follow(CompletableFuture<Optional<L>> result, Consumer<L> onGranted) {
            long begunNanos = clock.nanos();
            waiting.incrementAndGet();
            var unused = result.whenComplete((lease, failure) -> {
                waiting.decrementAndGet();
                if (failure == null && lease.isPresent()) {
                    waitedNanos.addAndGet(clock.nanos() - begunNanos);
                    granted.incrementAndGet();
                    onGranted.accept(lease.get());
                }
            });
        }

        void begun() {
            held.incrementAndGet();
        }

        void ended() {
            held.decrementAndGet();
        }

        void lost(LossReason reason) {
            count(reason).incrementAndGet();
        }

        private AtomicLong count(LossReason reason) {
            return Objects.requireNonNull(lost.get(reason));
        }

        LockUsage usage() {
            Map<LossReason, Long> losses = new EnumMap<>(LossReason.class);
            lost.forEach((reason, count) -> losses.put(reason, count.get()));
            return new LockUsage(held.get(), waiting.get(), granted.get(), Duration.ofNanos(waitedNanos.get()), losses);
        }
    }
}
