package io.latchkey.client.internal.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/** Work that goes on as long as one leads. */
class LeaderTaskRunnerTest {
    private static boolean isInterruptedWhileWaiting(CountDownLatch begun) {
        begun.countDown();
        try {
            new CountDownLatch(1).await();
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }

    @Test
    void it_is_interrupted_when_the_term_is_lost_and_the_thread_is_as_before() throws Exception {
        LeaderTaskRunner work = new LeaderTaskRunner();
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        CompletableFuture<Boolean> after = new CompletableFuture<>();
        Thread thread = new Thread(() -> {
            work.run(() -> {
                interrupted.complete(isInterruptedWhileWaiting(begun));
                Thread.currentThread().interrupt(); // as code does that passes it on
            });
            after.complete(Thread.currentThread().isInterrupted());
        });
        thread.start();
        begun.await();
        work.interruptWork();
        assertThat(interrupted.get()).isTrue();
        assertThat(after.get()).isFalse();
        thread.join();
        work.interruptWork();
    }

    @Test
    void a_term_that_is_lost_before_the_work_begins_interrupts_it_at_once() {
        LeaderTaskRunner work = new LeaderTaskRunner();
        work.interruptWork();
        boolean[] interrupted = new boolean[1];
        work.run(() -> interrupted[0] = isInterruptedWhileWaiting(new CountDownLatch(1)));
        assertThat(interrupted[0]).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void work_that_ends_by_itself_interrupts_nobody() {
        LeaderTaskRunner work = new LeaderTaskRunner();
        work.run(() -> {});
        work.interruptWork();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void work_that_ends_by_the_interrupt_has_not_failed_and_any_other_has() {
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
                    throw wrapped; // somebody else has interrupted it
                }))
                .isSameAs(wrapped);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }
}
