package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.latchkey.client.LockClient;
import io.latchkey.client.LockLease;
import io.latchkey.spring.autoconfigure.LatchkeyAutoConfiguration;
import io.latchkey.test.LatchkeyServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** A server, a competing client, and small application contexts with only the starter's core beans. */
public final class LockFixture implements AutoCloseable {
    public static final Duration BOUND = Duration.ofMinutes(2);

    public final LatchkeyServer server = LatchkeyServer.started();
    public final LockClient other = server.lockClient("other");

    public AnnotationConfigApplicationContext context(Map<String, Object> properties, Class<?>... beans) {
        return context(properties, context -> context.register(beans));
    }

    public AnnotationConfigApplicationContext context(
            Map<String, Object> properties, Consumer<AnnotationConfigApplicationContext> setup) {
        Map<String, Object> all = new HashMap<>(properties);
        all.putIfAbsent("latchkey.servers", server.connectString("app"));
        AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", all));
        context.register(LatchkeyAutoConfiguration.class);
        setup.accept(context);
        context.refresh();
        return context;
    }

    public boolean isFree(String lock) {
        try {
            return other.lock(lock).tryAcquire().map(LockLease::release).isPresent();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public void awaitQueueSize(String lock, int size) throws InterruptedException {
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (other.lock(lock).inspect().size() != size) {
            assertThat(deadline - System.nanoTime()).as("time left").isPositive();
            LockSupport.parkNanos(5_000_000);
        }
    }

    /** Expires the application's session and waits until the lease reports the loss. */
    public void lose(LockLease lease) {
        server.expireSession(server.link("app").sessionId().orElseThrow());
        lease.lost().toCompletableFuture().orTimeout(2, TimeUnit.MINUTES).join();
    }

    public static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(2, TimeUnit.MINUTES);
    }

    @Override
    public void close() {
        server.close();
    }

    /** Polls a condition that nothing signals. */
    public static void until(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + BOUND.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(deadline - System.nanoTime())
                    .as("time left until " + what)
                    .isPositive();
            LockSupport.parkNanos(5_000_000);
        }
    }
}
