package io.latchkey.samples.orders;

import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigValue;
import io.latchkey.client.Leadership;
import io.latchkey.client.LeaseLostException;
import io.latchkey.spring.CurrentLock;
import io.latchkey.spring.Elected;
import io.latchkey.spring.Locked;
import io.latchkey.testing.rehearsal.application.Workload;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;
import org.springframework.util.ReflectionUtils;

/** Adds the {@link Workload} to the unmodified Spring Boot sample, whose component scan covers this package. */
@Component
class RehearsalWorkload {
    private final CurrentLock lock;

    RehearsalWorkload(CurrentLock lock) {
        this.lock = lock;
    }

    @Bean
    static ApplicationRunner startWorkload(
            RehearsalWorkload proxy,
            ConfigClient config,
            ConfigValue<PoolProperties> pool,
            @Qualifier("latchkeyHealthIndicator") Object indicator) {
        return arguments -> {
            String dedicatedLock = arguments.getNonOptionArgs().getFirst();
            Workload.publish(config, dedicatedLock);
            Workload.repeat("orders", () -> Workload.read(() -> describe(pool.get()), state(indicator)));
            for (String name : List.of(Workload.SHARED_LOCK, dedicatedLock)) {
                Workload.repeat(name, () -> holdOnce(proxy, name));
            }
        };
    }

    private static void holdOnce(RehearsalWorkload proxy, String name) {
        try {
            proxy.work(name);
        } catch (LeaseLostException expected) {
            // The hold has recorded the loss, as in the other applications.
        }
    }

    @Locked("#{#name}")
    void work(String name) {
        Workload.hold(name, lock.token(), lock.lease()::isValid);
    }

    @EventListener
    void lead(Elected event) {
        try (Leadership term = event.leadership()) {
            Workload.hold(Workload.ELECTION, term.epoch(), term::isValid);
        }
    }

    private static String describe(PoolProperties pool) {
        return pool.maxSize() + "/" + pool.timeout().toSeconds() + "s";
    }

    /** Uses reflection, because the builds under test can have different major versions of Spring Boot. */
    private static String state(Object indicator) {
        Method method = Objects.requireNonNull(ReflectionUtils.findMethod(indicator.getClass(), "health"));
        ReflectionUtils.makeAccessible(method);
        String health = String.valueOf(ReflectionUtils.invokeMethod(method, indicator));
        if (health.contains("stale=")) {
            return "STALE " + health;
        }
        return health.startsWith("UP ") ? "LIVE" : health;
    }
}
