package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaseLostException;
import io.latchkey.client.LockGuard;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.client.internal.recipe.ClientExceptions;
import io.latchkey.client.internal.session.RequestResult;
import io.latchkey.client.internal.session.ResultCode;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.client.internal.session.Transaction;
import io.latchkey.client.internal.session.ZkRequest;
import io.latchkey.protocol.EntryKind;
import io.latchkey.protocol.EntryName;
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

/** One lease on a hold. */
final class SingleLease implements LockLease {
    private final HeldLock hold;
    private final AtomicReference<@Nullable CompletableFuture<Boolean>> released = new AtomicReference<>();

    SingleLease(HeldLock hold) {
        this.hold = hold;
    }

    /** Returns the hold of a lease created by this library. */
    static HeldLock holdOf(LockLease lease) {
        return ((SingleLease) lease).hold;
    }

    /** Releases a lease that the application never received, without its minimum hold. */
    static void abandon(LockLease lease) {
        HeldLock hold = holdOf(lease);
        MinHoldWriter minHold = hold.minHold;
        if (minHold != null) {
            hold.queues.core.onLoop(minHold::cancel);
        }
        lease.close();
    }

    /** Returns the hold of a lease as a list. */
    static List<HeldLock> holdsOf(LockLease lease) {
        return List.of(holdOf(lease));
    }

    @Override
    public FencingToken token() {
        hold.recordUse();
        return hold.token;
    }

    @Override
    public LockGuard guard() {
        hold.recordUse();
        return hold.guard();
    }

    @Override
    public boolean isValid() {
        hold.recordUse();
        return released.get() == null && hold.isValid();
    }

    @Override
    public Duration remaining() {
        hold.recordUse();
        return released.get() == null ? Duration.ofNanos(hold.remainingNanos()) : Duration.ZERO;
    }

    @Override
    public void ensureValid() {
        if (!isValid()) {
            throw hold.notHeld("is no longer held");
        }
    }

    @Override
    public CompletionStage<Void> verify() {
        if (!isValid()) {
            return CompletableFuture.failedStage(hold.notHeld("is no longer held"));
        }
        return hold.queues.core.callbacks().publish(OwnershipVerifier.of(hold));
    }

    @Override
    public CompletionStage<LossReason> lost() {
        return hold.queues.core.callbacks().publishLoss(hold.lost);
    }

    @Override
    public void onLost(Consumer<LossReason> callback, Executor executor) {
        Objects.requireNonNull(callback, "callback");
        Objects.requireNonNull(executor, "executor");
        var unused = hold.lost.thenAccept(
                reason -> hold.queues.core.callbacks().dispatchTo(executor, () -> callback.accept(reason)));
    }

    @Override
    public void onRevoke(Runnable callback, Executor executor) {
        Objects.requireNonNull(callback, "callback");
        Objects.requireNonNull(executor, "executor");
        var unused = hold.revocationRequested()
                .thenRun(() -> hold.queues.core.callbacks().dispatchTo(executor, callback));
    }

    @Override
    public LockLease reenter() {
        ensureValid();
        hold.share();
        return new SingleLease(hold);
    }

    @Override
    public CompletionStage<Boolean> changeHoldAsync(Duration minHold, Duration maxHold) {
        MinHoldWriter writer = hold.minHold;
        if (writer == null) {
            throw new IllegalStateException(this + " was acquired without a minimum hold");
        }
        AcquireOptions validated = hold.options.withMaxHold(maxHold).withMinHold(minHold);
        SharedClientState core = hold.queues.core;
        CompletableFuture<Boolean> changed = new CompletableFuture<>();
        core.onLoop(() -> {
            hold.changeMaxHold(maxHold);
            writer.change(validated.minHold(), code -> {
                if (code == ResultCode.OK || code == ResultCode.NO_NODE) {
                    changed.complete(code == ResultCode.OK);
                } else {
                    changed.completeExceptionally(ClientExceptions.unavailable(
                            core, "cannot change the minimum hold of lock " + hold.token.lock(), code));
                }
            });
        });
        return core.callbacks().publish(changed);
    }

    @Override
    public CompletionStage<Boolean> releaseAsync() {
        return hold.queues.core.callbacks().publish(startRelease());
    }

    @Override
    public boolean release() {
        hold.queues.core.checkMayBlock();
        return ReleaseWait.await(startRelease(), hold.queues.core.options().requestTimeout(), hold.token);
    }

    /** Completes on the event loop. */
    private CompletableFuture<Boolean> startRelease() {
        CompletableFuture<Boolean> mine = new CompletableFuture<>();
        CompletableFuture<Boolean> earlier = released.compareAndExchange(null, mine);
        if (earlier != null) {
            return earlier;
        }
        var unused = hold.unshare().whenComplete((held, failure) -> {
            if (failure == null) {
                mine.complete(held);
            } else {
                mine.completeExceptionally(failure);
            }
        });
        return mine;
    }

    /** Returns whether this is a lease of that kind on that lock. */
    boolean isOf(QueuePath path, EntryKind kind) {
        EntryName entry = hold.entryPath().startsWith(path.path() + "/")
                ? EntryName.parse(path.entryName(hold.entryPath()))
                : null;
        return entry != null && entry.kind() == kind;
    }

    /**
     * Replaces this lease with a read lease. Completes on the event loop.
     *
     * @throws LeaseLostException if the lease is invalid
     * @throws IllegalStateException if the hold has other leases or a minimum hold
     */
    CompletableFuture<LockLease> downgrade() {
        ensureValid();
        if (hold.minHold != null) {
            throw new IllegalStateException("lock " + token().lock()
                    + " must not be downgraded because it has a minimum hold; release it instead");
        }
        CompletableFuture<Boolean> mine = new CompletableFuture<>();
        boolean shared = hold.isShared();
        if (!shared && released.compareAndExchange(null, mine) != null) {
            throw hold.notHeld("is no longer held");
        }
        if (shared || !hold.takeOnlyHandle()) {
            if (!shared) { // Reentered concurrently: this lease is closed and the new one remains valid.
                var unused = hold.unshare().thenAccept(mine::complete);
            }
            throw new IllegalStateException(
                    "lock " + token().lock() + " is still re-entered; close the nested leases first");
        }
        if (!hold.endForOwner()) {
            mine.complete(false);
            throw hold.notHeld("is no longer held");
        }
        mine.complete(true);
        Downgrade downgrade = new Downgrade(hold);
        hold.queues.core.onLoop(downgrade::start);
        return downgrade.result.thenApply(SingleLease::new);
    }

    @Override
    public void close() {
        var unused = startRelease();
    }

    @Override
    public String toString() {
        return "LockLease[" + token() + (isValid() ? ", valid]" : ", not valid]");
    }

    /**
     * Atomically replaces a writer's entry with a reader's at the same position. The reader's name is derived from the
     * writer's, so resending after a lost response applies only once. Confined to the event loop.
     */
    static final class Downgrade {
        private final HeldLock writer;
        private final LockQueues queues;
        private final String readerPath;
        /** Completes on the event loop with the read hold. */
        final CompletableFuture<HeldLock> result = new CompletableFuture<>();

        /** @param writer a hold that has ended for its owner, but whose entry still exists */
        Downgrade(HeldLock writer) {
            this.writer = writer;
            this.queues = writer.queues;
            this.readerPath = readerPath(writer.entryPath());
        }

        /** Keeps the sequence number, and thus the position. */
        static String readerPath(String writerPath) {
            int mark = writerPath.lastIndexOf(EntryKind.WRITER.mark());
            return writerPath.substring(0, mark)
                    + EntryKind.READER.mark()
                    + writerPath.substring(mark + EntryKind.WRITER.mark().length());
        }

        void start() {
            ZkRequest<Transaction.MultiReply> both = Transaction.multi(List.of(
                    ZkRequest.createNode(readerPath, queues.ownerBytes(writer.options), ZkRequest.NodeMode.EPHEMERAL),
                    ZkRequest.deleteNode(writer.entryPath(), -1)));
            queues.session().submit(both, writer.ownerSession, outcome -> {
                if (outcome.ok()) {
                    onDecided(outcome);
                } else {
                    onFailed(outcome.code(), this::start);
                }
            });
        }

        private void onDecided(RequestResult<Transaction.MultiReply> outcome) {
            Transaction.MultiReply reply = outcome.get();
            switch (reply.code()) {
                case OK -> granted(reply.created(0).stat().czxid());
                case NODE_EXISTS -> readReaderEntry(); // An earlier request succeeded.
                default -> onFailed(reply.code(), this::start);
            }
        }

        private void readReaderEntry() {
            queues.session().submit(ZkRequest.nodeExists(readerPath, null), writer.ownerSession, outcome -> {
                if (!outcome.ok()) {
                    onFailed(outcome.code(), this::readReaderEntry);
                } else if (outcome.get().ephemeralOwner() == writer.ownerSession.id()) {
                    granted(outcome.get().czxid());
                } else {
                    onFailed(ResultCode.NODE_EXISTS, this::readReaderEntry);
                }
            });
        }

        private void granted(long czxid) {
            if (!writer.ownerSession.alive()) { // Closed or expired before the response arrived.
                fail(ResultCode.SESSION_EXPIRED);
                return;
            }
            HeldLock reader = new HeldLock(writer, readerPath, czxid);
            reader.startMonitoring(false);
            reader.recordGrant();
            result.complete(reader);
        }

        private void onFailed(ResultCode code, Runnable again) {
            queues.core.retryIfTransient(code, again, this::fail);
        }

        private void fail(ResultCode code) {
            String lock = "lock " + writer.token.lock();
            writer.ended.complete(Optional.empty());
            switch (code) {
                case NO_NODE, SESSION_EXPIRED, CLOSED ->
                    result.completeExceptionally(new LeaseLostException(lock + " was lost during the downgrade"));
                default -> {
                    queues.leave(List.of(writer.entryPath(), readerPath), writer.ownerSession);
                    result.completeExceptionally(new ServiceUnavailableException(
                            lock + " cannot be downgraded: " + code.description(), null, code.rejection()));
                }
            }
        }
    }
}
