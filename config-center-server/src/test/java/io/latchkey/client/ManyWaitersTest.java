package io.latchkey.client;

import static io.latchkey.client.testing.Waiting.get;
import static io.latchkey.client.testing.Waiting.until;
import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.testing.ClientTestBed;
import io.latchkey.client.testing.CurrentTestClass;
import io.latchkey.server.zk.BenchNode;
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

/** More who wait than there could be threads. */
class ManyWaitersTest {
    private static final int VIRTUAL_THREADS = 1_000;
    private static final int ROUNDS = 4;
    private static final int WAITERS_A_ROUND = 1_000;
    private static final String DOOR = "/locks/door";

    private final BenchNode node = new BenchNode();
    private final ClientTestBed bench = new ClientTestBed(node, false);

    @AfterEach
    void stop() {
        bench.close();
    }

    @Test
    @Tag("trap-31")
    void ten_thousand_wait_in_one_client_and_leave_with_it() throws Exception {
        crowd(10_000);
    }

    @Test
    @Tag("long")
    @Tag("trap-31")
    void a_hundred_thousand_wait_in_one_client_and_leave_with_it() throws Exception {
        crowd(100_000);
    }

    private void crowd(int waiters) throws Exception {
        DLock door = bench.direct().lock("door");
        LockLease held = door.acquire();
        LockClient crowded = bench.direct();
        DLock theirs = crowded.lock("door");
        int threads = CurrentTestClass.threadsStarted();
        List<CompletableFuture<LockLease>> crowd = new ArrayList<>(waiters);
        for (int i = 0; i < waiters; i++) {
            crowd.add(theirs.acquireAsync(AcquireOptions.waitForever()).toCompletableFuture());
        }
        until("all stand in the queue", () -> node.tree().queue(DOOR).size() == waiters + 1);
        assertThat(CurrentTestClass.threadsStarted() - threads)
                .as("threads, with those of the server")
                .isLessThan(20);

        held.close();
        long first = get(crowd.get(0)).token().zxid();
        assertThat(first).isGreaterThan(held.token().zxid());
        assertThat(crowd.get(1)).isNotDone();

        crowded.close(); // one transaction takes all of them away
        LockLease next = door.acquire();
        assertThat(next.token().zxid()).isGreaterThan(first);
        assertThat(node.tree().queue(DOOR).size()).isEqualTo(1);
    }

    @Test
    void connections_that_are_lost_meanwhile_neither_double_a_place_nor_change_the_order() throws Exception {
        LockLease held = bench.direct().lock("door").acquire();
        DLock theirs = bench.behindProxy().lock("door");
        List<String> asked = new ArrayList<>();
        for (int round = 1; round <= ROUNDS; round++) {
            for (int i = 0; i < WAITERS_A_ROUND; i++) {
                String name = String.valueOf(asked.size());
                asked.add(name);
                var unused = theirs.acquireAsync(AcquireOptions.waitForever().withOwnerInfo(name));
            }
            int some = asked.size() - WAITERS_A_ROUND / 2;
            until("some stand in the queue", () -> node.tree().queue(DOOR).size() > some);
            bench.proxy.cut();
        }
        until("all stand in the queue", () -> node.tree().queue(DOOR).size() > asked.size());
        assertThat(node.tree().queue(DOOR).names().stream().skip(1).map(this::owner))
                .containsExactlyElementsOf(asked);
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
    void virtual_threads_take_locks_like_others() throws Exception {
        DLock door = bench.direct().lock("door");
        int[] inside = new int[2]; // how many, and how many there were in all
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
