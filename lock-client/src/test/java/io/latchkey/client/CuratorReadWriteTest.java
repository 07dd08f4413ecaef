package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shares a lock queue with Curator's InterProcessReadWriteLock on the same path. */
class CuratorReadWriteTest extends ClientTestBase {
    private CuratorFramework curator;
    private InterProcessReadWriteLock theirs;
    private DReadWriteLock ours;

    @BeforeEach
    void start() {
        curator = bench.curator();
        theirs = new InterProcessReadWriteLock(curator, "/locks/shared");
        ours = bench.direct().readWriteLock("shared");
    }

    private CompletableFuture<LockLease> queueUp(DLock lock) throws Exception {
        int before = bench.queued("shared");
        CompletableFuture<LockLease> waiting =
                lock.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the request is queued", () -> bench.queued("shared") == before + 1);
        return waiting;
    }

    private static boolean tryAcquire(org.apache.curator.framework.recipes.locks.InterProcessMutex lock)
            throws Exception {
        return lock.acquire(50, TimeUnit.MILLISECONDS);
    }

    @Test
    void readers_share_and_writers_exclude_across_both_libraries() throws Exception {
        theirs.readLock().acquire();
        LockLease reader = ours.readLock().acquire();
        assertThat(ours.writeLock().tryAcquire()).isEmpty();
        theirs.readLock().release();
        assertThat(tryAcquire(theirs.writeLock()))
                .as("while a Latchkey client holds the read lock")
                .isFalse();
        assertThat(tryAcquire(theirs.readLock()))
                .as("while a Latchkey client holds the read lock")
                .isTrue();
        CompletableFuture<LockLease> writer = queueUp(ours.writeLock());
        reader.close();
        get(reader.releaseAsync());
        assertThat(writer).isNotDone();
        theirs.readLock().release();
        LockLease writeLease = get(writer);
        assertThat(tryAcquire(theirs.readLock()))
                .as("while a Latchkey client holds the write lock")
                .isFalse();
        writeLease.close();
        theirs.writeLock().acquire();
        assertThat(ours.readLock().tryAcquire()).isEmpty();
        theirs.writeLock().release();
        get(queueUp(ours.readLock())).close();
    }

    @Test
    @Tag("trap-35")
    void trap_35_curator_downgrade_keeps_a_queued_latchkey_writer_waiting() throws Exception {
        theirs.writeLock().acquire();
        CompletableFuture<LockLease> reader = queueUp(ours.readLock());
        CompletableFuture<LockLease> writer = queueUp(ours.writeLock());
        theirs.readLock().acquire();
        theirs.writeLock().release();
        LockLease readLease = get(reader);
        get(readLease.verify());
        assertThat(get(readLease.releaseAsync())).isTrue();
        get(bench.direct().lock("shared").inspectAsync());
        assertThat(writer).isNotDone();
        theirs.readLock().release();
        get(writer).close();
    }

    @Test
    @Tag("trap-35")
    void trap_35_latchkey_downgrade_keeps_a_queued_curator_writer_waiting() throws Exception {
        LockLease writer = ours.writeLock().acquire();
        CompletableFuture<Boolean> entered = CompletableFuture.supplyAsync(
                () -> {
                    try {
                        theirs.writeLock().acquire();
                        theirs.writeLock().release();
                        return true;
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task).start());
        until("the queue has two entries", () -> bench.queued("shared") == 2);
        LockLease reader = ours.downgrade(writer);
        // Curator has rechecked the queue and waits again; a wrong grant would have happened at that check
        assertThat(ours.writeLock().tryAcquire()).isEmpty();
        get(reader.verify());
        assertThat(entered).isNotDone();
        reader.close();
        assertThat(get(entered)).isTrue();
    }
}
