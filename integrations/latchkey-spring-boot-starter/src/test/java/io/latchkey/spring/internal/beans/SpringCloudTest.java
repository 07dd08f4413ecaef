package io.latchkey.spring.internal.beans;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.Pool;
import io.latchkey.client.ConfigClient;
import io.latchkey.spring.Delivery;
import io.latchkey.test.LatchkeyServer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** Refresh scope and events of Spring Cloud. */
class SpringCloudTest {
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Pool.class)
    static class Application {
        final List<Set<String>> events = new CopyOnWriteArrayList<>();

        @EventListener
        void on(EnvironmentChangeEvent event) {
            events.add(event.getKeys());
        }

        @Bean
        StringBuilder copy(Prices prices) {
            return new StringBuilder(prices.describe());
        }
    }

    @RefreshScope
    static class Prices {
        private final Pattern pattern;

        @Value("${discount:5}")
        private int discount;

        Prices(@Value("${pattern:a}") String pattern) {
            this.pattern = Pattern.compile(pattern);
        }

        String describe() {
            return pattern + " " + discount;
        }
    }

    @RefreshScope
    static class Sized {
        private final int size;

        Sized(Pool pool) {
            this.size = pool.getMaxSize();
        }

        int size() {
            return size;
        }

        Object target() {
            return List.of(this);
        }
    }

    @Test
    void only_dependent_beans_are_recreated_and_invalid_values_are_rejected() throws Exception {
        try (LatchkeyServer server = LatchkeyServer.started();
                ConfigurableApplicationContext context = SpringApplication.run(
                        new Class<?>[] {Application.class, Prices.class, Sized.class}, new String[] {
                            "--spring.main.banner-mode=off",
                            "--latchkey.servers=" + server.connectString(),
                            "--spring.config.import=optional:latchkey:cloud"
                        })) {
            ConfigClient admin = Delivery.publisher(server);
            Delivery delivery = new Delivery(server, admin, "cloud");
            Prices prices = context.getBean(Prices.class);
            Sized sized = context.getBean(Sized.class);
            Object untouched = sized.target();

            assertThat(delivery.of(Map.of("discount", "10%"))).contains("\"refused\":1");
            admin.remove("cloud/discount").toCompletableFuture().join();
            assertThat(delivery.of(Map.of("pattern", "("))).contains("\"refused\":1", "PatternSyntaxException");
            assertThat(prices.describe()).isEqualTo("a 5");
            assertThat(delivery.of(Map.of("pattern", "b"))).contains("\"unconfirmed\":1", "bean 'copy'");
            assertThat(prices.describe()).isEqualTo("b 5");
            assertThat(sized.target()).isEqualTo(untouched);

            assertThat(delivery.of(Map.of("pool.max-size", "20"))).contains("\"applied\":1");
            assertThat(sized.size()).isEqualTo(20);
            assertThat(context.getBean(Pool.class).destroyed()).isFalse();
            assertThat(context.getBean(Application.class).events)
                    .containsExactly(Set.of("pattern"), Set.of("pool.max-size"));

            assertThat(delivery.of(Map.of("discount", "6"))).contains("\"refused\":0");
            context.getBean(ContextRefresher.class).refresh(); // as POST /actuator/refresh does
            assertThat(delivery.of(Map.of("pool.max-size", "30"))).contains("\"applied\":1");
            assertThat(sized.size()).isEqualTo(30);
        }
    }
}
