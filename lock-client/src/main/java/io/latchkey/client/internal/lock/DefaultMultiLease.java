package io.latchkey.client.internal.lock;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockGuard;
import io.latchkey.client.LossReason;
import io.latchkey.client.MultiLease;
import io.latchkey.client.session.Loop;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Several holds of one session that are released and lost together. */
final class DefaultMultiLease implements MultiLease {
    private final LockQueues queues;
    private final List<HeldLock> holds;
    private final CompletableFuture<LossReason> lost = new CompletableFuture<>();
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> released = new AtomicReference<>();

    /** Confined to the event loop. */
    DefaultMultiLease(LockQueues queues, List<HeldLock> holds) {
        this.queues = queues;
        this.holds = List.copyOf(holds);
        holds.forEach(hold -> {
            var unused = hold.lost.thenAccept(this::onLost);
        });
    }

    /** Returns the holds of a lease created by this library. */
    static List<HeldLock> holdsOf(MultiLease lease) {
        return ((DefaultMultiLease) lease).holds;
    }

    /** Releases the other locks after one is lost, once the holder has had its stop time or closes the lease. */
    private void onLost(LossReason reason) {
        if (reason == LossReason.MAX_HOLD) {
            holds.forEach(HeldLock::onMaxHoldElapsed); // They share the limit.
        }
        CompletableFuture<Boolean> mine = new CompletableFuture<>();
        if (released.compareAndSet(null, mine)) {
            mine.complete(false);
            lost.complete(reason);
            long stopMillis = holds.get(0).ownerSession.stopWindowMillis();
            if (stopMillis == 0) {
                releaseRest();
            } else {
                Loop.Timer unused = queues.core.loop().after(stopMillis, this::releaseRest);
            }
        }
    }

    /** Idempotent. Confined to the event loop. */
    private void releaseRest() {
        releaseAll(false, new CompletableFuture<>());
    }

    private HeldLock hold(String lock) {
        holds.forEach(HeldLock::recordUse);
        return holds.stream()
                .filter(hold -> hold.token.lock().equals(lock))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("lock " + lock + " is not part of this lease"));
    }

    @Override
    public FencingToken token(String lock) {
        return hold(lock).token;
    }

    @Override
    public List<FencingToken> tokens() {
        holds.forEach(HeldLock::recordUse);
        return holds.stream().map(each -> each.token).toList();
    }

    @Override
    public LockGuard guard(String lock) {
        return hold(lock).guard();
    }

    @Override
    public boolean isValid() {
        holds.forEach(HeldLock::recordUse);
        return released.get() == null && holds.stream().allMatch(HeldLock::isValid);
    }

    @Override
    public Duration remaining() {
        holds.forEach(HeldLock::recordUse);
        long nanos = holds.stream().mapToLong(HeldLock::remainingNanos).min().orElse(0);
        return released.get() == null ? Duration.ofNanos(nanos) : Duration.ZERO;
    }

    @Override
    public void ensureValid() {
        if (!isValid()) {
            throw notHeld();
        }
    }

    private LeaseLostException notHeld() {
        return new LeaseLostException("not all locks of " + tokens() + " are still held"
                + holds.get(0).lossMessageSuffix());
    }

    @Override
    public CompletionStage<Void> verify() {
        if (!isValid()) {
            return CompletableFuture.failedStage(notHeld());
        }
        CompletableFuture<?>[] all = holds.stream().map(OwnershipVerifier::of).toArray(CompletableFuture<?>[]::new);
        return queues.core.callbacks().publish(CompletableFuture.allOf(all));
    }

    @Override
    public CompletionStage<LossReason> lost() {
        return queues.core.callbacks().publishLoss(lost);
    }

    @Override
    public void onLost(Consumer<LossReason> callback, Executor executor) {
        Objects.requireNonNull(callback, "callback");
        Objects.requireNonNull(executor, "executor");
        var unused =
                lost.thenAccept(reason -> queues.core.callbacks().dispatchTo(executor, () -> callback.accept(reason)));
    }

    @Override
    public CompletionStage<Boolean> releaseAsync() {
        return queues.core.callbacks().publish(startRelease());
    }

    @Override
    public boolean release() {
        queues.core.checkMayBlock();
        return ReleaseWait.await(startRelease(), queues.core.options().requestTimeout(), tokens());
    }

    /** Completes on the event loop. */
    private CompletableFuture<Boolean> startRelease() {
        CompletableFuture<Boolean> mine = new CompletableFuture<>();
        boolean valid = isValid();
        CompletableFuture<Boolean> earlier = released.compareAndExchange(null, mine);
        if (earlier != null) {
            if (lost.isDone()) {
                queues.core.onLoop(this::releaseRest);
            }
            return earlier;
        }
        queues.core.onLoop(() -> {
            if (!valid) {
                holds.stream()
                        .filter(hold -> hold.pendingLossReason() != null || hold.lost.isDone())
                        .findFirst()
                        .ifPresent(this::reportLoss);
            }
            releaseAll(valid, mine);
        });
        if (valid) {
            holds.forEach(hold -> hold.ended.complete(Optional.empty()));
        }
        return mine;
    }

    /** Reports a loss that preceded the release but had not been reported yet. Confined to the event loop. */
    private void reportLoss(HeldLock hold) {
        LossReason reason = hold.pendingLossReason();
        if (reason != null) {
            lost.complete(reason);
            hold.lose(reason);
            queues.leave(hold.entries, hold.ownerSession);
        } else if (hold.lost.isDone()) {
            lost.complete(hold.lost.join());
        }
    }

    private void releaseAll(boolean valid, CompletableFuture<Boolean> notified) {
        List<String> entries = holds.stream()
                .filter(HeldLock::takeOnlyHandle)
                .filter(HeldLock::endForOwner)
                .map(HeldLock::entryPath)
                .toList();
        boolean all = entries.size() == holds.size();
        queues.release(entries, holds.get(0).ownerSession, valid && all, notified);
    }

    @Override
    public void close() {
        var unused = startRelease();
    }

    @Override
    public String toString() {
        return "MultiLease" + tokens() + (isValid() ? ", valid" : ", not valid");
    }
}
