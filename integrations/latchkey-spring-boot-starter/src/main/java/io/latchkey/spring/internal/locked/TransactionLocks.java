package io.latchkey.spring.internal.locked;

import io.latchkey.client.Registration;
import io.latchkey.spring.Locked;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Ties the locks of {@link Locked} methods to thread-bound transactions. Instantiated only if spring-tx is present. */
final class TransactionLocks {
    private record Key(Thread thread, String name) {}

    private final HeldLocks current;
    private final RunningCalls running;
    private final LossListener listener = new LossListener();
    /**
     * Keyed by thread instead of being a transaction resource, so that a lock stays reentrant while its transaction is
     * suspended by {@code REQUIRES_NEW}. Not a thread-local, because JTA can complete on another thread.
     */
    private final Map<Key, HeldLock> held = new ConcurrentHashMap<>();

    TransactionLocks(HeldLocks current, RunningCalls running) {
        this.current = current;
        this.running = running;
    }

    /** Subscribes to the bean if it is a transaction manager. */
    void listenTo(Object bean) {
        if (bean instanceof PlatformTransactionManager
                && bean instanceof ConfigurableTransactionManager manager
                && !manager.getTransactionExecutionListeners().contains(listener)) {
            manager.addListener(listener);
        }
    }

    /** Makes a transaction that starts inside a {@link Locked} method roll back if that method's lock is lost. */
    private final class LossListener implements TransactionExecutionListener {
        @Override
        public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
            if (failure == null && transaction.isNewTransaction() && isTransactionActive()) {
                current.all().forEach(TransactionLocks::rollBackIfLost);
            }
        }

        /** Checks again after all synchronizations, which can take long enough for the lock to be lost. */
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (transaction.isNewTransaction() && isTransactionActive()) {
                for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
                    if (each instanceof LossCheck check) {
                        check.lock().checkNotLost();
                    }
                }
            }
        }
    }

    /** Keeps the lock held until the current transaction, if there is one, has committed or rolled back. */
    void holdUntilCompletion(HeldLock lock) {
        if (!isTransactionActive()) {
            return;
        }
        Key key = new Key(Thread.currentThread(), lock.name());
        HeldLock share = held.get(key);
        if (share == null) { // Otherwise this transaction or an enclosing one already holds it.
            share = lock.share();
            held.put(key, share);
            TransactionSynchronizationManager.registerSynchronization(new Release(key, share, lock));
        }
        rollBackIfLost(new HeldLock(share.lock(), lock.method(), share.lease()));
    }

    private static boolean isTransactionActive() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.isActualTransactionActive();
    }

    private static void rollBackIfLost(HeldLock lock) {
        if (lock.method().failsIfLost()) {
            TransactionSynchronizationManager.registerSynchronization(new LossCheck(lock));
        }
    }

    /** A record, so that repeated calls in one transaction register it only once. */
    private record LossCheck(HeldLock lock) implements TransactionSynchronization {
        @Override
        public void beforeCommit(boolean readOnly) {
            lock.checkNotLost();
        }
    }

    private final class Release implements TransactionSynchronization {
        private final Key key;
        private final HeldLock share;
        private final HeldLock call;
        private final Registration attachment;
        private final Registration work;

        Release(Key key, HeldLock share, HeldLock call) {
            this.key = key;
            this.share = share;
            this.call = call;
            this.attachment = share.attachToThread();
            this.work = running.begin(share.method());
        }

        @Override
        public void afterCompletion(int status) {
            held.remove(key);
            attachment.close();
            try {
                // A call that is still running reports the loss itself.
                if (!share.method().failsIfLost() && !current.all().contains(call)) {
                    share.checkNotLost();
                }
            } finally {
                try (work) {
                    share.release();
                }
            }
        }
    }
}
