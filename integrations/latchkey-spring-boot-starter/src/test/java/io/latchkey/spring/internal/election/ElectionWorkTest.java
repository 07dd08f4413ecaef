package io.latchkey.spring.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.FencingToken;
import io.latchkey.client.LeaderElection;
import io.latchkey.client.LeaderInfo;
import io.latchkey.client.Leadership;
import io.latchkey.spring.Deposed;
import io.latchkey.spring.Elected;
import io.latchkey.spring.Elections;
import io.latchkey.spring.LockFixture;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import reactor.core.publisher.Mono;

/** No successor leads while a listener or a job of the previous leader is running. */
class ElectionWorkTest {
    private static final Map<String, Object> CANDIDATE =
            Map.of("latchkey.elections", "scheduler", "spring.lifecycle.timeout-per-shutdown-phase", "10m");

    private final LockFixture locks = new LockFixture();

    @AfterEach
    void stop() {
        locks.close();
    }

    /** Work that the test can observe and hold up. */
    static final class Work {
        final CompletableFuture<Leadership> started = new CompletableFuture<>();
        final CompletableFuture<Void> interrupted = new CompletableFuture<>();
        final CompletableFuture<Void> mayFinish = new CompletableFuture<>();

        void run(Leadership term) {
            if (started.complete(term)) {
                mayFinish.orTimeout(2, TimeUnit.MINUTES).join();
            }
        }

        void runUntilInterrupted(Leadership term) {
            started.complete(term);
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                interrupted.complete(null);
                mayFinish.orTimeout(2, TimeUnit.MINUTES).join();
            }
        }
    }

    /** Checks with a sequence of linearizable reads, each of which gives a premature handover time to appear. */
    private void assertStillLeads(Leadership term) throws Exception {
        for (int i = 0; i < 50; i++) {
            assertThat(LockFixture.get(locks.other.election("scheduler").current())
                            .map(LeaderInfo::epoch))
                    .contains(term.epoch());
        }
    }

    private CompletionStage<Leadership> queueSuccessor() throws InterruptedException {
        LeaderElection election = locks.other.election("scheduler");
        CompletionStage<Leadership> successor = election.campaign();
        while (election.participants().size() < 2) {
            assertThat(election.state()).isEqualTo(LeaderElection.State.CANDIDATE);
        }
        return successor;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class Listeners {
        static final String FAILURE = "expected by the test";
        private final List<Work> work = List.of(new Work(), new Work(), new Work());
        private final CompletableFuture<Void> deposed = new CompletableFuture<>();

        List<Work> work() {
            return work;
        }

        CompletableFuture<Void> deposed() {
            return deposed;
        }

        @EventListener(Deposed.class)
        @Order(0)
        void failing() {
            throw new IllegalStateException(FAILURE);
        }

        @EventListener
        void first(Elected term) {
            work.get(0).runUntilInterrupted(term.leadership());
        }

        @EventListener
        void second(Elected term) {
            work.get(1).runUntilInterrupted(term.leadership());
        }

        @Async
        @EventListener
        void asynchronous(Elected term) {
            work.get(2).runUntilInterrupted(term.leadership());
        }

        @EventListener(Deposed.class)
        void onDeposed() {
            deposed.complete(null);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void resignation_interrupts_all_elected_listeners_and_waits_for_the_slowest(int slowest) throws Exception {
        try (var context = locks.context(CANDIDATE, Listeners.class)) {
            Listeners listeners = context.getBean(Listeners.class);
            for (Work work : listeners.work()) {
                assertThat(LockFixture.get(work.started).isValid()).isTrue();
            }
            Work last = listeners.work().get(slowest);
            Leadership term = last.started.join();
            var successor = queueSuccessor();

            term.close();
            for (Work work : listeners.work()) {
                LockFixture.get(work.interrupted);
                if (work != last) {
                    work.mayFinish.complete(null);
                }
            }
            assertStillLeads(term);
            assertThat(listeners.deposed()).isNotDone();
            last.mayFinish.complete(null);
            LockFixture.get(successor);
            assertThat(listeners.deposed()).isDone();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAsync
    static class FailingOnce {
        private final AtomicInteger terms = new AtomicInteger();
        private final CompletableFuture<Void> thirdTerm = new CompletableFuture<>();
        private final Map<FencingToken, Integer> numbers = new ConcurrentHashMap<>();

        CompletableFuture<Void> thirdTerm() {
            return thirdTerm;
        }

        private void failIn(int failingTerm, Elected term) {
            int number = numbers.computeIfAbsent(term.leadership().epoch(), _ -> terms.incrementAndGet());
            if (number == failingTerm) {
                throw new IllegalStateException(Listeners.FAILURE);
            } else if (number == 3) {
                thirdTerm.complete(null);
            }
        }

        @EventListener
        void synchronous(Elected term) {
            failIn(1, term);
        }

        @Async
        @EventListener
        void asynchronous(Elected term) {
            failIn(2, term);
        }
    }

    @Test
    void a_listener_that_throws_ends_the_term_and_the_instance_rejoins() throws Exception {
        try (var context = locks.context(CANDIDATE, FailingOnce.class)) {
            LockFixture.get(context.getBean(FailingOnce.class).thirdTerm());
            assertThat(LockFixture.get(locks.other.election("scheduler").current()))
                    .isPresent();
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class FailingResults {
        private final AtomicInteger futures = new AtomicInteger();
        private final AtomicInteger monos = new AtomicInteger();
        private final CompletableFuture<Void> failure = new CompletableFuture<>();
        private final CompletableFuture<Void> cancelled = new CompletableFuture<>();
        private final CompletableFuture<Void> thirdTerm = new CompletableFuture<>();

        /** Fails in the first term, once the endless work has started. */
        @EventListener
        CompletableFuture<Void> future(Elected term) {
            return futures.incrementAndGet() == 1 ? failure : new CompletableFuture<>();
        }

        @EventListener(Elected.class)
        Mono<Void> mono() {
            return switch (monos.incrementAndGet()) {
                case 1 ->
                    Mono.create(sink -> {
                        sink.onCancel(() -> cancelled.complete(null));
                        failure.completeExceptionally(new IllegalStateException(Listeners.FAILURE));
                    });
                case 2 -> Mono.error(new IllegalStateException(Listeners.FAILURE));
                default -> Mono.fromRunnable(() -> thirdTerm.complete(null));
            };
        }
    }

    @Test
    void a_failed_result_ends_the_term_which_cancels_reactive_results() throws Exception {
        try (var context = locks.context(CANDIDATE, FailingResults.class)) {
            FailingResults results = context.getBean(FailingResults.class);
            LockFixture.get(results.cancelled);
            LockFixture.get(results.thirdTerm);
        }
    }

    @Test
    void all_listeners_are_interrupted_when_the_term_is_lost() throws Exception {
        try (var context = locks.context(CANDIDATE, Listeners.class)) {
            Listeners listeners = context.getBean(Listeners.class);
            for (Work work : listeners.work()) {
                LockFixture.get(work.started);
                work.mayFinish.complete(null);
            }
            locks.server.expireSession(locks.server.link("app").sessionId().orElseThrow());
            for (Work work : listeners.work()) {
                LockFixture.get(work.interrupted);
            }
            LockFixture.get(listeners.deposed());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void handoff_waits_for_a_resigning_listener_unless_it_blocks_on_the_resignation(boolean blocks) throws Exception {
        Work work = new Work();
        CompletableFuture<Void> mayResign = new CompletableFuture<>();
        CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        ApplicationListener<PayloadApplicationEvent<Object>> listener = ApplicationListener.forPayload(event -> {
            if (event instanceof Elected elected && work.started.complete(elected.leadership())) {
                mayResign.join();
                CompletableFuture<Boolean> resigned =
                        elected.leadership().resign().toCompletableFuture();
                (blocks ? resigned : work.mayFinish).join();
                interrupted.complete(Thread.interrupted());
            }
        });
        try (var unused = locks.context(CANDIDATE, context -> context.addApplicationListener(listener))) {
            Leadership term = LockFixture.get(work.started);
            var successor = queueSuccessor();
            mayResign.complete(null);
            if (!blocks) {
                LockFixture.until("the term has ended", () -> !term.isValid());
                assertStillLeads(term);
                work.mayFinish.complete(null);
            }
            LockFixture.get(successor);
            assertThat(LockFixture.get(interrupted)).isFalse();
        }
    }

    enum Runner {
        DEFAULT,
        AWAIT_TERMINATION,
        THREAD_PER_TASK,
        QUALIFIED,
        ASYNC,
        CALLED_ASYNC
    }

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableAsync
    static class Scheduling {}

    static class Job {
        @Autowired
        Elections elections;

        @Autowired
        Work work;

        void lead() {
            elections.leadership("scheduler").ifPresent(work::run);
        }
    }

    static class PlainJob extends Job {
        @Scheduled(fixedRate = 10)
        void run() {
            lead();
        }
    }

    static class QualifiedJob extends Job {
        @Scheduled(fixedRate = 10, scheduler = "special")
        void run() {
            if (Thread.currentThread().getName().startsWith("special")) {
                lead();
            }
        }
    }

    static class AsyncJob extends Job {
        @Async
        @Scheduled(fixedRate = 10)
        void run() {
            lead();
        }
    }

    static class AsyncService extends Job {
        @Async
        void run() {
            lead();
        }
    }

    record Caller(AsyncService service) {
        @Scheduled(fixedRate = 10)
        void run() {
            service.run();
        }
    }

    private static void register(Runner runner, AnnotationConfigApplicationContext context) {
        switch (runner) {
            case DEFAULT, AWAIT_TERMINATION, THREAD_PER_TASK -> context.register(PlainJob.class);
            case QUALIFIED -> context.register(QualifiedJob.class);
            case ASYNC -> context.register(AsyncJob.class);
            case CALLED_ASYNC -> context.register(AsyncService.class, Caller.class);
        }
        if (runner == Runner.AWAIT_TERMINATION) {
            ThreadPoolTaskScheduler pool = new ThreadPoolTaskScheduler();
            pool.setWaitForTasksToCompleteOnShutdown(true);
            pool.setAwaitTerminationSeconds(120);
            context.registerBean("taskScheduler", TaskScheduler.class, () -> pool);
        } else if (runner != Runner.DEFAULT) {
            context.registerBean("taskScheduler", TaskScheduler.class, () -> threadPerTask("default"));
            context.registerBean("special", TaskScheduler.class, () -> threadPerTask("special"));
        }
    }

    private static TaskScheduler threadPerTask(String name) {
        SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        scheduler.setThreadNamePrefix(name);
        scheduler.setVirtualThreads(true);
        return scheduler;
    }

    private void assertJobDelaysHandover(Runner runner, boolean shutdown) throws Exception {
        Work work = new Work();
        var context = locks.context(CANDIDATE, setup -> {
            setup.register(Scheduling.class);
            setup.registerBean(Work.class, () -> work);
            register(runner, setup);
        });
        try (context) {
            Leadership term = LockFixture.get(work.started);
            var successor = queueSuccessor();
            CompletableFuture<Void> ending = CompletableFuture.runAsync(
                    shutdown ? context::close : term::close, task -> new Thread(task).start());
            try {
                LockFixture.until("the term has ended", () -> !term.isValid());
                assertStillLeads(term);
            } finally {
                work.mayFinish.complete(null);
            }
            LockFixture.get(successor);
            LockFixture.get(ending);
        }
    }

    @ParameterizedTest
    @EnumSource(Runner.class)
    void shutdown_keeps_leadership_until_a_running_job_finishes(Runner runner) throws Exception {
        assertJobDelaysHandover(runner, true);
    }

    @ParameterizedTest
    @EnumSource(names = {"DEFAULT", "ASYNC"})
    void resigning_waits_for_a_running_job(Runner runner) throws Exception {
        assertJobDelaysHandover(runner, false);
    }

    static class ResigningJob extends Job {
        @Scheduled(fixedDelay = 10)
        void run() {
            elections.leadership("scheduler").ifPresent(term -> {
                term.resign().toCompletableFuture().join();
                work.started.complete(term);
            });
        }
    }

    @Test
    void job_can_wait_for_its_own_resignation_without_deadlock() throws Exception {
        try (var context = locks.context(CANDIDATE, Scheduling.class, Work.class, ResigningJob.class)) {
            assertThat(LockFixture.get(context.getBean(Work.class).started).isValid())
                    .isFalse();
        }
    }
}
