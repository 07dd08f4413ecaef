package io.latchkey.spring.internal.election;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import io.latchkey.client.Leadership;
import io.latchkey.client.LockClient;
import io.latchkey.spring.Deposed;
import io.latchkey.spring.Elected;
import io.latchkey.spring.Elections;
import io.latchkey.spring.LockFixture;
import io.latchkey.test.LatchkeyServer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

class ElectionLifecycleTest {
    @Configuration(proxyBeanMethods = false)
    static class Terms {
        private final BlockingQueue<Object> events = new LinkedBlockingQueue<>();

        @EventListener({Elected.class, Deposed.class})
        void on(Object event) {
            events.add(event);
        }

        <T> T next(Class<T> type) throws InterruptedException {
            return type.cast(events.poll(2, TimeUnit.MINUTES));
        }
    }

    @Test
    void application_receives_election_events_and_resigns_on_close() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            LockClient other = server.lockClient("other");
            CompletableFuture<Leadership> successor;
            try (ConfigurableApplicationContext context = SpringApplication.run(
                    new Class<?>[] {Application.class, Terms.class},
                    new String[] {"--latchkey.servers=" + server.connectString(), "--latchkey.elections=scheduler"})) {
                Terms terms = context.getBean(Terms.class);
                Elected first = terms.next(Elected.class);
                assertThat(first.election()).isEqualTo("scheduler");
                assertThat(first.leadership().isValid()).isTrue();

                first.leadership().close();
                assertThat(terms.next(Deposed.class).leadership()).isSameAs(first.leadership());
                assertThat(terms.next(Elected.class).leadership().epoch())
                        .isGreaterThan(first.leadership().epoch());

                successor = other.election("scheduler").campaign().toCompletableFuture();
                assertThat(successor).isNotDone();
            }
            assertThat(successor.get(2, TimeUnit.MINUTES).isValid()).isTrue();
        }
    }

    /** A scheduled job that, once it runs as the leader, continues until the test lets it finish. */
    @Configuration(proxyBeanMethods = false)
    @EnableScheduling
    static class Job {
        private final CompletableFuture<Leadership> running = new CompletableFuture<>();
        private final CompletableFuture<Void> mayFinish = new CompletableFuture<>();
        private final Elections elections;

        Job(Elections elections) {
            this.elections = elections;
        }

        @Scheduled(fixedDelay = 10)
        void run() {
            elections.leadership("scheduler").ifPresent(term -> {
                running.complete(term);
                mayFinish.completeOnTimeout(null, 2, TimeUnit.MINUTES).join();
            });
        }
    }

    @Test
    void shutdown_keeps_leadership_until_deposed_event_and_running_jobs_finish() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            ConfigurableApplicationContext context =
                    SpringApplication.run(new Class<?>[] {Application.class, Terms.class, Job.class}, new String[] {
                        "--latchkey.servers=" + server.connectString(),
                        "--latchkey.elections=scheduler",
                        "--spring.lifecycle.timeout-per-shutdown-phase=2m"
                    });
            Job job = context.getBean(Job.class);
            Terms terms = context.getBean(Terms.class);
            Elections elections = context.getBean(Elections.class);
            LockClient own = context.getBean(LockClient.class);
            Leadership term = job.running.get(2, TimeUnit.MINUTES);
            assertThat(elections.hasLeadership("scheduler")).isTrue();
            assertThatThrownBy(() -> elections.hasLeadership("typo")).hasMessageContaining("latchkey.elections");
            var successor = server.lockClient("other").election("scheduler").campaign();

            CompletableFuture<Void> closed =
                    CompletableFuture.runAsync(context::close, task -> new Thread(task).start());
            terms.next(Elected.class);
            assertThat(terms.next(Deposed.class).leadership()).isSameAs(term);
            assertThat(elections.hasLeadership("scheduler")).isFalse();
            for (int i = 0; i < 20; i++) {
                assertThat(LockFixture.get(own.election("scheduler").current())
                                .orElseThrow()
                                .epoch())
                        .isEqualTo(term.epoch());
            }
            job.mayFinish.complete(null);
            assertThat(LockFixture.get(successor).epoch()).isGreaterThan(term.epoch());
            LockFixture.get(closed);
        }
    }

    /** Works until it is interrupted, and is stopped in a later shutdown phase than the election. */
    @Configuration(proxyBeanMethods = false)
    static class Worker implements SmartLifecycle {
        private final CompletableFuture<Boolean> working = new CompletableFuture<>();
        private final CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
        private final CompletableFuture<Boolean> interruptedInTime = new CompletableFuture<>();

        @EventListener
        void on(Elected term) throws InterruptedException {
            working.complete(term.leadership().isValid());
            try {
                new CountDownLatch(1).await();
            } finally {
                interrupted.complete(true);
            }
        }

        @Override
        public void start() {}

        @Override
        public void stop() {
            interruptedInTime.complete(
                    interrupted.completeOnTimeout(false, 1, TimeUnit.MINUTES).join());
        }

        @Override
        public boolean isRunning() {
            return !interruptedInTime.isDone();
        }

        @Override
        public int getPhase() {
            return DEFAULT_PHASE - 1;
        }
    }

    @Test
    void elected_listener_is_interrupted_when_shutdown_starts() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started()) {
            Worker worker;
            try (ConfigurableApplicationContext context = SpringApplication.run(
                    new Class<?>[] {Application.class, Worker.class},
                    new String[] {"--latchkey.servers=" + server.connectString(), "--latchkey.elections=scheduler"})) {
                worker = context.getBean(Worker.class);
                assertThat(worker.working.get(2, TimeUnit.MINUTES)).isTrue();
            }
            assertThat(worker.interruptedInTime).isCompletedWithValue(true);
        }
    }
}
