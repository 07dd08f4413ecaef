package io.latchkey.testing.delivery;

import io.latchkey.client.ClientOptions;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.ConfigView;
import io.latchkey.spring.ConfigurationChanged;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;

/**
 * A Java or Spring Boot instance for {@link RolloutIT}. It prints the key {@code mode}, whose value selects a simulated
 * failure.
 */
public final class CanaryApplication {
    private CanaryApplication() {}

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Shop {
        private final Environment environment;

        Shop(Environment environment) {
            this.environment = environment;
        }

        @Bean
        HealthIndicator checkoutHealthIndicator() {
            return () ->
                    ("unhealthy-spring".equals(environment.getProperty("mode")) ? Health.down() : Health.up()).build();
        }

        /** An indicator that was already DOWN must not be blamed on a value. A restarted instance has no such baseline. */
        @Bean
        HealthIndicator legacyHealthIndicator() {
            return () -> ("spring-1".equals(environment.getProperty("latchkey.owner")) ? Health.down() : Health.up())
                    .build();
        }

        @EventListener(ConfigurationChanged.class)
        void apply() {
            print("spring", environment.getRequiredProperty("mode"));
        }
    }

    private static void print(String kind, String mode) {
        System.out.println("mode=" + mode);
        if (mode.equals("reject-" + kind)) {
            throw new IllegalArgumentException("unsupported mode");
        }
    }

    /** @param args {@code java} or {@code spring}, the servers, and the instance name */
    public static void main(String[] args) throws InterruptedException {
        if (args[0].equals("spring")) {
            SpringApplication.run(
                            Shop.class,
                            "--spring.config.import=latchkey:fleet",
                            "--spring.application.name=spring",
                            "--spring.main.banner-mode=off",
                            "--latchkey.servers=" + args[1],
                            "--latchkey.connect-timeout=5m",
                            "--latchkey.session-timeout=2m",
                            "--latchkey.owner=" + args[2])
                    .getBean(Shop.class)
                    .apply();
        } else {
            ClientOptions options = ClientOptions.builder(args[1])
                    .connectTimeout(Duration.ofMinutes(5))
                    .sessionTimeout(Duration.ofMinutes(2))
                    .application("java")
                    .owner(args[2])
                    .build();
            ConfigView view = ConfigClient.connect(options).view("fleet").ready(Duration.ofMinutes(5));
            view.onChange(change -> apply(view));
            apply(view);
        }
        new CountDownLatch(1).await();
    }

    private static void apply(ConfigView view) {
        String mode = view.get("mode").orElseThrow();
        print("java", mode);
        if (mode.equals("unhealthy-java")) {
            view.reportUnhealthy("errors");
        }
    }
}
