package io.latchkey.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.Application;
import com.example.Pool;
import com.example.Shipping;
import io.latchkey.client.ConfigClient;
import io.latchkey.client.LockClient;
import io.latchkey.client.ServiceUnavailableException;
import io.latchkey.test.LatchkeyServer;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.context.config.ConfigDataResourceNotFoundException;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Runs a complete application that authenticates with an access token over TLS. The build runs this test on two
 * versions of Spring Boot.
 */
class ApplicationTest {
    private static final Path TLS = Path.of("../latchkey-test/src/test/tls");

    private static LatchkeyServer server;
    private static ConfigClient admin;
    private static String token;

    @BeforeAll
    static void start() {
        server = LatchkeyServer.builder()
                .tls(TLS.resolve("server.crt"), TLS.resolve("server.key"))
                .start();
        token = server.addToken("application", "service");
        server.setRole("anonymous"); // no permissions
        String editor = server.addToken("admin", "admin");
        admin = server.configClient("admin", options -> options.token(editor));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    static void publish(String key, String value) {
        admin.publish(key, value).toCompletableFuture().join();
    }

    static ConfigurableApplicationContext run(String... more) {
        return runWithCaProperty("latchkey.tls.ca", more);
    }

    private static ConfigurableApplicationContext runWithCaProperty(String property, String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.main.banner-mode=off",
                "--latchkey.servers=" + server.tlsConnectString(),
                "--" + property + "=" + TLS.resolve("server.crt"),
                "--latchkey.token=" + token));
        arguments.addAll(List.of(more));
        return SpringApplication.run(Application.class, arguments.toArray(String[]::new));
    }

    @Test
    void application_reads_config_acquires_locks_and_recovers_after_a_server_restart() throws Exception {
        assertThat(SpringBootVersion.getVersion()).startsWith(System.getProperty("spring-boot.expected", "3.5."));
        publish("orders/pool/max-size", "20");
        try (ConfigurableApplicationContext context = run("--spring.config.import=latchkey:orders")) {
            Application application = context.getBean(Application.class);
            Pool pool = context.getBean(Pool.class);
            assertThat(pool.getMaxSize()).isEqualTo(20);

            publish("orders/pool/max-size", "30");
            assertThat(application.nextChange().names()).containsExactly("pool.max-size");
            assertThat(pool.getMaxSize()).isEqualTo(30);

            Shipping shipping = context.getBean(Shipping.class);
            LockClient other = server.lockClient("other", options -> options.token(token));
            assertThat(shipping.ship(42, () -> other.lock("orders/42").tryAcquire()))
                    .isEmpty();
            assertThat(health(context)).isEqualTo("UP {locks=CONNECTED, configuration=CONNECTED}");

            MeterRegistry meters = context.getBean(MeterRegistry.class);
            assertThat(meters.get("latchkey.client.locks.wait").functionTimer().count())
                    .isEqualTo(1);
            assertThat(meters.get("latchkey.client.config.live")
                            .tag("prefix", "orders")
                            .gauge()
                            .value())
                    .isEqualTo(1);

            server.stop();
            assertThat(pool.getMaxSize()).isEqualTo(30);
            server.start();
            publish("orders/pool/max-size", "40");
            application.nextChange();
            assertThat(pool.getMaxSize()).isEqualTo(40);
            assertThat(pool.destroyed()).isFalse();
            assertThat(shipping.shipNow(42)).isEqualTo("shipped 42");
        }
    }

    @Test
    void deprecated_ca_property_still_enables_tls() {
        publish("alias/pool/max-size", "7");
        try (ConfigurableApplicationContext context =
                runWithCaProperty("latchkey.tls.authority", "--spring.config.import=latchkey:alias")) {
            assertThat(context.getBean(Pool.class).getMaxSize()).isEqualTo(7);
            assertThat(context.getBean(LatchkeyProperties.class).tls())
                    .isEqualTo(new LatchkeyProperties.Tls(
                            false, TLS.resolve("server.crt").toString()));
        }
    }

    @Test
    void ca_property_and_its_alias_must_not_differ() {
        run("--latchkey.tls.authority=" + TLS.resolve("server.crt")).close();
        assertThatThrownBy(() -> run("--latchkey.tls.authority=other.crt"))
                .rootCause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("latchkey.tls.ca", "latchkey.tls.authority", "other.crt");
    }

    /** Uses reflection, because the type is in a different package in each Spring Boot version. */
    static String health(ConfigurableApplicationContext context) throws Exception {
        Object indicator = context.getBean("latchkeyHealthIndicator");
        Method health = indicator.getClass().getMethod("health");
        health.setAccessible(true);
        return String.valueOf(health.invoke(indicator));
    }

    @Test
    void optional_namespace_is_loaded_once_a_server_is_reachable() throws Exception {
        publish("late/greeting", "good evening");
        server.stop();
        try (ConfigurableApplicationContext context =
                run("--spring.config.import=optional:latchkey:late", "--latchkey.connect-timeout=200ms")) {
            Application application = context.getBean(Application.class);
            assertThat(application.greeting()).isEqualTo("hello to all");
            server.start();
            application.nextChange();
            assertThat(application.greeting()).isEqualTo("good evening to all");
        } finally {
            server.start();
        }
    }

    @Test
    void required_import_without_a_server_fails_with_the_server_address() {
        server.stop();
        try {
            assertThatThrownBy(() -> run("--spring.config.import=latchkey:orders", "--latchkey.connect-timeout=200ms"))
                    .isInstanceOf(ServiceUnavailableException.class)
                    .hasMessageContaining(server.tlsConnectString());
        } finally {
            server.start();
        }
    }

    @Test
    void required_import_of_a_missing_namespace_fails_the_startup() {
        assertThatThrownBy(() -> run("--spring.config.import=latchkey:odrers"))
                .isInstanceOf(ConfigDataResourceNotFoundException.class)
                .hasMessageContaining("latchkey:odrers");
    }
}
