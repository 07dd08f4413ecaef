package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LockTracer;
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

/** Tracks this client's waiters and holders in all queues under one root, and ends them when the session ends. */
final class LockQueues {
    /** A hold or wait that ends with its session. Confined to the event loop. */
    interface SessionMember {
        /** Called when a session expires, which may not be this member's session. */
        void onExpired(ServerSession ended);

        void onClosed();

        /** Called on each new connection. A wait that relies on a watch must read again, in case it is now denied. */
        default void onConnected() {}
    }

    final SharedClientState core;
    private final String tokenPrefix;
    final QueueListings listings;
    final PermitMaximumWatches maxWatches;
    /** Thread-safe. */
    final LockCounts counts;

    final ThreadHoldCounts threadHolds = new ThreadHoldCounts();
    final RecentHolds recentHolds = new RecentHolds();
    final LossLogger losses = new LossLogger();
    final PauseLogger pauses = new PauseLogger(this);
    private final Set<SessionMember> waiting = new LinkedHashSet<>();
    private final Set<SessionMember> held = new LinkedHashSet<>();
    /** Thread-safe. */
    volatile @Nullable LockTracer tracer;

    /**
     * Thread-safe.
     *
     * @param tokenPrefix a prefix for the names in tokens, which distinguishes them from tokens of another root
     */
    LockQueues(SharedClientState core, String tokenPrefix) {
        this.core = core;
        this.tokenPrefix = tokenPrefix;
        this.listings = new QueueListings(core.loop(), core.session());
        this.maxWatches = new PermitMaximumWatches(core.session());
        this.counts = new LockCounts(core.options().clock());
        core.onLoop(() -> core.session().addListener(this::onState));
    }

    /** Returns the owner description that other clients see. Thread-safe. */
    byte[] ownerBytes(AcquireOptions options) {
        String info = options.ownerInfo();
        return (info != null ? info : core.owner()).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether these are election queues, whose candidates continue with other work while waiting. */
    boolean areElections() {
        return !tokenPrefix.isEmpty();
    }

    /** Returns the token of an entry created by the given transaction. */
    FencingToken token(String name, long czxid) {
        return new FencingToken(tokenPrefix + name, czxid);
    }

    ZkSession session() {
        return core.session();
    }

    /** Registers an attempt for session events. If the client is already closed, it is notified immediately. */
    void addWaiting(SessionMember attempt) {
        if (session().state() == ConnectionState.CLOSED) {
            attempt.onClosed();
        } else {
            waiting.add(attempt);
        }
    }

    void addHeld(SessionMember hold) {
        held.add(hold);
    }

    void remove(SessionMember member) {
        waiting.remove(member);
        held.remove(member);
    }

    /**
     * Returns the holds under this path that the thread appears to have kept to itself. Confined to the event loop.
     *
     * @param waiting the thread that is waiting on the same path
     */
    List<HeldLock> heldBy(AcquisitionSite waiting, String path) {
        List<HeldLock> own = new ArrayList<>();
        for (SessionMember member : held) {
            if (member instanceof HeldLock hold && hold.entryPath().startsWith(path + "/")) {
                AcquisitionSite site = hold.acquisitionSite();
                if (site != null
                        && site.thread() == waiting.thread()
                        && (hold.attachments.get() > 0 || site.isWithin(waiting))) {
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
            members().forEach(SessionMember::onClosed);
        } else if (state == ConnectionState.CONNECTED) {
            List.copyOf(waiting).forEach(SessionMember::onConnected);
        }
    }

    /** Returns holds first, so that the application learns of a loss before waiting attempts proceed. */
    private List<SessionMember> members() {
        List<SessionMember> members = new ArrayList<>(held);
        members.addAll(waiting);
        return members;
    }

    /** Creates the missing ancestors of a queue. */
    void createParents(QueuePath path, Consumer<ResultCode> done) {
        PathCreation.create(session(), path.persistentParents(), path.containers(), done);
    }

    /** Removes abandoned entries of one session. Confined to the event loop. */
    void leave(List<String> entries, ServerSession home) {
        release(entries, home, false, new CompletableFuture<>());
    }

    /**
     * Removes the entries of a released hold. Confined to the event loop.
     *
     * @param valid whether the hold was valid when the release was requested
     * @param released completes with whether the lock was held until now, or fails if the servers reject the removal;
     *     see {@link NodeRemoval}
     */
    void release(List<String> entries, ServerSession home, boolean valid, CompletableFuture<Boolean> released) {
        if (!home.alive()) {
            // The end of the session removes the entries. A deletion would be recorded as a release.
            session().afterExpiry(home, () -> released.complete(false));
            return;
        }
        var unused = NodeRemoval.ofAll(core, entries, home).whenComplete((were, failure) -> {
            if (failure == null) {
                released.complete(valid && were);
            } else {
                released.completeExceptionally(failure);
            }
        });
    }

    /**
     * Counts the attempts that watch a semaphore's limit, so that the last one removes the watch from the server. The
     * node does not exist until the limit is set, so the watch might otherwise never fire. Confined to the event loop.
     */
    static final class PermitMaximumWatches {
        private final ZkSession session;
        private final Map<String, Integer> attempts = new HashMap<>();

        PermitMaximumWatches(ZkSession session) {
            this.session = session;
        }

        /** Registers an attempt that is about to watch the path. */
        void add(String path) {
            attempts.merge(path, 1, Integer::sum);
        }

        /**
         * Unregisters an attempt. It must have no requests in flight, because a watch that is still being set cannot be
         * removed.
         */
        void remove(String path) {
            Integer left = attempts.computeIfPresent(path, (p, n) -> n == 1 ? null : n - 1);
            if (left == null && session.state() == ConnectionState.CONNECTED) {
                session.submit(ZkRequest.removeDataWatches(path), null, outcome -> {
                    // The watch is already gone, through an event or a session change.
                });
            }
        }
    }

    /**
     * Lists queues, sharing one listing among all requests for a queue in the same event loop iteration. Otherwise a
     * thousand simultaneous waiters would make the server send a million names.
     */
    static final class QueueListings {
        private record Key(String path, @Nullable ServerSession scope) {}

        private final Loop loop;
        private final ZkSession session;
        private final Map<Key, List<Consumer<RequestResult<QueueSnapshot>>>> pendingListings = new HashMap<>();

        QueueListings(Loop loop, ZkSession session) {
            this.loop = loop;
            this.session = session;
        }

        /**
         * Lists the queue after all previously submitted requests. A missing queue yields {@link ResultCode#NO_NODE}.
         */
        void list(String path, @Nullable ServerSession scope, Consumer<RequestResult<QueueSnapshot>> callback) {
            if (session.state() == ConnectionState.CLOSED) {
                callback.accept(new RequestResult<>(ResultCode.CLOSED, null, 0, null));
                return;
            }
            Key key = new Key(path, scope);
            List<Consumer<RequestResult<QueueSnapshot>>> callbacks = pendingListings.get(key);
            if (callbacks == null) {
                callbacks = new ArrayList<>(1);
                pendingListings.put(key, callbacks);
                loop.execute(() -> send(key));
            }
            callbacks.add(callback);
        }

        private void send(Key key) {
            List<Consumer<RequestResult<QueueSnapshot>>> callbacks = pendingListings.remove(key);
            if (callbacks == null) {
                return;
            }
            session.submit(ZkRequest.listChildren(key.path(), null), key.scope(), outcome -> {
                QueueSnapshot queue = outcome.ok() ? QueueSnapshot.of(outcome.get()) : null;
                RequestResult<QueueSnapshot> read =
                        new RequestResult<>(outcome.code(), queue, outcome.zxid(), outcome.serverSession());
                NestedLockFilter.apply(
                        session,
                        key.path(),
                        read,
                        filtered -> callbacks.forEach(callback -> callback.accept(filtered)));
            });
        }
    }

    /**
     * Counts the locks and permits that the application requests and acquires. Internal locks, such as those of
     * semaphores, are excluded.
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
                lost.put(reason, new AtomicLong()); // The map is never modified later, so any thread may read it.
            }
        }

        /**
         * Tracks a wait that ends with the given result.
         *
         * @param onGranted receives the grant, on the event loop
         */
        <L> void track(CompletableFuture<Optional<L>> result, Consumer<L> onGranted) {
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
