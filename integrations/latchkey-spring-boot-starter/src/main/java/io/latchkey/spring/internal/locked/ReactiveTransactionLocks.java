package io.latchkey.spring.internal.locked;

import io.latchkey.spring.Locked;
import java.time.Duration;
import java.util.Optional;
import org.springframework.transaction.reactive.TransactionContext;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Ties the locks of {@link Locked} methods to reactive transactions. Loaded only with spring-tx and Reactor. */
final class ReactiveTransactionLocks {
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

    /** Keeps the lock held until the subscriber's transaction, if there is one, has committed or rolled back. */
    static void holdUntilCompletion(ContextView context, HeldLock lock, Duration releaseTimeout) {
        TransactionContext transaction = context.getOrDefault(TransactionContext.class, null);
        if (transaction == null
                || transaction.getSynchronizations() == null
                || !transaction.isActualTransactionActive()) {
            return;
        }
        HeldLock share = lock.share();
        share.parts().forEach(part -> transaction.getResources().putIfAbsent(new Key(part.name()), part));
        new TransactionSynchronizationManager(transaction).registerSynchronization(new TransactionSynchronization() {
            @Override
            public Mono<Void> beforeCommit(boolean readOnly) {
                return Mono.fromRunnable(share::checkNotLost);
            }

            @Override
            public Mono<Void> afterCompletion(int status) {
                return Mono.defer(() -> {
                    share.parts().forEach(part -> transaction.getResources().remove(new Key(part.name()), part));
                    return ReactiveLocking.observe(share.releaseAsync(releaseTimeout))
                            .then();
                });
            }
        });
    }
}
