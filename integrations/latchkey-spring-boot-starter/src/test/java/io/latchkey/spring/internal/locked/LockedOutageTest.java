package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.latchkey.client.LatchkeyException;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockUnavailableException;
import io.latchkey.client.RejectionReason;
import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import reactor.core.publisher.Mono;

/** Calls during an outage and during shutdown. */
@Tag("e2e")
class LockedOutageTest {
    private static final Map<String, Object> SHORT_TIMEOUTS =
            Map.of("latchkey.connect-timeout", "500ms", "latchkey.request-timeout", "2s");

    private final LockFixture locks = new LockFixture();

    @AfterEach
    void stop() {
        locks.close();
    }

    static class Jobs {
        @Locked("job")
        public String waiting() {
            return "done";
        }

        @Locked("job")
        public Mono<String> reactive() {
            return Mono.just("done");
        }

        @Locked(value = "job", waitAtMost = "1d", ifHeld = Locked.IfHeld.SKIP)
        public Optional<String> skipping() {
            return Optional.of("done");
        }

        @Locked(value = "job", waitAtMost = "0s")
        public Mono<String> reactiveNow() {
            return Mono.just("done");
        }

        @Locked("free")
        public String free() {
            return "done";
        }
    }

    private static <T> CompletableFuture<T> inBackground(Supplier<T> call) {
        return CompletableFuture.supplyAsync(call, task -> new Thread(task).start());
    }

    private void assertFailsAndRecovers(Jobs jobs) throws Exception {
        CompletableFuture<String> waiting = inBackground(jobs::waiting);
        CompletableFuture<String> reactive = jobs.reactive().toFuture();
        for (int i = 0; i < 1_000; i++) { // Would take a day each without failing fast.
            assertThatThrownBy(() -> LockFixture.get(
                            CompletableFuture.supplyAsync(jobs::skipping, task -> new Thread(task).start())))
                    .hasCauseInstanceOf(LockUnavailableException.class);
        }
        assertThatThrownBy(() -> jobs.reactiveNow().block()).isInstanceOf(LockUnavailableException.class);
        assertThat(waiting).isNotDone();
        assertThat(reactive).isNotDone();
        locks.server.heal();
        assertThat(LockFixture.get(waiting)).isEqualTo("done");
        assertThat(LockFixture.get(reactive)).isEqualTo("done");
        assertThat(jobs.skipping()).contains("done");
    }

    @Test
    void skip_mode_fails_and_default_mode_waits_before_the_first_connection() throws Exception {
        locks.server.link("app").partition();
        try (var context = locks.context(SHORT_TIMEOUTS, Jobs.class)) {
            assertFailsAndRecovers(context.getBean(Jobs.class));
        }
    }

    @Test
    void skip_mode_fails_and_default_mode_waits_during_a_long_outage() throws Exception {
        try (var context = locks.context(SHORT_TIMEOUTS, Jobs.class)) {
            Jobs jobs = context.getBean(Jobs.class);
            jobs.waiting();
            LockClient client = context.getBean(LockClient.class);
            locks.server.link("app").partition();
            LockFixture.until(
                    "the outage is long", () -> client.disconnectedFor().toSeconds() >= 2);
            assertFailsAndRecovers(jobs);
        }
    }

    @Test
    void locked_method_does_not_retry_rejected_credentials() {
        locks.server.addUser("orders", "correct-password", "service");
        Map<String, Object> wrong = Map.of("latchkey.user", "orders", "latchkey.password", "wrong-password");
        try (var context = locks.context(wrong, Jobs.class)) {
            assertRejected(context.getBean(Jobs.class)::waiting);
        }
    }

    private static void assertRejected(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(LockUnavailableException.class, failure -> {
            assertThat(failure.rejection()).contains(RejectionReason.AUTHENTICATION_FAILED);
            assertThat(failure)
                    .hasMessageContaining("authentication failed")
                    .message()
                    .doesNotContain("reachable", "timed out");
        });
    }

    @Test
    void credentials_that_stay_rejected_are_not_reported_as_an_outage() {
        locks.server.addUser("orders", "correct-password", "service");
        Map<String, Object> user = Map.of(
                "latchkey.user", "orders", "latchkey.password", "correct-password", "latchkey.request-timeout", "1s");
        try (var context = locks.context(user, Jobs.class)) {
            Jobs jobs = context.getBean(Jobs.class);
            jobs.waiting();
            LockClient client = context.getBean(LockClient.class);
            locks.server.addUser("orders", "another-password", "service");
            LockFixture.until(
                    "the rejection has lasted",
                    () -> client.disconnectedFor().toSeconds() >= 1
                            && client.disconnectCause()
                                    .flatMap(LatchkeyException::rejection)
                                    .isPresent());
            assertRejected(jobs::skipping);
            assertRejected(() -> jobs.reactiveNow().block());
            assertRejected(jobs::waiting);
            assertRejected(() -> client.lock("job").tryAcquire());
        }
    }

    @Test
    void shutdown_cancels_calls_that_wait_for_a_held_lock() throws Exception {
        locks.other.lock("job").acquire();
        try (var context = locks.context(Map.of(), Jobs.class)) {
            Jobs jobs = context.getBean(Jobs.class);
            CompletableFuture<Boolean> interrupted = inBackground(() -> {
                assertThatThrownBy(jobs::waiting)
                        .isInstanceOf(LockUnavailableException.class)
                        .hasMessageContaining("shutting down");
                return Thread.interrupted();
            });
            CompletableFuture<Optional<String>> skipping = inBackground(jobs::skipping);
            CompletableFuture<String> reactive = jobs.reactive().toFuture();
            locks.awaitQueueSize("job", 4);

            context.stop();
            assertThat(LockFixture.get(interrupted)).isFalse();
            assertThat(LockFixture.get(skipping)).isEmpty();
            assertThatThrownBy(() -> LockFixture.get(reactive)).hasCauseInstanceOf(LockUnavailableException.class);
            locks.awaitQueueSize("job", 1);
            assertThat(LockFixture.get(inBackground(jobs::skipping)))
                    .as("a later call")
                    .isEmpty();
            assertThat(LockFixture.get(inBackground(jobs::free))).isEqualTo("done");

            context.start();
            var unused = inBackground(jobs::skipping);
            locks.awaitQueueSize("job", 2);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Nightly {
        private final Jobs jobs;
        private final CompletableFuture<Void> started = new CompletableFuture<>();

        Nightly(Jobs jobs) {
            this.jobs = jobs;
        }

        @Bean
        static ThreadPoolTaskScheduler taskScheduler() {
            ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
            scheduler.setWaitForTasksToCompleteOnShutdown(true);
            scheduler.setAwaitTerminationSeconds(600);
            return scheduler;
        }

        @Scheduled(initialDelay = 1)
        void run() {
            started.complete(null);
            jobs.waiting();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_waiting_job_does_not_delay_the_shutdown(boolean reachable) throws Exception {
        locks.other.lock("job").acquire();
        if (!reachable) {
            locks.server.link("app").partition();
        }
        var context = locks.context(SHORT_TIMEOUTS, Jobs.class, Nightly.class);
        LockFixture.get(context.getBean(Nightly.class).started);
        if (reachable) {
            locks.awaitQueueSize("job", 2);
        }
        LockFixture.get(CompletableFuture.runAsync(context::close, task -> new Thread(task).start()));
    }
}
