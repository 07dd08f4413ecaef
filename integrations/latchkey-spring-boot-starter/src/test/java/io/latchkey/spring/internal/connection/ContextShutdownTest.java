package io.latchkey.spring.internal.connection;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.Application;
import com.example.Shipping;
import io.latchkey.client.AcquireOptions;
import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.spring.CurrentLock;
import io.latchkey.test.LatchkeyServer;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** During shutdown, an application waits for its tasks, which hold their locks until they finish. */
class ContextShutdownTest {
    @Configuration(proxyBeanMethods = false)
    static class Tasks {
        @Bean
        ThreadPoolTaskScheduler tasks() {
            ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
            scheduler.setWaitForTasksToCompleteOnShutdown(true);
            scheduler.setAwaitTerminationSeconds(120);
            return scheduler;
        }
    }

    private static ConfigurableApplicationContext open(LatchkeyServer server) {
        return SpringApplication.run(
                new Class<?>[] {Application.class, Tasks.class},
                new String[] {"--latchkey.servers=" + server.connectString()});
    }

    /** Starts closing the context, and returns a future that completes when it is closed. */
    private static CompletableFuture<Void> startClosing(ConfigurableApplicationContext context)
            throws InterruptedException {
        CountDownLatch started = new CountDownLatch(1);
        context.addApplicationListener((ContextClosedEvent event) -> started.countDown());
        CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close, task -> new Thread(task).start());
        assertThat(started.await(2, TimeUnit.MINUTES)).isTrue();
        return closed;
    }

    @Test
    void lock_is_held_during_shutdown_until_the_running_task_finishes() throws Exception {
        CountDownLatch working = new CountDownLatch(1);
        CountDownLatch mayFinish = new CountDownLatch(1);
        CompletableFuture<Boolean> finished = new CompletableFuture<>();
        try (LatchkeyServer server = LatchkeyServer.started()) {
            ConfigurableApplicationContext context = open(server);
            Shipping shipping = context.getBean(Shipping.class);
            CurrentLock current = context.getBean(CurrentLock.class);
            context.getBean("tasks", ThreadPoolTaskScheduler.class)
                    .schedule(
                            () -> {
                                try {
                                    finished.complete(shipping.<Boolean>ship(1, () -> {
                                        working.countDown();
                                        return mayFinish.await(2, TimeUnit.MINUTES)
                                                && current.lease().isValid();
                                    }));
                                } catch (Exception e) {
                                    finished.completeExceptionally(e);
                                }
                            },
                            Instant.now());
            assertThat(working.await(2, TimeUnit.MINUTES)).isTrue();
            LockClient other = server.lockClient("other");
            CompletableFuture<LockLease> next = other.lock("orders/1")
                    .acquireAsync(AcquireOptions.waitForever())
                    .toCompletableFuture();
            CompletableFuture<Void> closed = startClosing(context);
            other.lock("beside").acquire().close(); // the server is still responding
            assertThat(next).isNotDone();
            mayFinish.countDown();
            assertThat(finished.get(2, TimeUnit.MINUTES))
                    .as("the lock is held until the method returns")
                    .isTrue();
            next.get(2, TimeUnit.MINUTES).close();
            closed.get(2, TimeUnit.MINUTES);
        }
    }

    @Test
    void task_that_finishes_during_shutdown_releases_its_shedlock_lock() throws Exception {
        LockConfiguration task = new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO);
        CountDownLatch working = new CountDownLatch(1);
        CountDownLatch mayFinish = new CountDownLatch(1);
        try (LatchkeyServer server = LatchkeyServer.started()) {
            ConfigurableApplicationContext context = open(server);
            LockProvider locks = context.getBean(LockProvider.class);
            context.getBean("tasks", ThreadPoolTaskScheduler.class)
                    .schedule(
                            () -> {
                                SimpleLock lock = locks.lock(task).orElseThrow();
                                working.countDown();
                                try {
                                    mayFinish.await();
                                } catch (InterruptedException e) {
                                    Thread.currentThread().interrupt();
                                }
                                lock.unlock();
                            },
                            Instant.now());
            assertThat(working.await(2, TimeUnit.MINUTES)).isTrue();
            CompletableFuture<Void> closed = startClosing(context);
            mayFinish.countDown();
            closed.get(2, TimeUnit.MINUTES);
            try (ConfigurableApplicationContext next = open(server)) {
                Optional<SimpleLock> again = next.getBean(LockProvider.class).lock(task);
                assertThat(again)
                        .as("the lock is released before lockAtMostFor elapses")
                        .isPresent();
                again.orElseThrow().unlock();
            }
        }
    }
}
