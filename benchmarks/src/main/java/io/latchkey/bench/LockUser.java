package io.latchkey.bench;

import io.latchkey.client.DLock;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.ExponentialBackoffRetry;
import org.jspecify.annotations.Nullable;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;

/** Acquires one lock through a client, which it may share with others. Not thread-safe, except for {@link #close}. */
interface LockUser extends AutoCloseable {
    Factory LATCHKEY = LatchkeyUser::new;
    Factory CURATOR = CuratorUser::new;

    /** Creates clients of one library. */
    interface Factory {
        /** Opens a client for the named lock. */
        LockUser open(BenchEnsemble servers, String lock) throws Exception;
    }

    /** Blocks until the lock is acquired. */
    void acquire() throws Exception;

    /** Acquires the lock if it is free. */
    boolean tryAcquire() throws Exception;

    /** Releases the acquired lock. */
    void release() throws Exception;

    @Override
    void close();

    /** Uses Latchkey's client. */
    final class LatchkeyUser implements LockUser {
        private final LockClient client;
        private final DLock lock;
        private @Nullable LockLease lease;

        LatchkeyUser(BenchEnsemble servers, String name) {
            this(LockClient.connect(servers.connectString()), name);
        }

        LatchkeyUser(LockClient client, String name) {
            this.client = client;
            lock = client.lock(name);
        }

        @Override
        public void acquire() throws InterruptedException {
            lease = lock.acquire();
        }

        @Override
        public boolean tryAcquire() throws InterruptedException {
            lease = lock.tryAcquire().orElse(null);
            return lease != null;
        }

        @Override
        public void release() {
            if (lease != null) {
                lease.close();
                lease = null;
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Uses Curator's mutex. */
    final class CuratorUser implements LockUser {
        private static final int RETRY_MS = 100;
        private static final int RETRIES = 10;

        private final CuratorFramework client;
        private final InterProcessMutex mutex;

        CuratorUser(BenchEnsemble servers, String name) throws InterruptedException {
            this(connect(servers), name);
        }

        static CuratorFramework connect(BenchEnsemble servers) throws InterruptedException {
            CuratorFramework client = CuratorFrameworkFactory.newClient(
                    servers.connectString(), new ExponentialBackoffRetry(RETRY_MS, RETRIES));
            client.start();
            client.blockUntilConnected();
            return client;
        }

        CuratorUser(CuratorFramework client, String name) {
            this.client = client;
            mutex = new InterProcessMutex(client, "/locks/" + name);
        }

        @Override
        public void acquire() throws Exception {
            mutex.acquire();
        }

        @Override
        public boolean tryAcquire() throws Exception {
            return mutex.acquire(0, TimeUnit.MILLISECONDS);
        }

        @Override
        public void release() throws Exception {
            mutex.release();
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** Uses one of Redisson's locks, whose lease is renewed automatically like a session. */
    final class RedissonUser implements LockUser {
        private final RedissonClient client;
        private final RLock lock;

        RedissonUser(RedissonClient client, RLock lock) {
            this.client = client;
            this.lock = lock;
        }

        @Override
        public void acquire() throws InterruptedException {
            lock.lockInterruptibly();
        }

        @Override
        public boolean tryAcquire() {
            return lock.tryLock();
        }

        @Override
        public void release() {
            lock.unlock();
        }

        @Override
        public void close() {
            if (!client.isShutdown()) {
                client.shutdown();
            }
        }
    }
}
