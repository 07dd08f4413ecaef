package io.latchkey.client.internal.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Tests the task that runs for the duration of a leadership term. */
class LeaderTaskRunnerTest {
    private static boolean isInterruptedWhileWaiting(CountDownLatch started) {
        started.countDown();
        try {
            new CountDownLatch(1).await();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    @Test
    void losing_leadership_interrupts_the_task_and_clears_the_flag_afterwards() throws Exception {
        LeaderTaskRunner runner = new LeaderTaskRunner();
        CountDownLatch started = new CountDownLatch(1);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        CompletableFuture<Boolean> after = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            runner.run(() -> {
                interrupted.complete(isInterruptedWhileWaiting(started));
                Thread.currentThread().interrupt(); // as code that restores the flag does
            });
            after.complete(Thread.currentThread().isInterrupted());
        });
        thread.start();
        started.await();
        runner.interruptWork();
        assertThat(interrupted.get()).isTrue();
        assertThat(after.get()).isFalse();
        thread.join();
        runner.interruptWork();
    }

    @Test
    void task_started_after_the_loss_is_interrupted_immediately() {
        LeaderTaskRunner runner = new LeaderTaskRunner();
        runner.interruptWork();
        boolean[] interrupted = new boolean[1];
        runner.run(() -> interrupted[0] = isInterruptedWhileWaiting(new CountDownLatch(1)));
        assertThat(interrupted[0]).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void loss_after_the_task_has_finished_does_not_interrupt_the_thread() {
        LeaderTaskRunner runner = new LeaderTaskRunner();
        runner.run(() -> {});
        runner.interruptWork();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void only_exceptions_caused_by_the_loss_interrupt_are_suppressed() {
        IllegalStateException wrapped = new IllegalStateException("wrapped", new InterruptedException());
        LeaderTaskRunner lost = new LeaderTaskRunner();
        lost.interruptWork();
        lost.run(() -> {
            throw wrapped;
        });
        LeaderTaskRunner alsoLost = new LeaderTaskRunner();
        alsoLost.interruptWork();
        assertThatThrownBy(() -> alsoLost.run(() -> {
                    throw new IllegalStateException("no disk");
                }))
                .hasMessage("no disk");
        assertThatThrownBy(() -> new LeaderTaskRunner().run(() -> {
                    throw wrapped; // interrupted for another reason
                }))
                .isSameAs(wrapped);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
