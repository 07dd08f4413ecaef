package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.latchkey.test.LatchkeyServer;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** A servlet container starts and stops applications on threads that outlive them. */
class RedeploymentTest {
    @ConfigurationProperties("pool")
    record Pool(@DefaultValue("5") int max) {}

    @ImportAutoConfiguration(LatchkeyAutoConfiguration.class)
    static class Application {
        @Autowired
        ConfigValue<Pool> pool;

        @Value("${greeting:none}")
        volatile String greeting;
    }

    @Lazy
    static class Job {
        @Locked("job")
        public void run() {}
    }

    private static WeakReference<Object> deployAndUndeploy(LatchkeyServer server) throws Exception {
        try (var context = SpringApplication.run(new Class<?>[] {Application.class, Job.class}, new String[] {
            "--spring.main.banner-mode=off",
            "--spring.main.register-shutdown-hook=false",
            "--latchkey.servers=" + server.connectString(),
            "--latchkey.elections=scheduler",
            "--spring.config.import=optional:latchkey:orders"
        })) {
            context.getBean(ConfigClient.class)
                    .publish("orders/greeting", "hello")
                    .toCompletableFuture()
                    .join();
            context.getBean(Job.class).run();
            return new WeakReference<>(context.getBeanFactory());
        }
    }

    @Test
    void no_thread_and_no_thread_local_outlives_the_context() throws Exception {
        ThreadGroup group = new ThreadGroup("container");
        ExecutorService container = Executors.newSingleThreadExecutor(task -> new Thread(group, task, "container"));
        try (LatchkeyServer server = LatchkeyServer.started()) {
            WeakReference<Object> beans =
                    container.submit(() -> deployAndUndeploy(server)).get();
            Thread[] threads = new Thread[100];
            for (Thread thread : Arrays.copyOf(threads, group.enumerate(threads))) {
                if (thread.getName().startsWith("latchkey")) {
                    thread.join(8_000); // Less than the idle time of the client's threads.
                    assertThat(thread.isAlive()).as(thread.getName()).isFalse();
                }
            }
            // Spring Boot stores the latest environment in Logback, which a real deployment does not share.
            ((LoggerContext) LoggerFactory.getILoggerFactory()).removeObject(Environment.class.getName());
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (!beans.refersTo(null)) {
                assertThat(deadline - System.nanoTime())
                        .as("time left to collect the bean factory")
                        .isPositive();
                System.gc();
            }
        } finally {
            container.shutdown();
        }
    }
}
