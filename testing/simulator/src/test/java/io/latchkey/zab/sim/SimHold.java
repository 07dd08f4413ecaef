package io.latchkey.zab.sim;

import io.latchkey.client.FencingToken;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockLease;
import io.latchkey.client.LossReason;
import io.latchkey.client.MultiLease;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A client's hold, as its lease reports it: a lock, a multi-lock or semaphore permits. */
final class SimHold {
    private final List<String> entries; // for permits, only the first
    private final long token;
    private final long session;
    private final boolean downgraded;
    private final BooleanSupplier valid;
    private final CompletionStage<LossReason> lost;
    private final Supplier<CompletionStage<Boolean>> release;
    private final @Nullable LockLease lease; // null for a multi-lock or an election
    private boolean ended;

    private SimHold(
            List<String> entries,
            FencingToken token,
            long session,
            boolean downgraded,
            BooleanSupplier valid,
            CompletionStage<LossReason> lost,
            Supplier<CompletionStage<Boolean>> release,
            @Nullable LockLease lease) {
        this.entries = entries;
        this.token = token.zxid();
        this.session = session;
        this.downgraded = downgraded;
        this.valid = valid;
        this.lost = lost;
        this.release = release;
        this.lease = lease;
    }

    /**
     * @param session the session in which it was granted
     */
    static SimHold of(LockLease lease, long session, boolean downgraded) {
        return new SimHold(
                List.of(lease.guard().path()),
                lease.token(),
                session,
                downgraded,
                lease::isValid,
                lease.lost(),
                lease::releaseAsync,
                lease);
    }

    static SimHold of(MultiLease lease, long session) {
        List<FencingToken> tokens = lease.tokens();
        return new SimHold(
                tokens.stream().map(token -> lease.guard(token.lock()).path()).toList(),
                tokens.get(0),
                session,
                false,
                lease::isValid,
                lease.lost(),
                lease::releaseAsync,
                null);
    }

    /** A term is checked like a lock: it excludes other terms, and its epoch is a fencing token. */
    static SimHold of(Leadership leadership, long session, Executor executor) {
        CompletableFuture<LossReason> lost = new CompletableFuture<>();
        leadership.onLost(lost::complete, executor);
        return new SimHold(
                List.of(leadership.guard().path()),
                leadership.epoch(),
                session,
                false,
                leadership::isValid,
                lost,
                leadership::resign,
                null);
    }

    /** The hold of an HTTP client, which ends it with its own requests. */
    static SimHold of(String entry, long token, long session, BooleanSupplier valid) {
        return new SimHold(
                List.of(entry),
                new FencingToken(LockQueues.queue(entry), token),
                session,
                false,
                valid,
                new CompletableFuture<>(),
                CompletableFuture::new,
                null);
    }

    List<String> entries() {
        return entries;
    }

    long token() {
        return token;
    }

    long session() {
        return session;
    }

    boolean isDowngraded() {
        return downgraded;
    }

    /** Returns whether the lease reports itself as valid now. */
    boolean isValid() {
        return valid.getAsBoolean();
    }

    /** Returns whether its owner has neither released it nor been notified of its loss. */
    boolean isHeld() {
        return !ended;
    }

    void end() {
        ended = true;
    }

    /** Returns whether it holds permits, which are not exclusive. */
    boolean isSemaphore() {
        return PermitHistory.isPermit(entries.get(0));
    }

    boolean isWriteLock() {
        return entries.get(0).contains("__WRIT__");
    }

    boolean isShared() {
        return isSemaphore() || LockQueues.isShared(entries.get(0));
    }

    /** Returns the lease of a single lock or of permits, or null for a multi-lock. */
    @Nullable
    LockLease lease() {
        return lease;
    }

    CompletionStage<LossReason> lost() {
        return lost;
    }

    /** Completes when the servers have confirmed the release. */
    CompletionStage<Boolean> release() {
        return release.get();
    }

    @Override
    public String toString() {
        return entries + " of session " + Long.toHexString(session);
    }
}
