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

/** Something that a client holds, as its lease says it: a lock, several at once, or permits. */
final class SimHold {
    private final List<String> entries; // of permits the first
    private final long token;
    private final long session;
    private final boolean downgraded;
    private final BooleanSupplier valid;
    private final CompletionStage<LossReason> lost;
    private final Supplier<CompletionStage<Boolean>> release;
    private final @Nullable LockLease lease; // of one lock
    private boolean over;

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

    /** @param session in which it was granted */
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

    /** Whether its owner is told that it is valid if it asks now. */
    boolean isValid() {
        return valid.getAsBoolean();
    }

    /** Whether its owner has neither given it back nor been told that it is lost. */
    boolean isHeld() {
        return !over;
    }

    void end() {
        over = true;
    }

    /** Whether it is of permits, which exclude nobody. */
    boolean isOfPermits() {
        return PermitHistory.isPermit(entries.get(0));
    }

    boolean isOfWriter() {
        return entries.get(0).contains("__WRIT__");
    }

    boolean isShared() {
        return isOfPermits() || LockQueues.isShared(entries.get(0));
    }

    /** Of one lock or of permits; null if it is of several locks. */
    @Nullable
    LockLease lease() {
        return lease;
    }

    CompletionStage<LossReason> lost() {
        return lost;
    }

    /** Completes when servers have confirmed it. */
    CompletionStage<Boolean> release() {
        return release.get();
    }

    @Override
    public String toString() {
        return entries + " of session " + Long.toHexString(session);
    }
}
