package io.latchkey.spring.internal.locked;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.spring.LockFixture;
import io.latchkey.spring.Locked;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.core.task.TaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import reactor.core.publisher.Mono;

/** Scheduled jobs on several instances. The tests fire the scheduler's tasks, whose own times are far away. */
class LockedScheduleTest {
    record Runs(Queue<String> jobs) {}

    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    @EnableAsync
    static class Setup {
        @Bean
        TaskExecutor taskExecutor() {
            return new SyncTaskExecutor();
        }
    }

    /** All jobs share one lock, which must not make them skip each other. */
    static class Jobs {
        private static final long DAY = 86_400_000;

        @Autowired
        Runs runs;

        @Scheduled(cron = "${report.cron}", zone = "UTC")
        @Locked("report")
        public void cron() {
            runs.jobs().add("cron");
        }

        @Scheduled(fixedRateString = "1h", initialDelay = DAY)
        @Locked("report")
        public boolean rate() {
            return runs.jobs().add("rate");
        }

        @Scheduled(fixedDelay = DAY, initialDelay = DAY)
        @Locked("report")
        public Mono<Boolean> reactive() {
            return Mono.fromSupplier(() -> runs.jobs().add("reactive"));
        }

        @Async
        @Scheduled(fixedDelay = DAY, initialDelay = DAY)
        @Locked("report")
        public void async() {
            runs.jobs().add("async");
        }

        @Scheduled(fixedDelay = DAY, initialDelay = DAY)
        @Locked(value = "report", minHold = "0s")
        public void everywhere() {
            runs.jobs().add("everywhere");
        }
    }

    private static AnnotationConfigApplicationContext instance(LockFixture locks, Runs runs, String token) {
        return locks.context(Map.of("report.cron", "0 0 3 29 2 *", "latchkey.token", token), context -> {
            context.getBeanFactory().registerSingleton("runs", runs);
            context.register(Setup.class, Jobs.class);
        });
    }

    private static void fire(AnnotationConfigApplicationContext instance) {
        instance.getBean(ScheduledTaskHolder.class)
                .getScheduledTasks()
                .forEach(task -> task.getTask().getRunnable().run());
    }

    @Test
    void late_instance_skips_the_jobs_that_another_has_run() {
        Runs runs = new Runs(new ConcurrentLinkedQueue<>());
        try (LockFixture locks = new LockFixture()) {
            locks.server.addUser("admin", "correct-password", "admin");
            String token = locks.server.addToken("jobs", role(locks));
            try (var first = instance(locks, runs, token)) {
                fire(first);
            }
            assertThat(runs.jobs()).containsExactlyInAnyOrder("cron", "rate", "reactive", "async", "everywhere");
            runs.jobs().clear();
            try (var late = instance(locks, runs, token)) {
                fire(late);
                assertThat(runs.jobs()).containsExactly("everywhere");
                late.getBean(Jobs.class).cron();
                assertThat(runs.jobs()).as("after a direct call").containsExactly("everywhere", "cron");
            }
        }
    }

    /** The permission for the method's lock must also cover the turns. */
    private static String role(LockFixture locks) {
        locks.server.setRole("reporter", "lock report");
        return "reporter";
    }

    @ParameterizedTest
    @CsvSource({
        "0 0 3 * * *, 03:00:00, PT23H59M",
        "0 0 3 * * *, 02:59:58, PT23H59M2S",
        "0 0 3 * * *, 02:00:00, PT59M",
        "'0 0,1 3 * * *', 03:00:10, PT45S",
        "*/10 * * * * *, 03:00:00, PT9S",
        "*/10 * * * * *, 03:00:09, PT9.9S"
    })
    void turn_ends_shortly_before_the_next_run_even_if_the_scheduler_is_early(String cron, String time, Duration turn)
            throws Exception {
        JobSchedule schedule =
                JobSchedule.of(Jobs.class.getMethod("cron"), Jobs.class, text -> text.replace("${report.cron}", cron));
        assertThat(Objects.requireNonNull(schedule).turnFrom(Instant.parse("2030-01-01T" + time + "Z")))
                .isEqualTo(turn);
    }
}
