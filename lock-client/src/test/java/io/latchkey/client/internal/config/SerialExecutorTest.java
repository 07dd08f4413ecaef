package io.latchkey.client.internal.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.ConfigChange;
import io.latchkey.client.internal.session.SerialExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests listeners that share a serial executor, including one that never returns. */
class SerialExecutorTest {
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    @Test
    void tasks_run_serially_in_order_even_if_one_throws() {
        Deque<Runnable> executor = new ArrayDeque<>();
        SerialExecutor serial = new SerialExecutor(executor::add);
        List<Integer> ran = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            int number = i;
            serial.execute(() -> {
                ran.add(number);
                if (number == 1) {
                    throw new IllegalStateException("on purpose");
                }
            });
        }
        assertThat(executor).as("scheduled tasks").hasSize(1);
        while (!executor.isEmpty()) {
            try {
                executor.remove().run();
            } catch (IllegalStateException e) {
                assertThat(ran).containsExactly(0, 1);
            }
        }
        assertThat(ran).containsExactly(0, 1, 2);
    }

    @Test
    void stuck_listener_is_reported_once_and_the_others_continue() throws Exception {
        SerialExecutor serial = new SerialExecutor(threads);
        CountDownLatch stuck = new CountDownLatch(1);
        CountDownLatch never = new CountDownLatch(1);
        CountDownLatch received = new CountDownLatch(2);
        ListenerDispatcher bad = new ListenerDispatcher(
                "orders",
                change -> {
                    stuck.countDown();
                    awaitQuietly(never);
                },
                serial,
                true,
                NO_OP_CALLBACK);
        ListenerDispatcher good =
                new ListenerDispatcher("orders", change -> received.countDown(), serial, true, NO_OP_CALLBACK);
        ConfigChange change = new ConfigChange("pool.max", "1", "2", 2, 7);
        bad.add(change);
        stuck.await();
        good.add(change);
        assertThat(bad.detectStuck(10)).as("first check").isFalse();
        assertThat(good.detectStuck(10)).isFalse();
        assertThat(received.getCount()).isEqualTo(2);
        assertThat(bad.detectStuck(10)).as("second check").isTrue();
        serial.skipCurrent();
        good.add(change);
        received.await();
        assertThat(bad.detectStuck(10)).as("already reported").isFalse();
        never.countDown();
    }

    /** Ignores all callbacks. */
    private static final ListenerDispatcher.DispatchCallback NO_OP_CALLBACK =
            new ListenerDispatcher.DispatchCallback() {
                @Override
                public void idle() {}

                @Override
                public void succeeded(ConfigChange on) {}

                @Override
                public boolean decrypts() {
                    return false;
                }

                @Override
                public void ready() {}

                @Override
                public void failed(@Nullable ConfigChange on, Throwable problem) {}

                @Override
                public CompletionStage<?> checkHealth() {
                    return CompletableFuture.completedStage(null);
                }

                @Override
                public void processedZxid() {}
            };

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
