package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.spring.Elections;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** Closing the context while a call runs on Spring Boot's scheduler for virtual threads, which does not wait for it. */
class LockedShutdownTest {
    private final LockFixture locks = new LockFixture();
    private final CompletableFuture<String> work = new CompletableFuture<>();

    @AfterEach
    void stop() {
        work.complete("abandoned");
        locks.close();
    }

    static class Jobs {
        @Locked("job")
        public String blocking(Callable<String> body) throws Exception {
            return body.call();
        }

        @Locked("job")
        public CompletableFuture<String> asynchronous(CompletableFuture<String> body) {
            return body;
        }
    }

    private ConfigurableApplicationContext context(String timeout) {
        SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        scheduler.setVirtualThreads(true);
        return locks.context(Map.of("spring.lifecycle.timeout-per-shutdown-phase", timeout), context -> {
            context.register(Jobs.class);
            context.registerBean(SimpleAsyncTaskScheduler.class, () -> scheduler);
        });
    }

    private FutureTask<String> startJob(ConfigurableApplicationContext context) throws Exception {
        CompletableFuture<Boolean> started = new CompletableFuture<>();
        FutureTask<String> job =
                new FutureTask<>(() -> context.getBean(Jobs.class).blocking(() -> {
                    started.complete(true);
                    return work.get();
                }));
        context.getBean(SimpleAsyncTaskScheduler.class).schedule(job, Instant.EPOCH);
        LockFixture.get(started);
        return job;
    }

    private void assertCloseWaitsForWork(ConfigurableApplicationContext context) throws InterruptedException {
        Thread closer = new Thread(context::close);
        closer.start();
        LockFixture.until("the shutdown waits or ends", () -> !closer.isAlive() || awaitsLifecyclePhase(closer));
        assertThat(locks.isFree("job")).as("free while the job runs").isFalse();
        work.complete("done");
        closer.join();
        assertThat(locks.isFree("job")).isTrue();
    }

    private static boolean awaitsLifecyclePhase(Thread thread) {
        return thread.getState() == Thread.State.TIMED_WAITING
                && Arrays.toString(thread.getStackTrace()).contains("LifecycleGroup.stop");
    }

    @Test
    void running_job_keeps_its_lock_until_it_returns() throws Exception {
        var context = context("1h");
        FutureTask<String> job = startJob(context);
        assertCloseWaitsForWork(context);
        assertThat(job.get()).isEqualTo("done");
    }

    @Test
    void asynchronous_result_keeps_its_lock_until_it_completes() throws Exception {
        var context = context("1h");
        CompletableFuture<String> result = context.getBean(Jobs.class).asynchronous(work);
        assertCloseWaitsForWork(context);
        assertThat(LockFixture.get(result)).isEqualTo("done");
    }

    @Test
    void running_call_does_not_delay_the_leadership_handover() throws Exception {
        Map<String, Object> candidate =
                Map.of("latchkey.elections", "dispatcher", "spring.lifecycle.timeout-per-shutdown-phase", "1h");
        var leader = locks.context(candidate, Jobs.class, LifecycleAutoConfiguration.class);
        awaitLeadership(leader);
        CompletableFuture<String> result = leader.getBean(Jobs.class).asynchronous(work);
        LockFixture.until("the call is running", () -> work.getNumberOfDependents() > 0);
        try (var successor = locks.context(candidate, Jobs.class)) {
            CompletableFuture<Void> closed =
                    CompletableFuture.runAsync(leader::close, task -> new Thread(task).start());

            awaitLeadership(successor);

            assertThat(locks.isFree("job")).isFalse();
            work.complete("done");
            assertThat(LockFixture.get(result)).isEqualTo("done");
            LockFixture.get(closed);
        }
    }

    private static void awaitLeadership(ConfigurableApplicationContext context) {
        Elections elections = context.getBean(Elections.class);
        LockFixture.until("the instance leads", () -> elections.hasLeadership("dispatcher"));
    }

    @Test
    void job_that_exceeds_the_timeout_is_interrupted() throws Exception {
        var context = context("1ms");
        FutureTask<String> job = startJob(context);
        context.close();
        assertThatThrownBy(job::get).hasStackTraceContaining("InterruptedException");
    }

    @Test
    void job_that_closes_the_context_does_not_wait_for_itself() throws Exception {
        var context = context("1h");
        new FutureTask<>(() -> context.getBean(Jobs.class).blocking(() -> {
                    context.close();
                    work.complete("closed");
                    return "";
                }))
                .run();
        assertThat(work).isCompletedWithValue("closed");
    }
}
