package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.testing.FaultProxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests read locks, write locks and downgrades. */
class ReadWriteLockTest extends ClientTestBase {

    private CompletableFuture<LockLease> queueUp(DLock lock) throws Exception {
        int before = bench.queued("door");
        CompletableFuture<LockLease> waiting =
                lock.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture();
        until("the request is queued", () -> bench.queued("door") == before + 1);
        return waiting;
    }

    @Test
    @Tag("trap-28")
    @Tag("trap-37")
    void readers_share_and_writers_exclude_in_fifo_order() throws Exception {
        DReadWriteLock lock = bench.direct().readWriteLock("door");
        DReadWriteLock other = bench.direct().readWriteLock("door");
        LockLease first = lock.readLock().acquire();
        LockLease second = other.readLock().tryAcquire().orElseThrow();
        assertThat(other.writeLock().tryAcquire()).isEmpty();
        CompletableFuture<LockLease> writer = queueUp(other.writeLock());
        assertThat(lock.readLock().tryAcquire()).as("a writer is queued ahead").isEmpty();
        List<CompletableFuture<LockLease>> readers = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            readers.add(queueUp((i % 2 == 0 ? lock : other).readLock()));
        }
        CompletableFuture<LockLease> mutex = queueUp(bench.direct().lock("door"));
        first.close();
        get(second.verify());
        assertThat(writer).isNotDone();
        second.close();
        LockLease writeLease = get(writer);
        assertThat(readers).noneMatch(CompletableFuture::isDone);
        writeLease.close();
        for (CompletableFuture<LockLease> reader : readers) {
            assertThat(get(reader).token()).isGreaterThan(writeLease.token());
        }
        assertThat(mutex).isNotDone();
        for (CompletableFuture<LockLease> reader : readers) {
            get(reader).close();
        }
        get(mutex).close();
    }

    @Test
    @Tag("trap-37")
    void cancelled_writer_unblocks_the_readers_queued_after_it() throws Exception {
        DReadWriteLock lock = bench.direct().readWriteLock("door");
        LockLease reader = lock.readLock().acquire();
        CompletableFuture<LockLease> writer = queueUp(lock.writeLock());
        CompletableFuture<LockLease> waiting =
                queueUp(bench.direct().readWriteLock("door").readLock());
        writer.cancel(false);
        get(waiting).close();
        assertThat(reader.isValid()).isTrue();
    }

    @Test
    @Tag("trap-35")
    @Tag("trap-23")
    void downgrade_admits_readers_blocks_writers_and_keeps_the_token() throws Exception {
        DReadWriteLock lock = bench.direct().readWriteLock("door");
        DReadWriteLock other = bench.direct().readWriteLock("door");
        LockLease writer = lock.writeLock().acquire();
        CompletableFuture<LockLease> reader = queueUp(other.readLock());
        CompletableFuture<LockLease> rival = queueUp(other.writeLock());
        CompletableFuture<LockLease> late = queueUp(other.readLock());
        LockLease downgraded = lock.downgrade(writer);
        assertThat(writer.isValid()).isFalse();
        assertThat(downgraded.token()).isEqualTo(writer.token());
        get(downgraded.verify());
        assertThat(get(writer.releaseAsync())).as("the lease was downgraded").isTrue();
        LockLease otherReader = get(reader);
        assertThat(rival).isNotDone();
        assertThat(get(otherReader.releaseAsync())).isTrue();
        for (int i = 0; i < 2; i++) { // after this, the rival has rechecked its position
            get(other.readLock().inspectAsync());
        }
        get(downgraded.verify());
        assertThat(rival).isNotDone();
        assertThat(get(downgraded.releaseAsync())).isTrue();
        LockLease next = get(rival);
        assertThat(next.token()).isGreaterThan(downgraded.token());
        assertThat(late).isNotDone();
        next.close();
        get(late).close();
        until("the queue is empty", () -> bench.queued("door") == 0);
    }

    @Test
    @Tag("trap-35")
    void downgrade_is_applied_once_after_a_lost_request_or_response() throws Exception {
        DReadWriteLock lock = bench.behindProxy().readWriteLock("door");
        for (int i = 0; i < 2; i++) {
            LockLease writer = lock.writeLock().acquire();
            if (i == 0) {
                bench.proxy.dropNextReplyTo(FaultProxy.MULTI);
            } else {
                bench.proxy.dropNextRequest(FaultProxy.MULTI);
            }
            LockLease reader = lock.downgrade(writer);
            assertThat(bench.proxy.dropped()).isTrue();
            assertThat(bench.server.children("/locks/door")).hasSize(1).allMatch(name -> name.contains("__READ__"));
            get(reader.verify());
            assertThat(get(reader.releaseAsync())).isTrue();
        }
    }

    @Test
    void downgraded_lease_is_lost_when_its_entry_is_removed() throws Exception {
        DReadWriteLock lock = bench.direct().readWriteLock("door");
        LockLease reader = lock.downgrade(lock.writeLock().acquire());
        get(reader.verify());
        bench.server.remove(
                "/locks/door/" + bench.server.children("/locks/door").get(0));
        assertThat(get(reader.lost())).isEqualTo(LossReason.ENTRY_REMOVED);
        LockLease writer = lock.writeLock().acquire();
        bench.server.remove(
                "/locks/door/" + bench.server.children("/locks/door").get(0));
        assertThatThrownBy(() -> lock.downgrade(writer)).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void downgrade_rejects_read_foreign_reentered_and_invalid_leases() throws Exception {
        LockClient client = bench.direct();
        DReadWriteLock lock = client.readWriteLock("door");
        LockLease reader = lock.readLock().acquire();
        assertThatThrownBy(() -> lock.downgrade(reader)).isInstanceOf(IllegalArgumentException.class);
        reader.close();
        LockLease elsewhere = client.readWriteLock("other").writeLock().acquire();
        assertThatThrownBy(() -> lock.downgrade(elsewhere)).isInstanceOf(IllegalArgumentException.class);
        LockLease writer = lock.writeLock().acquire();
        LockLease again = writer.reenter();
        assertThatThrownBy(() -> lock.downgrade(writer)).isInstanceOf(IllegalStateException.class);
        assertThat(writer.isValid()).isTrue();
        again.close();
        lock.downgrade(writer).close();
        assertThatThrownBy(() -> lock.downgrade(writer)).isInstanceOf(LeaseLostException.class);
    }

    @Test
    @Tag("trap-35")
    void abandoned_downgrade_leaves_no_read_entry() throws Exception {
        DReadWriteLock lock = bench.behindProxy().readWriteLock("door");
        DReadWriteLock other = bench.direct().readWriteLock("door");
        for (int i = 0; i < 3; i++) {
            LockLease writer = lock.writeLock().acquire();
            bench.proxy.holdNextRequest(FaultProxy.MULTI);
            CompletableFuture<LockLease> reader = lock.downgradeAsync(writer).toCompletableFuture();
            until("the request is in flight", bench.proxy::held);
            switch (i) {
                case 0 -> reader.cancel(false);
                case 1 -> reader.completeExceptionally(new TimeoutException("as orTimeout does"));
                default -> reader.complete(writer);
            }
            bench.proxy.heal();
            LockLease next =
                    other.writeLock().tryAcquire(Duration.ofSeconds(20)).orElseThrow();
            assertThat(get(next.releaseAsync())).isTrue();
        }
    }

    @Test
    void downgrade_completing_during_client_close_fails_with_lease_lost() throws Exception {
        LockClient client = bench.behindProxy();
        DReadWriteLock lock = client.readWriteLock("door");
        LockLease writer = lock.writeLock().acquire();
        bench.proxy.holdNextRequest(FaultProxy.MULTI);
        CompletableFuture<LockLease> reader = lock.downgradeAsync(writer).toCompletableFuture();
        until("the request is in flight", bench.proxy::held);
        CompletableFuture<Void> closed = CompletableFuture.runAsync(client::close, task -> new Thread(task).start());
        until("the client closes", () -> client.state() == ConnectionState.CLOSED);
        bench.proxy.heal();
        get(closed);
        assertThatThrownBy(() -> get(reader)).hasRootCauseInstanceOf(LeaseLostException.class);
    }
}
