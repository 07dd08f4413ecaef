package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockGuard;
import io.latchkey.client.LossReason;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.EntryListener;
import io.latchkey.client.internal.session.LockRequest.EntryStatus;
import io.latchkey.client.internal.session.NodeStat;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.ServerSession;
import io.latchkey.client.internal.session.WatchEvent;
import io.latchkey.client.internal.session.Watcher;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.client.session.Loop;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A lock that was granted, shared by one or more lease objects. Safe for any thread unless marked. */
final class HeldLock implements EntryListener, LockQueues.Member {
    private enum State {
        HELD,
        RELEASED,
        LOST
    }

    /** Written into an entry before it is deleted: tells why. */
    private static final byte[] TIME_OVER = "__MAX_HOLD__".getBytes(StandardCharsets.UTF_8);

    final LockQueues queues;
    /** The entry; or several entries, which one transaction made and which are deleted together. */
    final List<String> entries;

    final FencingToken token;
    /** The zxid that created the entry; after a downgrade it is greater than the token. */
    final long czxid;

    final ServerSession home;
    final AcquireOptions options;
    private final AtomicReference<State> state = new AtomicReference<>(State.HELD);
    private final AtomicInteger handles = new AtomicInteger(1);
    /** Completes, on the loop, when the lock is lost. */
    final CompletableFuture<LossReason> lost = new CompletableFuture<>();

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<Boolean> askedBack = new CompletableFuture<>();
    private final Watcher watcher = this::onEntry;
    /** When the time limit of the hold is over; null if there is none. */
    private volatile @Nullable Long endNanos;

    /** Null once another thread has used the lease, which may give it back as well. */
    private volatile @Nullable AcquisitionSite taker;

    private volatile boolean threadBound;
    private Loop.@Nullable Timer timer;
    private boolean delayed;
    private boolean counted;

    /** Takes over a lock that was granted just now, as far as this client knows. */
    HeldLock(LockQueues queues, List<String> entries, FencingToken token, ServerSession home, AcquireOptions options) {
        this.queues = queues;
        this.entries = List.copyOf(entries);
        this.token = token;
        this.czxid = token.zxid();
        this.home = home;
        this.options = options;
    }

    /** Goes on with another entry. */
    HeldLock(HeldLock before, String entryPath, long czxid) {
        this.queues = before.queues;
        this.entries = List.of(entryPath);
        this.token = before.token;
        this.czxid = czxid;
        this.home = before.home;
        this.options = before.options;
        this.endNanos = before.endNanos;
        this.taker = before.taker;
    }

    /** It has been granted to a thread that had waited for it. */
    void takenBy(AcquisitionSite one) {
        taker = one;
        queues.recentHolds.add(this);
    }

    /** Marks a hold of a {@code Lock} view, which only the acquiring thread can release. */
    void bindToThread() {
        threadBound = true;
    }

    /** Whether this hold is expected to last as long as the given thread is blocked. */
    boolean isOwnedBy(AcquisitionSite waiting) {
        AcquisitionSite known = taker;
        return known != null
                && known.thread() == waiting.thread()
                && options.maxHold() == null
                && (threadBound || known.isWithin(waiting));
    }

    /** Null if it belongs to no thread. */
    @Nullable
    AcquisitionSite taker() {
        return taker;
    }

    /** The application uses the lease. */
    void used() {
        AcquisitionSite known = taker;
        if (known != null && known.thread() != Thread.currentThread()) {
            taker = null;
        }
    }

    private long nanos() {
        return queues.core.options().clock().nanos();
    }

    String entryPath() {
        return entries.get(0);
    }

    LockGuard guard() {
        return new LockGuard(token.lock(), entries.get(0));
    }

    boolean isValid() {
        return remainingNanos() > 0;
    }

    long remainingNanos() {
        return state.get() == State.HELD ? Math.min(home.remainingNanos(), untilLimitNanos()) : 0;
    }

    /** Nanoseconds until the time limit. This never rises, so a hold that was invalid once stays invalid. */
    private long untilLimitNanos() {
        Long end = endNanos;
        return end == null ? Long.MAX_VALUE : Math.max(0, end - nanos());
    }

    /**
     * Completes, on the loop, when somebody asks for the lock back.
     *
     * @throws IllegalStateException when it is not revocable
     */
    CompletableFuture<Boolean> askedBack() {
        if (!options.revocable()) {
            throw new IllegalStateException("lock " + token.lock() + " was not acquired as revocable");
        }
        return askedBack;
    }

    /** One more lease object. */
    void share() {
        if (!isValid() || handles.getAndUpdate(n -> n == 0 ? 0 : n + 1) == 0) {
            throw notHeld("is no longer held");
        }
    }

    /** One lease object less; the last one gives the lock back. */
    CompletableFuture<Boolean> unshare() {
        if (handles.decrementAndGet() > 0) {
            return CompletableFuture.completedFuture(isValid());
        }
        LossReason over = over();
        if (over != null) {
            queues.core.onLoop(() -> {
                lose(over);
                queues.release(entries, home, false, released);
            });
        } else if (state.compareAndSet(State.HELD, State.RELEASED)) {
            queues.core.onLoop(this::release);
        } else {
            released.complete(false);
        }
        return released;
    }

    /**
     * Why a hold is over that has not ended yet, since the loop has not come to it; null if it is valid or has ended.
     * Whoever gives it back at that moment has lost it all the same, and is told so.
     */
    @Nullable
    LossReason over() {
        if (state.get() != State.HELD || isValid()) {
            return null;
        }
        return home.remainingNanos() > 0 ? LossReason.MAX_HOLD : LossReason.SESSION_EXPIRED;
    }

    /**
     * Ends the hold for its owner. The entry stays, and the caller has to remove it.
     *
     * @return false if it had ended before
     */
    boolean endForOwner() {
        if (!state.compareAndSet(State.HELD, State.RELEASED)) {
            return false;
        }
        queues.core.onLoop(this::forget);
        return true;
    }

    /** Takes away the caller's lease object if it is the only one. False if there are others. */
    boolean takeOnlyHandle() {
        return handles.compareAndSet(1, 0);
    }

    boolean isShared() {
        return handles.get() > 1;
    }

    private void release() {
        forget();
        queues.release(entries, home, true, released);
    }

    /** Something else has replaced the entry, so this hold ends without being lost. Loop only. */
    void exchanged() {
        if (state.compareAndSet(State.HELD, State.RELEASED)) {
            forget();
            released.complete(true);
        }
    }

    /** Loop only. */
    void lose(LossReason reason) {
        if (state.compareAndSet(State.HELD, State.LOST)) {
            forget();
            if (reason == LossReason.ENTRY_REMOVED && entries.size() > 1) {
                queues.leave(entries, home); // entries that were made together are of use only together
            }
            if (counted) {
                queues.counts.lost(reason);
            }
            lost.complete(reason);
        }
    }

    @Override
    public void onExpired(ServerSession ended) {
        if (home == ended) {
            lose(LossReason.SESSION_EXPIRED);
        }
    }

    @Override
    public void onClosed() {
        lose(LossReason.CLIENT_CLOSED);
    }

    /** The time limit is over: the hold is lost before anybody else can have the lock. Loop only. */
    private void onLimit() {
        if (state.get() == State.HELD) {
            lose(LossReason.MAX_HOLD);
            // servers count how holds end; if this write gets lost, they count a release
            for (String entry : entries) {
                queues.session().submit(ZkRequest.writeNode(entry, TIME_OVER, -1), home, outcome -> {});
            }
            queues.leave(entries, home);
        }
    }

    /** Counts the lock as granted to the application, if it is still held. Loop only. */
    void count() {
        if (state.get() == State.HELD) {
            counted = true;
            queues.counts.begun();
        }
    }

    private void forget() {
        if (counted) {
            queues.counts.ended();
        }
        if (timer != null) {
            timer.cancel();
        }
        if (delayed) {
            delayed = false;
            home.delaysLocks(-1);
        }
        queues.remove(this);
        for (String entry : entries) {
            queues.session().unwatch(entry, watcher);
            queues.session().unfollow(entry);
        }
    }

    /**
     * The lock is held: from here on this notices when somebody else removes the entry, and when somebody asks for the
     * lock back. Loop only.
     *
     * @param followed whether the server tells by itself what becomes of the entry
     */
    void begin(boolean followed) {
        queues.addHeld(this);
        if (!options.lockDelay().isZero()) {
            delayed = true;
            home.delaysLocks(1);
        }
        if (followed) {
            entries.forEach(entry -> queues.session().follow(entry, this));
        }
        if (!followed || options.revocable()) {
            // a server that follows an entry does not tell of its data, where a request to release stands
            entries.forEach(this::watchEntry);
        }
        if (endNanos != null) {
            countDown();
        }
    }

    /** Starts the time limit, if the owner has set one. Loop only. */
    void limit() {
        Duration maxHold = options.maxHold();
        if (maxHold != null) {
            endNanos = nanos() + maxHold.toNanos();
            countDown();
        }
    }

    private void countDown() {
        Duration rest = Duration.ofNanos(untilLimitNanos());
        timer = queues.core.loop().after(PendingOperation.millis(rest), this::onLimit);
    }

    @Override
    public void onStatus(EntryStatus entry) {
        if (entry.state() == EntryStatus.State.GONE) {
            lose(LossReason.ENTRY_REMOVED);
        } else if (entry.state() == EntryStatus.State.BESIDE_KAZOO) {
            queues.kazooWarnings.on(entry.path());
        }
    }

    @Override
    public void onUnfollowed() {
        if (!options.revocable()) { // a revocable entry is watched already
            entries.forEach(this::watchEntry);
        }
    }

    private void watchEntry(String entryPath) {
        if (state.get() != State.HELD) {
            return;
        }
        queues.session().submit(ZkRequest.readNode(entryPath, watcher), home, outcome -> {
            if (state.get() != State.HELD) {
                queues.session().unwatch(entryPath, watcher);
            } else if (outcome.ok()) {
                if (options.revocable() && RevocationRequest.isIn(outcome.get().data())) {
                    askedBack.complete(true);
                }
            } else if (outcome.code() == ResultCode.NO_NODE) {
                lose(LossReason.ENTRY_REMOVED);
            } else if (outcome.code() == ResultCode.CONNECTION_LOST) {
                watchEntry(entryPath);
            }
        });
    }

    private void onEntry(WatchEvent event) {
        if (event.kind() == WatchEvent.Kind.DELETED) {
            lose(LossReason.ENTRY_REMOVED);
        } else {
            watchEntry(event.path());
        }
    }

    LeaseLostException notHeld(String why) {
        return new LeaseLostException("lock " + token.lock() + " " + why + closed());
    }

    /** What to add to the message of a loss. */
    String closed() {
        return queues.session().state() == ConnectionState.CLOSED ? ": the client has been closed" : "";
    }

    /** Whether a node is the entry that was granted, and not another of the same name. */
    boolean isMadeAs(NodeStat stat) {
        return stat.ephemeralOwner() == home.id() && stat.czxid() == czxid;
    }
}
