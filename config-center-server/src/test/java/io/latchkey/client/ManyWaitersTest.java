package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.CurrentTestClass;
import io.latchkey.server.zk.LockTestServer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledForJreRange;
import org.junit.jupiter.api.condition.JRE;

/** More waiters than a JVM could have threads. */
@Tag("e2e")
class ManyWaitersTest {
    private static final int VIRTUAL_THREADS = 1_000;
    private static final int ROUNDS = 4;
    private static final int WAITERS_A_ROUND = 1_000;
    private static final String DOOR = "/locks/door";

    private final LockTestServer node = new LockTestServer();
    private final ClientTestBed bench = new ClientTestBed(node, false);

    @AfterEach
    void stop() {
        bench.close();
    }

    @Test
    @Tag("trap-31")
    void ten_thousand_async_waiters_use_few_threads_and_are_removed_on_close() throws Exception {
        queueWaitersAndClose(10_000);
    }

    @Test
    @Tag("long")
    @Tag("trap-31")
    void hundred_thousand_async_waiters_use_few_threads_and_are_removed_on_close() throws Exception {
        queueWaitersAndClose(100_000);
    }

    private void queueWaitersAndClose(int waiters) throws Exception {
        DLock door = bench.direct().lock("door");
        LockLease held = door.acquire();
        LockClient waitingClient = bench.direct();
        DLock contended = waitingClient.lock("door");
        int threads = CurrentTestClass.threadsStarted();
        List<CompletableFuture<LockLease>> pending = new ArrayList<>(waiters);
        for (int i = 0; i < waiters; i++) {
            pending.add(contended.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture());
        }
        until("all waiters are queued", () -> node.tree().queue(DOOR).size() == waiters + 1);
        assertThat(CurrentTestClass.threadsStarted() - threads)
                .as("started threads")
                .isLessThan(20);

        held.close();
        long first = get(pending.get(0)).token().zxid();
        assertThat(first).isGreaterThan(held.token().zxid());
        assertThat(pending.get(1)).isNotDone();

        waitingClient.close(); // one transaction removes all waiters
        LockLease next = door.acquire();
        assertThat(next.token().zxid()).isGreaterThan(first);
        assertThat(node.tree().queue(DOOR).size()).isEqualTo(1);
    }

    @Test
    void reconnects_neither_duplicate_nor_reorder_queued_waiters() throws Exception {
        LockLease held = bench.direct().lock("door").acquire();
        DLock contended = bench.behindProxy().lock("door");
        List<String> requested = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            for (int i = 0; i < WAITERS_A_ROUND; i++) {
                String name = String.valueOf(requested.size());
                requested.add(name);
                var unused = contended.acquireAsync(AcquireOptions.waitForever().withOwnerInfo(name));
            }
            int some = requested.size() - WAITERS_A_ROUND / 2;
            until("some waiters are queued", () -> node.tree().queue(DOOR).size() > some);
            bench.proxy.cut();
        }
        until("all waiters are queued", () -> node.tree().queue(DOOR).size() > requested.size());
        assertThat(node.tree().queue(DOOR).names().stream().skip(1).map(this::owner))
                .containsExactlyElementsOf(requested);
        assertThat(held.isValid()).isTrue();
    }

    private String owner(String entry) {
        byte[] data =
                Objects.requireNonNull(node.tree().node(DOOR + "/" + entry)).data();
        return new String(Objects.requireNonNull(data), StandardCharsets.UTF_8);
    }

    @Test
    @Tag("trap-32")
    @EnabledForJreRange(min = JRE.JAVA_21)
    void lock_is_mutually_exclusive_among_virtual_threads() throws Exception {
        DLock door = bench.direct().lock("door");
        int[] inside = new int[2]; // the current and the total number of holders
        ExecutorService threads = (ExecutorService)
                Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        List<Future<?>> all = new ArrayList<>();
        for (int i = 0; i < VIRTUAL_THREADS; i++) {
            all.add(threads.submit(() -> {
                try (LockLease lease = door.acquire()) {
                    assertThat(++inside[0]).isEqualTo(1);
                    assertThat(lease.isValid()).isTrue();
                    inside[1]++;
                    inside[0]--;
                }
                return null;
            }));
        }
        for (Future<?> one : all) {
            one.get();
        }
        threads.shutdown();
        assertThat(inside[1]).isEqualTo(VIRTUAL_THREADS);
    }
}
