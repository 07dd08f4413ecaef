package io.latchkey.client.internal.lock;

import io.latchkey.client.AcquireOptions;
import io.latchkey.client.DLock;
import io.latchkey.client.DReadWriteLock;
import io.latchkey.client.DSemaphore;
import io.latchkey.client.LockLease;
import io.latchkey.client.LockTracer;
import io.latchkey.client.LockUsage;
import io.latchkey.client.MultiLease;
import io.latchkey.client.MultiLock;
import io.latchkey.client.internal.session.SharedClientState;
import io.latchkey.protocol.EntryKind;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Creates the locks and semaphores of one client under one root. Thread-safe. */
public final class LockFactory {
    private final String root;
    private final LockQueues queues;

    /** @param apart a prefix for the names in tokens, which distinguishes them from tokens of another root */
    public LockFactory(SharedClientState core, String root, String apart) {
        this.root = root;
        this.queues = new LockQueues(core, apart);
    }

    /** Returns the lock and semaphore statistics. */
    public LockUsage usage() {
        return queues.counts.usage();
    }

    public void setTracer(LockTracer tracer) {
        queues.tracer = tracer;
    }

    public DistributedLock lock(String name) {
        return new DistributedLock(queues, new QueuePath(root, name), EntryKind.LOCK);
    }

    public DReadWriteLock readWriteLock(String name) {
        return new DistributedReadWriteLock(queues, new QueuePath(root, name));
    }

    public MultiLock all(List<String> names) {
        return new DefaultMultiLock(queues, root, names);
    }

    public DSemaphore semaphore(String name, int initialMax) {
        return new QueueSemaphore(queues, PermitPath.of(root, name), initialMax);
    }

    /** A stateless handle to several named locks. */
    private static final class DefaultMultiLock implements MultiLock {
        /** The servers' limit. */
        private static final int LOCKS_MAX = 128;

        private final LockQueues queues;
        private final List<QueuePath> paths;
        private final AttemptRunner<MultiLease> runner;

        /** @throws IllegalArgumentException unless there are 1 to 128 distinct, valid lock names */
        DefaultMultiLock(LockQueues queues, String root, List<String> names) {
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
            this.runner = new AttemptRunner<>(
                    queues,
                    "one of the locks " + names,
                    new LockTracer.Subject(LockTracer.Type.MULTI, String.join(",", names)),
                    DefaultMultiLease::holdsOf,
                    MultiLease::close,
                    false);
        }

        private DefaultMultiLock(LockQueues queues, List<QueuePath> paths, AttemptRunner<MultiLease> runner) {
            this.queues = queues;
            this.paths = paths;
            this.runner = runner;
        }

        @Override
        public List<String> names() {
            return paths.stream().map(QueuePath::name).toList();
        }

        @Override
        public MultiLease acquire() throws InterruptedException {
            return runner.await(this::attempt);
        }

        @Override
        public Optional<MultiLease> tryAcquire() throws InterruptedException {
            return tryAcquire(Duration.ZERO);
        }

        @Override
        public Optional<MultiLease> tryAcquire(Duration wait) throws InterruptedException {
            return runner.await(AcquireOptions.within(wait), this::attempt);
        }

        @Override
        public CompletionStage<MultiLease> acquireAsync(AcquireOptions options) {
            if (options.revocable() || !options.minHold().isZero()) {
                throw new IllegalArgumentException("a multi-lock cannot be revocable or have a minimum hold");
            }
            return runner.async(options, this::attempt);
        }

        private AcquireAttempt<MultiLease> attempt(AcquireOptions options) {
            return new MultiLockAttempt(queues, paths, options);
        }

        @Override
        public MultiLock throughOutages() {
            return new DefaultMultiLock(queues, paths, runner.withRetries());
        }

        @Override
        public String toString() {
            return "MultiLock" + names();
        }
    }

    /** A stateless handle to a named read-write lock. */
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

        /** Starts a downgrade. Completes on the event loop. */
        private CompletableFuture<LockLease> startDowngrade(LockLease lease) {
            if (!(lease instanceof SingleLease mine) || !mine.isOf(path, EntryKind.WRITER)) {
                throw new IllegalArgumentException(lease + " is not a write lease of lock " + path.name());
            }
            return mine.downgrade();
        }

        @Override
        public CompletionStage<LockLease> downgradeAsync(LockLease lease) {
            CompletableFuture<LockLease> reader = startDowngrade(lease);
            CompletionStage<LockLease> notified = core.callbacks().publish(reader);
            var unused = notified.whenComplete((taken, failure) -> releaseIfAbandoned(taken, reader));
            return notified;
        }

        /** Releases the lease if the caller is no longer waiting for it. */
        @SuppressWarnings("ReferenceEquality")
        private static void releaseIfAbandoned(@Nullable LockLease taken, CompletableFuture<LockLease> reader) {
            var unused = reader.thenAccept(granted -> {
                if (taken != granted) {
                    granted.close();
                }
            });
        }

        @Override
        public LockLease downgrade(LockLease lease) throws InterruptedException {
            core.checkMayBlock();
            CompletableFuture<LockLease> result = startDowngrade(lease);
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
