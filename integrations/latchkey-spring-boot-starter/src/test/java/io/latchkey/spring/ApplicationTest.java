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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
        List<String> arguments = new ArrayList<>(List.of(
                "--spring.main.banner-mode=off",
                "--latchkey.servers=" + server.tlsConnectString(),
                "--latchkey.tls.ca=" + TLS.resolve("server.crt"),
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
    void unknown_property_stops_the_application_before_it_imports() {
        for (String imports : List.of("", "latchkey:missing")) {
            assertThatThrownBy(() -> run("--latchkey.tls.authority=ca.crt", "--spring.config.import=" + imports))
                    .hasMessageContaining("unknown Latchkey properties [latchkey.tls.authority]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"token-file", "tls.ca"})
    void unusable_file_stops_an_application_that_connects_lazily(String property, @TempDir Path directory)
            throws Exception {
        for (Path file : List.of(directory.resolve("missing"), Files.createFile(directory.resolve("empty")))) {
            assertThatThrownBy(() -> SpringApplication.run(
                            Application.class,
                            "--latchkey.servers=" + server.tlsConnectString(),
                            "--latchkey." + property + "=" + file))
                    .hasMessageContaining(file.toString());
        }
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
            assertThat(health(context))
                    .as("an outage does not make the instance DOWN")
                    .startsWith("UNKNOWN");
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
                    .hasMessageContainingAll(server.tlsConnectString(), "LATCHKEY_SNAPSHOT_DIR");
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
