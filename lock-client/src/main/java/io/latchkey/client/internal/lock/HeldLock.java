package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.ConnectionState;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockGuard;
import io.latchkey.client.LossReason;
import io.latchkey.client.internal.recipe.PendingOperation;
import io.latchkey.client.internal.session.EntryListener;
import io.latchkey.client.internal.session.EntryStatus;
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
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A granted lock, shared by one or more leases. Thread-safe unless noted. */
final class HeldLock implements EntryListener, LockQueues.SessionMember {
    private enum State {
        HELD,
        RELEASED,
        LOST
    }

    /** Written to an entry before its deletion to record the reason. */
    private static final String MAX_HOLD_MARKER = "__MAX_HOLD__";

    final LockQueues queues;
    /** The entry, or several entries that were created and are deleted together. */
    final List<String> entries;

    final FencingToken token;
    /** The entry's creation zxid, which exceeds the token after a downgrade. */
    final long czxid;

    final ServerSession ownerSession;
    final AcquireOptions options;
    private final AtomicReference<State> state = new AtomicReference<>(State.HELD);
    private final AtomicInteger handles = new AtomicInteger(1);
    /** Completes on the event loop when the lock is lost. */
    final CompletableFuture<LossReason> lost = new CompletableFuture<>();

    /** Completes when the hold is released or lost, on the thread that ends it. A downgrade continues the hold. */
    final CompletableFuture<Optional<LossReason>> ended;

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final CompletableFuture<Boolean> revocationRequested = new CompletableFuture<>();
    private final Watcher watcher = this::onEntry;
    /** The deadline of the maximum hold time, or null if there is none. */
    private volatile @Nullable Long endNanos;

    private final Object limitLock = new Object();

    /** Null once another thread has used the lease, since that thread may release it. */
    private volatile @Nullable AcquisitionSite acquisitionSite;

    /** The number of this hold's leases that are attached to a thread. */
    final AtomicInteger attachments = new AtomicInteger();

    /** Null unless the lock has a minimum hold. */
    volatile @Nullable MinHoldWriter minHold;

    private volatile boolean threadBound;
    private long grantedNanos;
    private Loop.@Nullable Timer timer;
    private boolean counted;
    /** Whether this is only a position in a semaphore's queue, whose entry the client deletes to acquire permits. */
    private boolean queuePosition;

    /** Creates a hold for a lock that was just granted, as far as the client knows. */
    HeldLock(
            LockQueues queues,
            List<String> entries,
            FencingToken token,
            ServerSession ownerSession,
            AcquireOptions options) {
        this.queues = queues;
        this.entries = List.copyOf(entries);
        this.token = token;
        this.czxid = token.zxid();
        this.ownerSession = ownerSession;
        this.options = options;
        this.ended = new CompletableFuture<>();
    }

    /** Continues a hold with a different entry. */
    HeldLock(HeldLock before, String entryPath, long czxid) {
        this.queues = before.queues;
        this.entries = List.of(entryPath);
        this.token = before.token;
        this.czxid = czxid;
        this.ownerSession = before.ownerSession;
        this.options = before.options;
        this.ended = before.ended;
        this.endNanos = before.endNanos;
        this.acquisitionSite = before.acquisitionSite;
    }

    /** Records the blocked thread that the lock was granted to. */
    void recordAcquisitionSite(AcquisitionSite one) {
        acquisitionSite = one;
        queues.recentHolds.add(this);
    }

    /** Marks a hold of a {@code Lock} view, which only the acquiring thread can release. */
    void bindToThread() {
        threadBound = true;
    }

    /** Returns whether this hold is expected to last as long as the given thread is blocked. */
    boolean isOwnedBy(AcquisitionSite waiting) {
        AcquisitionSite known = acquisitionSite;
        return known != null
                && known.thread() == waiting.thread()
                && options.maxHold() == null
                && (threadBound || attachments.get() > 0 || known.isWithin(waiting));
    }

    /** Returns null if the hold belongs to no thread. */
    @Nullable
    AcquisitionSite acquisitionSite() {
        return acquisitionSite;
    }

    /** Records that the application used the lease. */
    void recordUse() {
        AcquisitionSite known = acquisitionSite;
        if (known != null && known.thread() != Thread.currentThread()) {
            acquisitionSite = null;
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
        return state.get() == State.HELD ? Math.min(ownerSession.remainingNanos(), untilLimitNanos()) : 0;
    }

    /** Returns the nanoseconds until the hold limit. Once zero, it stays zero, so an invalid hold stays invalid. */
    private long untilLimitNanos() {
        if (endNanos == null) {
            return Long.MAX_VALUE;
        }
        synchronized (limitLock) {
            return Math.max(0, endNanos - nanos());
        }
    }

    /**
     * Returns a future that completes on the event loop when another client requests a release.
     *
     * @throws IllegalStateException if the hold is not revocable
     */
    CompletableFuture<Boolean> revocationRequested() {
        if (!options.revocable()) {
            throw new IllegalStateException("lock " + token.lock() + " was not acquired as revocable");
        }
        return revocationRequested;
    }

    /** Adds a lease reference. */
    void share() {
        if (!isValid() || handles.getAndUpdate(n -> n == 0 ? 0 : n + 1) == 0) {
            throw notHeld("is no longer held");
        }
    }

    /** Removes a lease reference. The last one releases the lock. */
    CompletableFuture<Boolean> unshare() {
        if (handles.decrementAndGet() > 0) {
            return CompletableFuture.completedFuture(isValid());
        }
        LossReason over = pendingLossReason();
        if (over != null) {
            queues.core.onLoop(() -> {
                lose(over);
                queues.release(entries, ownerSession, false, released);
            });
        } else if (state.compareAndSet(State.HELD, State.RELEASED)) {
            queues.core.onLoop(this::release);
            ended.complete(Optional.empty());
        } else {
            released.complete(false);
        }
        return released;
    }

    /**
     * Returns why the hold is lost if the event loop has not processed that yet, or null if it is valid or has ended. A
     * release in that window is still reported as a loss.
     */
    @Nullable
    LossReason pendingLossReason() {
        if (state.get() != State.HELD || isValid()) {
            return null;
        }
        return ownerSession.remainingNanos() > 0 ? LossReason.MAX_HOLD : LossReason.SESSION_EXPIRED;
    }

    /**
     * Ends the hold for its owner, leaving the caller to remove the entry.
     *
     * @return false if it had already ended
     */
    boolean endForOwner() {
        if (!state.compareAndSet(State.HELD, State.RELEASED)) {
            return false;
        }
        queues.core.onLoop(this::forget);
        return true;
    }

    /** Consumes the caller's lease reference if it is the only one, otherwise returns false. */
    boolean takeOnlyHandle() {
        return handles.compareAndSet(1, 0);
    }

    boolean isShared() {
        return handles.get() > 1;
    }

    private void release() {
        forget();
        queues.release(entries, ownerSession, true, released);
    }

    /** Confined to the event loop. */
    void markAsQueuePosition() {
        queuePosition = true;
    }

    /** Ends the hold without a loss because its entry was replaced. Confined to the event loop. */
    void onReplaced() {
        if (state.compareAndSet(State.HELD, State.RELEASED)) {
            forget();
            released.complete(true);
        }
    }

    /** Confined to the event loop. */
    void lose(LossReason reason) {
        if (state.compareAndSet(State.HELD, State.LOST)) {
            forget();
            if (reason == LossReason.ENTRY_REMOVED && entries.size() > 1) {
                queues.leave(entries, ownerSession); // Entries created together are only useful together.
            } else if (reason == LossReason.SESSION_EXPIRED) {
                ownerSession.onLockLost(!options.lockDelay().isZero());
            } else if (reason == LossReason.MAX_HOLD) {
                markMaxHold();
            }
            if (counted) {
                queues.counts.lost(reason);
            }
            if (!queuePosition) {
                queues.losses.log(token, reason, nanos());
            }
            ended.complete(Optional.of(reason));
            lost.complete(reason);
        }
    }

    @Override
    public void onExpired(ServerSession ended) {
        if (ownerSession == ended) {
            lose(LossReason.SESSION_EXPIRED);
        }
    }

    @Override
    public void onClosed() {
        lose(LossReason.CLIENT_CLOSED);
    }

    /** Reports the loss at the hold limit, before another client can acquire the lock. Confined to the event loop. */
    void onMaxHoldElapsed() {
        if (state.get() == State.HELD) {
            lose(LossReason.MAX_HOLD);
            queues.leave(entries, ownerSession);
        }
    }

    /** Servers record how holds end. If this write is lost, they record a release. */
    private void markMaxHold() {
        // The tombstone of a minimum hold inherits the data, which must therefore still name the owner.
        String owner = Objects.requireNonNullElse(options.ownerInfo(), queues.core.owner());
        byte[] marker = (MAX_HOLD_MARKER + (minHold == null ? "" : " " + owner)).getBytes(StandardCharsets.UTF_8);
        for (String entry : entries) {
            queues.session().submit(ZkRequest.writeNode(entry, marker, -1), ownerSession, outcome -> {});
        }
    }

    /** Records the grant in the statistics, or a loss that has overtaken it. Confined to the event loop. */
    void recordGrant() {
        if (state.get() == State.HELD) {
            counted = true;
            queues.counts.begun();
        } else if (lost.isDone()) {
            queues.counts.lost(lost.join());
        }
    }

    private void forget() {
        if (counted) {
            queues.counts.ended();
        }
        if (timer != null) {
            timer.cancel();
        }
        queues.remove(this);
        for (String entry : entries) {
            queues.session().unwatch(entry, watcher);
            queues.session().unsubscribeEntry(entry);
        }
    }

    /**
     * Starts monitoring the entry for external deletion and release requests. Confined to the event loop.
     *
     * @param followed whether the server pushes the entry's status
     */
    void startMonitoring(boolean followed) {
        queues.addHeld(this);
        if (followed || queues.session().maySupportExtension()) {
            // Pushes start with the next connection at the latest. Unlike a watch, they survive a loss of permission.
            entries.forEach(entry -> queues.session().subscribeEntry(entry, this));
        }
        if (!followed || options.revocable()) {
            // Pushed status omits the entry's data, which carries release requests.
            entries.forEach(this::watchEntry);
        }
        if (endNanos != null) {
            countDown();
        }
    }

    /** Starts the timer for the hold limit, if one is set. Confined to the event loop. */
    void startHoldTimer() {
        grantedNanos = nanos();
        Duration maxHold = options.maxHold();
        if (maxHold != null) {
            endNanos = grantedNanos + maxHold.toNanos();
            countDown();
        }
    }

    /** Replaces the hold limit unless it has elapsed. Confined to the event loop. */
    void changeMaxHold(Duration maxHold) {
        synchronized (limitLock) {
            if (!isValid()) {
                return;
            }
            endNanos = grantedNanos + maxHold.toNanos();
        }
        if (timer != null) {
            timer.cancel();
        }
        countDown();
    }

    private void countDown() {
        Duration rest = Duration.ofNanos(untilLimitNanos());
        timer = queues.core.loop().after(PendingOperation.millis(rest), this::onMaxHoldElapsed);
    }

    @Override
    public void onStatus(EntryStatus entry) {
        if (entry.state() == EntryStatus.EntryState.GONE) {
            lose(LossReason.ENTRY_REMOVED);
        }
    }

    @Override
    public void onPushUnsupported() {
        if (!options.revocable()) { // A revocable entry is already watched.
            entries.forEach(this::watchEntry);
        }
    }

    private void watchEntry(String entryPath) {
        if (state.get() != State.HELD) {
            return;
        }
        queues.session().submit(ZkRequest.readNode(entryPath, watcher), ownerSession, outcome -> {
            if (state.get() != State.HELD) {
                queues.session().unwatch(entryPath, watcher);
            } else if (outcome.ok()) {
                if (options.revocable()
                        && RevocationRequest.isRevocation(outcome.get().data())) {
                    revocationRequested.complete(true);
                }
            } else if (outcome.code() == ResultCode.NO_NODE) {
                lose(LossReason.ENTRY_REMOVED);
            } else if (outcome.code() == ResultCode.CONNECTION_LOST) {
                watchEntry(entryPath);
            }
        });
    }

    private void onEntry(WatchEvent event) {
        if (event.kind() == WatchEvent.EventType.DELETED) {
            lose(LossReason.ENTRY_REMOVED);
        } else {
            watchEntry(event.path());
        }
    }

    LeaseLostException notHeld(String reason) {
        return new LeaseLostException("lock " + token.lock() + " " + reason + lossMessageSuffix());
    }

    /** Returns a suffix for the loss message. */
    String lossMessageSuffix() {
        return queues.session().state() == ConnectionState.CLOSED ? ": the client has been closed" : "";
    }

    /** Returns whether the node is the granted entry rather than another with the same name. */
    boolean isSameEntry(NodeStat stat) {
        return stat.ephemeralOwner() == ownerSession.id() && stat.czxid() == czxid;
    }
}
