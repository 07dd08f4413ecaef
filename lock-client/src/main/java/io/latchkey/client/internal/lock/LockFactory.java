package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.DReadWriteLock;
import io.latchkey.client.DSemaphore;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockUsage;
import io.latchkey.client.MultiLease;
import io.latchkey.client.MultiLock;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.protocol.EntryName.EntryKind;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Makes the locks and semaphores of one client under one root. Any thread. */
public final class LockFactory {
    private final String root;
    private final LockQueues queues;

    /**
     * Under that node.
     *
     * @param apart goes before the names in tokens, so that a resource can tell them from tokens of another root
     */
    public LockFactory(SharedClientState core, String root, String apart) {
        this.root = root;
        this.queues = new LockQueues(core, apart);
    }

    /** What became of the locks and semaphores, in numbers. */
    public LockUsage usage() {
        return queues.counts.usage();
    }

    /** A lock by its name. */
    public DistributedLock lock(String name) {
        return new DistributedLock(queues, new QueuePath(root, name), EntryKind.LOCK);
    }

    /** A lock for readers and writers by its name. */
    public DReadWriteLock readWriteLock(String name) {
        return new DistributedReadWriteLock(queues, new QueuePath(root, name));
    }

    /** Several locks, each by its name. */
    public MultiLock all(List<String> names) {
        return new JointLock(queues, root, names);
    }

    /** A semaphore by its name. */
    public DSemaphore semaphore(String name, int initialMax) {
        return new QueueSemaphore(queues, PermitPath.of(root, name), initialMax);
    }

    /** Several locks by their names; holds no state of its own. */
    private static final class JointLock implements MultiLock {
        /** Servers refuse more. */
        private static final int LOCKS_MAX = 128;

        private final LockQueues queues;
        private final List<QueuePath> paths;
        private final AttemptRunner<MultiLease> tries;

        /**
         * With these names.
         *
         * @throws IllegalArgumentException if these are not 1 to 128 different names of locks
         */
        JointLock(LockQueues queues, String root, List<String> names) {
            if (names.isEmpty() || names.size() > LOCKS_MAX) {
                throw new IllegalArgumentException(
                        "a multi-lock must have 1 to " + LOCKS_MAX + " locks, but has " + names.size());
            }
            HashSet<String> seen = new HashSet<>();
            for (String name : names) {
                if (!seen.add(name)) {
                    throw new IllegalArgumentException("duplicate lock name " + name);
                }
            }
            this.queues = queues;
            this.paths = names.stream().map(name -> new QueuePath(root, name)).toList();
            this.tries = new AttemptRunner<>(
                    queues, "one of the locks " + names, DefaultMultiLease::holdsOf, MultiLease::close, false);
        }

        private JointLock(LockQueues queues, List<QueuePath> paths, AttemptRunner<MultiLease> tries) {
            this.queues = queues;
            this.paths = paths;
            this.tries = tries;
        }

        @Override
        public List<String> names() {
            return paths.stream().map(QueuePath::name).toList();
        }

        @Override
        public MultiLease acquire() throws InterruptedException {
            return tries.await(this::attempt);
        }

        @Override
        public Optional<MultiLease> tryAcquire() throws InterruptedException {
            return tryAcquire(Duration.ZERO);
        }

        @Override
        public Optional<MultiLease> tryAcquire(Duration wait) throws InterruptedException {
            return tries.await(AcquireOptions.within(wait), this::attempt);
        }

        @Override
        public CompletionStage<MultiLease> acquireAsync(AcquireOptions options) {
            if (options.revocable()) {
                throw new IllegalArgumentException("a multi-lock cannot be revocable");
            }
            return tries.async(options, this::attempt);
        }

        private AcquireAttempt<MultiLease> attempt(AcquireOptions options) {
            return new MultiLockAttempt(queues, paths, options);
        }

        @Override
        public MultiLock throughOutages() {
            return new JointLock(queues, paths, tries.stubborn());
        }

        @Override
        public String toString() {
            return "MultiLock" + names();
        }
    }

    /** A lock for readers and writers by its name; holds no state of its own. */
    private static final class DistributedReadWriteLock implements DReadWriteLock {
        private final SharedClientState core;
        private final QueuePath path;
        private final DistributedLock reader;
        private final DistributedLock writer;

        DistributedReadWriteLock(LockQueues queues, QueuePath path) {
            this.core = queues.core;
            this.path = path;
            this.reader = new DistributedLock(queues, path, EntryKind.READER);
            this.writer = new DistributedLock(queues, path, EntryKind.WRITER);
        }

        @Override
        public String name() {
            return path.name();
        }

        @Override
        public DLock readLock() {
            return reader;
        }

        @Override
        public DLock writeLock() {
            return writer;
        }

        /** Completes on the loop. */
        private CompletableFuture<LockLease> begin(LockLease lease) {
            if (!(lease instanceof SingleLease mine) || !mine.isOf(path, EntryKind.WRITER)) {
                throw new IllegalArgumentException(lease + " is not a write lease of lock " + path.name());
            }
            return mine.downgrade();
        }

        @Override
        public CompletionStage<LockLease> downgradeAsync(LockLease lease) {
            CompletableFuture<LockLease> reader = begin(lease);
            CompletionStage<LockLease> told = core.callbacks().publish(reader);
            var unused = told.whenComplete((taken, failure) -> giveBackUnless(taken, reader));
            return told;
        }

        /** Gives the lease back if the caller no longer waits for it. */
        private static void giveBackUnless(@Nullable LockLease taken, CompletableFuture<LockLease> reader) {
            var unused = reader.thenAccept(granted -> {
                if (taken != granted) {
                    granted.close();
                }
            });
        }

        @Override
        public LockLease downgrade(LockLease lease) throws InterruptedException {
            core.checkMayBlock();
            CompletableFuture<LockLease> result = begin(lease);
            try {
                return core.await(result);
            } catch (InterruptedException e) {
                var unused = result.thenAccept(LockLease::close);
                throw e;
            }
        }

        @Override
        public ReadWriteLock asReadWriteLock() {
            return new ThreadReadWriteLock(reader.asLock(), writer.asLock());
        }

        @Override
        public String toString() {
            return "DReadWriteLock[" + path.path() + "]";
        }

        private record ThreadReadWriteLock(Lock readLock, Lock writeLock) implements ReadWriteLock {}
    }
}
