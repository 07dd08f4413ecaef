package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Ties the locks of {@link Locked} methods to reactive transactions. Loaded only with spring-tx and Reactor. */
final class ReactiveTransactionLocks {
    /** A transaction's collections are not thread-safe, and the locks of parallel calls are granted on different threads. */
    private static final ReentrantLock JOINING = new ReentrantLock();

    private record Key(String name) {}

    private ReactiveTransactionLocks() {}

    /** Returns the lock with this name that the subscriber's transaction, or an enclosing one, holds. */
    static Optional<HeldLock> find(ContextView context, String name) {
        TransactionContext transaction = context.getOrDefault(TransactionContext.class, null);
        for (; transaction != null; transaction = transaction.getParent()) {
            if (transaction.getResources().get(new Key(name)) instanceof HeldLock held) {
                return Optional.of(held);
            }
        }
        return Optional.empty();
    }

    /**
     * Keeps the lock held until the subscriber's transaction, if there is one, has committed or rolled back.
     *
     * @param stopped the transaction stays open until this completes, so that cancelled work cannot continue outside it
     * @return false if the transaction may have ended already, because the call was cancelled
     */
    static boolean holdUntilCompletion(
            ContextView context,
            HeldLock lock,
            ReactiveWork work,
            CompletableFuture<?> stopped,
            Duration releaseTimeout) {
        TransactionContext transaction = context.getOrDefault(TransactionContext.class, null);
        if (transaction == null || !transaction.isActualTransactionActive()) {
            return true;
        }
        Set<TransactionSynchronization> synchronizations = transaction.getSynchronizations();
        if (synchronizations == null) {
            return true;
        }
        // A cancellation on another thread marks the work and then ends the transaction, which ignores later
        // registrations. In this order, either the registration is in time or the mark is visible.
        Release release = new Release(transaction, new CompletableFuture<>(), stopped, releaseTimeout);
        HeldLock share = null;
        JOINING.lock();
        try {
            synchronizations.add(release);
            if (work.isCancelled()) {
                return false;
            }
            share = lock.share();
            transaction.getResources().putIfAbsent(new Key(share.name()), share);
            return true;
        } finally {
            JOINING.unlock();
            release.share().complete(Optional.ofNullable(share));
        }
    }

    /** @param share empty if the call was cancelled or lost its lock before it joined the transaction */
    private record Release(
            TransactionContext transaction,
            CompletableFuture<Optional<HeldLock>> share,
            CompletableFuture<?> stopped,
            Duration timeout)
            implements TransactionSynchronization {
        @Override
        public Mono<Void> beforeCommit(boolean readOnly) {
            return afterWork().doOnNext(HeldLock::checkNotLost).then();
        }

        @Override
        public Mono<Void> beforeCompletion() {
            return afterWork().then();
        }

        private Mono<HeldLock> afterWork() {
            return held().delayUntil(_ -> Monos.observe(stopped));
        }

        @Override
        public Mono<Void> afterCompletion(int status) {
            return held().flatMap(this::release).then();
        }

        private Mono<HeldLock> held() {
            return Monos.observe(share).flatMap(Mono::justOrEmpty);
        }

        private Mono<Boolean> release(HeldLock held) {
            transaction.getResources().remove(new Key(held.name()), held);
            return Monos.observe(held.releaseAsync(timeout));
        }
    }
}
